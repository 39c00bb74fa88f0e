
-- Usage belongs to whoever caused it: a `person`, a `program`, or neither for the server itself.
-- A call in progress holds `reserved` tokens, which lapse at `reserved_until` if its process has died.
-- A call is `about_others` unless only the payer's own twin worked on it. `dollars` is null without known prices.
ALTER TABLE model_usage
    ADD id             uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    ADD program        text,
    ADD about_others   boolean NOT NULL DEFAULT false,
    ADD tokens_cached  int NOT NULL DEFAULT 0,
    ADD dollars        float,
    ADD reserved       int NOT NULL DEFAULT 0,
    ADD reserved_until timestamptz;
CREATE INDEX ON model_usage (reserved_until) WHERE reserved_until IS NOT NULL;

-- Each payer's usage by day. The payer '' is the whole server: it names nobody, so no erasure refunds it.
CREATE TABLE model_usage_total (
    payer          text NOT NULL,
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    about_others   boolean NOT NULL,
    day            date NOT NULL,
    calls          bigint NOT NULL,
    tokens_read    bigint NOT NULL,
    tokens_cached  bigint NOT NULL,
    tokens_written bigint NOT NULL,
    cached         bigint NOT NULL,
    over_budget    bigint NOT NULL,
    dollars        float NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (payer, day, about_others)
);
CREATE INDEX ON model_usage_total (person);
