-- How far a person's search index has followed their journal (memory/retrieval/postgres_index.py).
CREATE TABLE search_index (
    stream          text PRIMARY KEY,
    position        bigint NOT NULL DEFAULT 0,
    -- How many numbers have been given out. None is used again.
    size            integer NOT NULL DEFAULT 0,
    texts           integer NOT NULL DEFAULT 0,
    transaction_id  text NOT NULL
);

-- All of a person's memories. Their history is only here, and Mem0 has the others too.
CREATE TABLE indexed_text (
    stream          text NOT NULL,
    number          integer NOT NULL,
    -- That of its postings.
    batch           integer NOT NULL,
    id              text NOT NULL,
    journal_id      text NOT NULL,
    created_at      timestamptz NOT NULL,
    is_dated        boolean NOT NULL,
    appointments    datemultirange,
    expires_on      date,
    -- The hash of a passage's file, and its bytes there.
    file            text,
    start           integer,
    stop            integer,
    text            text NOT NULL,
    metadata        json NOT NULL,
    transaction_id  text NOT NULL,
    PRIMARY KEY (number, stream)
);
-- Only one full index begins with the stream. Without statistics, the planner would take any of them for any query.
CREATE INDEX indexed_text_created ON indexed_text (stream, created_at, number) INCLUDE (is_dated);
CREATE INDEX indexed_text_event ON indexed_text (journal_id, stream);
CREATE INDEX indexed_text_place ON indexed_text (file, stream, start) INCLUDE (stop, number) WHERE file IS NOT NULL;
CREATE INDEX indexed_text_calendar ON indexed_text (stream) WHERE appointments IS NOT NULL;
CREATE INDEX indexed_text_expiry ON indexed_text (expires_on) WHERE expires_on IS NOT NULL;

-- Runs of a history's messages that share a vector (memory/retrieval/windows.py). They are scanned exactly.
CREATE TABLE text_window (
    stream          text NOT NULL,
    first           integer NOT NULL,
    numbers         integer[] NOT NULL,
    -- Its events come after this version of the journal.
    after           bigint NOT NULL,
    -- What has yet to be embedded.
    words           text,
    vector          halfvec,
    transaction_id  text NOT NULL,
    PRIMARY KEY (stream, first)
);
ALTER TABLE text_window ALTER COLUMN vector SET STORAGE MAIN;
CREATE INDEX text_window_member ON text_window USING gin (numbers) WITH (fastupdate = off);
CREATE INDEX text_window_waiting ON text_window (stream, after, first) WHERE words IS NOT NULL;

-- The keyword index of all people and projects: which texts of one write have a term, and with what weight.
-- A twin writes its own in bulk. Triggers write a project's, whose numbers are the versions of their events.
CREATE TABLE posting (
    stream          text NOT NULL,
    -- A word's stem, or a label (memory/retrieval/catalogue.py). Only labels have a colon.
    term            text COLLATE "C" NOT NULL,
    -- The first number of that write.
    batch           integer NOT NULL,
    numbers         integer[] NOT NULL,
    weights         real[] NOT NULL,
    transaction_id  text NOT NULL,
    PRIMARY KEY (stream, term, batch)
);
CREATE INDEX posting_batch ON posting (batch, stream);

-- English stems, without accents, contractions and stop words. In Han and kana, each character is a word.
-- Postgres takes the name Don for half of "don't", but keeps it as the stem of "dons".
CREATE OR REPLACE FUNCTION terms_of(words text) RETURNS tsvector LANGUAGE sql IMMUTABLE
RETURN to_tsvector('english', regexp_replace(regexp_replace(
    regexp_replace(replace(lower(normalize(words, NFKD)), 'ß', 'ss'),
                   '[\u0300-\u036f]|n[''\u2019]t\M|(?<=\w)[''\u2019]\w\w?\M', '', 'g'),
    '([\u3040-\u30ff\u3400-\u9fff])|[[:punct:]\u200b-\u200f\u2066-\u2069\ufe0f]', ' \1 ', 'g'),
    '\mdon\M', 'dons', 'g'));

