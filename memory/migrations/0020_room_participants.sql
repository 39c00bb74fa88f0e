-- Everybody who has ever taken part in a room: those it opened with, and those who joined later.
CREATE INDEX event_participation ON event ((payload ->> 'person'))
    WHERE kind = 'submission' AND payload ->> 'kind' IN ('join', 'leave');

CREATE VIEW room_participant AS
SELECT stream, person, (array_agg(takes_part ORDER BY version DESC))[1] AS is_current
FROM (
    SELECT stream, version, person, true AS takes_part
    FROM event, jsonb_array_elements_text(payload -> 'proposal' -> 'participants') AS person
    WHERE key = 'charter' AND starts_with(stream, 'room/')
    UNION ALL
    SELECT stream, version, payload ->> 'person', payload ->> 'kind' = 'join'
    FROM event WHERE kind = 'submission' AND payload ->> 'kind' IN ('join', 'leave')
) AS change
GROUP BY stream, person;
