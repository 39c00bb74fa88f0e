-- The A2A messages that changed something. `key` hashes the caller with the message ID, and `digest` the ID with the
-- content. `task` is the room that the message opened or continued, and `context` the caller's conversation ID.
CREATE TABLE message_receipt (
    key     text PRIMARY KEY,
    digest  text NOT NULL,
    done    boolean NOT NULL DEFAULT false,
    task    text NOT NULL DEFAULT '',
    context text NOT NULL DEFAULT ''
);
CREATE INDEX message_receipt_task ON message_receipt (task) WHERE context <> '';
