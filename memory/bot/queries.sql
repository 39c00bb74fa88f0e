-- name: bot_account
SELECT id, chat_user, person, chat, session, linked_at, awaited, coalesce(awaited_until, linked_at)
FROM bot_account WHERE service = %(service)s AND (chat_user = %(user)s OR person = %(person)s);

-- name: await_bot_words
UPDATE bot_account SET awaited = %(action)s, awaited_until = %(until)s WHERE service = %(service)s AND person = %(person)s;

-- Like somebody who came by an invitation link, the new person may create no projects by default.
-- name: add_bot_account
WITH added AS (
    INSERT INTO person (uid, name, timezone, invitation, transaction_id)
    VALUES (%(uid)s, %(name)s, %(timezone)s, 'chat bot', %(transaction_id)s) ON CONFLICT DO NOTHING RETURNING uid
)
INSERT INTO bot_account (id, service, session, chat_user, person, chat, transaction_id)
SELECT gen_random_uuid(), %(service)s, 'chat bot on ' || %(service)s, %(user)s, uid, %(chat)s, %(transaction_id)s FROM added;

-- name: move_bot_account
UPDATE bot_account SET chat = %(chat)s WHERE service = %(service)s AND chat_user = %(user)s AND chat <> %(chat)s;

-- name: put_bot_code
INSERT INTO bot_code VALUES (%(person)s, mark_of(%(code)s), clock_timestamp() + %(lifetime)s, %(transaction_id)s)
ON CONFLICT (person) DO UPDATE SET mark = excluded.mark, expires_at = excluded.expires_at;

-- name: drop_bot_code
DELETE FROM bot_code WHERE mark = mark_of(%(code)s);

-- name: use_bot_code
WITH used AS (
    DELETE FROM bot_code c WHERE mark = mark_of(%(code)s) AND expires_at > clock_timestamp()
        AND NOT EXISTS (SELECT FROM bot_account a WHERE service = %(service)s AND chat_user = %(user)s AND a.person <> c.person)
    RETURNING person
)
INSERT INTO bot_account (id, service, session, chat_user, person, chat, transaction_id)
SELECT gen_random_uuid(), %(service)s, 'chat bot on ' || %(service)s, %(user)s, person, %(chat)s, %(transaction_id)s FROM used
ON CONFLICT (person, service) DO UPDATE
SET id = excluded.id, chat_user = excluded.chat_user, chat = excluded.chat, linked_at = excluded.linked_at;

-- name: bot_groups
SELECT chat, project, title, founder, learns, thread,
       ARRAY(SELECT person FROM bot_member m WHERE (m.project, m.service) = (g.project, g.service))
FROM bot_group g JOIN project ON id = project WHERE service = %(service)s AND chat = coalesce(%(chat)s, chat) ORDER BY title, chat;

-- name: add_bot_group
WITH added AS (
    INSERT INTO project VALUES (%(project)s, %(title)s, %(transaction_id)s) ON CONFLICT DO NOTHING RETURNING id
)
INSERT INTO bot_group (service, chat, project, founder, thread, transaction_id)
SELECT %(service)s, %(chat)s, id, %(founder)s, %(thread)s, %(transaction_id)s FROM added;

-- name: attach_bot_group
INSERT INTO bot_group (service, chat, project, thread, transaction_id)
VALUES (%(service)s, %(chat)s, %(project)s, %(thread)s, %(transaction_id)s) ON CONFLICT DO NOTHING;

-- name: change_bot_group
UPDATE bot_group SET chat = %(chat)s, founder = %(founder)s, learns = %(learns)s
WHERE service = %(service)s AND project = %(project)s;

-- name: is_bot_user_barred
SELECT (EXISTS (SELECT FROM removal r WHERE (r.project, r.person) = (g.project, a.person))
        OR EXISTS (SELECT FROM removed_chat_user r WHERE (r.project, r.service, r.mark) = (g.project, g.service, mark_of(%(user)s))))
   AND NOT EXISTS (SELECT FROM project_member m WHERE (m.project, m.person) = (g.project, a.person))
   AND NOT EXISTS (SELECT FROM invitation i WHERE (i.project, i.person) = (g.project, a.person))
FROM bot_group g LEFT JOIN bot_account a ON (a.service, a.chat_user) = (g.service, %(user)s)
WHERE g.service = %(service)s AND g.chat = %(chat)s;

-- name: add_bot_member
INSERT INTO bot_member (service, project, person, transaction_id)
VALUES (%(service)s, %(project)s, %(person)s, %(transaction_id)s) ON CONFLICT DO NOTHING;

