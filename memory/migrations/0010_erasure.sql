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

-- `kind/name` of the connected source that an upload came from.
ALTER TABLE upload ADD COLUMN connection text;

CREATE INDEX event_undoable ON event (stream) WHERE payload ? 'undoable';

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
