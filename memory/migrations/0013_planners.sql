-- A planner reads what has become of its proposals, and its webhooks are told of a challenge.

CREATE INDEX room_of_planner ON room (project, opened_at DESC, stream) WHERE asked::jsonb -> 'has_planner' = 'true';
CREATE INDEX room_of_planner_active ON room (project, evidence_at) WHERE asked::jsonb -> 'has_planner' = 'true';

CREATE OR REPLACE FUNCTION queue_deliveries() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO webhook_delivery (webhook, event, transaction_id)
    SELECT w.id, NEW.id, NEW.transaction_id FROM webhook w
    WHERE w.project = CASE WHEN NEW.kind = 'result' THEN (SELECT project FROM room WHERE stream = NEW.stream)
                           ELSE split_part(NEW.stream, '/', 2) END
    FOR KEY SHARE OF w
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
DROP TRIGGER queue_deliveries ON event;
CREATE TRIGGER queue_deliveries AFTER INSERT ON event FOR EACH ROW
WHEN (NEW.kind = 'decision_challenged' OR NEW.kind = 'result' AND NEW.payload ->> 'closed_by' IS NOT NULL)
EXECUTE FUNCTION queue_deliveries();
