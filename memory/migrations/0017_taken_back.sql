-- A removal, an erasure, a withdrawal or a restriction is recorded once, on its source, and checked wherever it matters.

-- Whom a project's owner has removed. They come back only by an invitation, and not through a group chat.
CREATE TABLE removal (
    project        text NOT NULL REFERENCES project ON DELETE CASCADE,
    person         text NOT NULL REFERENCES person ON DELETE CASCADE,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, project)
);

-- Hashes of the chat users who were unlinked from a removed person, such as by erasing that person.
CREATE TABLE removed_chat_user (
    project        text NOT NULL REFERENCES project ON DELETE CASCADE,
    service        text NOT NULL,
    mark           text NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (project, service, mark)
);

INSERT INTO removed_chat_user
SELECT DISTINCT project, service, unnest(removed), transaction_id FROM bot_group;
ALTER TABLE bot_group DROP COLUMN removed, ALTER COLUMN
    -- The topic in which it was linked.
    thread SET DEFAULT '';

WITH linked AS (
    DELETE FROM removed_chat_user r USING bot_account a WHERE (r.service, r.mark) = (a.service, mark_of(a.chat_user))
    RETURNING r.project, a.person, r.transaction_id)
INSERT INTO removal SELECT * FROM linked
WHERE (project, person) NOT IN (SELECT project, person FROM project_member) ON CONFLICT DO NOTHING;

CREATE FUNCTION bar_unlinked_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO removed_chat_user
    SELECT project, OLD.service, mark_of(OLD.chat_user), transaction_id FROM removal WHERE person = OLD.person
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER bar_unlinked_user AFTER DELETE OR UPDATE OF chat_user ON bot_account
    FOR EACH ROW EXECUTE FUNCTION bar_unlinked_user();

CREATE FUNCTION lift_removal() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM removal WHERE (project, person) = (NEW.project, NEW.person);
    DELETE FROM removed_chat_user r USING bot_account a
    WHERE (r.project, r.service, r.mark, a.person) = (NEW.project, a.service, mark_of(a.chat_user), NEW.person);
    RETURN NULL;
END $$;
CREATE TRIGGER lift_removal AFTER INSERT ON project_member FOR EACH ROW EXECUTE FUNCTION lift_removal();

