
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
CREATE INDEX ON model_usage (program, day) WHERE program IS NOT NULL;
CREATE INDEX ON model_usage (reserved_until) WHERE reserved_until IS NOT NULL;

-- The whole server's usage. It names nobody, so no erasure refunds it.
CREATE TABLE model_usage_total (
    day            date PRIMARY KEY,
    calls          bigint NOT NULL,
    tokens_read    bigint NOT NULL,
    tokens_cached  bigint NOT NULL,
    tokens_written bigint NOT NULL,
    cached         bigint NOT NULL,
    over_budget    bigint NOT NULL,
    dollars        float NOT NULL,
    transaction_id text NOT NULL
);
