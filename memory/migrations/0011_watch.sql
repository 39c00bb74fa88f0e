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
    value          float NOT NULL,
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    transaction_id text NOT NULL,
    PRIMARY KEY (measure, subject)
);

CREATE TABLE reconciliation (
    person         text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    report         jsonb NOT NULL,
    transaction_id text NOT NULL
);
