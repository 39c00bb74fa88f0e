-- The person's messages of large imports, which are journaled first and extracted afterwards.
-- `version` locates a message in the twin's stream. `outcome` is NULL while it waits.
CREATE TABLE import_backlog (
    person         text NOT NULL,
    version        bigint NOT NULL,
    upload         text NOT NULL,
    place          int NOT NULL,
    written_at     timestamptz NOT NULL,
    chars          int NOT NULL,
    tier           text NOT NULL CHECK (tier IN ('recent', 'ranking', 'likely', 'rest')),
    score          real,
    is_top_tenth   boolean NOT NULL DEFAULT false,
    outcome        text CHECK (outcome IN ('llm', 'offline', 'skipped')),
    seconds        real,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, version),
    FOREIGN KEY (upload, place) REFERENCES upload_file ON DELETE CASCADE
);
CREATE INDEX import_backlog_file ON import_backlog (upload, place, outcome);

-- The new text that an import has to extract from, for its estimate.
ALTER TABLE upload_file ADD COLUMN new_chars bigint NOT NULL DEFAULT 0;
