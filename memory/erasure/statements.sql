-- Named statements for erasure and export, run by `JournalRewrite`.

-- ─────────────────────────────────────────────────────── changing the journal ──

-- name: fence
UPDATE lease SET epoch = epoch + 1 WHERE address = ANY(%(addresses)s);

-- Rooms that may wait for people run at once, and then set their own alarm again.
-- name: wake_rooms
UPDATE lease SET alarm = 'erasure', alarm_at = now()
WHERE address = ANY(%(rooms)s)
  AND (alarm IS NOT NULL
       OR EXISTS (SELECT FROM event e
                  WHERE e.stream = lease.address AND e.kind = 'verdict' AND e.payload #>> '{verdict,provisional}' = 'true'));

-- name: lock_leases
SELECT FROM lease WHERE address = ANY(%(addresses)s) ORDER BY address FOR UPDATE;

-- name: lock_streams
SELECT FROM stream WHERE address = ANY(%(addresses)s) ORDER BY address FOR UPDATE;

-- Blocks inserts of rows that reference the person.
-- name: lock_person
SELECT uid FROM person WHERE uid = %(person)s FOR UPDATE;

-- name: episodes
SELECT e.stream, e.version, e.kind, e.key, e.occurred_at, e.recorded_at, e.transaction_id, e.payload
FROM unnest(%(ids)s::uuid[]) AS wanted (id) JOIN event e USING (id)
ORDER BY e.stream, e.version;

-- name: drop_messages
DELETE FROM chat_message USING unnest(%(ids)s::uuid[]) AS target (id) WHERE chat_message.id = target.id;

-- The row stays, so that versions remain gapless. Its key is freed, so that the same data can be submitted again.
-- name: blank
WITH unqueued AS (DELETE FROM text_queue WHERE id = ANY(%(ids)s::uuid[]))
UPDATE event e
SET kind = 'erased', key = 'erased:' || gen_random_uuid(), id = gen_random_uuid(), payload = '{}',
    occurred_at = e.recorded_at
FROM unnest(%(ids)s::uuid[]) AS target (id) JOIN event was USING (id)
WHERE e.id = target.id
RETURNING e.stream, target.id::text, was.kind;

-- name: replace
UPDATE event SET payload = %(payload)s::jsonb WHERE id = %(id)s;

-- name: drop_snapshots
DELETE FROM snapshot WHERE address = ANY(%(addresses)s);

-- name: drop_room
WITH waiting AS (DELETE FROM outbox WHERE stream = %(stream)s),
     deliveries AS (DELETE FROM webhook_delivery WHERE event IN (SELECT id FROM event WHERE stream = %(stream)s))
DELETE FROM event WHERE stream = %(stream)s;

-- name: drop_stream
WITH owner AS (DELETE FROM lease WHERE address = %(stream)s)
DELETE FROM stream WHERE address = %(stream)s;

-- name: drop_from_audiences
UPDATE event
SET payload = jsonb_set(payload #- '{record,question}', '{record,audience}', (payload #> '{record,audience}') - %(person)s::text)
WHERE kind = 'disclosed' AND payload #> '{record,audience}' ? %(person)s;

-- name: add_tombstones
INSERT INTO tombstone SELECT mark_of(name), %(transaction_id)s FROM unnest(%(names)s::text[]) AS name
ON CONFLICT DO NOTHING;

-- ───────────────────────────────────────────────────────────── finding events ──

-- Searches whole payloads, so that future event kinds are covered. Events imported from files cite nothing.
-- name: citing
SELECT DISTINCT e.id
FROM event e, regexp_matches(e.payload::text, '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}', 'g') AS cited
WHERE e.kind NOT IN ('chunk_imported', 'item_imported', 'entities_found', 'appointment_imported',
                     'calendar_covered', 'note_added', 'passage_shared', 'erased')
  AND e.stream = ANY(%(streams)s)
  AND cited[1] IN (SELECT unnest(%(ids)s::text[]));

-- name: containing
SELECT e.id FROM event e
WHERE (e.stream = 'twin/' || %(person)s
       OR e.stream = ANY(%(projects)s) AND %(person)s IN (e.payload ->> 'person', e.payload #>> '{message,person}'))
  AND EXISTS (
      SELECT FROM unnest(%(words)s::text[]) AS word WHERE strpos(e.payload::text, word) > 0);

-- name: superseding
SELECT id FROM event
WHERE stream = %(stream)s AND kind IN ('preference_stated', 'corrected') AND payload @? '$.**.supersedes[0]';

-- name: statements_of
SELECT id FROM event WHERE stream = %(stream)s AND kind = 'preference_stated';

-- name: reasoned_events
SELECT stream, id::text FROM event
WHERE kind IN ('recommended', 'explained', 'values_written')
  AND (stream = %(stream)s OR payload #> '{recommendation,request,members}' ? split_part(%(stream)s, '/', 2)
   OR 'project/' || coalesce(payload ->> 'project', payload #>> '{recommendation,request,project}') = ANY(%(projects)s));

-- name: file_events
SELECT id FROM event
WHERE (stream = 'twin/' || %(person)s OR stream = ANY(%(projects)s) AND payload ->> 'person' = %(person)s)
  AND (%(kind)s::text IS NULL OR kind = %(kind)s)
  AND (coalesce(payload ->> 'sha256', payload #>> '{statement,span,document}', payload #>> '{busy,span,document}')
       = ANY(%(files)s)
       OR transaction_id = ANY(%(transactions)s)
          AND (kind IN ('appointment_imported', 'preference_stated') OR payload ->> 'sha256' IS NOT NULL));

-- name: project_contributions
SELECT id FROM event
WHERE stream = ANY(%(projects)s) AND %(person)s IN (payload ->> 'person', payload ->> 'by', payload #>> '{message,person}');

-- name: conversation_by
SELECT id FROM event
WHERE stream = ANY(%(projects)s) AND kind IN ('message_posted', 'message_withdrawn')
  AND %(person)s IN (payload ->> 'by', payload #>> '{message,person}');

-- name: conversation_of_project
SELECT id FROM event
WHERE stream = 'project/' || %(project)s AND kind IN ('message_posted', 'message_withdrawn', 'question_raised');

-- name: links_to_room
SELECT id FROM event WHERE stream = ANY(%(projects)s) AND key = 'question:' || %(room)s;

-- name: notes_by
SELECT id FROM event WHERE stream = ANY(%(projects)s) AND kind = 'note_added' AND payload ->> 'by' = %(person)s;

-- name: messages_to_other_twins
SELECT id FROM chat_message WHERE sender = %(person)s AND person <> %(person)s;

-- name: answers_to
SELECT answer.id FROM chat_message question JOIN chat_message answer USING (person, session_id, message_id)
WHERE question.id = ANY(%(ids)s::uuid[]) AND answer.role = 'twin';

-- name: answers_citing
SELECT id FROM event
WHERE kind = 'message_answered'
  AND (jsonb_path_query_array(payload, '$.answer.evidence[*].id') ?| %(ids)s::text[]
       OR payload #> '{answer,read}' ?| %(ids)s::text[]);

-- Includes the entries that an erased one replaced, which would otherwise hold again.
-- name: notes_of_project
WITH RECURSIVE note AS (
    SELECT id, payload -> 'replaces' AS replaces FROM event
    WHERE stream = 'project/' || %(project)s AND kind = 'note_added'
), erased AS (
    SELECT * FROM note WHERE %(id)s::text IS NULL OR id::text = %(id)s
    UNION SELECT note.* FROM note JOIN erased ON erased.replaces ? note.id::text
)
SELECT id FROM erased;

-- Rooms are selected without parsing their events, so that an invalid one stops only an erasure that must change it.
-- name: rooms_of
SELECT stream FROM event
WHERE kind = 'opened'
  AND (stream IN (SELECT stream FROM room_participant WHERE person = %(person)s) OR payload -> 'config' -> 'proposal' ->> 'opened_by' = %(person)s
       OR stream IN ( -- An owner can act on a room without a seat in it.
           SELECT stream FROM event WHERE kind = 'action' AND payload ->> 'person' = %(person)s
                                       OR kind = 'submission' AND payload #>> '{submission,person}' = %(person)s)
       OR 'project/' || (payload -> 'config' -> 'proposal' ->> 'project') = ANY(%(projects)s));

-- name: rooms_naming
SELECT DISTINCT stream FROM event
WHERE stream = ANY(%(rooms)s)
  AND jsonb_path_exists(payload, 'strict $.** ? (@ == $uid)', jsonb_build_object('uid', %(person)s::text));

-- name: openings_quoting
SELECT id FROM event
WHERE stream = ANY(%(rooms)s) AND kind = 'opened' AND payload #> '{config,proposal,context}' ?| %(notes)s::text[];

-- name: projects_of_rooms
SELECT DISTINCT 'project/' || (payload #>> '{config,proposal,project}') FROM event
WHERE stream = ANY(%(rooms)s) AND kind = 'opened';

-- name: twins_of_room
SELECT 'twin/' || person FROM room_participant WHERE stream = %(stream)s;

-- name: stream_events
SELECT id FROM event WHERE stream = %(stream)s;

-- A room's events in twins' streams: its verdicts and people's own votes.
-- name: twin_events_of_room
SELECT id FROM event
WHERE stream = ANY(%(twins)s)
  AND kind IN ('verdict_remembered', 'time_booked', 'disclosed', 'choice_made')
  AND (%(room)s IN (payload ->> 'room', payload #>> '{booking,room}', payload #>> '{record,room}')
       OR strpos(payload #>> '{decision,subject}', %(room)s) > 0);

-- name: unretracted_events
SELECT id FROM event WHERE stream = %(stream)s AND (%(all)s OR id IN (SELECT unnest(%(ids)s::uuid[])))
EXCEPT
SELECT retracted_ids(%(stream)s);

-- name: file_rulings
SELECT id FROM event WHERE stream = %(stream)s AND kind IN ('retracted', 'files_linked', 'corrected');

-- name: undo_events
SELECT id FROM event WHERE stream = %(stream)s AND kind = 'forgotten' AND payload ->> 'undoes' = %(id)s;

-- Requests to forget that can no longer be undone: the next message was answered, or a day has passed. An undone
-- request waits for the projections, because erasing it removes the list of what they must restore.
-- name: final_retractions
SELECT e.stream, e.id::text FROM event e
WHERE e.payload -> 'awaits_erasure' = 'true' AND (e.recorded_at < %(now)s - interval '1 day' OR EXISTS (
    SELECT FROM chat_message question JOIN chat_message answer USING (person, session_id, message_id)
    WHERE question.person = split_part(e.stream, '/', 2) AND question.role = 'person' AND answer.role = 'twin'
      AND answer.version > e.version))
  AND NOT EXISTS (
    SELECT FROM event undo JOIN lease ON lease.address = undo.stream
    WHERE undo.stream = e.stream AND undo.version > lease.position
      AND undo.kind = 'forgotten' AND undo.payload ->> 'undoes' = e.id::text);

-- ─────────────────────────────────────────────────────── projects and uploads ──

-- Projects that the person belongs to or has contributed to.
-- name: projects_of
SELECT 'project/' || project FROM project_member WHERE person = %(person)s
UNION
SELECT 'project/' || project FROM upload WHERE person = %(person)s AND project IS NOT NULL
UNION
SELECT e.stream FROM project p JOIN event e ON e.stream = 'project/' || p.id
WHERE %(person)s IN (e.payload ->> 'by', e.payload #>> '{message,person}');

-- name: twins_in
SELECT 'twin/' || person FROM project_member WHERE 'project/' || project = ANY(%(projects)s)
UNION
SELECT 'twin/' || person FROM link_seat WHERE 'project/' || project = ANY(%(projects)s);

-- name: every_twin
SELECT 'twin/' || uid FROM person;

-- name: abandon_projects
UPDATE project p SET title = id
WHERE ARRAY(SELECT person FROM project_member WHERE project = p.id) = ARRAY[%(person)s::text]
RETURNING id;

-- name: uploader
SELECT person FROM upload WHERE id = %(id)s;

-- name: uploads_of
SELECT id FROM upload WHERE person = %(person)s;

-- name: uploads_of_source
SELECT id FROM upload WHERE person = %(person)s AND connection = %(kind)s || '/' || %(name)s;

-- name: drop_source
WITH letters AS (DELETE FROM dead_letter WHERE person = %(person)s AND source = %(kind)s AND name = %(name)s),
     jobs AS (DELETE FROM procrastinate_jobs
              WHERE (args ->> 'person', args ->> 'kind', args ->> 'name') = (%(person)s, %(kind)s, %(name)s))
DELETE FROM source_connection WHERE person = %(person)s AND kind = %(kind)s AND name = %(name)s;

-- name: files_of
SELECT DISTINCT sha256 FROM upload_file WHERE upload = ANY(%(uploads)s);

-- Later exports of the same type, which wrote no events for items that these uploads already had.
-- name: overlapping
SELECT DISTINCT later.sha256
FROM upload_file later JOIN upload u ON u.id = later.upload
JOIN upload_file target ON target.source = later.source AND target.upload = ANY(%(uploads)s)
WHERE u.person = %(person)s AND later.sha256 <> ALL(%(files)s) AND later.number > target.number
  AND later.source NOT IN ('', 'document');

-- A job that is running cannot finish a queued file, so the next one starts over.
-- name: read_again
UPDATE upload_file f SET state = 'queued', version = NULL, attempts = 0 FROM upload u
WHERE u.id = f.upload AND u.person = %(person)s AND f.sha256 = ANY(%(files)s) AND f.state <> 'failed'
RETURNING f.upload, f.place;

-- name: drop_files
WITH target AS (DELETE FROM upload_file WHERE upload = ANY(%(uploads)s) RETURNING upload, place::text),
letters AS (DELETE FROM dead_letter WHERE (args ->> 'upload', args ->> 'place') IN (SELECT * FROM target))
SELECT upload FROM target;

-- name: drop_uploads
DELETE FROM upload WHERE id = ANY(%(uploads)s) RETURNING transaction_id;

-- name: drop_unheld_documents
DELETE FROM document WHERE person = %(person)s AND sha256 = ANY(%(files)s) AND sha256 NOT IN (
    SELECT f.sha256 FROM upload_file f JOIN upload u ON u.id = f.upload WHERE u.person = %(person)s);

-- Each takes the name and the project of an upload that remains.
-- name: update_held_documents
UPDATE document d SET (name, project) = (
    SELECT f.name, u.project FROM upload_file f JOIN upload u ON u.id = f.upload
    WHERE u.person = d.person AND f.sha256 = d.sha256 ORDER BY u.project IS NULL, f.number LIMIT 1)
WHERE person = %(person)s AND sha256 = ANY(%(files)s);

-- A remaining upload of the same file takes over its events, so that their corrections last. That needs the same
-- project and claim of authorship.
-- name: hand_over_files
WITH heir AS (
    SELECT DISTINCT ON (f.sha256, f.transaction_id) f.sha256, f.transaction_id AS erased, copy.transaction_id
    FROM upload_file f JOIN upload u ON u.id = f.upload
    JOIN upload_file copy ON copy.sha256 = f.sha256 AND copy.upload <> ALL(%(uploads)s) AND copy.state <> 'failed'
    JOIN upload other ON other.id = copy.upload AND other.person = u.person
    WHERE u.id = ANY(%(uploads)s) AND (u.project, f.own) IS NOT DISTINCT FROM (other.project, copy.own)
    ORDER BY f.sha256, f.transaction_id, copy.number)
UPDATE event e SET transaction_id = heir.transaction_id FROM heir
WHERE (e.stream = 'twin/' || %(person)s OR e.stream = ANY(%(projects)s))
  AND e.transaction_id = heir.erased AND file_of(e.payload) = heir.sha256
RETURNING heir.sha256;

-- Files that a remaining upload was the first to import.
-- name: files_imported_by_others
SELECT f.sha256 FROM upload_file f
JOIN event e ON e.stream = 'twin/' || %(person)s AND e.key = 'document:' || f.sha256
WHERE f.sha256 = ANY(%(files)s) AND e.transaction_id = f.transaction_id;

-- name: files_of_events
SELECT DISTINCT payload ->> 'sha256' FROM unnest(%(ids)s::uuid[]) AS wanted (id) JOIN event USING (id)
WHERE payload ->> 'sha256' IS NOT NULL;

-- A file that is being read may have loaded the earlier answers, so it is checked afterwards.
-- name: people_with_new_answers
SELECT DISTINCT u.person FROM upload_file f JOIN upload u ON u.id = f.upload
WHERE f.speakers_to_check IS NOT NULL AND f.version IS NOT NULL;

-- A file that has been read again since the answer is returned in both states, since it may have events of both.
-- name: take_files_to_check
WITH taken AS (
    UPDATE upload_file f SET speakers_to_check = NULL FROM upload u
    WHERE u.id = f.upload AND u.person = %(person)s AND f.speakers_to_check IS NOT NULL AND f.version IS NOT NULL
    RETURNING f.upload, f.place)
SELECT DISTINCT f.sha256, reading
FROM taken JOIN upload_file f USING (upload, place), unnest(ARRAY[f.speakers_to_check, f.speakers]) AS reading
WHERE reading <> '{}';

-- name: speaker_answers
SELECT sha256, speakers, own_names FROM speaker_answer WHERE person = %(person)s ORDER BY answered_at;

-- Every version of these authors' items in a file, with its statements and the projects' copies.
-- name: events_of_speakers
WITH spoken AS (
    SELECT key, item_of(payload) AS item FROM event
    WHERE stream = 'twin/' || %(person)s AND kind = 'item_imported' AND payload ->> 'sha256' = %(file)s
      AND payload ->> 'author' = ANY(%(names)s))
SELECT id FROM event WHERE stream = 'twin/' || %(person)s AND item_of(payload) IN (SELECT item FROM spoken)
UNION
SELECT id FROM event
WHERE stream = ANY(%(projects)s) AND kind = 'passage_shared'
  AND regexp_replace(key, ':[0-9]{1,6}$', '') IN (SELECT 'context:' || %(person)s || ':' || key FROM spoken);

-- Files that follow an answer which is about to be erased keep it as their own, so that they lose no entries.
-- name: keep_speaker_answers
UPDATE upload_file f
SET answered_at = now(),
    own_names = ARRAY(SELECT jsonb_path_query(f.speakers, '$.voices[*] ? (@.is_own == true).name') #>> '{}')
FROM upload u
WHERE u.id = f.upload AND u.person = %(person)s AND f.own_names IS NULL
  AND f.speakers @> '{"is_answered": true, "needs_answer": false}'
  AND EXISTS (SELECT FROM upload_file WHERE upload = ANY(%(uploads)s) AND own_names IS NOT NULL);

-- name: documents_of
SELECT sha256 FROM document WHERE person = %(person)s;

-- ─────────────────────────────────────────────────────────────────── receipts ──

-- name: begin_erasure
INSERT INTO erasure (target, person, receipt, pending, transaction_id)
VALUES (mark_of(%(target)s), (SELECT uid FROM person WHERE uid = %(person)s), %(receipt)s::jsonb, %(pending)s::jsonb,
        %(transaction_id)s);

-- Pending erasures must still finish after their person is deleted.
-- name: disown_pending
UPDATE erasure SET person = NULL WHERE person = %(person)s AND pending IS NOT NULL;

-- name: pending_erasures
SELECT number, receipt, pending, extract(epoch FROM clock_timestamp() - begun_at)::float8
FROM erasure WHERE pending IS NOT NULL ORDER BY number;

-- name: advance_erasure
UPDATE erasure SET receipt = %(receipt)s::jsonb, pending = %(pending)s::jsonb WHERE number = %(number)s;

-- name: last_receipt
SELECT receipt FROM erasure WHERE target = mark_of(%(target)s) ORDER BY number DESC LIMIT 1;

-- Delivers the last erased event again, so that the twin recomputes its person's writing style and values.
-- name: redeliver_last_erased
INSERT INTO outbox (stream, version, transaction_id)
SELECT stream, max(version), %(transaction_id)s FROM event WHERE stream = %(stream)s AND kind = 'erased' GROUP BY stream
ON CONFLICT DO NOTHING;

-- ────────────────────────────────────────────────────────── export and import ──

-- Only events with a single author. A counted ballot is left out, because its options follow from the others' votes.
-- name: room_contributions
SELECT id FROM event
WHERE stream = ANY(%(rooms)s) AND %(person)s = CASE
    WHEN kind IN ('ballot', 'absence', 'submission') THEN payload -> kind ->> 'person'
    WHEN kind = 'position' THEN payload #>> '{opening,person}'
    WHEN kind IN ('reply', 'days', 'action') THEN payload ->> 'person'
END;

-- name: files_by
SELECT f.sha256 FROM upload_file f JOIN upload u ON u.id = f.upload WHERE u.person = %(person)s;

-- The export contains these files' events, so their jobs have nothing to do.
-- name: mark_files_imported
UPDATE upload_file f SET state = 'ingested', version = 0, source = exported.source, items = exported.items, done = exported.items,
    speakers = exported.speakers, own_names = exported.own_names, answered_at = exported.answered_at
FROM upload u, jsonb_to_recordset(%(files)s::jsonb) AS exported (
    sha256 text, state text, source text, items int, speakers jsonb, own_names text[], answered_at timestamptz)
WHERE u.transaction_id = %(upload)s AND f.upload = u.id AND f.sha256 = exported.sha256 AND exported.state = 'ingested';
