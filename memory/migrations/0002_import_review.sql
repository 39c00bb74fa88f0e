-- `speakers`: the names of a file's authors, and which were read as the person (memory/journal/file_queries.py).
-- `own_names`: those that the person has said are theirs.
-- `speakers_to_check`: its `speakers` at the time of an answer that has yet to be applied to it.
ALTER TABLE upload_file
    ADD COLUMN speakers       jsonb,
    ADD COLUMN own_names      text[],
    ADD COLUMN answered_at    timestamptz,
    ADD COLUMN speakers_to_check jsonb;
CREATE INDEX upload_file_to_check ON upload_file (upload) WHERE speakers_to_check IS NOT NULL;

CREATE VIEW speaker_answer AS
SELECT u.person, f.sha256, f.speakers, f.own_names, f.answered_at
FROM upload_file f JOIN upload u ON u.id = f.upload WHERE f.own_names IS NOT NULL AND f.speakers IS NOT NULL;

-- The uploaded file that an event comes from.
CREATE FUNCTION file_of(payload jsonb) RETURNS text LANGUAGE sql IMMUTABLE
RETURN coalesce(payload ->> 'sha256', payload #>> '{statement,span,document}', payload #>> '{busy,span,document}');
DROP INDEX event_calendar;
CREATE INDEX event_kind ON event (stream, kind, file_of(payload));
CREATE INDEX event_imported_text ON event (stream, version) WHERE kind IN ('chunk_imported', 'item_imported');
CREATE INDEX event_note_chunk ON event (stream) WHERE kind = 'chunk_imported' AND payload -> 'is_calendar' = 'false';
CREATE INDEX event_passage_key ON event (key COLLATE "C") WHERE kind = 'passage_shared';
CREATE INDEX upload_file_answered ON upload_file (upload) WHERE own_names IS NOT NULL;
CREATE INDEX upload_file_to_share ON upload_file (upload) WHERE shares_later;

-- The names by which an import finds the earlier events that bear on it (memory/journal/file_queries.py).
CREATE FUNCTION list_marks(stream text, kind text, payload jsonb) RETURNS text[] LANGUAGE plpgsql IMMUTABLE COST 10000 AS $$
BEGIN
    RETURN ARRAY(
        SELECT stream || '/topic/' || md5(split_part(topic, '|', 1))
        FROM jsonb_array_elements_text((payload #> '{statement,supersedes}') || (payload -> 'topic')) AS topic
        UNION ALL SELECT stream || '/sentence/' || jsonb_array_elements_text(payload #> '{statement,sentences}')
        -- Every import looks for the sentences that are hidden. It finds other corrections by their sentence or topic.
        UNION ALL SELECT stream || '/hidden' WHERE payload -> 'silenced' <> '[]' OR payload -> 'undoes' <> 'null'
            OR (kind = 'corrected' OR payload #> '{statement,correction}' <> 'null') AND payload @? '$.** ? (@.change == "not_me"
                || exists(@.span.document) && (@.private == true || @.valid_until != null || !exists(@.sentences[0])))'
        UNION ALL SELECT stream || '/item/' || md5(jsonb_array_elements_text(payload -> 'items'))
        UNION ALL SELECT stream || '/link/' || (payload ->> 'sha256') WHERE kind = 'files_linked' OR payload -> 'item' <> 'null'
        UNION ALL SELECT stream || '/link/' || (payload ->> 'earlier') WHERE kind = 'files_linked'
        UNION ALL SELECT stream || '/link/answered' WHERE payload -> 'replaces' <> 'null'
        UNION ALL SELECT 'ruling/' || jsonb_array_elements_text((payload -> 'ids') || coalesce(payload -> 'restores', '[]')));
END $$;
CREATE INDEX event_marks ON event USING gin (list_marks(stream, kind, payload)) WITH (fastupdate = off)
    WHERE kind IN ('preference_stated', 'corrected', 'forgotten', 'retracted', 'files_linked', 'document_imported');
ALTER INDEX event_marks ALTER COLUMN 1 SET STATISTICS 0;

-- One look-up for each mark, whatever the planner's statistics are.
CREATE FUNCTION with_marks(marks text[]) RETURNS SETOF event LANGUAGE sql STABLE ROWS 10
SET enable_seqscan = off SET plan_cache_mode = force_generic_plan AS $$
    SELECT DISTINCT ON (e.id) e.* FROM unnest(marks) AS mark, LATERAL (
        SELECT * FROM event WHERE list_marks(stream, kind, payload) @> ARRAY[mark]
           AND kind IN ('preference_stated', 'corrected', 'forgotten', 'retracted', 'files_linked', 'document_imported') OFFSET 0) e
$$;

-- Whether an event was retracted or forgotten, and not restored since. A file restores only what a file has replaced.
CREATE FUNCTION is_retracted(target uuid) RETURNS boolean LANGUAGE sql STABLE
RETURN true IN (SELECT DISTINCT ON (kind) payload -> 'ids' ? target::text FROM with_marks(ARRAY['ruling/' || target])
                WHERE kind <> 'corrected' ORDER BY kind, version DESC);

-- An index of imported calendars, by the ID of their document event. A connected one adds a file with each change.
-- A replaced one stays current if it has statements, which last only while another repeats them.
CREATE TABLE calendar_file (
    document       uuid PRIMARY KEY,
    stream         text NOT NULL,
    sha256         text NOT NULL,
    is_current     boolean NOT NULL,
    transaction_id text NOT NULL
);
CREATE INDEX calendar_file_current ON calendar_file (stream) WHERE is_current;

CREATE FUNCTION track_calendars() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.kind = 'calendar_covered' THEN
        INSERT INTO calendar_file SELECT id, stream, payload ->> 'sha256', true, transaction_id FROM event
        WHERE stream = NEW.stream AND key = 'document:' || (NEW.payload ->> 'sha256') ON CONFLICT DO NOTHING;
    ELSIF OLD.kind = 'document_imported' THEN
        DELETE FROM calendar_file WHERE document = OLD.id AND NEW.kind IS DISTINCT FROM OLD.kind;
    ELSE
        UPDATE calendar_file c SET is_current = NOT is_retracted(document) OR EXISTS (
            SELECT FROM event WHERE stream = c.stream AND kind = 'preference_stated' AND file_of(payload) = c.sha256 OFFSET 0)
        WHERE document = ANY(ARRAY(SELECT jsonb_array_elements_text((payload -> 'ids') || (payload -> 'restores'))::uuid
                                   FROM coalesce(OLD.payload, NEW.payload) AS payload));
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER track_calendars AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('calendar_covered', 'retracted', 'forgotten')) EXECUTE FUNCTION track_calendars();
CREATE TRIGGER retrack_calendars AFTER UPDATE OF payload OR DELETE ON event FOR EACH ROW
    WHEN (OLD.kind IN ('document_imported', 'retracted', 'forgotten')) EXECUTE FUNCTION track_calendars();
