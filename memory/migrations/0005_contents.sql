-- What the parser found in a file: the number of items, how many the person wrote, their date range, and what was
-- skipped in the file and its archive. `found` is null until the file is read.
ALTER TABLE upload_file
    ADD COLUMN found    int,
    ADD COLUMN owned    int,
    ADD COLUMN since    timestamptz,
    ADD COLUMN until    timestamptz,
    ADD COLUMN left_out text[] NOT NULL DEFAULT '{}';
ALTER TABLE upload ADD COLUMN left_out text[] NOT NULL DEFAULT '{}';
