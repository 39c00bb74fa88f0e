-- The private key with which every replica signs its pushes (VAPID). A subscription works only with this key.
CREATE TABLE push_key (
    is_only_row      boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    secret           bytea NOT NULL DEFAULT sha256(uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())),
    transaction_id   text NOT NULL DEFAULT ''
);
INSERT INTO push_key DEFAULT VALUES;

-- The browsers that get a person's notifications. One that has a `session` ends with it.
CREATE TABLE push_subscription (
    endpoint         text PRIMARY KEY,
    person           text NOT NULL REFERENCES person ON DELETE CASCADE,
    session          text NOT NULL,
    p256dh           text NOT NULL,
    auth             text NOT NULL,
    renewed_at       timestamptz NOT NULL DEFAULT clock_timestamp(),
    transaction_id   text NOT NULL
);
CREATE INDEX push_subscription_person ON push_subscription (person);

-- The channels that need no further attempt, so that a retry of one repeats no other.
-- `notifications_of` returns whole rows, so it is replaced below.
ALTER TABLE notification ADD COLUMN finished_channels text[] NOT NULL DEFAULT '{}';

-- When a new notification is due to be sent. NULL if its person has neither an address nor a subscription.
CREATE FUNCTION sending_time(recipient text, delay_s float DEFAULT 0) RETURNS timestamptz LANGUAGE sql STABLE
RETURN (
    SELECT now() + make_interval(secs => delay_s)
    WHERE EXISTS (SELECT FROM email_settings WHERE person = recipient AND address IS NOT NULL)
       OR EXISTS (SELECT FROM push_subscription WHERE person = recipient)
);

CREATE OR REPLACE FUNCTION notify_invited_person() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notification (person, project, kind, next_at, transaction_id)
    SELECT uid, NEW.project, 'invited', sending_time(uid), NEW.transaction_id
    FROM person WHERE uid = NEW.person FOR KEY SHARE
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;

-- The `version` of a notification of messages is that of the first unread one, so that they can be counted.
CREATE OR REPLACE FUNCTION notify_of_message() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    in_room text := CASE WHEN NEW.kind = 'submission' THEN NEW.stream END;
    in_project text := coalesce((SELECT project FROM room WHERE stream = in_room), split_part(NEW.stream, '/', 2));
    author text := coalesce(NEW.payload ->> 'by', NEW.payload #>> '{submission,person}');
    readers text[];
BEGIN
    IF in_room IS NULL THEN
        readers := ARRAY(SELECT person FROM project_member WHERE project = in_project);
    ELSE
        readers := ARRAY(
            SELECT person FROM room_participant
            WHERE stream = in_room AND (is_current OR is_opener) AND may_read_room(person, in_project, in_room));
    END IF;

    INSERT INTO notification AS n (person, project, stream, kind, version, next_at, transaction_id)
    SELECT uid, in_project, in_room, 'message', NEW.version, sending_time(uid, 600), NEW.transaction_id
    FROM person WHERE uid = ANY(readers) AND uid IS DISTINCT FROM author ORDER BY uid FOR KEY SHARE
    ON CONFLICT (person, project, stream, topic) DO UPDATE
    SET id = excluded.id, created_at = excluded.created_at, read = false, attempts = 0,
        version = CASE WHEN n.read THEN excluded.version ELSE n.version END,
        next_at = CASE WHEN n.read THEN excluded.next_at ELSE n.next_at END;
    RETURN NULL;
END $$;

-- A person's notifications that still apply.
CREATE OR REPLACE FUNCTION notifications_of(reader text) RETURNS SETOF notification LANGUAGE sql STABLE
BEGIN ATOMIC
    SELECT * FROM notification n
    WHERE person = reader AND NOT obsolete AND CASE
        WHEN project IS NULL THEN true
        WHEN kind = 'invited' AND stream IS NULL THEN project IN (SELECT project FROM invitation WHERE person = reader)
        WHEN kind = 'removed'
            THEN stream IS NOT NULL OR project NOT IN (SELECT project FROM project_member WHERE person = reader)
        WHEN kind = 'seat' AND NOT EXISTS (SELECT FROM seat_request r WHERE r.stream = n.stream AND NOT r.is_declined)
            THEN false
        WHEN kind = 'noticed' AND (NOT EXISTS (
            SELECT FROM standing_notice(reader, n.detail) e WHERE NOT is_taken_up(e, n.project)) OR EXISTS (
            SELECT FROM event e WHERE e.kind = 'choice_made'
              AND subject_of(e.stream, e.kind, e.payload) = 'twin/' || reader || ' recommendation:' || n.detail))
            THEN false
        -- A conflict already leads its person to the room's question about it.
        WHEN kind = 'question' AND stream IN (SELECT stream FROM notification WHERE person = reader AND kind = 'conflict')
            THEN false
        ELSE project IN (SELECT project FROM project_member WHERE person = reader) OR may_read_room(reader, project, stream)
    END;
END;
