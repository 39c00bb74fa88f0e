-- name: decision_status
SELECT EXISTS (SELECT FROM decision_backlog WHERE project = %(project)s),
       (SELECT coalesce(max(revision), 0) FROM decision WHERE project = %(project)s),
       coalesce(json_object_agg(revision, linked ORDER BY number), '{}')
FROM linked_decision WHERE project = %(project)s AND NOT is_projected;

-- name: lock_decisions
SELECT pg_advisory_xact_lock(hashtextextended('decisions of ' || %(project)s, 0));

-- name: take_decision_source
WITH taken AS (
    DELETE FROM decision_backlog
    WHERE source = (SELECT source FROM decision_backlog WHERE project = %(project)s ORDER BY number LIMIT 1)
    RETURNING source
)
SELECT DISTINCT source FROM taken;

-- name: events_of_decision_source
SELECT stream, version, kind, key, occurred_at, recorded_at, transaction_id, payload FROM event WHERE stream = %(source)s
UNION ALL
SELECT stream, version, kind, key, occurred_at, recorded_at, transaction_id, payload FROM event
WHERE id = ANY((SELECT ARRAY[id, superseded_by]::uuid[] FROM project_note WHERE id = %(source)s)::uuid[])
ORDER BY version;

-- name: replace_decisions
WITH new AS (SELECT entry #>> '{decision,id}' AS id, entry FROM unnest(%(entries)s::jsonb[]) AS entry),
     gone AS (DELETE FROM decision WHERE source = %(source)s AND id NOT IN (SELECT id FROM new))
INSERT INTO decision (id, project, source, valid_at, entry, transaction_id)
SELECT id, %(project)s, %(source)s, (entry #>> '{decision,valid_at}')::timestamptz, entry, %(transaction_id)s FROM new
ON CONFLICT (id) DO UPDATE SET entry = excluded.entry, thread = excluded.thread;

-- Returns what it replaces, or did before. Besides what it names, a binding decision replaces the earlier versions of
-- its plan. If it asked the same people, it also replaces a copy of its plan, or a question that it repeated unknowingly.
-- name: link_decision
WITH own AS (
    SELECT * FROM decision WHERE id = %(id)s
), alike AS (
    SELECT d.* FROM own JOIN decision d ON d.plan = own.plan AND d.ends_at >= own.valid_at
    UNION ALL
    SELECT d.* FROM own JOIN decision d ON d.digest = own.digest AND d.ends_at >= own.valid_at
    WHERE (own.plan IS NOT NULL OR own.entry -> 'is_unchecked' = 'true')
      AND d.entry -> 'voters' <> '[]' AND (d.entry -> 'voters') <@ (own.entry -> 'voters')
      AND (own.plan IS NOT NULL OR d.entry ->> 'over_at' IS NULL)
), versions AS (
    SELECT d.id FROM own JOIN alike d ON (d.valid_at, d.number) < (own.valid_at, own.number)
    WHERE own.entry #> '{decision,binding}' = 'true'
), links (earlier, item, replaces) AS (
    SELECT each ->> 'decision', (each ->> 'item')::int, true FROM own, jsonb_array_elements(entry -> 'replaces') AS each
    UNION SELECT jsonb_array_elements_text(entry -> 'related'), NULL, false FROM own
    UNION SELECT id, NULL, true FROM versions v WHERE NOT EXISTS ( -- One that another replaces for good needs no link.
        SELECT FROM decision_link l JOIN decision d ON d.id = l.later
        WHERE l.earlier = v.id AND l.replaces AND l.item IS NULL
          AND d.id IN (SELECT id FROM versions) AND d.entry #>> '{decision,invalid_at}' IS NULL)
), old AS (
    DELETE FROM decision_link WHERE later = %(id)s RETURNING earlier, replaces
), new AS (
    INSERT INTO decision_link (later, earlier, item, replaces, transaction_id)
    SELECT %(id)s, earlier, item, replaces, %(transaction_id)s FROM links
)
SELECT earlier FROM old WHERE replaces UNION SELECT earlier FROM links WHERE replaces;

-- name: join_threads
WITH joined AS (
    SELECT thread FROM decision
    WHERE id = ANY(%(id)s::text || ARRAY(SELECT earlier FROM decision_link WHERE later = %(id)s AND replaces AND item IS NULL))
)
UPDATE decision SET thread = (SELECT min(thread) FROM joined)
WHERE thread = ANY(ARRAY(SELECT thread FROM joined EXCEPT SELECT min(thread) FROM joined));

-- name: set_decision_periods
UPDATE decision SET held = %(held)s, ends_at = coalesce(%(ends_at)s::timestamptz, 'infinity'), is_projected = false,
                    revision = DEFAULT, transaction_id = %(transaction_id)s
WHERE id = %(id)s;

-- name: mark_decisions_projected
UPDATE decision SET is_projected = true
WHERE project = %(project)s AND revision = ANY(%(revisions)s);

-- name: mark_decisions_unprojected
UPDATE decision SET is_projected = false
WHERE id = ANY(coalesce(%(ids)s, ARRAY(SELECT id FROM decision WHERE project = coalesce(%(project)s, project)
                                       EXCEPT SELECT unnest(%(but)s::text[]))));

-- name: decisions_by_id
SELECT linked FROM linked_decision WHERE id = ANY(%(ids)s) ORDER BY valid_at, number;

-- name: decisions_of_project_by_id
WITH found AS MATERIALIZED (SELECT project, linked FROM linked_decision WHERE id = ANY(%(ids)s))
SELECT linked FROM found WHERE project = %(project)s;

-- name: decisions_of_source
SELECT linked FROM linked_decision WHERE source = %(source)s ORDER BY valid_at, number;

-- name: standing_plan_versions
SELECT linked FROM linked_decision WHERE plan = %(plan)s AND ends_at = 'infinity';

-- name: decisions_made
SELECT linked FROM linked_decision WHERE id = ANY(ARRAY(
    SELECT id FROM decision WHERE project = %(project)s AND valid_at <= %(at)s
    ORDER BY valid_at DESC, number DESC LIMIT %(limit)s::bigint OFFSET %(offset)s::bigint
))
ORDER BY valid_at DESC, number DESC;

-- A page of those that stand and those that have ended since, and after it the newest `plans`.
-- name: decisions_held
WITH page AS (
    (SELECT id, valid_at, number FROM decision
     WHERE project = %(project)s AND ends_at = 'infinity' AND valid_at <= %(at)s AND held @> %(at)s::timestamptz
     ORDER BY valid_at DESC, number DESC LIMIT %(limit)s::bigint + %(offset)s::bigint)
    UNION ALL
    SELECT id, valid_at, number FROM decision
    WHERE project = %(project)s AND ends_at > %(at)s AND ends_at < 'infinity' AND held @> %(at)s::timestamptz
    ORDER BY valid_at DESC, number DESC LIMIT %(limit)s::bigint OFFSET %(offset)s::bigint
), plans AS (
    SELECT id FROM decision
    WHERE project = %(project)s AND plan IS NOT NULL AND valid_at <= %(at)s AND held @> %(at)s::timestamptz
    ORDER BY valid_at DESC, number DESC LIMIT %(plans)s
)
SELECT linked FROM linked_decision WHERE id = ANY(ARRAY(SELECT id FROM page UNION ALL SELECT id FROM plans))
ORDER BY valid_at DESC, number DESC;

-- name: count_standing_decisions
SELECT count(*) FROM decision WHERE project = %(project)s AND ends_at = 'infinity';

-- The decisions that matching facts lead to, best first, each with the positions of those facts from 0. A fact that
-- `holds` leads to its decision, and any other to that decision's thread. Both also lead to its amendments.
-- name: decisions_matched
WITH match AS (
    SELECT * FROM unnest(%(ids)s::text[], %(holds)s::boolean[]) WITH ORDINALITY AS match (id, holds, place)
), start AS (
    SELECT id, place, 1 AS distance FROM match WHERE NOT holds
    UNION ALL
    SELECT unnest(ARRAY(SELECT later FROM decision_link WHERE earlier = match.id AND item IS NOT NULL)), place, 2 FROM match
), reached AS (
    SELECT id, place, 0 AS distance FROM match WHERE holds OR %(at)s::timestamptz IS NULL
    UNION ALL
    SELECT unnest(ARRAY(
        SELECT id FROM decision
        WHERE thread = (SELECT thread FROM decision WHERE id = start.id)
          AND ends_at > coalesce(%(at)s::timestamptz, '-infinity') AND (held @> %(at)s::timestamptz) IS NOT false
        ORDER BY ends_at DESC LIMIT %(limit)s
    )), place, distance FROM start
), best AS (
    SELECT id, min(ARRAY[place, distance]) AS rank, array_agg(place - 1) FILTER (WHERE distance < 2) AS places
    FROM reached GROUP BY id ORDER BY rank, id LIMIT %(limit)s
)
SELECT d.linked, coalesce(places, '{}')
FROM best, LATERAL (SELECT linked, number FROM linked_decision WHERE id = best.id LIMIT 1) d ORDER BY rank, d.number DESC;

-- For each of some decisions, the latest standing ones that may contradict it, newest first. None if it has ended.
-- name: related_decisions
SELECT own.id, ARRAY(
    SELECT entry::text FROM decision
    WHERE id = ANY(ARRAY(SELECT earlier FROM decision_link WHERE later = own.id AND NOT replaces
                         UNION ALL SELECT later FROM decision_link WHERE earlier = own.id AND NOT replaces))
      AND NOT isfinite(ends_at) AND NOT isfinite(own.ends_at)
    ORDER BY valid_at DESC, number DESC LIMIT 3)
FROM decision own WHERE id = ANY(%(ids)s);
