-- Notices and calendars follow the plan, which outlives its rooms.

-- Deleting a room and erasing a person rewrite entries.
DROP TRIGGER queue_reminders ON event;
CREATE TRIGGER queue_reminders AFTER INSERT OR UPDATE OF payload ON event FOR EACH ROW
WHEN (NEW.kind IN ('plan_amended', 'line_marked', 'member_left', 'decision_challenged'))
EXECUTE FUNCTION queue_reminders();

-- A CANCEL is due once its person has lost their place, or the project is gone. A deleted room's meetings still hold.
CREATE OR REPLACE FUNCTION orphan_mailed_events() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_TABLE_NAME = 'project' THEN
        UPDATE mailed_event SET next_at = '-infinity' WHERE project = OLD.id;
    ELSIF TG_TABLE_NAME = 'project_member' THEN
        UPDATE mailed_event SET next_at = '-infinity'
        WHERE (person, project) = (OLD.person, OLD.project) AND NOT may_read_room(person, project, stream);
    ELSIF EXISTS (SELECT FROM stream WHERE address = OLD.stream) THEN
        UPDATE mailed_event SET next_at = '-infinity'
        WHERE (person, stream) = (OLD.person, OLD.stream) AND NOT may_read_room(person, project, stream);
    END IF;
    RETURN NULL;
END $$;
DROP TRIGGER orphan_mailed_events ON room;
CREATE TRIGGER orphan_mailed_events AFTER DELETE ON project FOR EACH ROW EXECUTE FUNCTION orphan_mailed_events();

-- Whoever has muted a kind, or has unsubscribed, gets no e-mail of the new kinds that are like it.
UPDATE email_settings SET muted = muted || ARRAY['meeting_soon', 'task_free'] WHERE 'task_due' = ANY(muted);
UPDATE email_settings SET muted = muted || ARRAY['called_off'] WHERE 'changed' = ANY(muted);
