-- Open invitations. Any uid may be invited, so that inviting does not reveal who exists.
CREATE TABLE invitation (
    project        text NOT NULL REFERENCES project (id),
    person         text NOT NULL,
    transaction_id text NOT NULL,
    PRIMARY KEY (person, project)
);
