-- A debate waits for an import that a twin's position has met. See `awaiting_import` in memory/queries.sql.
CREATE FUNCTION mark_importing_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE room SET met_import = true WHERE stream = NEW.stream;
    RETURN NULL;
END $$;
CREATE TRIGGER mark_importing_room AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind = 'position' AND NEW.payload #> '{opening,importing}' = 'true') EXECUTE FUNCTION mark_importing_room();

-- A plan under review notifies nobody, not even of comments.
CREATE FUNCTION is_under_review(address text) RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM room WHERE stream = address AND summary::jsonb -> 'is_under_review' = 'true');

DROP TRIGGER notify_of_message ON event;
CREATE TRIGGER notify_of_message AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind = 'message_posted'
          OR NEW.kind = 'submission' AND NEW.payload #>> '{submission,kind}' = 'comment' AND NOT is_under_review(NEW.stream))
    EXECUTE FUNCTION notify_of_message();