-- Finds the chats in which a twin has offered to put a question to a person's twin.
CREATE INDEX event_inquiry_offer ON event USING gin ((payload #> '{answer,group_question,people}')) WITH (fastupdate = off)
    WHERE kind = 'message_answered' AND payload #> '{answer,group_question,people}' IS NOT NULL;

-- The UIDs that an event may bring into the journal although its writer holds no lease that an erasure would end.
CREATE FUNCTION list_people(kind text, payload jsonb) RETURNS SETOF text LANGUAGE sql IMMUTABLE ROWS 2 AS $$
    SELECT jsonb_path_query(payload, path) #>> '{}' FROM unnest(CASE kind
        WHEN 'disclosed' THEN ARRAY['$.record.audience[*]']
        WHEN 'recommended' THEN ARRAY['$.recommendation.request.members[*]', '$.recommendation.people[*]']
        WHEN 'message_sent' THEN ARRAY['$ ? (@.role == "guest" && @.program == "").sender']
        WHEN 'opened' THEN ARRAY['$.config.question.participants[*]', '$.config.question.opened_by']
        WHEN 'submission' THEN ARRAY['$.submission.person']
        WHEN 'message_posted' THEN ARRAY['$.by']
        WHEN 'note_added' THEN ARRAY['$.by']
    END::jsonpath[]) AS path
$$;

-- Work that was under way during an erasure must not write what is gone: a stream, an upload, a person, or a text.
CREATE OR REPLACE FUNCTION refuse_erased_events() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (
        SELECT FROM (SELECT DISTINCT stream, transaction_id FROM written) w
        WHERE (SELECT true FROM tombstone WHERE mark = mark_of(w.transaction_id))
           OR (SELECT true FROM tombstone WHERE mark = mark_of(w.stream))
              AND NOT EXISTS (SELECT FROM person WHERE uid = split_part(w.stream, '/', 2))
    ) OR EXISTS (
        SELECT FROM written w, list_people(w.kind, w.payload) AS named
        WHERE (SELECT transaction_id <> w.transaction_id FROM tombstone WHERE mark = mark_of('twin/' || named))
          AND (SELECT true FROM person WHERE uid = named) IS NULL
    ) OR EXISTS (
        SELECT FROM written w, jsonb_array_elements_text(w.payload #> '{recommendation,read}') AS text,
                    substring(text, '^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}') AS ref
        WHERE w.kind = 'recommended' AND ref IS NOT NULL AND (SELECT true FROM event WHERE id = ref::uuid) IS NULL
    ) THEN
        RAISE foreign_key_violation USING DETAIL = 'It was erased meanwhile.';
    END IF;
    RETURN NULL;
END $$;

-- Whether a twin's event takes back anything that it has told a project's members.
CREATE FUNCTION takes_back(kind text, payload jsonb) RETURNS boolean LANGUAGE sql IMMUTABLE
RETURN kind IN ('disclosure_withdrawn', 'words_withdrawn') OR kind = 'consent_changed' AND payload #>> '{change,mode}' IS NULL;
CREATE INDEX event_taking_back ON event (ordinal) WHERE takes_back(kind, payload);

-- Whether the `author` has taken back an entry or post, which their twin had told the `asker` before an event's ordinal.
-- Only the project of the latest telling counts. A planner is in no audience. Members can still read a post themselves,
-- so it hides no later event.
CREATE FUNCTION is_untold(cited event, author text, asker text, before bigint) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT EXISTS (
        SELECT FROM (
            SELECT stream, version, payload #>> '{record,project}' AS project FROM referring_to(cited.id::text)
            WHERE stream = 'twin/' || author AND kind = 'disclosed' AND ordinal < before
              AND payload #>> '{record,room}' ^@ 'brief-' AND coalesce(payload #>> '{record,audience,0}', asker) = asker
              AND strpos(payload #>> '{record,named}', cited.id::text) > 0
            ORDER BY version DESC LIMIT 1
        ) told JOIN event e USING (stream)
        WHERE e.kind IN ('disclosure_withdrawn', 'words_withdrawn', 'consent_changed') AND takes_back(e.kind, e.payload)
          AND e.version > told.version AND coalesce(e.payload ->> 'project', e.payload #>> '{change,project}') = project
          AND (e.kind = 'consent_changed' OR cited.id::text = ANY(e.refs)) AND (cited.stream = told.stream OR e.ordinal > before))
$$;

-- Whether, after an event's ordinal, the `author` has withheld or forgotten a shared entry, or one of a post or a file.
CREATE FUNCTION is_withheld(cited event, author text, after bigint) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT EXISTS (
        SELECT FROM event notice,
            LATERAL (SELECT * FROM event WHERE id = (notice.payload ->> 'cause')::uuid LIMIT 1) cause,
            unnest(CASE cause.kind WHEN 'forgotten' THEN cause.refs::uuid[] ELSE ARRAY[cause.id] END) AS ref,
            LATERAL (SELECT * FROM event WHERE id = ref AND kind = 'preference_stated' LIMIT 1) entry
        WHERE notice.kind = 'sentences_withheld' AND notice.payload ->> 'person' = author
          AND notice.ordinal > after AND notice.payload -> 'fingerprints' <> '[]'
          AND (cited.id::text IN (entry.id::text, entry.payload ->> 'post')
               OR cited.kind <> 'preference_stated' AND file_of(cited.payload) = file_of(entry.payload)
               OR (SELECT key FROM event WHERE id = (entry.payload ->> 'post')::uuid) = 'post:' || cited.id))
$$;

-- Whether a chat answer or a recommendation cites or has read words that were withdrawn or restricted since.
-- An answer also goes with a recommendation that it presents. A notice also goes with its own person's entries,
-- because its draft is for the group.
CREATE FUNCTION cites_taken_back(citing event) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
    asker text := coalesce((
        SELECT sender FROM chat_message WHERE role <> 'twin' AND (person, session_id, message_id)
            = (split_part(citing.stream, '/', 2), citing.payload ->> 'session_id', citing.payload ->> 'message_id')
    ), split_part(citing.stream, '/', 2));
BEGIN
    RETURN EXISTS (
        SELECT FROM unnest(citing.refs) AS ref,
            LATERAL (SELECT * FROM event WHERE id = CASE WHEN strpos(ref, '/') = 0 THEN ref::uuid END LIMIT 1) cited,
            coalesce(cited.payload ->> 'person', cited.payload ->> 'by', split_part(cited.stream, '/', 2)) AS author
        WHERE CASE
            WHEN (SELECT true FROM event WHERE stream = cited.stream AND key = 'withdrawn:' || ref) THEN true
            WHEN cited.kind = 'recommended' THEN citing.kind <> 'recommended' AND cites_taken_back(cited)
            WHEN author <> asker
                THEN is_untold(cited, author, asker, citing.ordinal) OR is_withheld(cited, author, citing.ordinal)
            WHEN citing.payload -> 'recommendation' ? 'draft' THEN EXISTS (
                SELECT FROM referring_to(ref) AS e WHERE e.kind = 'corrected' AND e.ordinal > citing.ordinal
                  AND e.payload ->> 'change' IN ('private', 'mediator', 'self', 'do_not_use'))
        END);
END $$;

-- What a twin has noticed, unless that is erased, has read words that were taken back, or may rest on something forgotten.
CREATE OR REPLACE FUNCTION standing_notice(reader text, notice text) RETURNS SETOF event LANGUAGE sql STABLE ROWS 1 AS $$
    SELECT * FROM event e
    WHERE stream = 'twin/' || reader AND key = 'recommendation:' || notice AND kind = 'recommended'
      AND NOT cites_taken_back(e)
      AND NOT EXISTS (SELECT FROM event WHERE kind = 'forgotten' AND stream = e.stream AND version > e.version)
$$;
DROP FUNCTION cites_withdrawn;
