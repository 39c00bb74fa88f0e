-- One row: when any process of the server last gave a sign of life, and when the last long break between two ended.
CREATE TABLE uptime (
    seen_at          timestamptz NOT NULL,
    woke_at          timestamptz NOT NULL,
    transaction_id   text NOT NULL
);
INSERT INTO uptime VALUES ('-infinity', '-infinity', 'migration');

-- Deadlines now wait after the server wakes, and no longer for the bot.
ALTER TABLE bot_cursor DROP COLUMN read_until;
