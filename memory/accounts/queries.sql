-- name: use_session_id
INSERT INTO used_session_id AS u (id, transaction_id) VALUES (%(id)s, %(transaction_id)s)
ON CONFLICT (id) DO UPDATE SET id = u.id WHERE u.transaction_id = excluded.transaction_id;

-- name: used_session_id
SELECT id FROM used_session_id WHERE id = %(id)s;

-- name: start_browser_session
INSERT INTO browser_session (id, person, transaction_id) VALUES (%(id)s, %(uid)s, %(transaction_id)s)
ON CONFLICT DO NOTHING;

-- name: add_person
INSERT INTO person (uid, name, timezone, transaction_id) VALUES (%(uid)s, %(name)s, %(timezone)s, %(transaction_id)s)
ON CONFLICT (uid) DO UPDATE SET name = person.name WHERE person.transaction_id = excluded.transaction_id;

-- name: add_operator
INSERT INTO server_operator (person, transaction_id) VALUES (%(uid)s, %(transaction_id)s) ON CONFLICT DO NOTHING;

-- name: operators
SELECT person FROM server_operator ORDER BY person;

-- name: drop_operator
DELETE FROM server_operator WHERE person = %(person)s;

-- name: browser_session
SELECT ended, person IN (SELECT person FROM server_operator) FROM browser_session WHERE id = %(id)s;

-- name: end_browser_sessions
UPDATE browser_session SET ended = true WHERE person = %(person)s AND (id = %(id)s) <> %(others)s;

-- name: put_invitation_link
INSERT INTO invitation_link (id, secret, project, stream, person, expires_at, transaction_id)
VALUES (%(id)s, %(secret)s, %(project)s, 'room/' || %(room)s, %(person)s, %(expires_at)s, %(transaction_id)s)
ON CONFLICT DO NOTHING;

-- A link works only while its creator is a member.
-- name: invitation_links
SELECT id, secret, project, split_part(stream, '/', 2), person, expires_at FROM invitation_link l
WHERE (secret = %(secret)s OR project = %(project)s) AND expires_at > %(now)s
  AND EXISTS (SELECT FROM project_member m WHERE m.project = l.project AND m.person = coalesce(l.person, m.person))
ORDER BY expires_at DESC, id;

-- name: drop_invitation_link
DELETE FROM invitation_link WHERE project = %(project)s AND id = %(id)s;
