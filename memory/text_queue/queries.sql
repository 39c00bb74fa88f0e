-- name: add_to_text_queue
INSERT INTO text_queue (person, id, version, sha256, written_at, chars, is_bulk, state, transaction_id)
SELECT %(person)s, e.id, e.version, e.payload ->> 'sha256', e.occurred_at, given.chars,
       e.payload @> '{"is_bulk": true}', %(state)s, e.transaction_id
FROM unnest(%(ids)s::uuid[], %(chars)s::int[]) AS given (id, chars) JOIN event e USING (id)
ON CONFLICT DO NOTHING;

-- name: waiting_messages
SELECT id::text, sha256, state FROM text_queue
WHERE person = %(person)s AND sha256 IS NULL AND state = 'waiting' ORDER BY version LIMIT %(limit)s;

-- A file is read once all of it is journaled. The last row may overfill the batch, except in a bulk import.
-- name: next_file_texts
WITH due AS (
    SELECT *, max(written_at) OVER (PARTITION BY sha256) AS newest,
           chars::float / CASE WHEN is_bulk THEN %(bulk_chars)s::int ELSE %(chars)s::int END AS share
    FROM text_queue
    WHERE person = %(person)s AND state IN ('waiting', 'again') AND sha256 IN (
        SELECT f.sha256 FROM upload u JOIN upload_file f ON f.upload = u.id
        WHERE u.person = %(person)s AND (f.version IS NOT NULL OR f.state = 'failed'))
), ranked AS (
    SELECT *, sum(share) OVER queue AS filled, row_number() OVER queue AS number FROM due
    WINDOW queue AS (ORDER BY state = 'again', newest DESC, sha256, written_at DESC, version))
SELECT id::text, sha256, state FROM ranked
WHERE number = 1 OR filled <= 1 OR (filled - share < 1 AND NOT is_bulk) ORDER BY number;

-- name: has_older_text
SELECT FROM text_queue
WHERE person = %(person)s AND state IN ('waiting', 'again') AND written_at < %(before)s AND id <> ALL(%(ids)s::uuid[])
LIMIT 1;

-- name: has_waiting_text
SELECT FROM text_queue WHERE person = %(person)s AND state = 'waiting' LIMIT 1;

-- An earlier export may have brought a message's context, so that is not limited to its file.
-- name: keys_of_queued_texts
WITH texts AS (SELECT key, kind, payload FROM event WHERE id = ANY(%(ids)s::uuid[]))
SELECT key FROM texts
UNION
SELECT key FROM event
WHERE stream = 'twin/' || %(person)s AND kind = 'item_imported'
  AND item_of(payload) IN (SELECT jsonb_array_elements_text(payload #> '{links,earlier}') FROM texts)
UNION
SELECT key FROM event
WHERE stream = 'twin/' || %(person)s AND kind = 'chunk_imported'
  AND file_of(payload) IN (SELECT file_of(payload) FROM texts WHERE kind = 'chunk_imported');

-- name: file_of_queued_text
SELECT f.upload, f.place, f.name, f.sha256, f.source, u.project, u.uploaded_at, f.transaction_id
FROM event e
JOIN upload_file f ON f.sha256 = e.payload ->> 'sha256'
JOIN upload u ON u.id = f.upload AND u.person = %(person)s
WHERE e.id = %(id)s ORDER BY f.transaction_id <> e.transaction_id, f.number LIMIT 1;

-- name: remove_queued_texts
DELETE FROM text_queue WHERE id = ANY(%(ids)s::uuid[]);

-- name: mark_queued_texts
UPDATE text_queue SET state = %(state)s WHERE id = ANY(%(ids)s::uuid[]);

-- name: move_queued_texts
UPDATE text_queue SET state = %(state)s WHERE person = %(person)s AND state = %(old)s;

-- name: set_file_aside
UPDATE text_queue SET state = 'failed' WHERE person = %(person)s AND sha256 = %(sha256)s AND state IN ('waiting', 'again');

-- The dead letter of messages names no file.
-- name: redrive_texts
UPDATE text_queue SET state = 'waiting'
WHERE person = %(person)s AND state = 'failed'
  AND sha256 IS NOT DISTINCT FROM (SELECT sha256 FROM upload_file WHERE upload = %(upload)s AND place = %(place)s);

-- The file is ingested only once the new statements are projected too.
-- name: extend_file
UPDATE upload_file SET version = greatest(version, (SELECT head FROM stream WHERE address = 'twin/' || %(person)s))
WHERE upload = %(upload)s AND place = %(place)s AND version IS NOT NULL AND state = 'reading';

-- name: report_llm_delay
UPDATE upload_file f SET reason = %(reason)s FROM upload u
WHERE u.id = f.upload AND u.person = %(person)s AND f.state = 'reading' AND f.version IS NOT NULL;

-- name: unread_among
SELECT id::text FROM text_queue WHERE id = ANY(%(ids)s::uuid[]) AND state IN ('waiting', 'failed', 'replaced');

-- name: share_file_later
UPDATE upload_file SET shares_later = true WHERE upload = %(upload)s AND place = %(place)s AND EXISTS (
    SELECT FROM text_queue WHERE id = ANY(%(ids)s::uuid[]) AND state = 'waiting');

-- name: requeue_files_to_share
UPDATE upload_file f SET state = 'queued', version = NULL, attempts = 0, shares_later = false FROM upload u
WHERE u.id = f.upload AND u.person = %(person)s AND f.shares_later AND f.version IS NOT NULL
RETURNING f.upload, f.place;

-- name: owner_with_waiting_text
SELECT u.person FROM upload u JOIN upload_file f ON f.upload = u.id
WHERE f.upload = %(upload)s AND f.place = %(place)s
  AND (f.shares_later OR EXISTS (SELECT FROM text_queue q WHERE q.person = u.person AND q.state = 'waiting'));

-- name: measure_text_queue
SELECT sha256, sum(chars), bool_or(is_bulk) FROM text_queue
WHERE person = %(person)s AND state = %(state)s AND sha256 IS NOT NULL GROUP BY sha256;
