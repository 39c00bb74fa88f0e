-- Built-in sign-in. A cookie holds a signed session ID, so these rows alone sign nobody in.
-- An ended session stays, because its ID is that of the link which started it, and a link works only once.
CREATE TABLE browser_session (
    id             text PRIMARY KEY,
    person         text NOT NULL REFERENCES person (uid) ON DELETE CASCADE,
    ended          boolean NOT NULL DEFAULT false,
    transaction_id text NOT NULL
);
CREATE INDEX browser_session_person ON browser_session (person);

CREATE TABLE server_operator (
    person         text PRIMARY KEY REFERENCES person (uid) ON DELETE CASCADE,
    transaction_id text NOT NULL
);

-- A link into a project and, with `stream`, one of its rooms. `person` made it; NULL is the local owner.
CREATE TABLE invitation_link (
    id             text PRIMARY KEY,
    secret         text NOT NULL UNIQUE,
    project        text NOT NULL REFERENCES project (id) ON DELETE CASCADE,
    stream         text REFERENCES stream (address) ON DELETE CASCADE,
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    expires_at     timestamptz NOT NULL,
    transaction_id text NOT NULL
);
