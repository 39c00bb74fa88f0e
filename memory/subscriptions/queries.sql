-- name: put_feed
INSERT INTO calendar_feed VALUES (%(person)s, %(sha256)s, %(transaction_id)s)
ON CONFLICT (person) DO UPDATE SET sha256 = excluded.sha256, transaction_id = excluded.transaction_id;

-- name: drop_feed
DELETE FROM calendar_feed WHERE person = %(person)s;

-- name: feed_owner
SELECT person FROM calendar_feed WHERE sha256 = %(sha256)s;

-- name: put_webhook
INSERT INTO webhook (id, project, url, secret, owner, person, planner, transaction_id)
VALUES (%(id)s, %(project)s, %(url)s, %(secret)s, %(owner)s, %(person)s, %(planner)s, %(transaction_id)s)
ON CONFLICT (project, owner, url) DO UPDATE SET person = excluded.person, planner = excluded.planner
RETURNING id, secret;

-- name: webhooks
SELECT w.id, w.url,
       w.delivered,
       count(d.next_at),
       count(d.error) FILTER (WHERE d.next_at IS NULL),
       (array_agg(d.error ORDER BY d.tried_at DESC) FILTER (WHERE d.error IS NOT NULL))[1]
FROM webhook w LEFT JOIN webhook_delivery d ON d.webhook = w.id
WHERE w.project = %(project)s
GROUP BY w.id
ORDER BY w.url, w.id;

-- name: webhook_owner
SELECT owner FROM webhook WHERE id = %(id)s;

-- name: drop_webhook
DELETE FROM webhook WHERE id = %(id)s;

-- name: redrive_webhook
UPDATE webhook_delivery SET next_at = now(), attempts = 0 WHERE webhook = %(id)s AND error IS NOT NULL;

-- Of two concurrent claims, the second finds `next_at` changed and gets nothing.
-- name: take_deliveries
WITH first_of_each AS (
    SELECT DISTINCT ON (webhook) webhook, event, next_at FROM webhook_delivery
    WHERE next_at <= now() AND webhook <> ALL(%(busy)s::text[])
    ORDER BY webhook, next_at
), due AS (SELECT webhook, event FROM first_of_each ORDER BY next_at LIMIT %(most)s)
UPDATE webhook_delivery d
SET attempts = d.attempts + 1, tried_at = now(), next_at = now() + make_interval(secs => %(lease_s)s)
FROM due JOIN webhook w ON w.id = due.webhook
WHERE (d.webhook, d.event) = (due.webhook, due.event) AND d.next_at <= now()
RETURNING d.webhook, d.event::text, d.attempts, w.url, w.secret;

-- name: settle_delivery
UPDATE webhook_delivery SET error = %(error)s, next_at = now() + make_interval(secs => %(again_s)s::float)
WHERE webhook = %(webhook)s AND event = %(event)s::uuid;

-- name: finish_delivery
WITH sent AS (DELETE FROM webhook_delivery WHERE webhook = %(webhook)s AND event = %(event)s::uuid RETURNING webhook)
UPDATE webhook SET delivered = delivered + 1 WHERE id IN (TABLE sent);
