-- A person's account on the chat service, and their direct chat with the bot. `id` is random.
CREATE TABLE bot_account (
    id               text PRIMARY KEY,
    chat_user        text NOT NULL UNIQUE,
    person           text NOT NULL UNIQUE REFERENCES person ON DELETE CASCADE,
    chat             text NOT NULL,
    linked_at        timestamptz NOT NULL DEFAULT clock_timestamp(),
    transaction_id   text NOT NULL
);

-- The hash of the one-time code by which a person links their account.
CREATE TABLE bot_code (
    person           text PRIMARY KEY REFERENCES person ON DELETE CASCADE,
    mark             text NOT NULL,
    expires_at       timestamptz NOT NULL,
    transaction_id   text NOT NULL
);

-- A group chat and its project. `founder` is the user who linked it, until they have joined as its owner.
CREATE TABLE bot_group (
    chat             text PRIMARY KEY,
    project          text NOT NULL UNIQUE REFERENCES project ON DELETE CASCADE,
    founder          text,
    learns           boolean NOT NULL DEFAULT false,
    transaction_id   text NOT NULL
);

-- The members who joined in the chat, and so were told that the whole group reads what their twin says.
CREATE TABLE bot_member (
    project          text NOT NULL,
    person           text NOT NULL,
    transaction_id   text NOT NULL,
    PRIMARY KEY (project, person),
    FOREIGN KEY (project, person) REFERENCES project_member ON DELETE CASCADE
);

-- A member's message in a group, and the project's post or the room's comment that it became.
CREATE TABLE bot_post (
    chat             text NOT NULL,
    message          text NOT NULL,
    person           text NOT NULL REFERENCES person ON DELETE CASCADE,
    room             text NOT NULL,
    post             text NOT NULL,
    transaction_id   text NOT NULL,
    PRIMARY KEY (chat, message)
);

-- A message of the bot's, without its words: see `SentMessage`. It outlasts its `account`, until it has been deleted.
CREATE TABLE bot_message (
    chat             text NOT NULL,
    topic            text NOT NULL,
    key              text NOT NULL,
    nonce            text NOT NULL,
    message          text NOT NULL,
    digest           text NOT NULL,
    actions          jsonb NOT NULL,
    account          text,
    sent_at          timestamptz NOT NULL DEFAULT clock_timestamp(),
    transaction_id   text NOT NULL,
    PRIMARY KEY (chat, topic, key)
);
CREATE INDEX bot_message_id ON bot_message (chat, message);

-- Hashes of the IDs of the last week's updates.
CREATE TABLE bot_update (
    mark             text PRIMARY KEY,
    handled_at       timestamptz NOT NULL DEFAULT clock_timestamp(),
    transaction_id   text NOT NULL
);

-- How far the bot with this address has read.
CREATE TABLE bot_cursor (
    address          text PRIMARY KEY,
    position         text NOT NULL,
    transaction_id   text NOT NULL
);