-- The weight is BM25's term frequency factor, with k1 = 0.9, b = 0.3 and a usual length of 20 terms.
CREATE FUNCTION weigh_terms(words text) RETURNS TABLE (term text, weight real) LANGUAGE sql IMMUTABLE AS $$
SELECT lexeme, (uses * 1.9 / (uses + 0.9 * (0.7 + 0.3 * sum(uses) OVER () / 20)))::real
FROM (SELECT lexeme, cardinality(positions)::float AS uses FROM unnest(terms_of(words))) counted;
$$;

-- An array in Postgres' binary format, without the header. NumPy reads it without a Python object for each element.
CREATE FUNCTION pack(elements anyarray) RETURNS bytea LANGUAGE sql STABLE AS $$
SELECT substr(array_send(elements), 21);
$$;

CREATE OR REPLACE FUNCTION index_terms() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP <> 'INSERT' THEN
        DELETE FROM posting WHERE (stream, batch) = (OLD.stream, OLD.version);
    END IF;
    INSERT INTO posting
    SELECT NEW.stream, term, NEW.version, ARRAY[NEW.version], ARRAY[weight], NEW.transaction_id
    FROM weigh_terms(coalesce(NEW.payload ->> 'text', NEW.payload #>> '{message,text}'));
    RETURN NULL;
END $$;

-- See `TextQuery` and `FoundText` in parley/posts.py. The stream's length stands for the number of its texts.
-- Planning it costs more than most searches, so that is done once.
CREATE OR REPLACE FUNCTION search_texts(address text, scope text, most int, words text, reader text, ids uuid[])
RETURNS TABLE (hit event, score float, is_common boolean, withheld text[]) LANGUAGE sql STABLE
SET enable_seqscan = off SET jit = off SET plan_cache_mode = force_generic_plan AS $$
WITH readable AS NOT MATERIALIZED (
    SELECT * FROM project_text
    WHERE kind <> 'passage_shared' OR id = (copies_of(stream, payload, reader))[1].id
), ranked AS (
    SELECT version, sum(weight * rarity) AS score
    FROM (SELECT head FROM stream WHERE address = $1) whole, unnest(terms_of(words)) asked,
         LATERAL (SELECT cardinality(asked.positions) * ln((head + 1) / (count(*) + 0.5::float)) AS rarity
                  FROM posting WHERE stream = address AND term = lexeme) idf,
         LATERAL (SELECT numbers[1]::bigint AS version, weights[1] AS weight
                  FROM posting WHERE stream = address AND term = lexeme AND rarity > 0 OFFSET 0) found
    GROUP BY version ORDER BY score DESC, version DESC OFFSET 0
), candidate AS (
    (SELECT version, score FROM ranked
     WHERE (SELECT true FROM readable WHERE stream = address AND version = ranked.version AND CASE scope
                WHEN 'own' THEN author_of(payload) = reader
                WHEN 'passages' THEN kind = 'passage_shared'
                WHEN 'heard' THEN kind = 'message_posted' AND author_of(payload) IS DISTINCT FROM reader
                ELSE true END)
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

INSERT INTO posting
SELECT stream, term, version, ARRAY[version], ARRAY[weight], transaction_id
FROM event, weigh_terms(coalesce(payload ->> 'text', payload #>> '{message,text}'))
WHERE kind IN ('note_added', 'passage_shared', 'message_posted');
DROP TABLE project_term;

-- Histories leave Mem0, which creates its table on first use. In Mem0 Cloud, the hourly reconciliation deletes them.
DO $$
BEGIN
    IF to_regclass('memory') IS NOT NULL THEN
        DELETE FROM memory
        WHERE payload ->> 'domain' = 'window'
           OR payload ->> 'domain' IN ('message', 'post', 'reply', 'repost') AND payload ? 'sha256';
        DROP INDEX IF EXISTS memory_members, memory_created;
    END IF;
END $$;

-- Any event wakes its twin, which then indexes its whole journal in the background.
INSERT INTO outbox (stream, version, transaction_id)
SELECT stream, version, transaction_id FROM event WHERE starts_with(stream, 'twin/') AND version = 1
ON CONFLICT DO NOTHING;
