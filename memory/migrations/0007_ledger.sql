-- The plan is a ledger in its project's stream.

-- An entry is written against the plan that its writer has read. The append holds the lock of the project's stream.
CREATE FUNCTION refuse_stale_plan() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (
        SELECT FROM event
        WHERE stream = NEW.stream AND version > (NEW.payload ->> 'checked_version')::bigint AND version < NEW.version
          AND kind IN ('plan_amended', 'line_marked', 'member_left', 'decision_challenged')
    ) THEN
        RAISE exclusion_violation USING CONSTRAINT = 'refuse_stale_plan';
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER refuse_stale_plan AFTER INSERT ON event FOR EACH ROW
WHEN (NEW.kind IN ('plan_amended', 'line_marked', 'member_left', 'decision_challenged'))
EXECUTE FUNCTION refuse_stale_plan();

-- A twin votes against the bookings that it knows. This refuses an overlap with one that it could not know.
-- An exclusion constraint would also refuse an overlap that the person has chosen. The append holds the lock of the
-- twin's stream, so every rival has committed or must wait.
CREATE OR REPLACE FUNCTION refuse_stale_booking() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    wanted jsonb := NEW.payload -> 'booking';
BEGIN
    IF EXISTS (
        SELECT FROM (
            SELECT DISTINCT ON (payload #>> '{booking,room}') payload -> 'booking' AS booking FROM event
            WHERE stream = NEW.stream AND kind = 'time_booked' AND version > (wanted ->> 'checked_version')::bigint
            ORDER BY payload #>> '{booking,room}', version DESC
        ) AS latest
        WHERE booking ->> 'room' <> wanted ->> 'room' AND (
            booked_time(booking) && booked_time(wanted)
            -- Work on other days may still draw on the same capacity, and any recurring cost on the same budget.
            OR (wanted -> 'tasks' <> '{}' AND (booking -> 'tasks' <> '{}' OR booking -> 'slots' <> '[]'))
            OR (wanted -> 'costs' <> '{}' AND booking -> 'costs' <> '{}')
        )
    ) THEN
        RAISE exclusion_violation USING CONSTRAINT = 'refuse_stale_booking';
    END IF;
    RETURN NULL;
END $$;

CREATE OR REPLACE FUNCTION queue_reminders() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO reminder_check (project, transaction_id)
    SELECT id, NEW.transaction_id FROM project WHERE id = split_part(NEW.stream, '/', 2);
    RETURN NULL;
END $$;
DROP TRIGGER queue_reminders ON event;
CREATE TRIGGER queue_reminders AFTER INSERT ON event FOR EACH ROW
WHEN (NEW.kind IN ('plan_amended', 'line_marked', 'member_left', 'decision_challenged'))
EXECUTE FUNCTION queue_reminders();

-- Whether the group has taken up a notice: one of its lines of the plan has been ended, or a room is open to change it.
CREATE OR REPLACE FUNCTION is_taken_up(notice event, in_project text) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT EXISTS (
        SELECT FROM jsonb_array_elements_text(notice.payload #> '{recommendation,lines}') AS line
        WHERE EXISTS (
            SELECT FROM room r JOIN event e ON (e.stream, e.version) = (r.stream, 1)
            WHERE r.project = in_project AND r.status = 'open' AND e.payload #> '{config,question,project_context,ends}' ? line
        ) OR EXISTS (
            SELECT FROM event WHERE stream = 'project/' || in_project AND kind = 'plan_amended' AND payload -> 'ends' ? line))
$$;

-- The news of the last 14 days that a member's twin has not read: the project's texts and decisions, and their own
-- entries. What they wrote to the project wakes nobody of theirs, and neither do the entries from it or from a choice.
CREATE OR REPLACE FUNCTION news_for(reader text, in_project text, read_until bigint, at timestamptz)
RETURNS TABLE (ordinal bigint, id uuid, kind text, payload jsonb, wakes boolean) LANGUAGE sql STABLE AS $$
    SELECT ordinal, id, kind, payload, coalesce(payload ->> 'person', payload ->> 'by') IS DISTINCT FROM reader FROM event e
    WHERE stream = 'project/' || in_project AND kind IN ('message_posted', 'note_added', 'passage_shared')
      AND recorded_at > at - interval '14 days' AND ordinal > read_until
      AND (SELECT true FROM event WHERE stream = e.stream AND key = 'withdrawn:' || e.id) IS NULL
    UNION ALL
    SELECT ordinal, id, kind, payload, true FROM event
    WHERE stream = 'twin/' || reader AND kind = 'preference_stated'
      AND recorded_at > at - interval '14 days' AND ordinal > read_until
      AND coalesce(payload ->> 'post', payload ->> 'choice', payload ->> 'copy_of') IS NULL
    UNION ALL
    SELECT ordinal, id, kind, '{}', true FROM event
    WHERE stream = 'project/' || in_project AND kind = 'plan_amended'
      AND occurred_at > at - interval '14 days' AND ordinal > read_until
$$;

-- The week in which a decision can be challenged begins when its notice is read, by Parley's clock.
ALTER TABLE notification ADD COLUMN read_at timestamptz;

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
