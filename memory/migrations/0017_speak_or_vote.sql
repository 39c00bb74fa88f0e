-- "Show me first" is gone. Whoever had it now speaks, but from nothing until they release a source again.

-- It was the default only with sign-in, which the database does not record. The latest position of a twin without a choice
-- shows what the default was. If there is none, or anybody has signed in, it counts as "Show me first".
CREATE TEMPORARY TABLE default_mode ON COMMIT DROP AS
SELECT coalesce((
    SELECT written.payload #>> '{opening,mode}'
    FROM event written JOIN room USING (stream) JOIN person ON uid = written.payload #>> '{opening,person}'
    WHERE written.kind = 'position' AND written.payload #>> '{opening,mode}' <> 'only_vote'
      AND NOT EXISTS (SELECT FROM browser_session)
      AND (uid, room.project) NOT IN (
        SELECT split_part(stream, '/', 2), payload #>> '{change,project}' FROM event WHERE kind = 'consent_changed')
    ORDER BY written.ordinal DESC LIMIT 1), 'show_me_first') AS mode;

-- The last mode of each twin in each project in which it has a choice or has spoken.
CREATE TEMPORARY TABLE last_mode ON COMMIT DROP AS
SELECT DISTINCT ON (stream, project) stream, project, mode
FROM (
    SELECT stream, payload #>> '{change,project}' AS project, payload #>> '{change,mode}' AS mode, version
    FROM event WHERE kind = 'consent_changed'
    UNION ALL
    SELECT stream, payload #>> '{record,project}', 'speak_for_me', 0
    FROM event
    WHERE kind = 'disclosed' AND payload #> '{record,named}' <> '[]' AND payload #>> '{record,room}' NOT LIKE 'brief-%'
      AND payload #> '{record,is_unsent}' IS DISTINCT FROM 'true'
) known
ORDER BY stream, project, version DESC;

CREATE FUNCTION pg_temp.had_to_show(twin text, place text) RETURNS boolean LANGUAGE sql
RETURN coalesce((SELECT mode FROM last_mode WHERE stream = twin AND project = place), (SELECT mode FROM default_mode)) = 'show_me_first';

-- Their releases allowed nothing to be posted unseen. Refusals stay.
UPDATE event e SET payload = jsonb_set(e.payload, '{projects}', coalesce((
    SELECT jsonb_object_agg(key, value) FROM jsonb_each(e.payload -> 'projects')
    WHERE value = 'false' OR NOT pg_temp.had_to_show(e.stream, key)), '{}'))
WHERE e.kind = 'release_changed';

UPDATE event e SET payload = jsonb_set(e.payload, '{released_to}', coalesce((
    SELECT jsonb_agg(project) FROM jsonb_array_elements_text(e.payload -> 'released_to') project
    WHERE NOT pg_temp.had_to_show(e.stream, project)), '[]'))
WHERE e.kind = 'corrected' AND e.payload -> 'released_to' <> '[]';

-- If it is their last choice, their choices become a refusal to speak from what they have told their twin.
UPDATE event
SET kind = 'release_changed', payload = jsonb_build_object(
    'kind', 'release_changed', 'source', 'told', 'projects', jsonb_build_object(payload #>> '{change,project}', false))
WHERE kind = 'consent_changed' AND pg_temp.had_to_show(stream, payload #>> '{change,project}');

UPDATE event SET payload = jsonb_set(payload, '{change,mode}', '"only_vote"')
WHERE kind = 'consent_changed' AND payload #>> '{change,mode}' = 'show_me_first';

-- An unsent position may have been sent since, so its entries count as posted. `Reach` 2 was "unsent".
UPDATE event SET payload = payload #- '{record,is_unsent}' WHERE kind = 'disclosed' AND payload -> 'record' ? 'is_unsent';

UPDATE event e SET payload = jsonb_set(e.payload, '{allowed}', (
    SELECT jsonb_object_agg(key, least(value::int, 1)) FROM jsonb_each(e.payload -> 'allowed')))
WHERE e.kind = 'disclosure_withdrawn' AND e.payload -> 'allowed' <> '{}';

DELETE FROM snapshot;

-- A position that was not sent stays unposted. The mediator has read it, so its withdrawal must still hide what followed.
UPDATE event SET payload = jsonb_set(payload, '{opening,mode}', '"only_vote"')
WHERE kind = 'position' AND payload #>> '{opening,mode}' = 'show_me_first';

-- A trigger copies this into the index of rooms.
UPDATE event SET payload = payload #- '{summary,unsent}' WHERE kind IN ('result', 'summary') AND payload -> 'summary' ? 'unsent';

CREATE OR REPLACE FUNCTION index_seats(address text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    r room := (SELECT room FROM room WHERE stream = address);
    summary jsonb := r.summary;
    asks_all boolean := r.status <> 'closed' OR summary -> 'precedents' <> '[]' OR summary -> 'best_attended' <> '[]';
    people text[] := ARRAY(
        SELECT person FROM room_participant WHERE stream = address AND asks_all AND (is_current OR is_opener)
        UNION SELECT q ->> 'person' FROM jsonb_array_elements(r.questions::jsonb) q WHERE summary -> 'questions' ? (q ->> 'id'));
BEGIN
    UPDATE room_participant SET is_asked = person = ANY(people), is_open = r.status = 'open', over_at = r.over_at, period = r.period
    WHERE stream = address
      AND (is_asked, is_open, over_at, period) IS DISTINCT FROM (person = ANY(people), r.status = 'open', r.over_at, r.period);
END $$;

-- A guest now becomes a member only by accepting an invitation.
DELETE FROM notification WHERE kind = 'promoted';
UPDATE email_settings SET muted = array_remove(muted, 'promoted');
