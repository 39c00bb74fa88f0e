-- A stream's folded state up to `version`. A cache: without it, the stream is replayed.
CREATE TABLE snapshot (
    address        text PRIMARY KEY REFERENCES stream (address),
    version        bigint NOT NULL,
    shape          text NOT NULL,
    state          jsonb NOT NULL,
    transaction_id text NOT NULL
);
