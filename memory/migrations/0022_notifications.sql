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

-- A room's notifications are brought up to date at `next_at`. Events before `since` predate this table.
CREATE TABLE notification_outbox (
    stream         text PRIMARY KEY REFERENCES stream (address) ON DELETE CASCADE,
    since          bigint NOT NULL,
    version        bigint NOT NULL,
    next_at        timestamptz DEFAULT clock_timestamp(),
    transaction_id text NOT NULL
);
CREATE INDEX notification_outbox_due ON notification_outbox (next_at) WHERE next_at IS NOT NULL;

-- The latest notification on each topic. It holds no text, so nothing erased or withdrawn survives here.
-- `stream` is NULL for an invitation to the project. The e-mail is pending while `next_at` is set.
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
WHERE NOT n.obsolete AND CASE WHEN n.stream IS NULL
    THEN EXISTS (SELECT FROM invitation i WHERE (i.project, i.person) = (n.project, n.person))
    ELSE EXISTS (SELECT FROM project_member m WHERE (m.project, m.person) = (n.project, n.person)) END;

-- The calendar events that a person may have received. `sequence` is NULL until a delivery is certain.
CREATE TABLE mailed_event (
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    stream         text NOT NULL REFERENCES stream (address) ON DELETE CASCADE,
    uid            text NOT NULL,
    sequence       int,
    transaction_id text NOT NULL,
    PRIMARY KEY (stream, person, uid)
);

-- Both triggers run in the transaction of their cause, so no crash loses a notification and no rebuild repeats one.
CREATE FUNCTION queue_room_notifications() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notification_outbox (stream, since, version, transaction_id)
    VALUES (NEW.stream, NEW.version, NEW.version, NEW.transaction_id)
    ON CONFLICT (stream) DO UPDATE SET version = excluded.version, next_at = excluded.next_at;
    RETURN NULL;
END $$;
CREATE TRIGGER queue_room_notifications AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind IN ('charter', 'waiting', 'waited', 'submission', 'verdict', 'action') AND NEW.stream LIKE 'room/%')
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
