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
    transaction_id text NOT NULL
);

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
    transaction_id text NOT NULL
);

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
    PRIMARY KEY (stream, version),
    UNIQUE (stream, key)
);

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
    transaction_id text NOT NULL,
    UNIQUE (person, session_id, message_id, role)
);
CREATE INDEX chat_message_session ON chat_message (person, session_id, version);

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
CREATE INDEX event_passage ON event (stream, version) WHERE kind = 'passage_shared';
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
    -- What its person should know about its extraction: see `Caution` in parley/extraction.py.
    cautions       text[] NOT NULL DEFAULT '{}',
    -- Its project lacks texts that wait as part of another upload, so it is imported again once they are read.
    shares_later   boolean NOT NULL DEFAULT false,
    -- The bytes of extracted text that came with the file in an export.
    text_size      bigint NOT NULL DEFAULT 0,
    transaction_id text NOT NULL,
    PRIMARY KEY (upload, place)
);
CREATE INDEX upload_file_open ON upload_file (number) WHERE state IN ('queued', 'reading');

-- A stream's folded state up to `version`. A cache: without it, the stream is replayed.
CREATE TABLE snapshot (
    address        text PRIMARY KEY REFERENCES stream (address),
    version        bigint NOT NULL,
    shape          text NOT NULL,
    state          jsonb NOT NULL,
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
    transaction_id text NOT NULL,
    FOREIGN KEY (project, person) REFERENCES project_member ON DELETE CASCADE,
    FOREIGN KEY (planner, project) REFERENCES project_planner ON DELETE CASCADE,
    UNIQUE (project, owner, url)
);

-- A delivery with `next_at` is pending. Without, it succeeded, or failed for good with `error`.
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
CREATE INDEX webhook_delivery_due ON webhook_delivery (next_at) WHERE next_at IS NOT NULL;

-- Runs in the verdict's transaction, so no crash loses a delivery and no rebuild repeats one.
CREATE FUNCTION queue_deliveries() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO webhook_delivery (webhook, event, transaction_id)
    SELECT w.id, NEW.id, NEW.transaction_id FROM webhook w
    WHERE w.project = (SELECT payload -> 'config' -> 'proposal' ->> 'project' FROM event
                       WHERE stream = NEW.stream AND kind = 'opened')
    FOR KEY SHARE OF w
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER queue_deliveries AFTER INSERT ON event
    FOR EACH ROW WHEN (NEW.kind = 'verdict' AND NEW.payload ->> 'closed_by' IS NOT NULL) EXECUTE FUNCTION queue_deliveries();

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
CREATE INDEX ON model_usage (person, day);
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

-- Feedback is read across streams, without activating a twin.
CREATE INDEX event_feedback ON event (kind, stream, version)
    WHERE kind IN ('recommended', 'explained', 'choice_made', 'corrected', 'answer_rated', 'values_written');
CREATE INDEX event_recommendation ON event (key) WHERE kind = 'recommended';
CREATE INDEX event_room_milestone ON event (kind, stream, version) WHERE kind IN ('opened', 'verdict');

-- Erasure receipts, pending work and tombstones.

-- `target` is a hash of the request. `pending` is written with the change to the journal, holds only IDs, and is null
-- once every store is erased.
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
CREATE INDEX erasure_pending ON erasure (number) WHERE pending IS NOT NULL;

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

CREATE TABLE reconciliation (
    person         text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    report         jsonb NOT NULL,
    transaction_id text NOT NULL
);

-- Every new message looks up the time of the person's last one.
CREATE INDEX chat_message_time ON chat_message (person, ts);

-- Ballots that a twin cast while its person's files were still being read. Their rooms are counted again afterwards.
CREATE INDEX event_importing ON event (stream) WHERE kind = 'ballot' AND payload @@ '$.*.importing == true';

-- Every room looks up the earlier rooms of its project.
CREATE INDEX event_project_room ON event ((payload -> 'config' -> 'proposal' ->> 'project'), recorded_at) WHERE kind = 'opened';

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

-- Everybody who has ever taken part in a room: those it opened with, and those who joined later.
CREATE INDEX event_participation ON event ((payload -> 'submission' ->> 'person'))
    WHERE kind = 'submission' AND payload -> 'submission' ->> 'kind' IN ('join', 'leave', 'remove');

