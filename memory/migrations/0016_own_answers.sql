-- In 0.3.0, a confident twin counted as its person's answer. A turnout is now shown as "answered in person", so each
-- stored one is lowered to the number of people who had sent anything that can be an answer. No winner changes.

CREATE TEMPORARY TABLE own_answers ON COMMIT DROP AS
SELECT counted.stream, counted.version, (
    SELECT count(DISTINCT sent.payload #>> '{submission,person}')
    FROM event sent
    WHERE sent.stream = counted.stream AND sent.version < counted.version AND sent.kind = 'submission'
      AND sent.payload #>> '{submission,kind}' IN ('vote', 'answer', 'agree')
) AS people
FROM event counted
WHERE counted.kind IN ('result', 'summary');

UPDATE event e SET payload = jsonb_set(e.payload, '{result,turnout,answered}', to_jsonb(own.people))
FROM own_answers own
WHERE (e.stream, e.version) = (own.stream, own.version)
  AND (e.payload #>> '{result,turnout,answered}')::int > own.people;

-- A trigger copies this into the index of rooms.
UPDATE event e SET payload = jsonb_set(e.payload, '{summary,turnout,answered}', to_jsonb(own.people))
FROM own_answers own
WHERE (e.stream, e.version) = (own.stream, own.version)
  AND (e.payload #>> '{summary,turnout,answered}')::int > own.people;
