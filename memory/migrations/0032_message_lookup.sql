-- During a first import, the statistics know neither its stream nor its kind of event, so every index on either looks
-- as good as this one. The planner chose `event_item_time`, and read the whole history for each message.
DROP INDEX event_item_time, event_item_text;
CREATE INDEX event_item_text ON event ((stream || '/' || (payload #>> '{revision,digest}')), occurred_at)
WHERE stream || '/' || (payload #>> '{revision,digest}') IS NOT NULL;
