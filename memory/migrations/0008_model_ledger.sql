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
