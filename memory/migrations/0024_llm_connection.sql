-- The LLM that was connected on the page. URL and key are encrypted together, so neither can be changed alone.
CREATE TABLE llm_connection (
    is_only_row    boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    encrypted      text NOT NULL,
    transaction_id text NOT NULL
);

-- `had_llm`: whether an LLM was connected during every attempt to import the file; NULL if that is unknown.
-- `reread_version`: the journal version up to which an LLM has read the file again.
ALTER TABLE upload_file
    ADD COLUMN had_llm        boolean,
    ADD COLUMN reread_queued  boolean NOT NULL DEFAULT false,
    ADD COLUMN reread_version bigint NOT NULL DEFAULT 0,
    ADD COLUMN reread_error   text;

UPDATE upload_file SET had_llm = true
WHERE (transaction_id, sha256) IN (
    SELECT transaction_id, payload -> 'span' ->> 'document' FROM event
    WHERE kind = 'preference' AND payload ->> 'origin' = 'llm');
