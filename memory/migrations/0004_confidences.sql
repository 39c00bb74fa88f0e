-- The projects whose rooms may use a person's confidential entries.
CREATE TABLE confidence (
    person         text NOT NULL REFERENCES person (uid),
    project        text NOT NULL REFERENCES project (id),
    transaction_id text NOT NULL,
    PRIMARY KEY (person, project)
);
