-- The upgrade from 0.6.0: a message is posted or dropped, and a proposal has no line for each member.

-- What was held stays unseen, except for a question of the mediator that was posted with its first public answer.
-- A guess now answers only the room's question.
UPDATE event e SET kind = 'erased', key = 'erased:' || id, payload = '{}'
WHERE stream ^@ 'room/' AND kind = 'reply' AND CASE payload #>> '{message,kind}'
    WHEN 'guess' THEN payload -> 'is_held' = 'true' OR payload #>> '{message,replies_to}' IS NOT NULL
    ELSE payload -> 'is_held' = 'true' AND NOT EXISTS (
        SELECT FROM event answer, coalesce(answer.payload -> 'message', answer.payload -> 'submission') AS said
        WHERE answer.stream = e.stream AND said ->> 'kind' IN ('reply', 'comment')
          AND said ->> 'replies_to' = e.payload #>> '{message,id}')
END;
UPDATE event SET payload = payload - 'is_held' WHERE stream ^@ 'room/' AND kind = 'reply';

UPDATE event SET payload = jsonb_set(payload, '{result,questions}',
    jsonb_path_query_array(payload, '$.result.questions[*] ? (@.kind != "guess")'))
WHERE stream ^@ 'room/' AND kind = 'result' AND payload @? '$.result.questions[*] ? (@.kind == "guess")';

UPDATE event SET payload = jsonb_set(payload #- '{proposal,shares}', '{proposal,concessions}', to_jsonb(coalesce((
    SELECT E'### Who gets and gives what\n' || string_agg('- ' || value, E'\n' ORDER BY value COLLATE "C")
    FROM jsonb_each_text(payload #> '{proposal,shares}')), '')))
WHERE stream ^@ 'room/' AND kind = 'proposal' AND payload #> '{proposal,shares}' IS NOT NULL;
