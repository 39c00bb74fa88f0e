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
    transaction_id text NOT NULL,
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
    WHERE w.project = NEW.payload ->> 'project'
      AND (w.person IS NULL OR EXISTS (SELECT FROM project_member m WHERE (m.project, m.person) = (w.project, w.person)))
    FOR KEY SHARE OF w
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER queue_deliveries AFTER INSERT ON event
    FOR EACH ROW WHEN (NEW.kind = 'verdict') EXECUTE FUNCTION queue_deliveries();
