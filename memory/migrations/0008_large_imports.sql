-- See `TextState` in memory/journal/text_queue.py.
ALTER TABLE text_queue
    DROP CONSTRAINT text_queue_state_check,
    ADD CONSTRAINT text_queue_state_check
        CHECK (state IN ('waiting', 'paused', 'skipped', 'offline', 'again', 'failed', 'replaced'));

-- A queued text belongs to the upload that has its person and its transaction ID.
CREATE INDEX upload_transaction ON upload (person, transaction_id);

-- All the text that an upload has put into the queue, read or not. Above `LARGE_IMPORT_CHARS`, it is a large import.
ALTER TABLE upload ADD COLUMN queued_chars bigint NOT NULL DEFAULT 0;
UPDATE upload u SET queued_chars = q.chars
FROM (SELECT person, transaction_id, sum(chars) AS chars FROM text_queue GROUP BY person, transaction_id) q
WHERE q.person = u.person AND q.transaction_id = u.transaction_id;
