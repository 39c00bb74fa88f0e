-- name: count_requests
INSERT INTO request_count AS r
SELECT *, %(transaction_id)s
FROM jsonb_to_recordset(%(counts)s::jsonb) AS c (route text, code text, bucket float, requests bigint, seconds float)
ORDER BY 1, 2, 3
ON CONFLICT (route, code, bucket) DO UPDATE
SET requests = r.requests + excluded.requests, seconds = r.seconds + excluded.seconds,
    transaction_id = excluded.transaction_id
WHERE r.transaction_id <> excluded.transaction_id;

-- name: request_counts
SELECT route, code, bucket, requests, seconds FROM request_count ORDER BY route;

-- name: routine_succeeded
INSERT INTO routine VALUES (%(task)s, now(), %(transaction_id)s)
ON CONFLICT (task) DO UPDATE SET succeeded_at = now(), transaction_id = excluded.transaction_id;

-- name: routines
SELECT task, succeeded_at FROM routine;

-- name: dead_letters_by_task
SELECT task, count(*) FROM dead_letter GROUP BY task;

-- name: put_evaluation
INSERT INTO evaluation VALUES (%(measure)s, %(subject)s, %(value)s, %(person)s, %(transaction_id)s)
ON CONFLICT (measure, subject) DO UPDATE SET value = excluded.value, transaction_id = excluded.transaction_id;

-- name: evaluations
SELECT subject, value FROM evaluation WHERE measure = %(measure)s AND value IS NOT NULL;

-- name: evaluations_of
SELECT measure, value FROM evaluation WHERE measure = ANY(%(names)s) AND subject = %(person)s;

-- name: faithfulness
SELECT person, revision, report, (SELECT value FROM evaluation WHERE measure = 'likeness' AND subject = f.person)
FROM (SELECT * FROM faithfulness WHERE person = %(person)s
      UNION ALL SELECT * FROM faithfulness WHERE %(person)s::text IS NULL) f
ORDER BY person;

-- A report is dropped if its feedback has changed meanwhile, or is changing.
-- name: put_faithfulness
UPDATE faithfulness SET report = %(report)s
WHERE person = (SELECT person FROM faithfulness WHERE (person, revision) = (%(person)s, %(revision)s) FOR UPDATE SKIP LOCKED);

-- name: untested_twins
SELECT uid, head FROM person JOIN stream ON address = 'twin/' || uid
WHERE head > coalesce((SELECT value FROM evaluation WHERE measure = 'tested_version' AND subject = uid), 0);

-- name: put_reconciliation
INSERT INTO reconciliation SELECT uid, %(report)s::jsonb, %(transaction_id)s FROM person WHERE uid = %(person)s
ON CONFLICT (person) DO UPDATE SET report = excluded.report, transaction_id = excluded.transaction_id;

-- name: reconciliations
SELECT report FROM reconciliation ORDER BY person;

-- A room that waits for people has released its lease, and is not counted.
-- name: server_usage
WITH open_room AS (
    SELECT (SELECT max(e.recorded_at) FROM event e WHERE e.stream = address) AS active_at
    FROM (SELECT address FROM lease WHERE NOT released AND address LIKE 'room/%%'
          UNION SELECT stream FROM room WHERE input_version > handled_version) AS running
)
SELECT (SELECT count(*) FROM person),
       (SELECT count(*) FROM project),
       (SELECT count(*) FROM open_room),
       (SELECT greatest(0, extract(epoch FROM %(now)s - min(active_at)))::float FROM open_room);

-- name: database_time
SELECT clock_timestamp();

-- name: end_future_waits
WITH projections AS (
    UPDATE outbox SET available_at = now(), waiting_since = least(waiting_since, now())
    WHERE available_at > clock_timestamp()
), heartbeats AS (
    UPDATE lease SET beat_at = now() WHERE beat_at > clock_timestamp()
), polls AS (
    UPDATE source_connection SET next_at = now()
    WHERE next_at > clock_timestamp() + make_interval(secs => coalesce(every_s, 0))
), notifying_rooms AS (
    UPDATE notification_outbox SET next_at = now() WHERE next_at > clock_timestamp()
), emails AS (
    UPDATE notification SET next_at = now() WHERE next_at > clock_timestamp()
), webhooks AS (
    UPDATE webhook_delivery SET next_at = now()
    WHERE next_at IS NOT NULL AND coalesce(tried_at, next_at) > clock_timestamp()
)
UPDATE procrastinate_jobs SET scheduled_at = now()
WHERE status = 'todo'
  AND id IN (SELECT job_id FROM procrastinate_events WHERE type <> 'scheduled' AND at > clock_timestamp());
