-- Versioned items, dead letters and connected sources. Jobs are in procrastinate's tables: see memory/jobs.py.

-- Finds an item's events when the item changes.
CREATE INDEX event_item ON event (stream, (payload ->> 'item')) WHERE payload ? 'item';
CREATE INDEX event_calendar ON event (stream, (payload ->> 'calendar')) WHERE kind = 'busy';

-- The queue now claims files, so only their status remains here. `own`: the person wrote the whole file. `items` counts
-- its items, and `done` those in the journal.
ALTER TABLE upload_file DROP COLUMN worker, DROP COLUMN claimed_until;
ALTER TABLE upload_file
    ADD COLUMN source text NOT NULL DEFAULT '',
    ADD COLUMN own    boolean,
    ADD COLUMN items  int NOT NULL DEFAULT 0,
    ADD COLUMN done   int NOT NULL DEFAULT 0;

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
