-- The next version of its person's journal when an upload came. A confirmation of limits from then on covers it.
ALTER TABLE upload ADD COLUMN since_version bigint NOT NULL DEFAULT 1;

-- The last attempt to read its person's files found their allowance spent, so no room waits for it.
ALTER TABLE upload ADD COLUMN is_over_allowance boolean NOT NULL DEFAULT false;

-- Every ballot asks which uploads have unread text.
CREATE INDEX text_queue_unread ON text_queue (person, transaction_id, state)
    WHERE sha256 IS NOT NULL AND state IN ('waiting', 'paused', 'skipped');
CREATE INDEX upload_file_unattributed ON upload_file (upload) WHERE speakers -> 'needs_answer' = 'true';

CREATE INDEX room_unconfirmed ON room USING gin ((summary::jsonb -> 'unconfirmed')) WHERE status = 'closed';
