-- A file is not ingested until the entries that an LLM has found in it are consolidated.
ALTER TABLE upload_file ADD COLUMN has_held_entries boolean NOT NULL DEFAULT false;
CREATE INDEX upload_file_held ON upload_file (upload) WHERE has_held_entries;
