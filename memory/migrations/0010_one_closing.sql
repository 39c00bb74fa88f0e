-- A summary keeps only its room's latest closing. What earlier ones adopted, and who left after them, is in the plan.
UPDATE event SET payload = jsonb_set(payload #- '{summary,closings}', '{summary,closing}',
    coalesce((payload #> '{summary,closings,-1}') - 'departures', 'null'))
WHERE stream ^@ 'room/' AND kind IN ('result', 'summary') AND payload #> '{summary,closings}' IS NOT NULL;

ALTER TABLE room RENAME COLUMN closings TO closing;
UPDATE room SET closing = coalesce((closing::jsonb -> -1) - 'departures', 'null') WHERE closing IS NOT NULL;
