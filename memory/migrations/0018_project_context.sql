-- Of a project's typed entries only budgets remain, and a decision replaces only whole decisions that it names.

-- Every typed entry has a text that says the same.
UPDATE event SET payload = jsonb_set(payload, '{value}', 'null')
WHERE kind = 'note_added' AND payload #>> '{value,type}' <> 'budget';
DELETE FROM decision WHERE source NOT LIKE 'room/%';
DELETE FROM decision_backlog WHERE source NOT LIKE 'room/%';

-- What a result was found to replace stays replaced. One that overturned single items now stands beside the other.
DELETE FROM decision_link WHERE NOT replaces OR item IS NOT NULL;
UPDATE event e SET payload = jsonb_set(e.payload, '{result,replaces}', links.earlier)
FROM (
    SELECT l.later, jsonb_agg(DISTINCT l.earlier) AS earlier
    FROM decision_link l JOIN decision new ON new.id = l.later JOIN decision old ON old.id = l.earlier
    WHERE old.source <> new.source
    GROUP BY l.later
) links
WHERE e.id = links.later::uuid;

-- A booking names its decision, so that a later one can take over its work.
UPDATE event e SET payload = jsonb_set(e.payload, '{booking,decision}', to_jsonb(latest.id))
FROM (SELECT DISTINCT ON (source) source, id FROM decision ORDER BY source, valid_at DESC, number DESC) latest
WHERE e.kind = 'time_booked' AND latest.source = 'room/' || (e.payload #>> '{booking,room}');

DROP VIEW linked_decision;
ALTER TABLE decision DROP COLUMN plan, DROP COLUMN digest;
ALTER TABLE decision_link DROP COLUMN item, DROP COLUMN replaces;
CREATE INDEX decision_link_later ON decision_link (later);
CREATE INDEX decision_link_earlier ON decision_link (earlier);

-- `linked` is a `LinkedDecision` as JSON. Each LIMIT keeps a join from reading the whole table.
CREATE VIEW linked_decision AS
SELECT d.*, json_build_object(
    'entry', d.entry,
    'earlier', ARRAY(
        SELECT o.entry FROM decision_link l, LATERAL (SELECT * FROM decision WHERE id = l.earlier LIMIT 1) o
        WHERE l.later = d.id ORDER BY o.valid_at, o.number),
    'later', ARRAY(
        SELECT o.entry FROM decision_link l, LATERAL (SELECT * FROM decision WHERE id = l.later LIMIT 1) o
        WHERE l.earlier = d.id ORDER BY o.valid_at, o.number)
)::text AS linked
FROM decision d;

UPDATE decision d SET entry = jsonb_build_object(
    'decision', (entry -> 'decision') - 'overturned',
    'headline', coalesce(entry -> 'headline', '""'),
    'voters', coalesce(entry -> 'voters', '[]'),
    'replaces', to_jsonb(ARRAY(SELECT earlier FROM decision_link WHERE later = d.id)));

-- Derive every room's decisions again, which now have their adopted wording.
INSERT INTO decision_backlog (project, source, transaction_id)
SELECT project, source, min(transaction_id) FROM decision GROUP BY project, source ORDER BY min(number);

-- Only rooms make decisions.
CREATE OR REPLACE FUNCTION queue_decisions() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changed event := CASE TG_OP WHEN 'INSERT' THEN NEW ELSE OLD END;
    opening jsonb := changed.payload;
BEGIN
    IF changed.kind <> 'opened' THEN
        SELECT payload INTO opening FROM event WHERE stream = changed.stream AND version = 1;
    END IF;
    INSERT INTO decision_backlog (project, source, transaction_id)
    SELECT project, changed.stream, changed.transaction_id
    FROM jsonb_extract_path_text(opening, 'config', 'proposal', 'project') AS project WHERE project IS NOT NULL;
    RETURN NULL;
END $$;
DROP TRIGGER queue_new_decisions ON event;
CREATE TRIGGER queue_new_decisions AFTER INSERT ON event FOR EACH ROW
    WHEN (NEW.kind = 'result' AND NEW.payload ->> 'closed_by' IS NOT NULL) EXECUTE FUNCTION queue_decisions();
DROP TRIGGER queue_erased_decisions ON event;
CREATE TRIGGER queue_erased_decisions AFTER UPDATE OR DELETE ON event FOR EACH ROW
    WHEN (OLD.kind IN ('opened', 'result')) EXECUTE FUNCTION queue_decisions();
