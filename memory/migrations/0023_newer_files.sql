-- A newer file replaces an earlier one without a question: see ingestion/replacements/.
ALTER TABLE upload ADD COLUMN is_watched boolean NOT NULL DEFAULT false;

DROP INDEX event_note_chunk;
CREATE INDEX event_file_name ON event (stream, (payload ->> 'name'), version) WHERE kind = 'document_imported';
CREATE INDEX event_item_text ON event (stream, (payload #>> '{revision,digest}'), occurred_at) WHERE kind = 'item_imported';

-- A replaced calendar is no longer compared with newer ones, even if it has entries.
CREATE OR REPLACE FUNCTION track_calendars() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.kind = 'calendar_covered' THEN
        INSERT INTO calendar_file SELECT id, stream, payload ->> 'sha256', true, transaction_id FROM event
        WHERE stream = NEW.stream AND key = 'document:' || (NEW.payload ->> 'sha256') ON CONFLICT DO NOTHING;
    ELSIF OLD.kind = 'document_imported' THEN
        DELETE FROM calendar_file WHERE document = OLD.id AND NEW.kind IS DISTINCT FROM OLD.kind;
    ELSE
        UPDATE calendar_file SET is_current = NOT is_retracted(document)
        WHERE document = ANY(ARRAY(SELECT jsonb_array_elements_text((payload -> 'ids') || (payload -> 'restores'))::uuid
                                   FROM coalesce(OLD.payload, NEW.payload) AS payload));
    END IF;
    RETURN NULL;
END $$;
UPDATE calendar_file SET is_current = NOT is_retracted(document) WHERE is_current;

-- What an answer has retracted or restored stays so. A link without an answer only widens the taking back of a release.
UPDATE event SET payload = payload - 'items' WHERE kind = 'document_imported' AND payload ? 'items';
UPDATE event SET payload = payload - 'replaces' WHERE kind = 'files_linked';
UPDATE event SET payload = payload - 'is_continuation' WHERE kind = 'files_repeated';

-- Unread text is no longer stored as statements. The queue knows what has failed, and it may yet be read.
DROP INDEX text_queue_unread;
CREATE INDEX text_queue_unread ON text_queue (person, transaction_id, state)
    WHERE sha256 IS NOT NULL AND state IN ('waiting', 'paused', 'skipped', 'failed');

-- Each such statement leaves its source in doubt until its person confirms their limits, unless it was read after all.
UPDATE event
SET (kind, payload) = (SELECT marker ->> 'kind', marker FROM (SELECT CASE
    WHEN is_retracted(id) THEN '{"kind": "erased"}'
    WHEN file_of(payload) IS NULL THEN '{"kind": "message_unread"}'
    ELSE jsonb_build_object('kind', 'file_unread', 'sha256', file_of(payload), 'connection', payload -> 'connection',
                            'name', coalesce(payload #>> '{statement,source_file}', '')) END AS marker) converted)
WHERE kind = 'preference_stated' AND payload #>> '{statement,value,type}' = 'unread';
UPDATE event SET kind = 'limits_confirmed', payload = '{"kind": "limits_confirmed", "sources": []}' WHERE kind = 'unread_dismissed';

-- A bulk import is read like any other.
ALTER TABLE text_queue DROP COLUMN is_bulk;
UPDATE event SET payload = payload - 'is_bulk' WHERE kind = 'item_imported' AND payload ? 'is_bulk';

DELETE FROM snapshot;