-- Whoever became a member by joining in a group has 'group on SERVICE' in place of an invitation link.
-- name: drop_earlier_bot_member
DELETE FROM bot_member b USING project_member m
WHERE (b.service, b.project, b.person) = (%(service)s, %(project)s, %(person)s)
  AND (m.project, m.person) = (b.project, b.person) AND m.link IS DISTINCT FROM 'group on ' || b.service;

-- Its room may have been erased, or may never have opened.
-- name: bot_post
SELECT chat, message, coalesce(person, ''), p.room, post, question, thread FROM bot_post p
WHERE service = %(service)s AND chat = %(chat)s AND message = %(message)s
  AND (p.room = '' OR EXISTS (SELECT FROM room WHERE stream = 'room/' || p.room));

-- name: put_bot_post
INSERT INTO bot_post (service, chat, message, person, room, post, question, thread, transaction_id)
VALUES (%(service)s, %(chat)s, %(message)s, nullif(%(person)s, ''), %(room)s, %(post)s, %(question)s, %(thread)s,
        %(transaction_id)s)
ON CONFLICT (service, chat, message) DO UPDATE
SET person = excluded.person, room = excluded.room, post = excluded.post, question = excluded.question, thread = excluded.thread;

-- name: bot_open_questions
SELECT p.room FROM bot_post p JOIN room r ON stream = 'room/' || p.room
WHERE service = %(service)s AND chat = %(chat)s AND p.question <> '' AND status = 'open';

-- name: bot_thread
SELECT thread FROM bot_post WHERE service = %(service)s AND chat = %(chat)s AND room = %(room)s AND question <> '';

-- name: bot_messages
SELECT chat, topic, key, nonce, message, digest, actions, account FROM bot_message
WHERE service = %(service)s AND chat = %(chat)s AND topic = %(topic)s;

-- name: bot_message
SELECT chat, topic, key, nonce, message, digest, actions, account FROM bot_message
WHERE service = %(service)s AND chat = %(chat)s AND message = %(message)s AND message <> '';

-- Those of an erased room, of a direct chat that is no longer its account's, and the notes from before a person's
-- latest erasure. A plan or a list of tasks is not kept up to date, so it goes after any erasure, or after a day.
-- name: obsolete_bot_messages
SELECT m.chat, topic, key, nonce, message, digest, actions, account
FROM bot_message m LEFT JOIN bot_account a ON (a.id, a.chat) = (m.account, m.chat)
WHERE m.service = %(service)s AND (
      (m.account IS NOT NULL AND a.id IS NULL)
   OR (starts_with(topic, 'room/') AND NOT EXISTS (SELECT FROM room WHERE stream = topic))
   OR (topic IN ('objection', 'forwarding', 'receipt') AND sent_at < now() - interval '1 day')  -- They quote a room's title. Only 0.5.0 sent 'forwarding'.
   OR (topic IN ('plan', 'tasks', 'limits', 'status') AND (sent_at < now() - interval '1 day' OR EXISTS (SELECT FROM erasure WHERE begun_at > sent_at)))
   OR (starts_with(topic, 'note/') AND EXISTS (SELECT FROM erasure e WHERE e.person = a.person AND begun_at > sent_at)));

-- name: put_bot_message
INSERT INTO bot_message (service, chat, topic, key, nonce, message, digest, actions, account, transaction_id)
VALUES (%(service)s, %(chat)s, %(topic)s, %(key)s, %(nonce)s, %(message)s, %(digest)s, %(actions)s, %(account)s,
        %(transaction_id)s)
ON CONFLICT (service, chat, topic, key) DO UPDATE SET message = excluded.message, digest = excluded.digest, actions = excluded.actions;

-- name: adopt_bot_messages
UPDATE bot_message m SET account = a.id FROM bot_account a
WHERE a.service = %(service)s AND chat_user = %(user)s AND (m.service, m.chat) = (a.service, a.chat) AND account IS NULL;

-- Somebody may still be writing a reply to a proposal that has been replaced, so a group keeps which room it was of.
-- name: drop_bot_message
WITH dropped AS (
    DELETE FROM bot_message WHERE service = %(service)s AND chat = %(chat)s AND topic = %(topic)s AND key = %(key)s RETURNING *
)
INSERT INTO bot_post (service, chat, message, room, post, transaction_id)
SELECT service, chat, message, split_part(topic, '/', 2), '', %(transaction_id)s FROM dropped JOIN bot_group USING (service, chat)
WHERE starts_with(topic, 'room/') AND message <> '' ON CONFLICT DO NOTHING;

