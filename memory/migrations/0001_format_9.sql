-- The journal, people, projects, documents, leases and the outbox. Every row has the ID of the transaction that wrote
-- it.

CREATE EXTENSION IF NOT EXISTS vector;

CREATE TABLE person (
    uid            text PRIMARY KEY,
    name           text NOT NULL,
    aliases        text[] NOT NULL DEFAULT '{}',
    timezone       text NOT NULL,
    -- The ID of the invitation link through which they registered, where it led, and who made it.
    invitation     text,
    invited_to_project text,
    invited_to_stream  text,
    invited_by     text REFERENCES person (uid) ON DELETE SET NULL,
    -- The operator's decisions. NULL: as in `account_policy`.
    suspended      boolean NOT NULL DEFAULT false,
    may_create_projects boolean,
    storage_mb     int,
    stored_bytes   bigint NOT NULL DEFAULT 0,
    transaction_id text NOT NULL
);
CREATE INDEX person_invited ON person (invited_to_project) WHERE invited_to_project IS NOT NULL;

CREATE TABLE project (
    id             text PRIMARY KEY,
    title          text NOT NULL,
    transaction_id text NOT NULL
);

-- The member with the lowest `place` owns the project. `link` is the invitation link through which they came.
CREATE TABLE project_member (
    project        text NOT NULL REFERENCES project (id),
    person         text NOT NULL REFERENCES person (uid),
    place          int  NOT NULL,
    link           text,
    transaction_id text NOT NULL,
    PRIMARY KEY (project, person)
);
CREATE INDEX project_member_person ON project_member (person);

-- Versions are assigned under a lock on the stream's row, so they are gapless and in commit order.
CREATE TABLE stream (
    address        text PRIMARY KEY,
    head           bigint NOT NULL DEFAULT 0,
    transaction_id text NOT NULL,
    documents      bigint NOT NULL DEFAULT 0, -- These two count a twin's events: see count_sources.
    chat_turns     bigint NOT NULL DEFAULT 0
);

