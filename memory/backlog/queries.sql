-- name: add_to_backlog
INSERT INTO import_backlog (person, version, upload, place, written_at, chars, transaction_id)
SELECT %(person)s, version, %(upload)s, %(place)s, written_at, chars, %(transaction_id)s
FROM unnest(%(versions)s::bigint[], %(times)s::timestamptz[], %(chars)s::int[]) AS given (version, written_at, chars)
ON CONFLICT DO NOTHING;

-- The file's own job may have queued a message first.
-- name: restore_backlog
INSERT INTO import_backlog (person, version, upload, place, written_at, chars, outcome, transaction_id)
SELECT DISTINCT ON (e.version) u.person, e.version, f.upload, f.place, e.occurred_at,
       length(e.payload ->> 'text') + %(markup_chars)s, given.outcome, f.transaction_id
FROM unnest(%(keys)s::text[], %(outcomes)s::text[]) AS given (key, outcome)
JOIN event e ON e.stream = 'twin/' || %(person)s AND e.key = given.key
            AND e.kind = 'item_imported' AND e.payload -> 'deferred' = 'true'
JOIN upload_file f ON f.sha256 = e.payload ->> 'sha256'
JOIN upload u ON u.id = f.upload AND u.person = %(person)s
ORDER BY e.version, f.number
ON CONFLICT (person, version) DO UPDATE SET outcome = coalesce(import_backlog.outcome, excluded.outcome);

-- name: has_backlog
SELECT FROM import_backlog WHERE person = %(person)s AND outcome IS NULL LIMIT 1;

-- name: file_size
UPDATE upload_file SET source = %(source)s, items = %(items)s, new_chars = %(chars)s
WHERE upload = %(upload)s AND place = %(place)s;

-- name: file_unread
UPDATE upload_file SET new_chars = %(chars)s WHERE upload = %(upload)s AND place = %(place)s;

-- name: owner_with_backlog
SELECT u.person FROM upload u
WHERE u.id = %(upload)s AND EXISTS (SELECT FROM import_backlog b WHERE b.person = u.person AND b.outcome IS NULL);

-- A file is read once all of it is journaled. A file that failed comes last.
-- name: next_in_backlog
SELECT f.upload, f.place, f.name, f.sha256, f.source, u.project, u.uploaded_at, f.transaction_id, 0, false
FROM (SELECT DISTINCT upload, place FROM import_backlog WHERE person = %(person)s AND outcome IS NULL) b
JOIN upload_file f USING (upload, place) JOIN upload u ON u.id = f.upload
WHERE f.version IS NOT NULL OR f.state = 'failed'
ORDER BY f.state = 'failed', f.until DESC, f.number
LIMIT 1;

-- name: backlog_batch
SELECT version FROM (
    SELECT version, sum(chars) OVER newest AS total, row_number() OVER newest AS number FROM import_backlog
    WHERE upload = %(upload)s AND place = %(place)s AND outcome IS NULL
    WINDOW newest AS (ORDER BY written_at DESC, version DESC)) waiting
WHERE total <= %(chars)s OR number = 1;

-- name: backlog_keys
-- An earlier export may have brought the context, so that is not limited to this file.
WITH texts AS (
    SELECT key, payload #> '{links,earlier}' AS earlier FROM event
    WHERE stream = 'twin/' || %(person)s AND version = ANY(%(versions)s::bigint[]) AND payload ->> 'sha256' = %(sha256)s)
SELECT key FROM texts
UNION
SELECT key FROM event
WHERE stream = 'twin/' || %(person)s AND kind = 'item_imported'
  AND item_of(payload) IN (SELECT jsonb_array_elements_text(earlier) FROM texts);

-- The file is ingested only once the new statements are projected too.
-- name: finish_backlog_batch
WITH finished AS (
    UPDATE import_backlog SET outcome = %(outcome)s, seconds = %(seconds)s
    WHERE person = %(person)s AND version = ANY(%(versions)s::bigint[]))
UPDATE upload_file SET version = greatest(version, %(head)s)
WHERE upload = %(upload)s AND place = %(place)s AND version IS NOT NULL AND state = 'reading';

-- name: reopen_file
UPDATE upload_file SET version = NULL WHERE upload = %(upload)s AND place = %(place)s AND state = 'reading';

-- name: backlog_outcomes
SELECT version, outcome FROM import_backlog WHERE person = %(person)s AND version = ANY(%(versions)s::bigint[]);

-- A small batch takes about as long as one of 10,000 characters.
-- name: backlog_counts
SELECT sha256,
       coalesce(sum(chars) FILTER (WHERE outcome IS NULL), 0),
       sum(seconds) / greatest(sum(chars) FILTER (WHERE outcome IS NOT NULL), 10000)
FROM import_backlog JOIN upload_file USING (upload, place) WHERE upload = %(upload)s GROUP BY sha256;