CREATE VIEW room_participant AS
SELECT stream, person, (array_agg(takes_part ORDER BY version DESC))[1] AS is_current
FROM (
    SELECT stream, version, person, true AS takes_part
    FROM event, jsonb_array_elements_text(payload -> 'config' -> 'proposal' -> 'participants') AS person
    WHERE kind = 'opened'
    UNION ALL
    SELECT stream, version, payload -> 'submission' ->> 'person', payload -> 'submission' ->> 'kind' = 'join'
    FROM event WHERE kind = 'submission' AND payload -> 'submission' ->> 'kind' IN ('join', 'leave', 'remove')
) AS change
GROUP BY stream, person;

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
CREATE VIEW stored_file AS
SELECT u.person, max(f.size + f.text_size) AS bytes, array_agg(u.id) AS uploads
FROM upload u JOIN upload_file f ON f.upload = u.id GROUP BY u.person, f.sha256;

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

-- The seats that people took through a link. They outlast it, and make a guest of anybody who is not a member.
CREATE TABLE link_seat (
    stream         text NOT NULL REFERENCES stream (address) ON DELETE CASCADE,
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    project        text NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    link           text NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, stream)
);
CREATE INDEX link_seat_project ON link_seat (project, stream);

CREATE VIEW project_guest AS
SELECT project, person FROM link_seat EXCEPT SELECT project, person FROM project_member;

CREATE FUNCTION may_read_room(reader text, of_project text, room text) RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM project_member WHERE (project, person) = (of_project, reader))
    OR EXISTS (SELECT FROM link_seat WHERE (stream, person) = (room, reader));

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
    causes         text[] NOT NULL DEFAULT '{}', -- of a conflict: hashes of journal IDs
    obsolete       boolean NOT NULL DEFAULT false,
    attempts       int NOT NULL DEFAULT 0,
    next_at        timestamptz,
    transaction_id text NOT NULL,
    UNIQUE NULLS NOT DISTINCT (person, project, stream, topic)
);
CREATE INDEX notification_stream ON notification (stream);
CREATE INDEX notification_due ON notification (next_at) WHERE next_at IS NOT NULL AND NOT obsolete;

CREATE VIEW visible_notification AS
SELECT n.* FROM notification n
WHERE NOT n.obsolete AND CASE
    WHEN n.kind = 'invited' AND n.stream IS NULL
        THEN EXISTS (SELECT FROM invitation i WHERE (i.project, i.person) = (n.project, n.person))
    WHEN n.kind = 'removed'
        THEN n.stream IS NOT NULL OR (n.project, n.person) NOT IN (SELECT project, person FROM project_member)
    WHEN n.kind = 'seat' AND NOT EXISTS (SELECT FROM seat_request r WHERE r.stream = n.stream AND NOT r.is_declined)
        THEN false
    WHEN n.kind = 'question' AND EXISTS ( -- A conflict already leads its person to the room's question about it.
        SELECT FROM notification c WHERE (c.person, c.stream, c.kind) = (n.person, n.stream, 'conflict'))
        THEN false
    ELSE may_read_room(n.person, n.project, n.stream) END;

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

-- Both triggers run in the transaction of their cause, so no crash loses a notification and no rebuild repeats one.
CREATE FUNCTION queue_room_notifications() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notification_outbox (stream, version, transaction_id)
    VALUES (NEW.stream, NEW.version, NEW.transaction_id)
    ON CONFLICT (stream) DO UPDATE SET version = excluded.version, next_at = excluded.next_at;
    RETURN NULL;
END $$;
CREATE TRIGGER queue_room_notifications AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('opened', 'submission', 'verdict', 'action') AND NEW.stream LIKE 'room/%'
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
          AND kind <> NEW.kind AND (kind = 'submission' OR kind = 'verdict' AND payload ->> 'closed_by' IS NOT NULL)
    ) THEN
        RAISE exclusion_violation USING CONSTRAINT = 'refuse_crossed_closing';
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER refuse_crossed_closing AFTER INSERT ON event FOR EACH ROW WHEN (NEW.kind IN ('submission', 'verdict'))
    EXECUTE FUNCTION refuse_crossed_closing();

-- Whether a room is a draft or open: it has not closed or been cancelled, or it has been reopened since.
CREATE FUNCTION is_undecided(room text) RETURNS boolean LANGUAGE sql STABLE
RETURN coalesce((
    SELECT payload @> '{"submission": {"kind": "reopen"}}' FROM event
    WHERE stream = room AND (kind = 'verdict' AND payload ->> 'closed_by' IS NOT NULL
                             OR kind = 'submission' AND payload #>> '{submission,kind}' IN ('reopen', 'cancel'))
    ORDER BY version DESC LIMIT 1
), true);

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
