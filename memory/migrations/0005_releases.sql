-- A twin now speaks from a source only in the projects to which it is released (actors/profile/sources.py).

-- All that a connection has fetched is one source.
UPDATE event e SET payload = e.payload || jsonb_build_object('connection', u.connection)
FROM upload u
WHERE u.connection IS NOT NULL
  AND e.stream = 'twin/' || u.person AND e.transaction_id = u.transaction_id
  AND e.kind IN ('preference_stated', 'document_imported');

-- The entries that a person has given to the group by hand stay sayable in the projects that they are in now.
UPDATE event e SET payload = e.payload || jsonb_build_object('released_to', member.projects)
FROM (SELECT person, jsonb_agg(project ORDER BY project) AS projects FROM project_member GROUP BY person) member
WHERE e.stream = 'twin/' || member.person AND e.kind = 'corrected' AND e.payload ->> 'change' = 'group';
