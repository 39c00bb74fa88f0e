-- The agents that people have connected. Their codes and tokens are signed and name a row, so a row alone lets nobody
-- in, and deleting it ends them all. One with a `project` acts as its `planner`, and any other as its `person`.
CREATE TABLE agent (
    id               text PRIMARY KEY,
    person           text NOT NULL REFERENCES person ON DELETE CASCADE,
    name             text NOT NULL,
    project          text,
    planner          text,
    connected_at     timestamptz NOT NULL DEFAULT now(),
    -- How many codes and refresh tokens it has redeemed, and when it last got a token.
    renewals         integer NOT NULL DEFAULT 0,
    renewed_at       timestamptz NOT NULL DEFAULT now(),
    transaction_id   text NOT NULL,
    FOREIGN KEY (planner, project) REFERENCES project_planner (planner, project) MATCH FULL ON DELETE CASCADE
);
CREATE INDEX agent_person ON agent (person);
CREATE INDEX agent_planner ON agent (planner, project);
