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

-- A limit that a file states again has no question of its own. An open one joins the confirmation of limits.
UPDATE event SET payload = payload #- '{statement,value,is_restated}'
WHERE kind = 'preference_stated' AND payload #> '{statement,value}' ? 'is_restated';
UPDATE event SET kind = 'limits_confirmed', payload = '{"kind": "limits_confirmed", "sources": []}' WHERE kind = 'unread_dismissed';

DELETE FROM snapshot;
