-- The rooms that a link's maker has put to it, in the order of `number`.
-- A deleted room leaves its row without a stream, so that no earlier room becomes the latest.
CREATE TABLE link_room (
    link           text NOT NULL REFERENCES invitation_link ON DELETE CASCADE,
    stream         text REFERENCES stream (address) ON DELETE SET NULL,
    number         bigserial PRIMARY KEY,
    transaction_id text NOT NULL,
    UNIQUE (link, stream)
);
CREATE INDEX ON link_room (stream);

INSERT INTO link_room (link, stream, transaction_id)
SELECT id, stream, transaction_id FROM invitation_link WHERE stream IS NOT NULL;

-- `role` is what the link makes of its holder, even after its last room is deleted.
-- A revoked link loses its secret. Its row still says who may remove the people who came through it.
ALTER TABLE invitation_link ADD role text CHECK (role IN ('member', 'guest')), ALTER secret DROP NOT NULL;
UPDATE invitation_link SET role = CASE WHEN stream IS NULL THEN 'member' ELSE 'guest' END;
ALTER TABLE invitation_link ALTER role SET NOT NULL, DROP stream;
ALTER TABLE person DROP invited_to_stream;

-- The guest was since removed from another room of this link, or declined there. Asking again leaves them out.
ALTER TABLE link_seat ADD is_turned_away boolean NOT NULL DEFAULT false;

-- Call it before the seat is deleted. Whoever is removed could come back under another name, so the room's links need approval.
CREATE FUNCTION turn_away(room text, removed text) RETURNS void LANGUAGE sql
BEGIN ATOMIC
    UPDATE invitation_link SET needs_approval = true WHERE id IN (SELECT link FROM link_room WHERE stream = room);
    UPDATE link_seat SET is_turned_away = true WHERE person = removed AND link IN (
        SELECT link FROM link_room WHERE stream = room
        UNION SELECT link FROM link_seat WHERE (stream, person) = (room, removed));
END;

-- Runs in the submission's transaction, so a guest has access exactly as long as they have a seat.
CREATE OR REPLACE FUNCTION track_seats() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    change jsonb := NEW.payload -> 'submission';
BEGIN
    IF change ->> 'kind' = 'remove' THEN
        PERFORM turn_away(NEW.stream, change ->> 'person');
    END IF;
    DELETE FROM seat_request WHERE (stream, person) = (NEW.stream, change ->> 'person');
    DELETE FROM link_seat WHERE (stream, person) = (NEW.stream, change ->> 'person');
    IF change ->> 'link' IS NOT NULL THEN
        INSERT INTO link_seat (stream, person, project, link, transaction_id)
        SELECT stream, change ->> 'person', payload #>> '{config,proposal,project}', change ->> 'link', NEW.transaction_id
        FROM event WHERE stream = NEW.stream AND kind = 'opened';
        UPDATE link_seat SET is_turned_away = false
        WHERE is_turned_away AND (person, link) = (change ->> 'person', change ->> 'link');
    END IF;
    RETURN NULL;
END $$;

-- A member's links go with their membership. Those of the local owner go with the project's last member.
CREATE FUNCTION drop_abandoned_links() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM invitation_link
    WHERE project = OLD.project AND NOT EXISTS (SELECT FROM project_member WHERE project = OLD.project);
    RETURN NULL;
END $$;
CREATE TRIGGER drop_abandoned_links AFTER DELETE ON project_member FOR EACH ROW EXECUTE FUNCTION drop_abandoned_links();

DELETE FROM invitation_link WHERE project NOT IN (SELECT project FROM project_member);
