-- A sign-in link works once, even if its person and their sessions are erased before it expires. The IDs are random.
CREATE TABLE used_session_id (
    id             text PRIMARY KEY,
    transaction_id text NOT NULL
);
INSERT INTO used_session_id SELECT id, transaction_id FROM browser_session;
