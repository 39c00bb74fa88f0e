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
    SELECT uid, in_project, in_room, 'message', NEW.version,
           (SELECT now() + interval '10 minutes' FROM email_settings WHERE person = uid AND address IS NOT NULL),
           NEW.transaction_id
    FROM person WHERE uid = ANY(readers) AND uid IS DISTINCT FROM author ORDER BY uid FOR KEY SHARE
    ON CONFLICT (person, project, stream, topic) DO UPDATE
    SET id = excluded.id, created_at = excluded.created_at, read = false, attempts = 0,
        version = CASE WHEN n.read THEN excluded.version ELSE n.version END,
        next_at = CASE WHEN n.read THEN excluded.next_at ELSE n.next_at END;
    RETURN NULL;
END $$;
