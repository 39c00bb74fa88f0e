-- What an upload's person has chosen: see `ReadingChoice` in memory/journal/uploads.py.
ALTER TABLE upload
    ADD reading    text NOT NULL DEFAULT 'running' CHECK (reading IN ('ask', 'running', 'paused', 'stopped')),
    ADD read_since date;

-- The state that this choice gives to a text that nothing has read. Without an upload, as for a message, it is 'waiting'.
CREATE FUNCTION chosen_state(reading text, read_since date, written_at timestamptz) RETURNS text LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE
        WHEN reading = 'stopped' OR (written_at AT TIME ZONE 'UTC')::date < read_since THEN 'skipped'
        WHEN reading IN ('ask', 'paused') THEN 'paused'
        ELSE 'waiting'
    END
$$;