-- name: is_bot_update_handled
SELECT EXISTS (SELECT FROM bot_update WHERE service = %(service)s AND mark = mark_of(%(id)s));

-- name: add_bot_update
WITH old AS (DELETE FROM bot_update WHERE handled_at < clock_timestamp() - interval '7 days')
INSERT INTO bot_update (service, mark, transaction_id)
VALUES (%(service)s, mark_of(%(id)s), %(transaction_id)s) ON CONFLICT DO NOTHING;

-- name: bot_cursor
SELECT position FROM bot_cursor WHERE service = %(service)s AND address = %(address)s;

-- name: put_bot_cursor
INSERT INTO bot_cursor (service, address, position, transaction_id)
VALUES (%(service)s, %(address)s, %(position)s, %(transaction_id)s)
ON CONFLICT (service, address) DO UPDATE SET position = excluded.position;

-- Each view that the bot keeps up to date, as its name and arguments, with a text that changes whenever it may have.
-- name: bot_views
WITH its_account AS NOT MATERIALIZED (SELECT * FROM bot_account WHERE service = %(service)s),
its_group AS NOT MATERIALIZED (SELECT * FROM bot_group WHERE service = %(service)s),
its_member AS NOT MATERIALIZED (SELECT * FROM bot_member WHERE service = %(service)s),
its_message AS NOT MATERIALIZED (SELECT * FROM bot_message WHERE service = %(service)s),
erased AS (SELECT max(number) AS erasure FROM erasure),
taken_back AS (SELECT max(ordinal) AS withdrawal FROM event WHERE takes_back(kind, payload)),
accounts AS (
    SELECT person, chat, concat_ws(' ', id, chat, erasure, withdrawal, (SELECT head FROM stream WHERE address = 'twin/' || person), (
        SELECT sum((SELECT max(version) FROM event e WHERE e.stream = s.stream AND kind IN ('result', 'submission')))
        FROM seats_of(person) s
    )) AS version
    FROM its_account, erased, taken_back
)
SELECT ARRAY['obsolete'], concat(erasure, date_trunc('minute', now())) FROM erased
UNION ALL
SELECT ARRAY['group', chat], concat(learns, date_trunc('hour', now())) FROM its_group
UNION ALL
SELECT ARRAY['room', chat, split_part(address, '/', 2)],
       concat_ws(' ', head, erasure, (SELECT count(*) FROM its_member m WHERE m.project = g.project),
                 CASE status WHEN 'open' THEN date_trunc('minute', now()) END)  -- The group's settings may change.
FROM its_group g JOIN room r USING (project) JOIN stream ON address = r.stream, erased
UNION ALL
SELECT ARRAY['seat', person, split_part(address, '/', 2)],
       concat_ws(' ', a.id, chat, head, erasure, (SELECT count(*) FROM project_member m WHERE m.person = a.person),
                 CASE status WHEN 'open' THEN (SELECT head FROM stream WHERE address = 'twin/' || a.person) END,
                 EXISTS (  -- What the group can no longer read moves to the direct chat.
                     SELECT FROM its_group g JOIN its_message m USING (chat)
                     WHERE g.project = r.project AND m.topic = r.stream AND NOT starts_with(m.key, 'elsewhere')
                 ))
FROM erased, its_account a, LATERAL (
    SELECT stream FROM seats_of(a.person) WHERE is_current
    UNION SELECT topic FROM its_message m WHERE m.chat = a.chat AND starts_with(topic, 'room/')  -- They may have left.
) s JOIN room r USING (stream) JOIN stream ON address = r.stream
UNION ALL
SELECT ARRAY['messages', person], version FROM accounts
UNION ALL
SELECT ARRAY['answers', person], concat_ws(' ', version, (
    SELECT sum(head) FROM project_member m JOIN stream ON address = 'project/' || project WHERE m.person = a.person
)) FROM accounts a
UNION ALL
SELECT ARRAY['inbox', person], concat_ws(' ', version, (
    SELECT concat(max(created_at), ' ', count(*) FILTER (WHERE NOT obsolete))
    FROM notification n WHERE n.person = a.person AND kind <> 'message'
), (SELECT count(*) FROM its_message m WHERE m.chat = a.chat AND starts_with(topic, 'upload/'))) FROM accounts a
UNION ALL
SELECT ARRAY['upload', person, split_part(topic, '/', 2)], now()::text
FROM its_account JOIN its_message USING (chat) WHERE starts_with(topic, 'upload/') AND message <> '';
