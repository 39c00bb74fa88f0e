-- A budget without a period has always been for each decision, although its generated text said "in total", or nothing.
UPDATE event SET payload = jsonb_set(
    payload, '{text}', to_jsonb(regexp_replace(payload ->> 'text', ' in total$', '') || ' for each decision')
)
WHERE kind = 'note_added' AND payload -> 'value' <> 'null'
  AND coalesce(payload #>> '{value,limit,per}', '') NOT IN ('week', 'month', 'year')
  AND payload ->> 'text' ~ '^Budget( for .*)?: at most [0-9.]+( [A-Z]{3})?( in total| per [a-z]+)?$';

-- A planner reads from the plan what has become of its proposals, also after their rooms are deleted.
UPDATE event e SET payload = jsonb_set(payload, '{decision,has_planner}', 'true')
FROM room r
WHERE r.asked::jsonb -> 'has_planner' = 'true'
  AND (e.stream, e.key) = ('project/' || r.project, 'adopted:' || split_part(r.stream, '/', 2));
