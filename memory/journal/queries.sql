-- Finding rooms. Triggers keep the tables `room` and `room_participant` in step with the journal.

-- The summary is NULL unless it includes all of the room's input.
-- name: listed_rooms
SELECT stream, asked, CASE WHEN summary_version >= input_version THEN summary END, closings, questions,
       result_version, evidence_id::text, evidence_at
FROM unnest(%(streams)s::text[]) WITH ORDINALITY AS wanted (address, place),
     LATERAL (SELECT * FROM room WHERE stream = address LIMIT 1) found
ORDER BY place;

-- name: room_of_proposal
SELECT stream FROM room WHERE proposal = %(proposal)s ORDER BY opened_at LIMIT 1;

-- name: rooms_of_project
SELECT stream FROM room WHERE project = %(project)s ORDER BY opened_at DESC, stream LIMIT %(limit)s OFFSET %(offset)s;

-- name: latest_plan_room
SELECT stream FROM room WHERE project = %(project)s AND is_plan ORDER BY opened_at DESC, stream LIMIT 1;

-- Those of some projects, and those in which a person is a guest.
-- name: open_rooms
SELECT stream FROM (
    SELECT stream, opened_at FROM room WHERE project = ANY(%(projects)s) AND status = 'open'
    UNION
    SELECT stream, opened_at FROM seats_of(%(person)s) WHERE is_open AND is_current
) found
ORDER BY opened_at, stream;

-- name: rooms_of_person
SELECT stream FROM seats_of(%(person)s) WHERE is_current ORDER BY opened_at DESC, stream LIMIT %(limit)s OFFSET %(offset)s;

-- The rooms that a person's departure from a project can change.
-- name: rooms_to_leave
SELECT stream FROM room_participant
WHERE person = %(person)s AND project = %(project)s AND (is_current OR was_removed OR is_opener AND %(with_own)s)
  AND over_at > '-infinity' -- not cancelled
ORDER BY opened_at, stream;

-- name: feed_rooms
SELECT stream FROM seats_of(%(person)s) WHERE is_current AND period IS NOT NULL ORDER BY opened_at DESC, stream LIMIT 500;

-- name: current_rooms
SELECT stream FROM seats_of(%(person)s) WHERE is_current AND over_at > %(now)s ORDER BY opened_at DESC, stream LIMIT %(limit)s;

-- The decisions ahead whose time overlaps one of some periods.
-- name: overlapping_rooms
SELECT stream FROM seats_of(%(person)s)
WHERE is_current AND period IS NOT NULL AND over_at > %(now)s
  AND period && (SELECT range_agg(tstzrange(since, until))
                 FROM unnest(%(starts)s::timestamptz[], %(ends)s::timestamptz[]) AS taken (since, until));

-- name: rooms_with_conflict
SELECT stream FROM notification WHERE person = %(person)s AND kind = 'conflict';

-- name: conflicts_among
SELECT stream FROM notification WHERE person = %(person)s AND kind = 'conflict' AND stream = ANY(%(streams)s);

-- The rooms in which a person's conflict may have ended without a change to their limits: it is over, it is about one of
-- the `options` that they have answered for, or it has a time and their calendar has changed.
-- name: settled_rooms
SELECT stream FROM notification n
WHERE person = %(person)s AND kind = 'conflict' AND (causes && %(options)s::text[] OR (
    SELECT over_at <= %(now)s OR period IS NOT NULL AND %(timed)s FROM room WHERE stream = n.stream));

-- The rooms that may have a question for a person: their own, a conflict, or somebody's request for a seat.
-- name: asking_rooms
SELECT stream FROM (
    SELECT stream, opened_at FROM seats_of(%(person)s) WHERE is_asked AND over_at > %(now)s
    UNION
    SELECT stream, (SELECT opened_at FROM room WHERE stream = n.stream AND over_at > %(now)s)
    FROM notifications_of(%(person)s) n WHERE kind = 'conflict'
    UNION
    SELECT stream, (SELECT opened_at FROM room WHERE stream = r.stream AND over_at > %(now)s)
    FROM project_member m JOIN seat_request r USING (project) WHERE m.person = %(person)s AND NOT is_declined
) found
WHERE opened_at IS NOT NULL
ORDER BY opened_at DESC, stream LIMIT %(limit)s OFFSET %(offset)s;

-- name: rooms_with_request
SELECT DISTINCT stream FROM seat_request WHERE stream = ANY(%(streams)s) AND NOT is_declined;

-- name: managed_rooms
SELECT id FROM unnest(%(ids)s::text[]) AS id, LATERAL (SELECT * FROM room WHERE stream = 'room/' || id LIMIT 1) r
WHERE project = ANY(%(plans)s::text[])
   OR %(person)s = (SELECT person FROM project_member WHERE project = r.project ORDER BY place LIMIT 1)
   OR project IN (SELECT project FROM project_member WHERE person = %(person)s)
      AND (asked::jsonb ->> 'opened_by' = %(person)s OR opener = %(predecessor)s);

-- name: task_of_room
SELECT room, context, stage, stage_at FROM room_task WHERE stream = 'room/' || %(room)s;

-- name: tasks
SELECT page.* FROM unnest(%(projects)s::text[]) AS wanted (id), LATERAL (
    SELECT room, context, stage, stage_at FROM room_task
    WHERE project = id AND stage = ANY(%(stages)s) AND stage_at >= %(since)s AND (%(context)s = '' OR context = %(context)s)
      AND (stage_at, stream) < (coalesce(%(before_at)s::timestamptz, 'infinity'), 'room/' || %(before_room)s)
    ORDER BY stage_at DESC, stream DESC LIMIT %(limit)s
) page
ORDER BY stage_at DESC, room DESC LIMIT %(limit)s;

-- name: count_tasks
SELECT count(*) FROM room_task
WHERE project = ANY(%(projects)s) AND stage = ANY(%(stages)s) AND stage_at >= %(since)s
  AND (%(context)s = '' OR context = %(context)s);