-- What an event refers to, so that an erasure finds it without reading the others:
--   ID                    any journal ID anywhere in it, so that future kinds of events are covered
--   file/HASH, import/ID  the file that it comes from, and the transaction that imported it
--   author/UID            who contributed it to a project
--   person/UID            whom the input of a room may name, and who heard a disclosure
--   note/MD5              a project's note that a room was opened with
--   room/ID               the room that a twin's event is about
--   advice/UID            whom a recommendation is for
--   twin/UID/ID           the room in which a twin explains its ballot
--   twin/UID/KEY          the event of the earlier one of two linked files
--   twin/UID/MD5          the key of a value that a statement supersedes
CREATE FUNCTION list_refs(stream text, kind text, transaction_id text, payload jsonb) RETURNS text[]
LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    file text := coalesce(payload ->> 'sha256', payload #>> '{statement,span,document}', payload #>> '{busy,span,document}');
    refs text[] := ARRAY['file/' || file];
BEGIN
    IF file IS NOT NULL OR kind IN ('appointment_imported', 'preference_stated') THEN
        refs := refs || ('import/' || transaction_id);
    END IF;
    IF stream ^@ 'project/' THEN
        refs := refs || ('author/' || coalesce(payload ->> 'person', payload ->> 'by', payload #>> '{message,person}'));
    ELSIF kind NOT IN ('chunk_imported', 'item_imported', 'entities_found', 'appointment_imported', 'calendar_covered') THEN
        -- A room that was only checked against a decision has nothing of it.
        IF kind IN ('project_context', 'result', 'summary') THEN
            payload := payload #- '{context,checked}' #- '{summary,proposal,project_context,checked}';
        END IF;
        refs := refs || ARRAY(
            SELECT DISTINCT id[1] FROM regexp_matches(payload::text, '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}', 'g') AS id);
    END IF;
    IF kind IN ('opened', 'submission', 'action') THEN
        refs := refs || ARRAY(
            SELECT 'person/' || (uid #>> '{}') FROM jsonb_path_query(payload, 'strict $.** ? (@ like_regex "^[a-z0-9_-]+$")') AS uid
            WHERE length(uid #>> '{}') <= 64
            UNION SELECT 'note/' || md5(jsonb_array_elements_text(payload #> '{config,proposal,context}')));
    ELSIF kind = 'disclosed' THEN
        refs := refs || ('room/' || (payload #>> '{record,room}'))
                     || ARRAY(SELECT 'person/' || jsonb_array_elements_text(payload #> '{record,audience}'));
    ELSIF kind IN ('result_remembered', 'time_booked') THEN
        refs := refs || ('room/' || coalesce(payload ->> 'room', payload #>> '{booking,room}'));
    ELSIF kind = 'files_linked' THEN
        refs := refs || (stream || '/document:' || (payload ->> 'earlier'));
    ELSIF kind = 'choice_made' THEN
        refs := refs || substring(payload #>> '{decision,subject}' FROM '^room/[^#]+');
    ELSIF kind = 'recommended' THEN
        refs := refs || ('advice/' || split_part(stream, '/', 2))
                     || ARRAY(SELECT 'advice/' || (jsonb_path_query(payload, '$.recommendation.request.members[*]') #>> '{}'));
    ELSIF kind = 'explained' THEN
        refs := refs || (stream || '/' || (payload ->> 'room'));
    ELSIF kind IN ('preference_stated', 'corrected') AND payload @? '$.**.supersedes[0]' THEN
        refs := refs || ARRAY(
            SELECT stream || '/' || md5(split_part(jsonb_path_query(payload, '$.**.supersedes[*]') #>> '{}', '|', 1)));
    END IF;
    RETURN nullif(array_remove(refs, NULL), '{}');
END $$;

CREATE TABLE event (
    stream         text NOT NULL REFERENCES stream (address),
    version        bigint NOT NULL,
    id             uuid NOT NULL UNIQUE,
    kind           text NOT NULL,
    key            text NOT NULL,
    occurred_at    timestamptz NOT NULL,
    recorded_at    timestamptz NOT NULL,
    transaction_id text NOT NULL,
    payload        jsonb NOT NULL,
    -- Across streams, an event has a higher one than all that its writer can have read.
    ordinal        bigserial,
    -- Stored, so that rewriting the table does not compute them again.
    refs           text[] GENERATED ALWAYS AS (list_refs(stream, kind, transaction_id, payload)) STORED,
    PRIMARY KEY (stream, version),
    UNIQUE (stream, key)
);

CREATE FUNCTION count_sources() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    step int := CASE TG_OP WHEN 'INSERT' THEN 1 ELSE -1 END;
    is_document boolean := coalesce(OLD.kind, NEW.kind) = 'document_imported';
BEGIN
    UPDATE stream SET documents = documents + step * is_document::int, chat_turns = chat_turns + step * (NOT is_document)::int
    WHERE address = NEW.stream;
    RETURN NULL;
END $$;
CREATE TRIGGER count_new AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('document_imported', 'message_sent', 'message_answered')) EXECUTE FUNCTION count_sources();
CREATE TRIGGER count_erased AFTER UPDATE OF kind ON event FOR EACH ROW
    WHEN (OLD.kind IN ('document_imported', 'message_sent', 'message_answered')) EXECUTE FUNCTION count_sources();

-- An index of the journal's chat turns by session. Written and erased in the transaction of their events.
CREATE TABLE chat_message (
    id             uuid PRIMARY KEY REFERENCES event (id),
    person         text NOT NULL,
    session_id     text NOT NULL,
    message_id     text NOT NULL,
    sender         text NOT NULL,
    role           text NOT NULL,
    turn           int,
    ts             timestamptz NOT NULL,
    project        text,
    version        bigint NOT NULL,
    is_latest      boolean NOT NULL DEFAULT false, -- of the person's own messages in its session
    is_passed_over boolean NOT NULL DEFAULT false, -- up to here, its session has too little for a summary
    transaction_id text NOT NULL,
    UNIQUE (message_id, person, session_id, role) -- in this order, so that no plan reads a whole session through it
);
CREATE INDEX chat_message_session ON chat_message (person, session_id, version);
CREATE INDEX chat_message_latest ON chat_message (person, version) WHERE is_latest;

-- Newest first. Left alone, the planner expects a short session, and sorts all of a long one.
CREATE FUNCTION last_messages(uid text, session text, wanted bigint, skipped bigint) RETURNS SETOF chat_message
LANGUAGE plpgsql STABLE ROWS 6 SET enable_sort = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    RETURN QUERY SELECT * FROM chat_message WHERE person = uid AND session_id = session
    ORDER BY version DESC LIMIT wanted OFFSET skipped;
END $$;

CREATE FUNCTION mark_latest_message() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off SET enable_sort = off AS $$
DECLARE
    changed chat_message := coalesce(NEW, OLD);
BEGIN
    UPDATE chat_message SET is_latest = (TG_OP = 'DELETE') WHERE id = (
        SELECT id FROM chat_message WHERE (person, session_id, role) = (changed.person, changed.session_id, 'person')
           AND version < changed.version ORDER BY version DESC LIMIT 1);
    UPDATE chat_message SET is_latest = true WHERE id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER mark_new AFTER INSERT ON chat_message FOR EACH ROW WHEN (NEW.role = 'person') EXECUTE FUNCTION mark_latest_message();
CREATE TRIGGER mark_earlier AFTER DELETE ON chat_message FOR EACH ROW WHEN (OLD.is_latest) EXECUTE FUNCTION mark_latest_message();

-- A keyword index of each project's notes, passages and messages, which triggers keep in step with their events.
-- `weight` is BM25's term frequency factor, with k1 = 0.9, b = 0.3 and a usual length of 20 terms.
CREATE TABLE project_term (
    stream         text NOT NULL,
    term           text NOT NULL,
    version        bigint NOT NULL,
    kind           text NOT NULL,
    author         text,
    weight         real NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (stream, term, version) INCLUDE (kind, author, weight)
);
CREATE INDEX project_term_text ON project_term (version, stream);

-- English stems, without accents, contractions and stop words. In Han and kana, each character is a word.
CREATE FUNCTION terms_of(words text) RETURNS tsvector LANGUAGE sql IMMUTABLE
RETURN to_tsvector('english', regexp_replace(
    regexp_replace(lower(normalize(words, NFKD)), '[\u0300-\u036f]|n[''\u2019]t\M|(?<=\w)[''\u2019]\w\w?\M', '', 'g'),
    '([\u3040-\u30ff\u3400-\u9fff])|[[:punct:]]', ' \1 ', 'g'));

-- The person whose own words a text is, if any.
CREATE FUNCTION author_of(payload jsonb) RETURNS text LANGUAGE sql IMMUTABLE
RETURN CASE WHEN payload -> 'speaker' = payload -> 'person' THEN payload ->> 'person'
            WHEN payload -> 'is_description' IS DISTINCT FROM 'true' THEN payload ->> 'by' END;

CREATE FUNCTION index_terms() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        DELETE FROM project_term WHERE (stream, version) = (OLD.stream, OLD.version);
    END IF;
    INSERT INTO project_term
    SELECT NEW.stream, lexeme, NEW.version, NEW.kind, author_of(NEW.payload),
           uses * 1.9 / (uses + 0.9 * (0.7 + 0.3 * sum(uses) OVER () / 20)), NEW.transaction_id
    FROM unnest(terms_of(coalesce(NEW.payload ->> 'text', NEW.payload #>> '{message,text}'))), cardinality(positions) uses;
    RETURN NULL;
END $$;
CREATE TRIGGER index_terms AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('note_added', 'passage_shared', 'message_posted')) EXECUTE FUNCTION index_terms();
CREATE TRIGGER reindex_terms AFTER UPDATE OF payload OR DELETE ON event FOR EACH ROW
    WHEN (OLD.kind IN ('note_added', 'passage_shared', 'message_posted')) EXECUTE FUNCTION index_terms();

CREATE INDEX event_text_author ON event (stream, author_of(payload), version)
    WHERE kind IN ('note_added', 'passage_shared', 'message_posted');
CREATE INDEX event_text_kind ON event (stream, kind, version) WHERE kind IN ('passage_shared', 'message_posted');
CREATE INDEX event_passage_place ON event (stream, (payload -> 'sha256'), (payload -> 'start')) WHERE kind = 'passage_shared';
CREATE INDEX event_replacing_text ON event USING gin (coalesce(payload -> 'replaces', payload -> 'ids'))
    WITH (fastupdate = off) WHERE kind IN ('note_added', 'passages_replaced');
CREATE INDEX event_withheld ON event ((payload ->> 'person')) WHERE kind = 'sentences_withheld';

-- The notes, passages and messages that are neither withdrawn nor replaced.
CREATE VIEW project_text AS
SELECT * FROM event e
WHERE kind IN ('note_added', 'passage_shared', 'message_posted') AND coalesce(CASE kind
    WHEN 'message_posted' THEN (SELECT false FROM event WHERE stream = e.stream AND key = 'withdrawn:' || e.id)
    ELSE (SELECT payload @> '{"is_undone": true}' FROM event
          WHERE kind IN ('note_added', 'passages_replaced') AND coalesce(payload -> 'replaces', payload -> 'ids') ? e.id::text
          ORDER BY version DESC LIMIT 1) END, true);

-- Several members may share one file. These are the current copies of a passage: the reader's, and then the oldest.
CREATE FUNCTION copies_of(address text, passage jsonb, reader text) RETURNS event[] LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN ARRAY(
        SELECT ROW(copy.*)::event FROM project_text copy
        WHERE kind = 'passage_shared' AND stream = address AND payload -> 'sha256' = passage -> 'sha256'
          AND payload -> 'start' = passage -> 'start' AND payload -> 'end' = passage -> 'end'
        ORDER BY CASE WHEN payload ->> 'person' = reader THEN -version ELSE version END);
END $$;

-- See `TextQuery` and `FoundText` in parley/posts.py. The stream's length stands for the number of its texts.
-- Planning it costs more than most searches, so that is done once.
CREATE FUNCTION search_texts(address text, scope text, most int, words text, reader text, ids uuid[])
RETURNS TABLE (hit event, score float, is_common boolean, withheld text[]) LANGUAGE sql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
WITH readable AS NOT MATERIALIZED (
    SELECT * FROM project_text
    WHERE kind <> 'passage_shared' OR id = (copies_of(stream, payload, reader))[1].id
), ranked AS (
    SELECT version, sum(weight * rarity) AS score
    FROM (SELECT head FROM stream WHERE address = $1) whole, unnest(terms_of(words)) asked,
         LATERAL (SELECT cardinality(asked.positions) * ln((head + 1) / (count(*) + 0.5::float)) AS rarity
                  FROM project_term WHERE stream = address AND term = lexeme) idf,
         LATERAL (SELECT version, weight FROM project_term WHERE stream = address AND term = lexeme AND rarity > 0 AND CASE scope
                      WHEN 'own' THEN author = reader
                      WHEN 'passages' THEN kind = 'passage_shared'
                      WHEN 'heard' THEN kind = 'message_posted' AND author IS DISTINCT FROM reader
                      ELSE true END OFFSET 0) posting
    GROUP BY version ORDER BY score DESC, version DESC OFFSET 0
), candidate AS (
    (SELECT version, score FROM ranked
     WHERE (SELECT true FROM readable WHERE stream = address AND version = ranked.version)
     LIMIT most)
    UNION ALL
    SELECT version, 0 FROM (
        (SELECT version FROM readable WHERE stream = address AND scope = 'all' ORDER BY version DESC LIMIT most)
        UNION ALL
        (SELECT version FROM readable WHERE stream = address AND scope = 'own' AND author_of(payload) = reader
         ORDER BY version DESC LIMIT most)
        UNION ALL
        (SELECT version FROM readable WHERE stream = address AND scope = 'passages' AND kind = 'passage_shared'
         ORDER BY version DESC LIMIT most)
        UNION ALL
        SELECT version FROM unnest(ids) wanted, LATERAL (SELECT * FROM project_text WHERE id = wanted LIMIT 1) named
        WHERE stream = address) unranked
), best AS (
    SELECT version, max(score) AS score FROM candidate
    GROUP BY version ORDER BY score DESC, version DESC LIMIT most
)
SELECT ROW(e.*)::event, score, authors > 1,
       ARRAY(SELECT jsonb_array_elements_text(fingerprints) FROM (
           SELECT DISTINCT ON (payload -> 'cause') payload -> 'fingerprints' AS fingerprints FROM event
           WHERE kind = 'sentences_withheld' AND payload ->> 'person' = ANY(sharers || (e.payload ->> 'by'))
           ORDER BY payload -> 'cause', stream = e.stream DESC, recorded_at DESC, version DESC) latest)
FROM best, LATERAL (SELECT * FROM event WHERE stream = address AND version = best.version LIMIT 1) e,
     LATERAL (SELECT array_agg(payload ->> 'person') AS sharers, count(DISTINCT author_of(payload)) AS authors
              FROM unnest(copies_of(e.stream, e.payload, reader)) WHERE e.kind = 'passage_shared') copies
ORDER BY score DESC, e.version DESC;
$$;

-- Events that await projection. Times are the database's, so that a fixed clock (PARLEY_NOW) does not stop retries.
CREATE TABLE outbox (
    id             bigserial PRIMARY KEY,
    stream         text NOT NULL,
    version        bigint NOT NULL,
    attempts       int NOT NULL DEFAULT 0,
    last_error     text,
    waiting_since  timestamptz NOT NULL DEFAULT clock_timestamp(),
    available_at   timestamptz NOT NULL DEFAULT clock_timestamp(),
    transaction_id text NOT NULL,
    UNIQUE (stream, version),
    FOREIGN KEY (stream, version) REFERENCES event (stream, version)
);
CREATE INDEX outbox_available ON outbox (available_at);

-- The owner of each address. A released address needs no owner.
CREATE TABLE lease (
    address        text PRIMARY KEY,
    owner          text NOT NULL,
    epoch          bigint NOT NULL,
    position       bigint NOT NULL DEFAULT 0,
    beat_at        timestamptz NOT NULL,
    released       boolean NOT NULL DEFAULT false,
    -- A room that waits for people has no process. A submission or its alarm reactivates it.
    alarm          text,
    alarm_at       timestamptz,
    transaction_id text NOT NULL
);
CREATE INDEX lease_running_room ON lease (address) WHERE NOT released AND address LIKE 'room/%';
CREATE INDEX lease_alarm ON lease (alarm_at) WHERE alarm_at IS NOT NULL;

-- One row per person and distinct file. The bytes are in the object store, under their hash.
CREATE TABLE document (
    person         text NOT NULL REFERENCES person (uid),
    sha256         text NOT NULL,
    name           text NOT NULL,
    media_type     text NOT NULL,
    size           bigint NOT NULL,
    project        text,
    stored_at      timestamptz NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, sha256)
);

CREATE TABLE upload (
    id             text PRIMARY KEY,
    person         text NOT NULL REFERENCES person (uid),
    project        text REFERENCES project (id),
    uploaded_at    timestamptz NOT NULL,
    left_out       text[] NOT NULL DEFAULT '{}',
    -- `kind/name` of the connected source that an upload came from.
    connection     text,
    transaction_id text NOT NULL
);
CREATE INDEX upload_person ON upload (person, uploaded_at);

-- One uploaded file, processed in the order of `number`. `version` is its last event in the person's stream, once it
-- has been read.
CREATE TABLE upload_file (
    upload         text NOT NULL REFERENCES upload (id),
    place          int NOT NULL,
    name           text NOT NULL,
    sha256         text NOT NULL,
    media_type     text NOT NULL,
    size           bigint NOT NULL,
    state          text NOT NULL CHECK (state IN ('queued', 'reading', 'ingested', 'failed')),
    code           text,
    reason         text,
    attempts       int NOT NULL DEFAULT 0,
    version        bigint,
    number         bigserial,
    -- `own`: the person wrote the whole file. `items` counts its items, and `done` those in the journal.
    source         text NOT NULL DEFAULT '',
    own            boolean,
    items          int NOT NULL DEFAULT 0,
    done           int NOT NULL DEFAULT 0,
    -- What the parser found in a file: the number of items, how many the person wrote, their date range, and what was
    -- skipped in the file and its archive. `found` is null until the file is read.
    found          int,
    owned          int,
    since          timestamptz,
    until          timestamptz,
    left_out       text[] NOT NULL DEFAULT '{}',
    -- What its person should know about its extraction: see `Caution` in parley/profile/extraction.py.
    cautions       text[] NOT NULL DEFAULT '{}',
    -- Its project lacks texts that wait as part of another upload, so it is imported again once they are read.
    shares_later   boolean NOT NULL DEFAULT false,
    -- The bytes of extracted text that came with the file in an export.
    text_size      bigint NOT NULL DEFAULT 0,
    transaction_id text NOT NULL,
    PRIMARY KEY (upload, place)
);
CREATE INDEX upload_file_sha256 ON upload_file (sha256);
CREATE INDEX upload_file_open ON upload_file (number) WHERE state IN ('queued', 'reading');

-- The sums over a person's finished files. A connected source adds a file with each change.
CREATE TABLE upload_total (
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    source         text NOT NULL,
    state          text NOT NULL,
    files          bigint NOT NULL,
    items          bigint NOT NULL,
    done           bigint NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, source, state)
);

CREATE FUNCTION add_to_total(file upload_file, sign int) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    owner text;
BEGIN
    IF file.state IN ('ingested', 'failed') THEN
        SELECT person INTO owner FROM upload WHERE id = file.upload;
        INSERT INTO upload_total AS t
        VALUES (owner, file.source, file.state, sign, sign * file.items, sign * file.done, file.transaction_id)
        ON CONFLICT (person, source, state) DO UPDATE
        SET files = t.files + sign, items = t.items + excluded.items, done = t.done + excluded.done;
        DELETE FROM upload_total WHERE person = owner AND files = 0;
    END IF;
END $$;

CREATE FUNCTION track_totals() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM add_to_total(OLD, -1);
    PERFORM add_to_total(NEW, 1);
    RETURN NULL;
END $$;
CREATE TRIGGER track_totals AFTER INSERT OR UPDATE OF source, state, items, done OR DELETE ON upload_file
    FOR EACH ROW EXECUTE FUNCTION track_totals();

-- Where a stream's owner has got to, and the few events that it must read again. Without it, the stream is replayed.
CREATE TABLE snapshot (
    address        text PRIMARY KEY REFERENCES stream (address),
    shape          text NOT NULL,
    state          text NOT NULL,
    versions       bigint[] NOT NULL, -- The ID of an erased event could confirm a guess at its text.
    transaction_id text NOT NULL
);

-- Versioned items, dead letters and connected sources. Jobs are in procrastinate's tables: see memory/jobs.py.

-- Finds an item's events when the item changes.
CREATE FUNCTION item_of(payload jsonb) RETURNS text LANGUAGE sql IMMUTABLE
RETURN coalesce(payload #>> '{revision,item}', payload ->> 'item');
CREATE INDEX event_item ON event (stream, item_of(payload)) WHERE item_of(payload) IS NOT NULL;
CREATE INDEX event_calendar ON event (stream, (payload ->> 'calendar')) WHERE kind = 'appointment_imported';

-- Failed jobs, until they are redriven. The ID is derived from the job, so repeated failures leave one row.
CREATE TABLE dead_letter (
    id             text PRIMARY KEY,
    person         text,
    source         text NOT NULL,
    name           text NOT NULL,
    task           text NOT NULL,
    args           jsonb NOT NULL,
    code           text NOT NULL,
    reason         text NOT NULL,
    attempts       int NOT NULL,
    at             timestamptz NOT NULL,
    transaction_id text NOT NULL
);
CREATE INDEX dead_letter_person ON dead_letter (person, at);

-- A connected source with its configuration, cursor and next poll (null: none). `secret` holds credentials and is never
-- returned by the API.
CREATE TABLE source_connection (
    person         text NOT NULL REFERENCES person (uid),
    kind           text NOT NULL,
    name           text NOT NULL,
    wanted         jsonb NOT NULL,
    secret         jsonb NOT NULL DEFAULT '{}',
    cursor         jsonb NOT NULL DEFAULT '{}',
    every_s        int,
    next_at        timestamptz,
    polled_at      timestamptz,
    code           text,
    reason         text,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, kind, name)
);
CREATE INDEX source_connection_due ON source_connection (next_at) WHERE next_at IS NOT NULL;

-- How far entity extraction has come in each person's stream.
CREATE TABLE names_found (
    person         text PRIMARY KEY REFERENCES person (uid),
    version        bigint NOT NULL,
    transaction_id text NOT NULL
);

-- Open invitations. Any uid may be invited, so that inviting does not reveal who exists.
CREATE TABLE invitation (
    project        text NOT NULL REFERENCES project (id),
    person         text NOT NULL,
    invited_by     text NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, project),
    FOREIGN KEY (project, invited_by) REFERENCES project_member ON DELETE CASCADE
);
CREATE INDEX invitation_project ON invitation (project, invited_by);

-- The planners that a project has admitted. `planner` is a program's token subject, or 'person:' and a uid.
-- `admitted_by` is the member who vouches for it; NULL is the local owner of a server without sign-in.
CREATE TABLE project_planner (
    project        text NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    planner        text NOT NULL,
    admitted_by    text,
    transaction_id text NOT NULL,
    PRIMARY KEY (planner, project),
    FOREIGN KEY (project, admitted_by) REFERENCES project_member ON DELETE CASCADE
);
CREATE INDEX project_planner_project ON project_planner (project);

-- Project context and the decision log.

-- An index of the journal's context entries. Of those with the same `slot`, only the latest holds.
CREATE TABLE project_note (
    id             text PRIMARY KEY,
    stream         text NOT NULL,
    version        bigint NOT NULL,
    slot           text NOT NULL,
    superseded_by  text REFERENCES project_note ON DELETE SET NULL,
    transaction_id text NOT NULL
);
CREATE INDEX project_note_order ON project_note (stream, version);
CREATE INDEX project_note_current ON project_note (stream, version) WHERE superseded_by IS NULL;
CREATE INDEX project_note_slot ON project_note (stream, slot) WHERE superseded_by IS NULL;
CREATE INDEX project_note_successor ON project_note (superseded_by) WHERE superseded_by IS NOT NULL;

CREATE FUNCTION track_notes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP = 'INSERT' THEN
        INSERT INTO project_note (id, stream, version, slot, transaction_id)
        VALUES (NEW.id, NEW.stream, NEW.version, coalesce(NEW.payload ->> 'slot', ''), NEW.transaction_id);
        UPDATE project_note SET superseded_by = NEW.id
        WHERE id = ANY(ARRAY(SELECT jsonb_array_elements_text(NEW.payload -> 'replaces')));
    ELSE
        DELETE FROM project_note WHERE id = OLD.id::text;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER track_added_notes AFTER INSERT ON event FOR EACH ROW WHEN (NEW.kind = 'note_added')
    EXECUTE FUNCTION track_notes();
CREATE TRIGGER track_erased_notes AFTER UPDATE OF kind OR DELETE ON event FOR EACH ROW WHEN (OLD.kind = 'note_added')
    EXECUTE FUNCTION track_notes();

-- Derived from the journal by memory/decisions/. `source` is a room's address, or the ID of a context entry.
CREATE TABLE decision (
    id             text PRIMARY KEY,
    project        text NOT NULL,
    source         text NOT NULL,
    number         bigserial, -- orders those of one instant
    revision       bigserial, -- rises with each change
    thread         bigserial, -- shared by those that replace one another as a whole
    valid_at       timestamptz NOT NULL,
    ends_at        timestamptz NOT NULL DEFAULT 'infinity',
    held           tstzmultirange NOT NULL DEFAULT '{}',
    entry          jsonb NOT NULL,
    plan           text GENERATED ALWAYS AS (entry ->> 'first_version') STORED,
    digest         text GENERATED ALWAYS AS (md5(project || ' ' || CASE -- of what was asked
        WHEN entry ->> 'first_version' IS NULL THEN (entry #>> '{decision,question}') || (entry ->> 'options')
        ELSE entry #>> '{decision,items}' END)) STORED,
    is_projected   boolean NOT NULL DEFAULT false,
    transaction_id text NOT NULL
);
CREATE INDEX decision_source ON decision (source);
CREATE INDEX decision_revision ON decision (project, revision);
CREATE INDEX decision_made ON decision (project, valid_at, number);
CREATE INDEX decision_standing ON decision (project, valid_at, number) WHERE ends_at = 'infinity';
CREATE INDEX decision_ended ON decision (project, ends_at) WHERE ends_at < 'infinity';
CREATE INDEX decision_plan ON decision (project, valid_at, number) WHERE plan IS NOT NULL;
CREATE INDEX decision_version ON decision (plan, ends_at) WHERE plan IS NOT NULL;
CREATE INDEX decision_copy ON decision (digest, ends_at);
CREATE INDEX decision_thread ON decision (thread, ends_at);
CREATE INDEX decision_unprojected ON decision (project) WHERE NOT is_projected;

-- The `later` decision replaces the `earlier` one or its `item`, or else is only related. The earlier one may be gone.
CREATE TABLE decision_link (
    later          text NOT NULL REFERENCES decision ON DELETE CASCADE,
    earlier        text NOT NULL,
    item           int,
    replaces       boolean NOT NULL,
    transaction_id text NOT NULL
);
CREATE INDEX decision_link_later ON decision_link (later, replaces);
CREATE INDEX decision_link_earlier ON decision_link (earlier, replaces);
CREATE INDEX decision_link_item ON decision_link (earlier) WHERE item IS NOT NULL;

-- `linked` is a `LinkedDecision` as JSON. Each LIMIT keeps a join from reading the whole table.
CREATE VIEW linked_decision AS
SELECT d.*, json_build_object(
    'entry', d.entry,
    'earlier', ARRAY(
        SELECT json_build_object('entry', o.entry, 'item', l.item, 'stands', o.ends_at = 'infinity')
        FROM decision_link l, LATERAL (SELECT * FROM decision WHERE id = l.earlier LIMIT 1) o
        WHERE l.later = d.id AND l.replaces ORDER BY o.valid_at, o.number, l.item),
    'later', ARRAY(
        SELECT json_build_object('entry', o.entry, 'item', l.item, 'stands', o.ends_at = 'infinity')
        FROM decision_link l, LATERAL (SELECT * FROM decision WHERE id = l.later LIMIT 1) o
        WHERE l.earlier = d.id AND l.replaces ORDER BY o.valid_at, o.number, l.item),
    'is_doubted', d.ends_at = 'infinity' AND (
        SELECT true FROM decision_link l, LATERAL (SELECT ends_at FROM decision WHERE id = l.later LIMIT 1) o
        WHERE l.earlier = d.id AND NOT l.replaces AND o.ends_at = 'infinity' LIMIT 1) IS NOT NULL
)::text AS linked
FROM decision d;

-- The sources whose rows in `decision` are out of date.
CREATE TABLE decision_backlog (
    project        text NOT NULL,
    number         bigserial,
    source         text NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (project, number)
);
CREATE INDEX decision_backlog_source ON decision_backlog (source);

-- Runs in the transaction of a closing or an erasure, so that no reader misses it.
CREATE FUNCTION queue_decisions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changed event := CASE TG_OP WHEN 'INSERT' THEN NEW ELSE OLD END;
    opening jsonb := changed.payload;
BEGIN
    IF changed.kind = 'note_added' THEN
        INSERT INTO decision_backlog (project, source, transaction_id)
        SELECT split_part(changed.stream, '/', 2), id, changed.transaction_id FROM (
            SELECT jsonb_array_elements_text(changed.payload -> 'replaces') AS id
            UNION ALL SELECT changed.id::text WHERE changed.payload #>> '{value,type}' = 'decision') notes;
        RETURN NULL;
    ELSIF changed.kind <> 'opened' THEN
        SELECT payload INTO opening FROM event WHERE stream = changed.stream AND version = 1;
    END IF;
    INSERT INTO decision_backlog (project, source, transaction_id)
    SELECT project, changed.stream, changed.transaction_id
    FROM jsonb_extract_path_text(opening, 'config', 'proposal', 'project') AS project WHERE project IS NOT NULL;
    RETURN NULL;
END $$;
CREATE TRIGGER queue_new_decisions AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('note_added', 'supersession') OR NEW.kind = 'result' AND NEW.payload ->> 'closed_by' IS NOT NULL)
    EXECUTE FUNCTION queue_decisions();
CREATE TRIGGER queue_erased_decisions AFTER UPDATE OR DELETE ON event FOR EACH ROW
    WHEN (OLD.kind IN ('note_added', 'opened', 'result')) EXECUTE FUNCTION queue_decisions();

-- Calendar feeds and webhooks.

CREATE TABLE calendar_feed (
    person         text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    sha256         text NOT NULL UNIQUE,
    transaction_id text NOT NULL
);

-- `owner` is a hash of the caller who added it. `person` is set if they were a member, not a planner.
CREATE TABLE webhook (
    id             text PRIMARY KEY,
    project        text NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    url            text NOT NULL,
    secret         text NOT NULL,
    owner          text NOT NULL,
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    -- A planner's webhooks, and their waiting deliveries, go with its admission.
    planner        text,
    delivered      int NOT NULL DEFAULT 0,
    transaction_id text NOT NULL,
    FOREIGN KEY (project, person) REFERENCES project_member ON DELETE CASCADE,
    FOREIGN KEY (planner, project) REFERENCES project_planner ON DELETE CASCADE,
    UNIQUE (project, owner, url)
);

-- A delivery with `next_at` is pending. Without, it failed for good with `error`. One that succeeds is only counted.
CREATE TABLE webhook_delivery (
    webhook        text NOT NULL REFERENCES webhook (id) ON DELETE CASCADE,
    event          uuid NOT NULL,
    attempts       int NOT NULL DEFAULT 0,
    next_at        timestamptz DEFAULT clock_timestamp(),
    tried_at       timestamptz,
    error          text,
    transaction_id text NOT NULL,
    PRIMARY KEY (webhook, event)
);
CREATE INDEX webhook_delivery_event ON webhook_delivery (event);
CREATE INDEX webhook_delivery_due ON webhook_delivery (next_at) WHERE next_at IS NOT NULL;

-- Runs in the result's transaction, so no crash loses a delivery and no rebuild repeats one.
CREATE FUNCTION queue_deliveries() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO webhook_delivery (webhook, event, transaction_id)
    SELECT w.id, NEW.id, NEW.transaction_id FROM webhook w
    WHERE w.project = (SELECT project FROM room WHERE stream = NEW.stream)
    FOR KEY SHARE OF w
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER queue_deliveries AFTER INSERT ON event
    FOR EACH ROW WHEN (NEW.kind = 'result' AND NEW.payload ->> 'closed_by' IS NOT NULL) EXECUTE FUNCTION queue_deliveries();

-- One row per LLM request. `person` is null for a room's own requests; `day` is in UTC.
CREATE TABLE model_usage (
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    room           text,
    day            date NOT NULL,
    calls          int NOT NULL,
    tokens_read    int NOT NULL,
    tokens_written int NOT NULL,
    cached         int NOT NULL,
    over_budget    int NOT NULL,
    transaction_id text NOT NULL
);
CREATE INDEX ON model_usage (person);
CREATE INDEX ON model_usage (room);
CREATE INDEX ON model_usage (transaction_id);

-- Cached LLM responses by request hash. They quote the person, and may be deleted at any time.
CREATE TABLE model_answer (
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    request        text NOT NULL,
    answer         text NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, request)
);

-- Finds the rooms in which a twin has used an entry or a post.
CREATE INDEX event_disclosed_source ON event USING gin (coalesce(payload #> '{record,named}', payload -> 'allowed'))
    WITH (fastupdate = off) WHERE kind IN ('disclosed', 'disclosure_withdrawn');

-- Finds the events of one stream about one room, choice, message or stated value.
CREATE FUNCTION subject_of(stream text, kind text, payload jsonb) RETURNS text LANGUAGE sql IMMUTABLE
RETURN stream || ' ' || CASE kind
    WHEN 'explained' THEN payload ->> 'room'
    WHEN 'choice_made' THEN split_part(payload #>> '{decision,subject}', '#', 1)
    WHEN 'preference_stated' THEN md5(payload #>> '{statement,value}')
    WHEN 'message_withdrawn' THEN payload ->> 'message'
    WHEN 'question_raised' THEN payload ->> 'message' END;
CREATE INDEX event_subject ON event (subject_of(stream, kind, payload)) WHERE subject_of(stream, kind, payload) IS NOT NULL;
CREATE INDEX event_answer ON event ((stream || ' ' || (payload #>> '{decision,answer,room}'))) WHERE kind = 'choice_made';
CREATE INDEX event_input_time ON event (stream, occurred_at) WHERE kind IN ('choice_made', 'words_posted');

-- Feedback is read across streams, without activating a twin.
CREATE INDEX event_feedback ON event (kind, stream, version)
    WHERE kind IN ('recommended', 'explained', 'choice_made', 'corrected', 'answer_rated', 'values_written');
CREATE INDEX event_recommendation ON event (key) WHERE kind = 'recommended';
CREATE INDEX event_room_milestone ON event (kind, stream, version) WHERE kind IN ('opened', 'result');

-- The disclosure log is paged by room.
CREATE INDEX event_disclosure ON event (stream, version) WHERE kind = 'disclosed';
CREATE INDEX event_disclosure_room ON event (stream, (payload #>> '{record,room}'), version) WHERE kind = 'disclosed';

-- Erasure receipts, pending work and tombstones.

-- `target` is a hash of the request. `pending` is written with the change to the journal, and holds only IDs. It is empty
-- once only the purge of the stores' files is left, and null after that.
CREATE TABLE erasure (
    number         bigserial PRIMARY KEY,
    target         text NOT NULL,
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    receipt        jsonb NOT NULL,
    pending        jsonb,
    begun_at       timestamptz NOT NULL DEFAULT clock_timestamp(),
    transaction_id text NOT NULL
);
CREATE INDEX erasure_target ON erasure (target);
CREATE INDEX erasure_person ON erasure (person);
CREATE INDEX erasure_pending ON erasure (number) WHERE pending <> '{}';
CREATE INDEX erasure_unpurged ON erasure (begun_at) WHERE pending = '{}';
CREATE INDEX chat_message_guest ON chat_message (sender) WHERE sender <> person AND role <> 'twin';
CREATE INDEX event_hiding ON event (stream) WHERE kind = 'submission' AND payload #>> '{submission,kind}' IN ('withdrawal', 'guests');

ALTER TABLE event ALTER refs SET STATISTICS 0;
CREATE INDEX event_refs ON event USING gin (refs) WITH (fastupdate = off) WHERE refs IS NOT NULL;

-- One look-up for each name, whatever the planner's statistics and the caller's conditions are.
CREATE FUNCTION referring_to(VARIADIC names text[]) RETURNS SETOF event LANGUAGE sql STABLE ROWS 10
SET enable_seqscan = off SET jit = off AS $$
    SELECT DISTINCT ON (e.id) e.*
    FROM unnest(names) AS name, LATERAL (SELECT * FROM event WHERE refs @> ARRAY[name] OFFSET 0) AS e
$$;

-- A twin's address, unless the event has no field in which `SentenceRedactor` blanks a sentence.
CREATE FUNCTION words_of(stream text, kind text) RETURNS text LANGUAGE sql IMMUTABLE
RETURN CASE WHEN stream ^@ 'twin/'
    AND kind NOT IN ('explained', 'disclosed', 'disclosure_withdrawn', 'extraction_finished', 'retracted', 'erased') THEN stream END;
CREATE INDEX event_words ON event (words_of(stream, kind)) WHERE words_of(stream, kind) IS NOT NULL;

CREATE INDEX event_own_reasoning ON event (stream, ordinal) WHERE kind IN ('explained', 'values_written');
CREATE INDEX event_project_reasoning ON event (coalesce(payload ->> 'project', payload #>> '{recommendation,request,project}'), ordinal)
    WHERE kind IN ('explained', 'recommended');
CREATE INDEX event_erased ON event (stream, version) WHERE kind = 'erased';
CREATE INDEX event_awaiting_erasure ON event (stream) WHERE payload -> 'awaits_erasure' = 'true';

-- Hashes of erased streams, transactions and sources. They reject writes that were in progress during the erasure.
CREATE TABLE tombstone (
    mark           text PRIMARY KEY,
    transaction_id text NOT NULL
);

CREATE FUNCTION mark_of(name text) RETURNS text LANGUAGE sql STABLE
RETURN encode(sha256(convert_to(name, 'UTF8')), 'hex');

CREATE FUNCTION refuse_erased_events() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (
        SELECT FROM (SELECT DISTINCT stream, transaction_id FROM written) w
        WHERE (SELECT true FROM tombstone WHERE mark = mark_of(w.transaction_id))
           OR (SELECT true FROM tombstone WHERE mark = mark_of(w.stream))
              AND NOT EXISTS (SELECT FROM person WHERE uid = split_part(w.stream, '/', 2))
    ) THEN
        RAISE foreign_key_violation USING DETAIL = 'It was erased meanwhile.';
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER refuse_erased AFTER INSERT ON event REFERENCING NEW TABLE AS written
    FOR EACH STATEMENT EXECUTE FUNCTION refuse_erased_events();

CREATE FUNCTION refuse_erased_upload() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM tombstone WHERE mark = mark_of(NEW.transaction_id))
       OR EXISTS (SELECT FROM tombstone WHERE mark = mark_of(NEW.person || ' ' || NEW.connection))
          AND NOT EXISTS (SELECT FROM source_connection WHERE person = NEW.person AND kind || '/' || name = NEW.connection)
    THEN
        RAISE foreign_key_violation USING DETAIL = 'It was erased meanwhile.';
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER refuse_erased AFTER INSERT ON upload FOR EACH ROW EXECUTE FUNCTION refuse_erased_upload();

-- Metrics, stored here so that all replicas agree and restarts lose nothing.

-- Requests that took at most `bucket` seconds, and longer than the bucket before. `code` is empty for a success.
CREATE TABLE request_count (
    route          text NOT NULL,
    code           text NOT NULL,
    bucket         float NOT NULL,
    requests       bigint NOT NULL,
    seconds        float NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (route, code, bucket)
);

CREATE TABLE routine (
    task           text PRIMARY KEY,
    succeeded_at   timestamptz NOT NULL,
    transaction_id text NOT NULL
);

-- The latest value of each metric that needs labelled data. `person` is set if the subject is a twin.
CREATE TABLE evaluation (
    measure        text NOT NULL,
    subject        text NOT NULL,
    value          float,
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    transaction_id text NOT NULL,
    PRIMARY KEY (measure, subject)
);

-- A twin's accuracy (serving/api/profiles.py). Whatever changes it clears the `report` in its own transaction.
CREATE TABLE faithfulness (
    person         text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    revision       bigserial,
    report         text,
    transaction_id text NOT NULL
);

CREATE FUNCTION clear_faithfulness() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changed jsonb := to_jsonb(coalesce(NEW, OLD));
BEGIN
    INSERT INTO faithfulness (person, transaction_id)
    SELECT uid, changed ->> 'transaction_id' FROM person
    WHERE uid = coalesce(changed ->> 'person', split_part(changed ->> 'stream', '/', 2))
    ON CONFLICT (person) DO UPDATE SET revision = excluded.revision, report = NULL, transaction_id = excluded.transaction_id;
    RETURN NULL;
END $$;
CREATE TRIGGER track_new_feedback AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('choice_made', 'answer_rated')) EXECUTE FUNCTION clear_faithfulness();
CREATE TRIGGER track_erased_feedback AFTER UPDATE OR DELETE ON event FOR EACH ROW
    WHEN (OLD.kind IN ('choice_made', 'answer_rated')) EXECUTE FUNCTION clear_faithfulness();
CREATE TRIGGER track_likeness AFTER INSERT OR UPDATE ON evaluation FOR EACH ROW
    WHEN (NEW.measure = 'likeness') EXECUTE FUNCTION clear_faithfulness();

CREATE TABLE reconciliation (
    person         text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    report         jsonb NOT NULL,
    transaction_id text NOT NULL
);

-- Every new message looks up the time of the person's last one.
CREATE INDEX chat_message_time ON chat_message (person, ts);

-- Ballots that a twin cast while its person's files were still being read. Their rooms are counted again afterwards.
CREATE INDEX event_importing ON event (stream) WHERE kind = 'ballot' AND payload @@ '$.*.importing == true';

-- The A2A messages that changed something. `key` hashes the caller with the message ID, and `digest` the ID with the
-- content. `task` is the room that the message opened or continued, and `context` the caller's conversation ID.
CREATE TABLE message_receipt (
    key     text PRIMARY KEY,
    digest  text NOT NULL,
    done    boolean NOT NULL DEFAULT false,
    task    text NOT NULL DEFAULT '',
    context text NOT NULL DEFAULT ''
);
CREATE INDEX message_receipt_task ON message_receipt (task) WHERE context <> '';

-- An index of rooms, by which lists find and show them without their events. Triggers write it in the transaction that
-- appends or redacts an event.
CREATE TABLE room (
    stream          text PRIMARY KEY REFERENCES stream (address) ON DELETE CASCADE,
    project         text NOT NULL,
    proposal        text NOT NULL,
    opened_at       timestamptz NOT NULL,
    -- The hash of the program or local owner that opened it.
    opener          text,
    is_plan         boolean NOT NULL,
    status          text NOT NULL,
    -- `draft`, `open`, and from its first closing on `completed`, `cancelled` or `failed`, even if it is reopened.
    stage           text NOT NULL,
    stage_at        timestamptz NOT NULL,
    -- These two are its summary's: see parley/rooms/summary.py.
    over_at         timestamptz NOT NULL DEFAULT 'infinity',
    period          tstzrange,
    -- A twin has voted while its person's files were being read.
    met_import      boolean NOT NULL DEFAULT false,
    -- Stream versions: its latest input other than a comment, and how far it had read when it last stopped;
    input_version   bigint NOT NULL,
    handled_version bigint NOT NULL DEFAULT 0,
    -- how much the summary includes;
    summary_version bigint,
    -- and the events from which `summary` and `closings`, and `questions`, are copied.
    summary_source  bigint,
    result_version  bigint,
    -- The event that stands for it as evidence: its latest result, or else its opening.
    evidence_id     uuid NOT NULL,
    evidence_at     timestamptz NOT NULL,
    -- JSON for serving/room_index.py.
    asked           text NOT NULL,
    summary         text,
    closings        text,
    questions       text,
    transaction_id  text NOT NULL
);
CREATE INDEX room_project ON room (project, opened_at DESC, stream);
CREATE INDEX room_proposal ON room (proposal);
CREATE INDEX room_plan ON room (project, opened_at DESC, stream) WHERE is_plan;
CREATE INDEX room_open ON room (project) WHERE status = 'open';
CREATE INDEX room_stage ON room (project, stage_at, stream) INCLUDE (stage);
CREATE INDEX room_importing ON room (stream) WHERE met_import AND status = 'open';
CREATE INDEX room_with_input ON room (stream) WHERE input_version > handled_version;

-- A room's opener, and everybody who has ever had a seat in it.
CREATE TABLE room_participant (
    stream         text NOT NULL REFERENCES room ON DELETE CASCADE,
    person         text NOT NULL,
    is_current     boolean NOT NULL,
    is_opener      boolean NOT NULL DEFAULT false,
    was_removed    boolean NOT NULL DEFAULT false,
    -- The room may have a question for them.
    is_asked       boolean NOT NULL DEFAULT false,
    -- The rest is the room's, so that one index finds a person's rooms.
    project        text NOT NULL,
    opened_at      timestamptz NOT NULL,
    is_open        boolean NOT NULL DEFAULT false,
    over_at        timestamptz,
    period         tstzrange,
    transaction_id text NOT NULL,
    PRIMARY KEY (stream, person)
);
CREATE INDEX room_participant_person ON room_participant (person, opened_at DESC, stream);
CREATE INDEX room_participant_open ON room_participant (person) WHERE is_open;
CREATE INDEX room_participant_current ON room_participant (person, over_at);
CREATE INDEX room_participant_asked ON room_participant (person, over_at) WHERE is_asked;
CREATE INDEX room_participant_timed ON room_participant (person, over_at) WHERE period IS NOT NULL;

-- Rooms as A2A tasks.
CREATE VIEW room_task AS
SELECT stream, project, split_part(stream, '/', 2) AS room, stage, stage_at,
       coalesce((SELECT min(context) FROM message_receipt WHERE task = split_part(stream, '/', 2) AND context <> ''),
                project) AS context
FROM room;

CREATE FUNCTION heading_of(config jsonb) RETURNS text LANGUAGE sql STABLE
RETURN (
    SELECT jsonb_object_agg(key, value) || jsonb_build_object('title', config -> 'title')
    FROM jsonb_each(config -> 'proposal') WHERE key IN ('id', 'room', 'project', 'question', 'asked_at', 'opened_by')
)::text;

CREATE FUNCTION index_opening(e event) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    given jsonb := e.payload #> '{config,proposal}';
    first_status text := CASE WHEN e.payload #> '{config,confirm}' = 'true' THEN 'draft' ELSE 'open' END;
BEGIN
    INSERT INTO room (stream, project, proposal, opened_at, is_plan, status, stage, stage_at, input_version,
                      evidence_id, evidence_at, opener, asked, transaction_id)
    VALUES (e.stream, given ->> 'project', given ->> 'id', e.recorded_at, given @? '$.issues[*].plan.items',
            first_status, first_status, e.occurred_at, e.version,
            e.id, e.occurred_at, e.payload #>> '{config,opener}', heading_of(e.payload -> 'config'), e.transaction_id);
    INSERT INTO room_participant (stream, person, is_current, is_opener, project, opened_at, transaction_id)
    SELECT e.stream, uid, given -> 'participants' ? uid, uid IS NOT DISTINCT FROM given ->> 'opened_by',
           given ->> 'project', e.recorded_at, e.transaction_id
    FROM (SELECT jsonb_array_elements_text(given -> 'participants') UNION SELECT given ->> 'opened_by') AS named (uid)
    WHERE uid IS NOT NULL;
END $$;

-- The status changes as in negotiation/state.py.
CREATE FUNCTION index_input(e event) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    change text := e.payload #>> '{submission,kind}';
BEGIN
    UPDATE room SET input_version = e.version WHERE stream = e.stream AND change IS DISTINCT FROM 'comment';
    IF change = 'understanding' THEN
        UPDATE room SET status = 'open', stage = 'open', stage_at = e.occurred_at WHERE stream = e.stream AND status = 'draft';
    ELSIF change = 'reopen' THEN
        UPDATE room SET status = 'open', over_at = 'infinity' WHERE stream = e.stream AND status = 'closed';
    ELSIF change = 'cancel' THEN
        UPDATE room SET status = 'cancelled', stage = replace(stage, 'draft', 'open'), over_at = '-infinity' WHERE stream = e.stream;
    ELSIF change IN ('join', 'leave', 'remove') THEN
        INSERT INTO room_participant (stream, person, is_current, was_removed, project, opened_at, transaction_id)
        SELECT stream, e.payload #>> '{submission,person}', change = 'join', change = 'remove', project, opened_at, e.transaction_id
        FROM room WHERE stream = e.stream
        ON CONFLICT (stream, person) DO UPDATE SET is_current = excluded.is_current, was_removed = excluded.was_removed;
    END IF;
END $$;

CREATE FUNCTION index_result(e event) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    outcome text := e.payload #>> '{result,outcome}';
BEGIN
    UPDATE room
    SET result_version = e.version, questions = e.payload #>> '{result,questions}', evidence_id = e.id, evidence_at = e.occurred_at
    WHERE stream = e.stream;
    IF e.payload ->> 'closed_by' IS NOT NULL THEN
        UPDATE room
        SET status = replace(status, 'open', 'closed'), stage_at = e.occurred_at,
            stage = CASE WHEN outcome IN ('cancelled', 'failed') THEN outcome ELSE 'completed' END
        WHERE stream = e.stream;
    END IF;
END $$;

CREATE FUNCTION index_summary(e event) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    given jsonb := nullif(e.payload -> 'summary', 'null');
BEGIN
    UPDATE room
    SET summary = given - '{closings,over_at,period}'::text[], closings = given ->> 'closings',
        summary_version = (given ->> 'version')::bigint, summary_source = e.version,
        over_at = CASE WHEN status = 'closed' THEN coalesce(given ->> 'over_at', 'infinity')::timestamptz ELSE over_at END,
        period = CASE WHEN given ->> 'period' IS NOT NULL
            THEN tstzrange((given #>> '{period,0}')::timestamptz, (given #>> '{period,1}')::timestamptz) END
    WHERE stream = e.stream;
END $$;

-- Anybody may be asked while a room is undecided, or has a question for whoever manages it.
CREATE FUNCTION index_seats(address text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    r room := (SELECT room FROM room WHERE stream = address);
    summary jsonb := r.summary;
    asks_all boolean := r.status <> 'closed' OR summary -> 'precedents' <> '[]' OR summary -> 'best_attended' <> '[]';
    people text[] := ARRAY(
        SELECT person FROM room_participant WHERE stream = address AND asks_all AND (is_current OR is_opener)
        UNION SELECT jsonb_object_keys(summary -> 'unsent')
        UNION SELECT q ->> 'person' FROM jsonb_array_elements(r.questions::jsonb) q WHERE summary -> 'questions' ? (q ->> 'id'));
BEGIN
    UPDATE room_participant SET is_asked = person = ANY(people), is_open = r.status = 'open', over_at = r.over_at, period = r.period
    WHERE stream = address
      AND (is_asked, is_open, over_at, period) IS DISTINCT FROM (person = ANY(people), r.status = 'open', r.over_at, r.period);
END $$;

CREATE FUNCTION index_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    CASE NEW.kind
        WHEN 'opened' THEN PERFORM index_opening(NEW);
        WHEN 'submission', 'supersession' THEN PERFORM index_input(NEW);
        WHEN 'result' THEN PERFORM index_result(NEW); PERFORM index_summary(NEW);
        WHEN 'summary' THEN PERFORM index_summary(NEW);
        WHEN 'ballot' THEN UPDATE room SET met_import = true WHERE stream = NEW.stream;
    END CASE;
    IF NEW.kind IN ('opened', 'summary') OR NEW.payload ->> 'closed_by' IS NOT NULL
       OR NEW.payload #>> '{submission,kind}' IN ('understanding', 'reopen', 'cancel', 'join', 'leave', 'remove') THEN
        PERFORM index_seats(NEW.stream);
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER index_room AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('opened', 'submission', 'supersession', 'result', 'summary')
          OR NEW.kind = 'ballot' AND NEW.payload #> '{ballot,importing}' = 'true')
    EXECUTE FUNCTION index_room();

CREATE FUNCTION redact_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE room SET asked = coalesce(heading_of(NEW.payload -> 'config'), '{}') WHERE stream = NEW.stream AND OLD.kind = 'opened';
    UPDATE room SET questions = NEW.payload #>> '{result,questions}' WHERE stream = NEW.stream AND result_version = NEW.version;
    PERFORM index_summary(NEW) FROM room WHERE stream = NEW.stream AND summary_source = NEW.version;
    RETURN NULL;
END $$;
CREATE TRIGGER redact_room AFTER UPDATE OF payload ON event FOR EACH ROW
    WHEN (OLD.kind IN ('opened', 'result', 'summary')) EXECUTE FUNCTION redact_room();

-- Built-in sign-in. A cookie holds a signed session ID, so these rows alone sign nobody in.
-- An ended session stays, because its ID is that of the link which started it, and a link works only once.
CREATE TABLE browser_session (
    id             text PRIMARY KEY,
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    ended          boolean NOT NULL DEFAULT false,
    -- Hashes of the e-mail addresses that it entered or was started through.
    addresses      text[] NOT NULL DEFAULT '{}',
    transaction_id text NOT NULL
);
CREATE INDEX browser_session_person ON browser_session (person);

-- Tokens and sign-in links from before `at`, in seconds since 1970, have ended. `mark` is the hash of their person's
-- uid, so that it outlasts a deletion, or of '' for set-up links.
CREATE TABLE revocation (
    mark           text PRIMARY KEY,
    at             float NOT NULL,
    transaction_id text NOT NULL
);

CREATE TABLE account_policy (
    is_only_row       boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    project_creators  text NOT NULL DEFAULT 'not_invited',
    person_storage_mb int NOT NULL DEFAULT 2000,
    server_storage_mb int NOT NULL DEFAULT 50000,
    transaction_id    text NOT NULL DEFAULT ''
);
INSERT INTO account_policy DEFAULT VALUES;

-- A file counts once for each person who has it, so that nobody can tell whether somebody else has it too.
CREATE FUNCTION count_stored_bytes() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    file upload_file := coalesce(NEW, OLD);
    owner text := (SELECT uid FROM person WHERE uid = (SELECT person FROM upload WHERE id = file.upload) FOR NO KEY UPDATE);
    extra bigint;
BEGIN
    SELECT greatest(0, file.size + file.text_size - coalesce(max(size + text_size), 0)) INTO extra FROM upload_file f
    WHERE sha256 = file.sha256 AND number <> file.number AND (SELECT person FROM upload WHERE id = f.upload) = owner;
    UPDATE person SET stored_bytes = stored_bytes + CASE TG_OP WHEN 'INSERT' THEN extra ELSE -extra END WHERE uid = owner;
    RETURN file;
END $$;
CREATE TRIGGER add_stored_bytes AFTER INSERT ON upload_file FOR EACH ROW EXECUTE FUNCTION count_stored_bytes();
CREATE TRIGGER subtract_stored_bytes BEFORE DELETE ON upload_file FOR EACH ROW EXECUTE FUNCTION count_stored_bytes();

CREATE TABLE server_operator (
    person         text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    transaction_id text NOT NULL
);

-- A link into a project or, with `stream`, one of its rooms. `person` made it; NULL is the local owner.
CREATE TABLE invitation_link (
    id             text PRIMARY KEY,
    secret         text NOT NULL UNIQUE,
    project        text NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    stream         text REFERENCES stream (address) ON DELETE CASCADE,
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    expires_at     timestamptz NOT NULL,
    needs_approval boolean NOT NULL DEFAULT false,
    transaction_id text NOT NULL,
    FOREIGN KEY (project, person) REFERENCES project_member ON DELETE CASCADE
);
CREATE INDEX invitation_link_project ON invitation_link (project, expires_at);
CREATE INDEX invitation_link_room ON invitation_link (stream);

-- The seats that people took through a link. They outlast it, and make a guest of anybody who is not a member.
CREATE TABLE link_seat (
    stream         text NOT NULL REFERENCES stream (address) ON DELETE CASCADE,
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    project        text NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    link           text NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, stream)
);
CREATE INDEX link_seat_stream ON link_seat (stream);
CREATE INDEX link_seat_project ON link_seat (project, stream);

CREATE VIEW project_guest AS
SELECT project, person FROM link_seat EXCEPT SELECT project, person FROM project_member;

CREATE FUNCTION may_read_room(reader text, of_project text, room text) RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM project_member WHERE (project, person) = (of_project, reader))
    OR EXISTS (SELECT FROM link_seat WHERE (stream, person) = (room, reader));

-- A person's rows in the rooms that they may read. Unlike with `may_read_room`, their projects are read only once.
CREATE FUNCTION seats_of(reader text) RETURNS SETOF room_participant LANGUAGE sql STABLE
BEGIN ATOMIC
    SELECT * FROM room_participant
    WHERE person = reader
      AND (project IN (SELECT project FROM project_member WHERE person = reader) OR may_read_room(reader, project, stream));
END;

-- A seat that awaits the organiser's approval. The `vote` stays out of the room until then.
-- `seen_version` is the version of the room's stream that the person saw.
CREATE TABLE seat_request (
    stream         text NOT NULL REFERENCES stream (address) ON DELETE CASCADE,
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    project        text NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    link           text,
    vote           jsonb,
    seen_version   bigint NOT NULL,
    is_declined    boolean NOT NULL DEFAULT false,
    number         bigserial,
    transaction_id text NOT NULL,
    PRIMARY KEY (stream, person)
);
CREATE INDEX seat_request_project ON seat_request (project, is_declined);

-- Runs in the submission's transaction, so a guest has access exactly as long as they have a seat.
-- Whoever is removed could come back under another name, so the room's links then need approval.
CREATE FUNCTION track_seats() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    change jsonb := NEW.payload -> 'submission';
BEGIN
    DELETE FROM seat_request WHERE (stream, person) = (NEW.stream, change ->> 'person');
    DELETE FROM link_seat WHERE (stream, person) = (NEW.stream, change ->> 'person');
    IF change ->> 'link' IS NOT NULL THEN
        INSERT INTO link_seat (stream, person, project, link, transaction_id)
        SELECT stream, change ->> 'person', payload #>> '{config,proposal,project}', change ->> 'link', NEW.transaction_id
        FROM event WHERE stream = NEW.stream AND kind = 'opened';
    ELSIF change ->> 'kind' = 'remove' THEN
        UPDATE invitation_link SET needs_approval = true WHERE stream = NEW.stream;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER track_seats AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind = 'submission' AND NEW.payload #>> '{submission,kind}' IN ('join', 'leave', 'remove'))
    EXECUTE FUNCTION track_seats();

-- Notifications and e-mail.

-- `address` is confirmed. `pending_address` replaces it when the link with the hashed token is opened.
CREATE TABLE email_settings (
    person            text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    address           text,
    pending_address   text,
    pending_sha256    bytea UNIQUE,
    pending_until     timestamptz,
    muted             text[] NOT NULL DEFAULT '{}',
    unsubscribe_token text NOT NULL UNIQUE DEFAULT gen_random_uuid(),
    last_error        text,
    transaction_id    text NOT NULL
);
CREATE INDEX email_settings_address ON email_settings (lower(address));

-- An address that has yet to be told that it was replaced or removed.
CREATE TABLE former_address (
    id             bigserial PRIMARY KEY,
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    address        text NOT NULL,
    is_replaced    boolean NOT NULL,
    attempts       int NOT NULL DEFAULT 0,
    next_at        timestamptz NOT NULL DEFAULT now(),
    transaction_id text NOT NULL
);

CREATE FUNCTION keep_former_address() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO former_address (person, address, is_replaced, transaction_id)
    VALUES (OLD.person, OLD.address, NEW.address IS NOT NULL, NEW.transaction_id);
    RETURN NULL;
END $$;
CREATE TRIGGER keep_former_address AFTER UPDATE OF address ON email_settings FOR EACH ROW
    WHEN (lower(OLD.address) <> lower(coalesce(NEW.address, ''))) EXECUTE FUNCTION keep_former_address();

-- A room's notifications are brought up to date at `next_at`.
CREATE TABLE notification_outbox (
    stream         text PRIMARY KEY REFERENCES stream (address) ON DELETE CASCADE,
    version        bigint NOT NULL,
    next_at        timestamptz DEFAULT clock_timestamp(),
    transaction_id text NOT NULL
);
CREATE INDEX notification_outbox_due ON notification_outbox (next_at) WHERE next_at IS NOT NULL;

-- The latest notification on each topic. It holds no text, so nothing erased or withdrawn survives here.
-- `stream` is NULL if it is about the project. The e-mail is pending while `next_at` is set.
CREATE TABLE notification (
    id             bigserial PRIMARY KEY,
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    project        text NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    stream         text REFERENCES stream (address) ON DELETE CASCADE,
    kind           text NOT NULL,
    topic          text GENERATED ALWAYS AS (replace(kind, 'changed', 'decided')) STORED,
    version        bigint NOT NULL DEFAULT 0,
    created_at     timestamptz NOT NULL DEFAULT clock_timestamp(),
    read           boolean NOT NULL DEFAULT false,
    causes         text[] NOT NULL DEFAULT '{}', -- of a conflict: hashes of journal IDs and of options
    obsolete       boolean NOT NULL DEFAULT false,
    attempts       int NOT NULL DEFAULT 0,
    next_at        timestamptz,
    transaction_id text NOT NULL,
    UNIQUE NULLS NOT DISTINCT (person, project, stream, topic)
);
CREATE INDEX notification_stream ON notification (stream);
CREATE INDEX notification_due ON notification (next_at) WHERE next_at IS NOT NULL AND NOT obsolete;
CREATE INDEX notification_inbox ON notification (person, id) WHERE NOT obsolete;
CREATE INDEX notification_unread ON notification (person, obsolete) INCLUDE (project, stream, kind) WHERE NOT read;
CREATE INDEX notification_conflict ON notification (person, stream) WHERE kind = 'conflict';

-- A person's notifications that still apply.
CREATE FUNCTION notifications_of(reader text) RETURNS SETOF notification LANGUAGE sql STABLE
BEGIN ATOMIC
    SELECT * FROM notification n
    WHERE person = reader AND NOT obsolete AND CASE
        WHEN kind = 'invited' AND stream IS NULL THEN project IN (SELECT project FROM invitation WHERE person = reader)
        WHEN kind = 'removed'
            THEN stream IS NOT NULL OR project NOT IN (SELECT project FROM project_member WHERE person = reader)
        WHEN kind = 'seat' AND NOT EXISTS (SELECT FROM seat_request r WHERE r.stream = n.stream AND NOT r.is_declined)
            THEN false
        -- A conflict already leads its person to the room's question about it.
        WHEN kind = 'question' AND stream IN (SELECT stream FROM notification WHERE person = reader AND kind = 'conflict')
            THEN false
        ELSE project IN (SELECT project FROM project_member WHERE person = reader) OR may_read_room(reader, project, stream)
    END;
END;

-- A hash of the limits against which all of a person's decisions were last checked.
CREATE TABLE conflict_check (
    person         text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    digest         text NOT NULL,
    transaction_id text NOT NULL
);

-- The calendar events that a person may have received. `sequence` is NULL until a delivery is certain.
CREATE TABLE mailed_event (
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    stream         text NOT NULL,
    uid            text NOT NULL,
    sequence       int,
    -- A mailed event outlives its room until its CANCEL is sent. `cancellation` holds times and a sequence, but no text.
    project        text,
    cancellation   jsonb,
    attempts       int NOT NULL DEFAULT 0,
    next_at        timestamptz,
    transaction_id text NOT NULL,
    PRIMARY KEY (stream, person, uid)
);
CREATE INDEX mailed_event_reader ON mailed_event (person, project);
CREATE INDEX mailed_event_due ON mailed_event (next_at) WHERE next_at IS NOT NULL;

-- A CANCEL is due once the room is gone, or its person may no longer read it.
CREATE FUNCTION orphan_mailed_events() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_TABLE_NAME = 'room' THEN
        UPDATE mailed_event SET next_at = '-infinity' WHERE stream = OLD.stream;
    ELSE
        UPDATE mailed_event SET next_at = '-infinity'
        WHERE (person, project) = (OLD.person, OLD.project) AND NOT may_read_room(person, project, stream);
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER orphan_mailed_events AFTER DELETE ON room FOR EACH ROW EXECUTE FUNCTION orphan_mailed_events();
CREATE TRIGGER orphan_mailed_events AFTER DELETE ON project_member FOR EACH ROW EXECUTE FUNCTION orphan_mailed_events();
CREATE TRIGGER orphan_mailed_events AFTER DELETE ON link_seat FOR EACH ROW EXECUTE FUNCTION orphan_mailed_events();

-- Both triggers run in the transaction of their cause, so no crash loses a notification and no rebuild repeats one.
CREATE FUNCTION queue_room_notifications() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notification_outbox (stream, version, transaction_id)
    VALUES (NEW.stream, NEW.version, NEW.transaction_id)
    ON CONFLICT (stream) DO UPDATE SET version = excluded.version, next_at = excluded.next_at;
    RETURN NULL;
END $$;
CREATE TRIGGER queue_room_notifications AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('opened', 'submission', 'result', 'action') AND NEW.stream LIKE 'room/%'
          AND coalesce(NEW.payload #>> '{submission,kind}', '') NOT IN ('vote', 'comment')) -- A result follows a vote.
    EXECUTE FUNCTION queue_room_notifications();

CREATE FUNCTION notify_invited_person() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notification (person, project, kind, next_at, transaction_id)
    SELECT uid, NEW.project, 'invited', (SELECT now() FROM email_settings WHERE person = uid AND address IS NOT NULL),
           NEW.transaction_id
    FROM person WHERE uid = NEW.person FOR KEY SHARE
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER notify_invited_person AFTER INSERT ON invitation FOR EACH ROW EXECUTE FUNCTION notify_invited_person();

-- The LLM that was connected on the page. URL and key are encrypted together, so neither can be changed alone.
CREATE TABLE llm_connection (
    is_only_row    boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    encrypted      text NOT NULL,
    transaction_id text NOT NULL
);

-- Bookings, and the cancellation of calendar events whose room is gone.

CREATE INDEX event_booking ON event (stream, version) WHERE kind = 'time_booked';

CREATE FUNCTION booked_time(booking jsonb) RETURNS tstzmultirange LANGUAGE sql STABLE
RETURN (
    SELECT range_agg(tstzrange((slot ->> 'start')::timestamptz, (slot ->> 'end')::timestamptz))
    FROM jsonb_array_elements(booking -> 'slots') AS slot
);

-- A twin votes against the bookings that it knows. This refuses an overlap with one that it could not know.
-- An exclusion constraint would also refuse an overlap that the person has chosen. The append holds the lock of the
-- twin's stream, so every rival has committed or must wait.
CREATE FUNCTION refuse_stale_booking() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    wanted jsonb := NEW.payload -> 'booking';
BEGIN
    IF EXISTS (
        SELECT FROM (
            SELECT DISTINCT ON (payload #>> '{booking,room}') payload -> 'booking' AS booking FROM event
            WHERE stream = NEW.stream AND kind = 'time_booked' AND version > (wanted ->> 'checked_version')::bigint
            ORDER BY payload #>> '{booking,room}', version DESC
        ) AS latest
        WHERE booking ->> 'room' <> wanted ->> 'room' AND (
            booked_time(booking) && booked_time(wanted)
            -- Work on other days may still draw on the same capacity.
            OR (wanted -> 'work' <> '{}' AND (booking -> 'work' <> '{}' OR booking -> 'slots' <> '[]'))
        )
    ) THEN
        RAISE exclusion_violation USING CONSTRAINT = 'refuse_stale_booking';
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER refuse_stale_booking AFTER INSERT ON event FOR EACH ROW WHEN (NEW.kind = 'time_booked')
    EXECUTE FUNCTION refuse_stale_booking();

-- A room must not close over a submission that it has not counted, nor accept one that was admitted before it closed.
-- The append holds the lock of the room's stream. Submissions do not conflict with each other.
CREATE FUNCTION refuse_crossed_closing() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (
        SELECT FROM event
        WHERE stream = NEW.stream AND version > (NEW.payload ->> 'checked_version')::bigint AND version < NEW.version
          AND kind <> NEW.kind AND (kind = 'submission' OR kind = 'result' AND payload ->> 'closed_by' IS NOT NULL)
    ) THEN
        RAISE exclusion_violation USING CONSTRAINT = 'refuse_crossed_closing';
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER refuse_crossed_closing AFTER INSERT ON event FOR EACH ROW WHEN (NEW.kind IN ('submission', 'result'))
    EXECUTE FUNCTION refuse_crossed_closing();

-- The texts that no LLM has read (memory/text_queue/). `id` and `version` are their event's. A message has no `sha256`.
CREATE TABLE text_queue (
    id             uuid PRIMARY KEY,
    person         text NOT NULL,
    version        bigint NOT NULL,
    sha256         text,
    written_at     timestamptz NOT NULL,
    chars          int NOT NULL,
    is_bulk        boolean NOT NULL,
    state          text NOT NULL CHECK (state IN ('waiting', 'offline', 'again', 'failed', 'replaced')),
    transaction_id text NOT NULL
);
CREATE INDEX text_queue_state ON text_queue (person, state, sha256);

-- A sign-in link works once, even if its person and their sessions are erased before it expires. The IDs are random.
CREATE TABLE used_session_id (
    id             text PRIMARY KEY,
    transaction_id text NOT NULL
);

-- Foreign keys that only the deletion of a person follows.
CREATE INDEX ON person (invited_by);
CREATE INDEX ON invitation_link (person);
CREATE INDEX ON seat_request (person);
CREATE INDEX ON evaluation (person);
