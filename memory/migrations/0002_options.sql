-- The upgrade from 0.5.0: everything decides on options, and a room's `proposal` is called its question.

-- FUNCTIONS AND TRIGGERS

-- A room's question is `config.question`, and its words are `text`. A twin's verdicts are one event.
ALTER TABLE room DROP COLUMN is_plan;
DROP INDEX event_importing;

ALTER TABLE model_usage RENAME COLUMN program TO budget;

-- The budget that pays for a person's or a program's LLM calls. Anybody who has a link can make and erase accounts, so
-- all that came by one link share a budget until they are members of a project, and so do all that have been erased.
CREATE FUNCTION budget_of(payer text) RETURNS text LANGUAGE sql STABLE STRICT
BEGIN ATOMIC
    SELECT CASE
        WHEN starts_with(payer, 'program:') THEN payer
        WHEN uid IS NULL THEN 'erased:'
        WHEN invitation IS NULL OR EXISTS (SELECT FROM project_member m WHERE m.person = uid) THEN uid
        ELSE 'link:' || invitation
    END
    FROM (SELECT) AS one LEFT JOIN person ON uid = payer;
END;

CREATE OR REPLACE FUNCTION list_refs(stream text, kind text, transaction_id text, payload jsonb) RETURNS text[]
LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    file text := coalesce(payload ->> 'sha256', payload #>> '{statement,span,document}', payload #>> '{busy,span,document}');
    refs text[] := ARRAY['file/' || file];
BEGIN
    IF file IS NOT NULL OR kind IN ('appointment_imported', 'preference_stated') THEN
        refs := refs || ('import/' || transaction_id);
    END IF;
    IF stream ^@ 'project/' THEN
        refs := refs || ('author/' || coalesce(payload ->> 'person', payload ->> 'by', payload #>> '{message,person}'));
    ELSIF kind NOT IN ('chunk_imported', 'item_imported', 'entities_found', 'appointment_imported', 'calendar_covered') THEN
        refs := refs || ARRAY(
            SELECT DISTINCT id[1] FROM regexp_matches(payload::text, '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}', 'g') AS id);
    END IF;
    IF kind IN ('opened', 'submission', 'action') THEN
        refs := refs || ARRAY(
            SELECT 'person/' || (uid #>> '{}') FROM jsonb_path_query(payload, 'strict $.** ? (@ like_regex "^[a-z0-9_-]+$")') AS uid
            WHERE length(uid #>> '{}') <= 64
            UNION SELECT 'note/' || md5(jsonb_array_elements_text(payload #> '{config,question,context}')));
    ELSIF kind = 'disclosed' THEN
        refs := refs || ('room/' || (payload #>> '{record,room}'))
                     || ARRAY(SELECT 'person/' || jsonb_array_elements_text(payload #> '{record,audience}'));
    ELSIF kind IN ('result_remembered', 'time_booked', 'task_marked', 'prediction_checked') THEN
        refs := refs || ('room/' || coalesce(payload ->> 'room', payload #>> '{booking,room}'));
    ELSIF kind = 'files_linked' THEN
        refs := refs || (stream || '/document:' || (payload ->> 'earlier'));
    ELSIF kind = 'choice_made' THEN
        refs := refs || substring(payload #>> '{decision,subject}' FROM '^room/[^#]+');
    ELSIF kind = 'recommended' THEN
        refs := refs || ('advice/' || split_part(stream, '/', 2))
                     || ARRAY(SELECT 'advice/' || (jsonb_path_query(payload, '$.recommendation.request.members[*]') #>> '{}'));
    ELSIF kind = 'explained' THEN
        refs := refs || (stream || '/' || (payload ->> 'room'));
    ELSIF kind IN ('preference_stated', 'corrected') AND payload @? '$.**.supersedes[0]' THEN
        refs := refs || ARRAY(
            SELECT stream || '/' || md5(split_part(jsonb_path_query(payload, '$.**.supersedes[*]') #>> '{}', '|', 1)));
    END IF;
    RETURN nullif(array_remove(refs, NULL), '{}');
END $$;

-- A project's plan is derived from the index of its rooms.
DROP FUNCTION queue_decisions CASCADE;
DROP VIEW linked_decision;
DROP TABLE decision_backlog, decision_link, decision;

CREATE OR REPLACE FUNCTION heading_of(config jsonb) RETURNS text LANGUAGE sql STABLE
RETURN (
    SELECT jsonb_object_agg(key, value) || jsonb_build_object('title', config -> 'title')
    FROM jsonb_each(config -> 'question') WHERE key IN ('id', 'room', 'project', 'text', 'asked_at', 'opened_by')
)::text;

CREATE OR REPLACE FUNCTION index_opening(e event) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    given jsonb := e.payload #> '{config,question}';
    first_status text := CASE WHEN e.payload #> '{config,confirm}' = 'true' THEN 'draft' ELSE 'open' END;
BEGIN
    INSERT INTO room (stream, project, proposal, opened_at, status, stage, stage_at, input_version,
                      evidence_id, evidence_at, opener, asked, transaction_id)
    VALUES (e.stream, given ->> 'project', given ->> 'id', e.recorded_at,
            first_status, first_status, e.occurred_at, e.version,
            e.id, e.occurred_at, e.payload #>> '{config,opener}', heading_of(e.payload -> 'config'), e.transaction_id);
    INSERT INTO room_participant (stream, person, is_current, is_opener, project, opened_at, transaction_id)
    SELECT e.stream, uid, given -> 'participants' ? uid, uid IS NOT DISTINCT FROM given ->> 'opened_by',
           given ->> 'project', e.recorded_at, e.transaction_id
    FROM (SELECT jsonb_array_elements_text(given -> 'participants') UNION SELECT given ->> 'opened_by') AS named (uid)
    WHERE uid IS NOT NULL;
END $$;

CREATE OR REPLACE FUNCTION index_seats(address text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    r room := (SELECT room FROM room WHERE stream = address);
    summary jsonb := r.summary;
    asks_all boolean := r.status <> 'closed' OR summary -> 'best_attended' <> '[]';
    people text[] := ARRAY(
        SELECT person FROM room_participant WHERE stream = address AND asks_all AND (is_current OR is_opener)
        UNION SELECT q ->> 'person' FROM jsonb_array_elements(r.questions::jsonb) q WHERE summary -> 'questions' ? (q ->> 'id'));
BEGIN
    UPDATE room_participant SET is_asked = person = ANY(people), is_open = r.status = 'open', over_at = r.over_at, period = r.period
    WHERE stream = address
      AND (is_asked, is_open, over_at, period) IS DISTINCT FROM (person = ANY(people), r.status = 'open', r.over_at, r.period);
END $$;

CREATE OR REPLACE FUNCTION index_room() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    CASE NEW.kind
        WHEN 'opened' THEN PERFORM index_opening(NEW);
        WHEN 'submission' THEN PERFORM index_input(NEW);
        WHEN 'result' THEN PERFORM index_result(NEW); PERFORM index_summary(NEW);
        WHEN 'summary' THEN PERFORM index_summary(NEW);
    END CASE;
    IF NEW.kind IN ('opened', 'summary') OR NEW.payload ->> 'closed_by' IS NOT NULL
       OR NEW.payload #>> '{submission,kind}' IN ('understanding', 'reopen', 'cancel', 'join', 'leave', 'remove') THEN
        PERFORM index_seats(NEW.stream);
    END IF;
    RETURN NULL;
END $$;

CREATE OR REPLACE FUNCTION track_seats() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    change jsonb := NEW.payload -> 'submission';
BEGIN
    IF change ->> 'kind' = 'remove' THEN
        PERFORM turn_away(NEW.stream, change ->> 'person');
    END IF;
    DELETE FROM seat_request WHERE (stream, person) = (NEW.stream, change ->> 'person');
    DELETE FROM link_seat WHERE (stream, person) = (NEW.stream, change ->> 'person');
    IF change ->> 'link' IS NOT NULL THEN
        INSERT INTO link_seat (stream, person, project, link, transaction_id)
        SELECT stream, change ->> 'person', payload #>> '{config,question,project}', change ->> 'link', NEW.transaction_id
        FROM event WHERE stream = NEW.stream AND kind = 'opened';
        UPDATE link_seat SET is_turned_away = false
        WHERE is_turned_away AND (person, link) = (change ->> 'person', change ->> 'link');
    END IF;
    RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER index_room AFTER INSERT ON event FOR EACH ROW
WHEN (NEW.kind IN ('opened', 'submission', 'result', 'summary')) EXECUTE FUNCTION index_room();

CREATE OR REPLACE TRIGGER mark_importing_room AFTER INSERT ON event FOR EACH ROW
WHEN (NEW.kind = 'position' AND NEW.payload #> '{opening,importing}' = 'true'
      OR NEW.kind = 'verdicts' AND NEW.payload #> '{check,is_reading}' = 'true')
EXECUTE FUNCTION mark_importing_room();

-- A twin's accuracy is a count of hits and misses. Its likeness to other twins is no longer measured.
DROP TRIGGER track_likeness ON evaluation;
DELETE FROM evaluation WHERE measure = 'likeness';
UPDATE faithfulness SET report = NULL;

DROP INDEX event_feedback;
CREATE INDEX event_feedback ON event (kind, stream, version) WHERE kind IN ('recommended', 'explained', 'choice_made',
    'corrected', 'answer_rated', 'values_written', 'prediction_checked', 'forgotten');

CREATE OR REPLACE FUNCTION clear_faithfulness() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    changed event := coalesce(NEW, OLD);
BEGIN
    INSERT INTO faithfulness (person, transaction_id)
    SELECT uid, changed.transaction_id FROM person WHERE changed.stream ^@ 'twin/' AND uid = split_part(changed.stream, '/', 2)
    ON CONFLICT (person) DO UPDATE SET revision = excluded.revision, report = NULL, transaction_id = excluded.transaction_id;
    RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER track_new_feedback AFTER INSERT ON event FOR EACH ROW
    WHEN (new.kind IN ('choice_made', 'prediction_checked', 'answer_rated', 'forgotten')) EXECUTE FUNCTION clear_faithfulness();
CREATE OR REPLACE TRIGGER track_erased_feedback AFTER DELETE OR UPDATE ON event FOR EACH ROW
    WHEN (old.kind IN ('choice_made', 'prediction_checked', 'answer_rated')) EXECUTE FUNCTION clear_faithfulness();

-- STORED DATA

-- Events keep their place, key and ID, so that decisions, withdrawals and erasures still refer to them. Triggers copy
-- the new payloads into the index of rooms. Parameters hold the JSON of 0.5.0.

-- ─────────────────────────────────────────────────────────────── the journal ──

CREATE FUNCTION pg_temp.rotate(word bigint, bits int) RETURNS bigint LANGUAGE sql IMMUTABLE
RETURN ((word << bits) | (word >> (32 - bits))) & 4294967295;

-- `derive_id` of parley/identity.py: a UUID of version 5. Postgres has SHA-1 (RFC 3174) only in extensions that a server may lack.
CREATE FUNCTION pg_temp.derive_id(VARIADIC parts text[]) RETURNS uuid LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    name bytea := uuid_send('6f737457-18f8-52f9-bb5a-0fd65f774900') || convert_to(array_to_string(parts, chr(31)), 'UTF8');
    padded bytea := name || '\x80'::bytea || decode(repeat('00', (55 - length(name)) & 63), 'hex') || int8send(length(name) * 8);
    state bigint[] := '{1732584193, 4023233417, 2562383102, 271733878, 3285377520}';
    words bigint[] := '{}';
    v bigint[];
    mixed bigint;
    digest bytea := '';
BEGIN
    FOR start IN 1..length(padded) BY 64 LOOP
        v := state;
        FOR t IN 0..79 LOOP
            words[t] := CASE WHEN t < 16 THEN ('x' || encode(substr(padded, start + 4 * t, 4), 'hex'))::bit(32)::bigint
                             ELSE pg_temp.rotate(words[t - 3] # words[t - 8] # words[t - 14] # words[t - 16], 1) END;
            mixed := CASE t / 20 WHEN 0 THEN ((v[2] & v[3]) | ((~v[2]) & v[4])) + 1518500249
                                 WHEN 1 THEN (v[2] # v[3] # v[4]) + 1859775393
                                 WHEN 2 THEN ((v[2] & v[3]) | (v[2] & v[4]) | (v[3] & v[4])) + 2400959708
                                 ELSE (v[2] # v[3] # v[4]) + 3395469782 END;
            v := ARRAY[(pg_temp.rotate(v[1], 5) + mixed + v[5] + words[t]) & 4294967295, v[1], pg_temp.rotate(v[2], 30), v[3], v[4]];
        END LOOP;
        FOR i IN 1..5 LOOP
            state[i] := (state[i] + v[i]) & 4294967295;
        END LOOP;
    END LOOP;

    FOR i IN 1..4 LOOP
        digest := digest || substr(int8send(state[i]), 5);
    END LOOP;
    digest := set_byte(digest, 6, (get_byte(digest, 6) & 15) | 80);
    RETURN encode(set_byte(digest, 8, (get_byte(digest, 8) & 63) | 128), 'hex')::uuid;
END $$;

CREATE FUNCTION pg_temp.append(place text, kind text, payload jsonb) RETURNS void LANGUAGE sql AS $$
    INSERT INTO event (stream, version, id, kind, key, occurred_at, recorded_at, transaction_id, payload)
    SELECT place, version + 1, pg_temp.derive_id('episode', place, 'upgraded:' || version), $2, 'upgraded:' || version,
           occurred_at + interval '1 microsecond', recorded_at, 'upgrade', $3
    FROM event WHERE stream = place ORDER BY version DESC LIMIT 1;
    UPDATE stream SET head = head + 1 WHERE address = place;
$$;

-- The elements of an array with their places, from 1. Anything else has none.
CREATE FUNCTION pg_temp.items(list jsonb) RETURNS TABLE (item jsonb, place bigint) LANGUAGE sql AS $$
    SELECT * FROM jsonb_array_elements(CASE jsonb_typeof(list) WHEN 'array' THEN list ELSE '[]' END) WITH ORDINALITY
$$;

-- Unlike `jsonb_agg`, it leaves out NULL, and gives an empty array for no rows.
CREATE FUNCTION pg_temp.push(list jsonb, item jsonb) RETURNS jsonb LANGUAGE sql STRICT RETURN list || jsonb_build_array(item);
CREATE AGGREGATE pg_temp.collect(jsonb) (SFUNC = pg_temp.push, STYPE = jsonb, INITCOND = '[]');

-- An object with only these keys, as far as they have a value.
CREATE FUNCTION pg_temp.pick(whole jsonb, keys text[]) RETURNS jsonb LANGUAGE sql
RETURN (SELECT coalesce(jsonb_object_agg(key, value), '{}') FROM jsonb_each(whole) WHERE key = ANY(keys) AND value <> 'null');

-- ─────────────────────────────────────── candidates become options with facts ──

CREATE FUNCTION pg_temp.find_issue(question jsonb, name text) RETURNS jsonb LANGUAGE sql
RETURN coalesce((SELECT item FROM pg_temp.items(question -> 'issues') WHERE item ->> 'name' = name LIMIT 1),
                jsonb_build_object('name', name));

-- The candidates of an assignment are people. Its one option is the task.
CREATE FUNCTION pg_temp.option_id(issue jsonb, candidate text) RETURNS text LANGUAGE sql
RETURN md5(concat(issue ->> 'name', '/', CASE WHEN issue ->> 'kind' IS DISTINCT FROM 'assignment' THEN candidate END));

-- The meeting at an interval or in a dated series. NULL if `timed` is neither.
CREATE FUNCTION pg_temp.write_meeting(label text, timed jsonb, zone text) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE
    starts timestamp := (timed ->> 'first_day')::date + coalesce(timed ->> 'start_time', '00:00')::time;
    ends timestamp := starts::date + coalesce(timed ->> 'end_time', '00:00')::time;
    rule text := timed ->> 'rrule';
BEGIN
    IF timed ->> 'start' IS NOT NULL AND timed ->> 'end' IS NOT NULL THEN
        RETURN pg_temp.pick(timed, '{start,end}') || jsonb_build_object('label', label);
    ELSIF starts IS NULL THEN
        RETURN NULL;
    END IF;

    IF ends <= starts THEN
        ends := ends + interval '1 day';
    END IF;
    IF timed ->> 'last_day' IS NOT NULL AND rule !~ 'COUNT|UNTIL' THEN
        rule := rule || ';UNTIL=' || replace(timed ->> 'last_day', '-', '');
    END IF;
    zone := coalesce(timed ->> 'timezone', zone);
    RETURN jsonb_build_object('label', label, 'start', starts AT TIME ZONE zone, 'end', ends AT TIME ZONE zone, 'repeats', rule);
END $$;

CREATE FUNCTION pg_temp.write_facts(issue jsonb, candidate jsonb, zone text) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE
    label text := candidate ->> 'label';
    occasion text := CASE issue ->> 'kind' WHEN 'day' THEN issue ->> 'name' ELSE 'Time' END;
    attributes jsonb := candidate -> 'attributes';
    prices jsonb := attributes -> 'prices';
    meeting jsonb := coalesce(pg_temp.write_meeting(occasion, candidate, zone),
                              pg_temp.write_meeting(occasion, attributes -> 'recurrence', zone),
                              pg_temp.write_meeting(occasion, issue -> 'occasion', zone));
    contents jsonb := jsonb_path_query_array(attributes, '$.contains[0 to 63]');
BEGIN
    IF candidate ? 'given_up' OR attributes ->> 'stands_for' IS NOT NULL THEN
        RETURN '{}';
    END IF;
    IF prices = '[]' AND (candidate ->> 'price')::numeric > 0 THEN
        prices := jsonb_build_array(jsonb_build_object('amount', round((candidate ->> 'price')::numeric, 2)));
    END IF;
    RETURN jsonb_build_object(
        'meetings', coalesce(pg_temp.push('[]', meeting), '[]'),
        'costs', (SELECT pg_temp.collect(jsonb_build_object('label', label, 'price', item) ORDER BY place) FROM pg_temp.items(prices)),
        'dishes', CASE WHEN contents = '[]' THEN '[]' ELSE jsonb_build_array(jsonb_build_object('label', label, 'contains', contents)) END);
END $$;

-- A task as it is listed or, with the `choice` that won, as it is adopted.
CREATE FUNCTION pg_temp.write_task(issue jsonb, choice jsonb, zone text) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE
    owner jsonb := choice #> '{candidates,0,id}';
    days jsonb := coalesce(choice -> 'dates', issue -> 'period');
    shift jsonb := coalesce(pg_temp.write_meeting(issue ->> 'name', issue #> '{candidates,0}', zone),
                            pg_temp.write_meeting(issue ->> 'name', issue -> 'subject', zone));
    facts jsonb;
BEGIN
    IF issue ->> 'due' BETWEEN days ->> 'start' AND days ->> 'end' THEN
        days := jsonb_set(days, '{end}', issue -> 'due');
    END IF;
    facts := jsonb_build_object('tasks', jsonb_build_array(pg_temp.pick(issue, '{hours,after,not_same_person}')
        || jsonb_build_object('label', issue -> 'name', 'owner', owner, 'days', days)));
    IF shift IS NOT NULL THEN
        shift := shift || jsonb_build_object('people', coalesce(pg_temp.push('[]', owner), '[]'));
        facts := facts || jsonb_build_object('meetings', jsonb_build_array(shift));
    END IF;
    RETURN jsonb_build_object('id', md5(concat(issue ->> 'name', '/', owner ->> 0)), 'text', issue -> 'name', 'facts', facts);
END $$;

-- "Yes" or "No", if that is what a candidate of a yes/no issue answers.
CREATE FUNCTION pg_temp.find_answer(issue jsonb, candidate jsonb) RETURNS text LANGUAGE sql
RETURN (SELECT initcap(label) FROM lower(coalesce(candidate #>> '{given_up,label}', candidate ->> 'label')) AS label
        WHERE issue ->> 'kind' = 'yes_no' AND label IN ('yes', 'no'));

CREATE FUNCTION pg_temp.write_option(issue jsonb, candidate jsonb, zone text) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE
    answer text := pg_temp.find_answer(issue, candidate);
    judged jsonb := CASE answer WHEN 'Yes' THEN issue -> 'subject' ELSE candidate END;
    remarks text := (SELECT string_agg(item ->> 0, ', ' ORDER BY place) FROM pg_temp.items(judged -> 'facts'));
BEGIN
    RETURN jsonb_build_object(
        'id', pg_temp.option_id(issue, candidate ->> 'id'),
        'text', concat_ws(E'\n', coalesce(answer, candidate ->> 'label'), judged ->> 'text', remarks),
        'facts', CASE answer WHEN 'No' THEN '{}' ELSE pg_temp.write_facts(issue, judged, zone) END);
END $$;

-- What a message or a vote adds, by the list's name.
CREATE FUNCTION pg_temp.write_ideas(proposed jsonb, question jsonb) RETURNS jsonb LANGUAGE sql
RETURN (
    SELECT coalesce(jsonb_object_agg(key, options), '{}') FROM jsonb_each(proposed), LATERAL (
        SELECT pg_temp.collect(pg_temp.write_option(pg_temp.find_issue(question, key), item, question ->> 'timezone') ORDER BY place)
        FROM pg_temp.items(value)) AS converted (options));

-- A motion keeps only "Yes" and "No", and all assignments become one list of tasks.
CREATE FUNCTION pg_temp.write_lists(question jsonb) RETURNS jsonb LANGUAGE sql
RETURN (
    SELECT pg_temp.collect(list ORDER BY number) FROM (
        SELECT number, jsonb_build_object(
            'name', issue -> 'name',
            'kind', CASE issue ->> 'kind' WHEN 'day' THEN 'times' ELSE 'choice' END,
            'picks', CASE issue ->> 'kind' WHEN 'subset' THEN least(coalesce((issue ->> 'seats')::int, 3), 64) ELSE 1 END,
            'takes_ideas', issue ->> 'kind' IN ('choice', 'subset') AND question @> '{"rules": {"other_options_welcome": true}}',
            'options', (
                SELECT pg_temp.collect(pg_temp.write_option(issue, item, question ->> 'timezone') ORDER BY answer DESC, place)
                FROM pg_temp.items(issue -> 'candidates'), pg_temp.find_answer(issue, item) AS answer
                WHERE place <= 64 AND (issue ->> 'kind' <> 'yes_no' OR answer IS NOT NULL)))
        FROM pg_temp.items(question -> 'issues') AS listed (issue, number) WHERE issue ->> 'kind' <> 'assignment'
        UNION ALL
        SELECT min(place), jsonb_build_object('name', 'Tasks', 'kind', 'tasks',
            'options', pg_temp.collect(pg_temp.write_task(item, NULL, question ->> 'timezone') ORDER BY place))
        FROM pg_temp.items(question -> 'issues') WHERE item ->> 'kind' = 'assignment' HAVING count(*) > 0
    ) AS lists (number, list));

-- The days of a question's open times and tasks, if it has any.
CREATE FUNCTION pg_temp.write_period(question jsonb) RETURNS jsonb LANGUAGE sql
RETURN (
    SELECT jsonb_build_object('start', min(first_day), 'end', greatest(min(first_day), max(last_day))) FROM (
        SELECT (item #>> '{period,start}')::date, (item #>> '{period,end}')::date FROM pg_temp.items(question -> 'issues')
        UNION ALL
        SELECT (opens AT TIME ZONE (question ->> 'timezone'))::date,
               (coalesce((item ->> 'not_after')::timestamptz, opens + interval '56 days') AT TIME ZONE (question ->> 'timezone')
                - interval '1 second')::date
        FROM pg_temp.items(question -> 'issues'),
             coalesce((item ->> 'not_before')::timestamptz, (question ->> 'asked_at')::timestamptz + interval '1 day') AS opens
        WHERE item ->> 'kind' = 'day' AND item -> 'candidates' = '[]'
    ) AS periods (first_day, last_day) HAVING min(first_day) IS NOT NULL);

CREATE FUNCTION pg_temp.write_question(question jsonb) RETURNS jsonb LANGUAGE sql
RETURN question - '{question,issues,has_fixed_topics,messages}'::text[] #- '{rules,other_options_welcome}' || jsonb_build_object(
    'text', question -> 'question',
    'lists', pg_temp.write_lists(question),
    'period', pg_temp.write_period(question),
    'budget', (SELECT jsonb_build_object('amount', round(max((item ->> 'budget')::numeric), 2))
               FROM pg_temp.items(question -> 'issues') HAVING max((item ->> 'budget')::numeric) > 0));

CREATE FUNCTION pg_temp.write_resolution(resolution jsonb) RETURNS jsonb LANGUAGE sql
RETURN pg_temp.pick(resolution, '{id,facts}') || jsonb_build_object(
    'text', concat_ws(E'\n\n', coalesce(nullif(resolution ->> 'headline', ''), '(erased)'), nullif(resolution ->> 'decision', '')));

-- ───────────────────────────────────────── ballots become verdicts and marks ──

CREATE FUNCTION pg_temp.write_verdict(option text, rating jsonb) RETURNS jsonb LANGUAGE sql
RETURN jsonb_build_object(
    'option', option,
    'rating', CASE WHEN rating ->> 'basis' <> 'unknown' OR rating ->> 'veto' IS NOT NULL THEN rating -> 'score' END,
    CASE WHEN (rating ->> 'score')::float < 2.5 THEN 'against' ELSE 'supporting' END, coalesce(rating -> 'evidence', '[]'),
    'vetoes', (
        SELECT pg_temp.collect(jsonb_build_object(
            'evidence_id', veto -> 'evidence_id', 'kind', CASE veto ->> 'kind' WHEN 'calendar' THEN 'time' ELSE 'other' END))
        FROM jsonb_path_query(rating, '$.veto ? (@.skippable == false)') AS veto),
    'doubts', (SELECT pg_temp.collect(jsonb_build_object('evidence_id', item)) FROM pg_temp.items(rating -> 'unknown_limits')));

-- It has no `limits_version`, so a room that is reopened asks the twin again.
CREATE FUNCTION pg_temp.write_check(ballot jsonb, question jsonb) RETURNS jsonb LANGUAGE sql
RETURN pg_temp.pick(ballot, '{person,booking_version,has_unread,llm_failure}') || jsonb_build_object('verdicts', (
    SELECT pg_temp.collect(pg_temp.write_verdict(pg_temp.option_id(issue, rating ->> 'option'), rating) ORDER BY rated.place, number)
    FROM pg_temp.items(ballot -> 'ratings') AS rated, pg_temp.find_issue(question, rated.item ->> 'issue') AS issue,
         pg_temp.items(rated.item -> 'ratings') AS ratings (rating, number)
    WHERE issue ->> 'kind' IS DISTINCT FROM 'assignment' OR rating -> 'option' = ballot -> 'person'));

-- A mark on a motion's "No" becomes the opposite one on its "Yes". Nobody marks a task for somebody else.
CREATE FUNCTION pg_temp.write_marks(vote jsonb, question jsonb) RETURNS jsonb LANGUAGE sql
RETURN (
    SELECT pg_temp.collect(jsonb_build_object(
        'option', pg_temp.option_id(issue, coalesce(opposite, mark ->> 'candidate')),
        'rating', CASE WHEN opposite IS NULL THEN rating ELSE 5 - rating END,
        'despite', mark -> 'evidence') ORDER BY opposite IS NULL, number)
    FROM pg_temp.items(vote -> 'marks') AS marks (mark, number), pg_temp.find_issue(question, mark ->> 'issue') AS issue,
         LATERAL (SELECT CASE mark ->> 'says' WHEN 'impossible' THEN 0 ELSE (mark ->> 'score')::float END) AS said (rating)
    LEFT JOIN LATERAL (
        SELECT yes.item ->> 'id' FROM pg_temp.items(issue -> 'candidates') AS yes, pg_temp.items(issue -> 'candidates') AS marked
        WHERE marked.item -> 'id' = mark -> 'candidate'
          AND (pg_temp.find_answer(issue, yes.item), pg_temp.find_answer(issue, marked.item)) = ('Yes', 'No')
    ) AS motion (opposite) ON true
    WHERE mark ->> 'says' <> 'fine' AND (issue ->> 'kind' IS DISTINCT FROM 'assignment' OR mark -> 'candidate' = vote -> 'person'));

-- ─────────────────────────────────────────── a winner becomes what is adopted ──

-- The options of a poll's winner. A whole day is narrowed to the hours that another issue chose.
CREATE FUNCTION pg_temp.list_adopted(winner jsonb, question jsonb) RETURNS TABLE (number bigint, issue jsonb, candidate text, option jsonb)
LANGUAGE plpgsql AS $$
DECLARE
    zone text := question ->> 'timezone';
    hours jsonb := jsonb_path_query_first(winner,
        '$.choices[*].candidates[*].attributes.recurrence ? (@.first_day == null && @.start_time != null && @.end_time != null)');
    choice jsonb;
    chosen jsonb;
    starts timestamp;
BEGIN
    number := 0;
    FOR choice, chosen IN SELECT c.item, p.item FROM pg_temp.items(winner -> 'choices') c, pg_temp.items(c.item -> 'candidates') p LOOP
        number := number + 1;
        issue := pg_temp.find_issue(question, choice ->> 'issue');
        candidate := chosen ->> 'id';
        starts := (chosen ->> 'start')::timestamptz AT TIME ZONE zone;
        IF hours IS NOT NULL AND starts::time = '00:00' AND (chosen ->> 'end')::timestamptz AT TIME ZONE zone = starts + interval '1 day' THEN
            chosen := chosen || pg_temp.write_meeting('', hours || jsonb_build_object('first_day', starts::date), zone) - '{label,repeats}'::text[];
        END IF;
        option := CASE issue ->> 'kind' WHEN 'assignment' THEN pg_temp.write_task(issue, choice, zone)
                                        ELSE pg_temp.write_option(issue, chosen, zone) END;
        RETURN NEXT;
    END LOOP;
END $$;

-- The fields `adopted` and `absent` of a result or a closing. A debate's meeting number N was the issue "time N".
CREATE FUNCTION pg_temp.write_decision(old jsonb, question jsonb) RETURNS jsonb LANGUAGE sql AS $$
    WITH poll AS (
        SELECT * FROM pg_temp.list_adopted(old -> 'winner', question) WHERE old ->> 'resolution' IS NULL
    ), meeting AS (
        SELECT dense_rank() OVER (ORDER BY first) AS number, name, candidate FROM (
            SELECT min(number) OVER (PARTITION BY option #> '{facts,meetings}') AS first, issue ->> 'name' AS name, candidate
            FROM poll WHERE option #> '{facts,meetings}' <> '[]') AS timed
        UNION ALL
        SELECT place, 'time ' || place, NULL FROM pg_temp.items(old #> '{resolution,facts,meetings}')
    ), absence AS (
        SELECT number, jsonb_agg(DISTINCT person) AS people FROM meeting, LATERAL (
            SELECT item FROM pg_temp.items(old -> 'not_attending')
            UNION SELECT jsonb_array_elements(item -> 'people') FROM pg_temp.items(old -> 'missed')
            WHERE item ->> 'issue' = name AND (candidate IS NULL OR item ->> 'candidate' = candidate)) AS absent (person)
        GROUP BY number
    )
    SELECT jsonb_build_object(
        'adopted', CASE WHEN old ->> 'resolution' IS NULL THEN (SELECT pg_temp.collect(option ORDER BY number) FROM poll)
                        ELSE jsonb_build_array(pg_temp.write_resolution(old -> 'resolution')) END,
        'absent', (SELECT coalesce(jsonb_object_agg(number, people), '{}') FROM absence))
$$;

CREATE FUNCTION pg_temp.write_outcome(outcome text) RETURNS text LANGUAGE sql
RETURN CASE outcome WHEN 'decided_by_few' THEN 'decided' WHEN 'no_candidates' THEN 'no_options' ELSE outcome END;

CREATE FUNCTION pg_temp.write_tally(result jsonb, question jsonb) RETURNS jsonb LANGUAGE sql AS $$
    WITH chosen AS (
        SELECT number, issue, pg_temp.option_id(issue, candidate) AS id FROM pg_temp.list_adopted(result -> 'winner', question)
    ), set_aside AS (
        SELECT pg_temp.option_id(pg_temp.find_issue(question, name), candidate) AS id, name, reason FROM (
            SELECT part ->> 'issue', part ->> 'candidate', 'vetoed'
            FROM jsonb_path_query(result, '$.tally.vetoes[*] ? (@.veto.skippable == false).parts[*]') AS part
            UNION SELECT item ->> 'issue', item ->> 'id', item ->> 'reason' FROM pg_temp.items(result -> 'ineligible')
        ) AS named (name, candidate, reason)
    )
    SELECT pg_temp.pick(result -> 'tally', '{rule,quorum,present,seed,config_hash}') || jsonb_build_object('lists',
        pg_temp.collect(jsonb_build_object(
            'name', item -> 'name',
            'outcome', CASE WHEN ids = '[]' AND result ->> 'winner' IS NOT NULL THEN 'no_options'
                            ELSE pg_temp.write_outcome(result ->> 'outcome') END,
            'picked', ids,
            'set_aside', (SELECT coalesce(jsonb_object_agg(id, reason), '{}') FROM set_aside WHERE name = item ->> 'name' AND NOT ids ? id)
        ) ORDER BY place))
    FROM pg_temp.items(pg_temp.write_lists(question)), LATERAL (
        SELECT pg_temp.collect(to_jsonb(id) ORDER BY number) FROM chosen
        WHERE CASE item ->> 'kind' WHEN 'tasks' THEN issue ->> 'kind' = 'assignment' ELSE issue -> 'name' = item -> 'name' END
    ) AS listed (ids)
$$;

-- Only a question about a limit outlasts a closing. That of a debate names the resolution.
CREATE FUNCTION pg_temp.write_questions(result jsonb, question jsonb) RETURNS jsonb LANGUAGE sql
RETURN (
    SELECT pg_temp.collect(pg_temp.pick(item, '{id,person,kind,text}') || jsonb_build_object(
        'answers', '["Yes", "No"]'::jsonb,
        'option', CASE WHEN result ->> 'resolution' IS NOT NULL THEN result #>> '{resolution,id}'
                       ELSE pg_temp.option_id(pg_temp.find_issue(question, item #>> '{parts,0,issue}'), item #>> '{parts,0,candidate}') END,
        'limits', item #> '{parts,0,evidence}') ORDER BY place)
    FROM pg_temp.items(result -> 'questions') WHERE item ->> 'kind' = 'unknown' AND jsonb_array_length(item -> 'parts') = 1);

CREATE FUNCTION pg_temp.write_result(result jsonb, question jsonb, mode text, closes boolean) RETURNS jsonb LANGUAGE sql
RETURN pg_temp.pick(result, '{turnout,provisional,is_best_guess,llm_failure,is_reading,awaits_text,ends}')
    || pg_temp.write_decision(result, question) || jsonb_build_object(
        'outcome', pg_temp.write_outcome(result ->> 'outcome'),
        'tally', CASE mode WHEN 'poll' THEN pg_temp.write_tally(result, question) END,
        'pending', jsonb_path_query_array(result, '$.pending[*] ? (@.kind like_regex "^(limit|absent|unused|unread)$")'),
        'questions', CASE WHEN closes THEN pg_temp.write_questions(result, question) ELSE '[]' END);

-- `ends` has what each closing has ended.
CREATE FUNCTION pg_temp.write_summary(summary jsonb, questions jsonb, ends jsonb) RETURNS jsonb LANGUAGE sql
RETURN summary || jsonb_build_object(
    'outcome', pg_temp.write_outcome(summary ->> 'outcome'),
    'best_attended', '[]'::jsonb,
    'questions', (SELECT pg_temp.collect(item -> 'id') FROM pg_temp.items(questions) WHERE summary -> 'questions' @> (item -> 'id')),
    'closings', (
        SELECT pg_temp.collect(pg_temp.pick(item, '{at,provisional,is_best_guess,known_limits,departures}')
            || pg_temp.write_decision(item, item -> 'proposal')
            || jsonb_build_object('ends', coalesce(ends -> (place::int - 1), '[]'), 'question', pg_temp.write_question(
                item -> 'proposal' || CASE WHEN item ->> 'resolution' IS NULL THEN '{}' ELSE '{"issues": []}' END::jsonb)) ORDER BY place)
        FROM pg_temp.items(summary -> 'closings')));

-- ───────────────────────────────────────────────────────────────────── rooms ──

CREATE FUNCTION pg_temp.write_message(message jsonb, question jsonb) RETURNS jsonb LANGUAGE sql
RETURN nullif(message, 'null') - 'stances' || jsonb_build_object('proposed', pg_temp.write_ideas(message -> 'proposed', question));

-- NULL for one that has nothing to correspond to.
CREATE FUNCTION pg_temp.write_submission(old jsonb, question jsonb) RETURNS jsonb LANGUAGE sql
RETURN CASE concat_ws(' ', old ->> 'kind', old ->> 'about')
    WHEN 'vote' THEN pg_temp.pick(old, '{kind,person}') || jsonb_build_object(
        'marks', pg_temp.write_marks(old, question), 'proposed', pg_temp.write_ideas(old -> 'proposed', question))
    WHEN 'answer ballot' THEN pg_temp.pick(old, '{kind,person,question}') || jsonb_build_object('about', 'twin', 'options',
        CASE WHEN old -> 'is_delegated' = 'false' THEN jsonb_path_query_array(pg_temp.write_lists(question), '$[*].options[*].id') END)
    WHEN 'answer limit' THEN old - 'proposal' || jsonb_build_object('option', old -> 'proposal')
    WHEN 'answer candidates' THEN (
        SELECT pg_temp.pick(old, '{kind,person,question}') || jsonb_build_object(
            'about', 'limit', 'limits', item -> 'evidence', 'is_possible', item ->> 'says' = 'fine',
            'option', pg_temp.option_id(pg_temp.find_issue(question, item ->> 'issue'), item ->> 'candidate'))
        FROM pg_temp.items(old -> 'marks') WHERE item ->> 'says' IN ('fine', 'impossible') LIMIT 1)
    WHEN 'understanding' THEN jsonb_build_object(
        'kind', 'understanding', 'lists', pg_temp.write_lists(question || jsonb_build_object('issues', old -> 'issues')))
    WHEN 'close' THEN old - 'accept'
    WHEN 'mode' THEN NULL
    ELSE CASE WHEN old ? 'proposed' THEN pg_temp.write_message(old, question) ELSE old END END;

-- A room that changed its mode has always had the last one.
CREATE FUNCTION pg_temp.convert_room(address text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    config jsonb := (SELECT payload -> 'config' FROM event WHERE stream = address AND kind = 'opened');
    last_mode text := coalesce((
        SELECT payload #>> '{submission,mode}' FROM event
        WHERE stream = address AND payload #>> '{submission,kind}' = 'mode' ORDER BY version DESC LIMIT 1), config ->> 'mode');
    -- These five are as of the event at hand.
    question jsonb := config -> 'proposal';
    resolution text;
    checks jsonb := '{}';
    questions jsonb := '[]';
    ends jsonb := '[]';
    e event;
    old jsonb;
    person text;
BEGIN
    FOR e IN SELECT * FROM event WHERE stream = address ORDER BY version LOOP
        old := e.payload;
        CASE e.kind
        WHEN 'opened' THEN
            e.payload := jsonb_build_object('config', config - '{proposal,rounds}'::text[] || jsonb_build_object(
                'mode', last_mode, 'max_proposals', coalesce(config -> 'rounds', '2'), 'question', pg_temp.write_question(question)));
        WHEN 'submission' THEN
            e.payload := jsonb_set(old, '{submission}', pg_temp.write_submission(old -> 'submission', question));
            IF old #> '{submission,issues}' <> '[]' THEN
                question := jsonb_set(question, '{issues}', old #> '{submission,issues}');
            END IF;
        WHEN 'position' THEN
            e.payload := jsonb_set_lax(old, '{opening,position}', pg_temp.write_message(old #> '{opening,position}', question));
        WHEN 'reply' THEN
            e.payload := jsonb_set(old, '{message}', pg_temp.write_message(old -> 'message', question));
        WHEN 'pass_started' THEN
            e.payload := old - 'caused_by';
        WHEN 'proposal' THEN
            resolution := old #>> '{proposal,resolution,id}';
            e.payload := coalesce(jsonb_set(old #- '{proposal,ends}', '{proposal,resolution}',
                pg_temp.write_resolution(old #> '{proposal,resolution}') || jsonb_build_object(
                    'ends', jsonb_path_query_array(jsonb_build_array(question -> 'project_context', old -> 'proposal'), '$[*].ends[*]'))), old);
        WHEN 'verdict' THEN
            e.kind := 'verdicts';
            e.payload := jsonb_build_object('check', (old -> 'verdict') - '{rating,vetoes,doubts,against,misses}'::text[] || jsonb_build_object(
                'verdicts', jsonb_build_array(pg_temp.pick(old -> 'verdict', '{rating,vetoes,doubts,against,misses}')
                                              || jsonb_build_object('option', coalesce(resolution, '')))));
        WHEN 'ballot', 'counted' THEN -- The graph cites a counted ballot, so it repeats the check, and is erased with its person.
            person := old #>> '{ballot,person}';
            IF e.kind = 'ballot' THEN
                checks := checks || jsonb_build_object(person, pg_temp.write_check(old -> 'ballot', question));
            END IF;
            e.kind := 'verdicts';
            e.payload := jsonb_build_object('check', coalesce(checks -> person, jsonb_build_object('person', person, 'llm_failure', 'failed')));
        WHEN 'pool' THEN -- Of the days that twins proposed, only those that were put to the vote are public.
            e.kind := 'options';
            e.payload := jsonb_build_object('options', pg_temp.write_ideas((
                SELECT jsonb_object_agg(name, days) FROM (
                    SELECT choice ->> 'issue', jsonb_agg(DISTINCT choice #> '{candidates,0}')
                    FROM jsonb_path_query(old, '$.pool.options[*].choices[*]') AS choice, pg_temp.find_issue(question, choice ->> 'issue') AS issue
                    WHERE issue ->> 'kind' = 'day' AND issue -> 'candidates' = '[]' GROUP BY 1) AS open (name, days)), question));
        WHEN 'days', 'parsed', 'absence' THEN
            e.payload := NULL;
        WHEN 'result', 'summary' THEN
            IF e.kind = 'result' THEN
                e.payload := jsonb_set(old, '{result}',
                    pg_temp.write_result(old -> 'result', question, last_mode, old ->> 'closed_by' IS NOT NULL));
                questions := e.payload #> '{result,questions}';
            END IF;
            IF old ->> 'closed_by' IS NOT NULL THEN
                ends := pg_temp.push(ends, coalesce(old #> '{result,ends}', '[]'));
            END IF;
            IF old ->> 'summary' IS NOT NULL THEN
                e.payload := jsonb_set(e.payload, '{summary}', pg_temp.write_summary(old -> 'summary', questions, ends));
            END IF;
        ELSE
            CONTINUE;
        END CASE;

        UPDATE event SET kind = CASE WHEN e.payload IS NULL THEN 'erased' ELSE e.kind END, payload = coalesce(e.payload, '{}')
        WHERE id = e.id;
    END LOOP;
    PERFORM index_seats(address);
END $$;

-- People's answers since the last closing go, but not their ideas or words. Each twin is asked again, and a debate holds a pass.
CREATE FUNCTION pg_temp.ask_anew(r room) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    closed_at bigint := (SELECT coalesce(max(version), 0) FROM event WHERE stream = r.stream AND payload ->> 'closed_by' IS NOT NULL);
    people text[] := ARRAY(SELECT person FROM room_participant WHERE stream = r.stream AND is_current ORDER BY person);
BEGIN
    UPDATE event SET payload = jsonb_set(payload, '{submission,marks}', '[]')
    WHERE stream = r.stream AND version > closed_at AND payload #>> '{submission,kind}' = 'vote';
    UPDATE event SET kind = 'erased', key = 'erased:' || id, payload = '{}'
    WHERE stream = r.stream AND version > closed_at
      AND (payload #>> '{submission,kind}' IN ('agree', 'object') OR payload #>> '{submission,about}' IN ('twin', 'limit'));

    PERFORM pg_temp.append(r.stream, 'reply', jsonb_build_object('message', jsonb_build_object(
        'kind', 'reply', 'id', gen_random_uuid(), 'person', '', 'by_twin', true,
        'text', 'Parley was upgraded, so this question is asked anew. Please answer it again.')));
    INSERT INTO notification (person, project, stream, kind, version, next_at, transaction_id)
    SELECT uid, r.project, r.stream, 'message', head, (SELECT now() FROM email_settings WHERE person = uid AND address IS NOT NULL), 'upgrade'
    FROM person, stream WHERE uid = ANY(people) AND stream.address = r.stream AND NOT is_under_review(r.stream)
    ON CONFLICT (person, project, stream, topic) DO UPDATE SET id = excluded.id, read = false, next_at = excluded.next_at;

    PERFORM pg_temp.append(r.stream, 'submission', jsonb_build_object('submission', jsonb_build_object('kind', 'memory', 'person', person)))
    FROM unnest(people) AS person;
    PERFORM pg_temp.append(r.stream, 'submission', '{"submission": {"kind": "pass"}}')
    FROM event WHERE stream = r.stream AND kind = 'opened' AND payload #>> '{config,mode}' = 'debate';
END $$;

-- A price, wherever it is stored. The key is never the first of its object, and no text can match, since its quotes are escaped.
UPDATE event SET payload = regexp_replace(payload::text, ', "disputed": (true|false)', '', 'g')::jsonb
WHERE (stream ^@ 'room/' OR kind IN ('note_added', 'recommended')) AND payload @? '$.**.disputed';

-- The lines that the converted result with the ID `decision` adopts, as `list_plan_lines` of parley/plan.py numbers them.
-- Each line of a resolution's text is taken for a point, so there may be IDs that no line has.
CREATE FUNCTION pg_temp.list_plan_lines(decision text) RETURNS TABLE (id text, facts jsonb) LANGUAGE sql AS $$
    SELECT left(replace(pg_temp.derive_id('line', split_part(e.stream, '/', 2), item ->> 'id', part.name)::text, '-', ''), 12), part.facts
    FROM event e, pg_temp.items(e.payload #> '{result,adopted}'),
         LATERAL (SELECT item ->> 'text' ~ '^[^\n]*\n\n') AS form (is_resolution), LATERAL (
        SELECT 'option', item -> 'facts' WHERE NOT is_resolution
        UNION ALL
        SELECT 'point ' || n, '{}' FROM generate_series(1, cardinality(regexp_split_to_array(item ->> 'text', '\n+')) - 1) AS n
        WHERE is_resolution
        UNION ALL
        SELECT 'fact ' || row_number() OVER (ORDER BY kind.number, fact.place), jsonb_build_object(kind.name, jsonb_build_array(fact.item))
        FROM unnest('{meetings,costs,dishes,tasks}'::text[]) WITH ORDINALITY AS kind (name, number),
             pg_temp.items(item -> 'facts' -> kind.name) AS fact
        WHERE is_resolution) AS part (name, facts)
    WHERE e.id = nullif(decision, '')::uuid
$$;

-- Puts into each `ends` the lines of the decisions that it names.
CREATE FUNCTION pg_temp.write_ends(payload text) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE
    decisions text;
BEGIN
    FOR decisions IN SELECT DISTINCT groups[1] FROM regexp_matches(payload, '"ends": (\[[^]]+\])', 'g') AS groups LOOP
        payload := replace(payload, '"ends": ' || decisions, '"ends": ' || (
            SELECT pg_temp.collect(DISTINCT to_jsonb(id))::text FROM pg_temp.items(decisions::jsonb), pg_temp.list_plan_lines(item ->> 0)));
    END LOOP;
    RETURN payload::jsonb;
END $$;

UPDATE event SET payload = regexp_replace(payload::text, '"(supersedes|replaces)": \[', '"ends": [', 'g')::jsonb
WHERE stream ^@ 'room/' AND (payload @? '$.**.supersedes' OR payload @? '$.**.replaces');
SELECT pg_temp.convert_room(stream) FROM event WHERE kind = 'opened';
UPDATE event SET payload = pg_temp.write_ends(payload::text) WHERE stream ^@ 'room/' AND payload @? '$.**.ends[0]';
SELECT pg_temp.ask_anew(room) FROM room WHERE status = 'open';
UPDATE event SET payload = payload #- '{message,stances}' WHERE kind = 'message_posted';

-- A vote that waits for a seat, and the buttons of the bot's ballots, name candidates.
UPDATE seat_request SET vote = NULL;
UPDATE bot_message SET actions = (
    SELECT jsonb_object_agg(button.key, CASE WHEN value ->> 0 IN ('accept', 'mark_option', 'mark_ballot') THEN '[]' ELSE value END)
    FROM jsonb_each(actions) AS button)
WHERE actions <> '{}';

-- ───────────────────────────────────────────────────────────────────── twins ──

CREATE FUNCTION pg_temp.write_advice(advice jsonb, option jsonb) RETURNS jsonb LANGUAGE sql
RETURN pg_temp.pick(advice, '{notes}') || jsonb_build_object(
    'option', option,
    'verdict', pg_temp.write_verdict(option ->> 'id', advice -> 'rating')
        || jsonb_build_object('reason', coalesce(advice #> '{rating,explanation}', '""')),
    'broken_budget', coalesce(jsonb_path_query_first(advice, '$.context[*] ? (@.status == "violated").quote'), '""'));

UPDATE event SET payload = jsonb_build_object('recommendation', pg_temp.pick(payload -> 'recommendation', '{importing}') || jsonb_build_object(
    'request', (payload #> '{recommendation,request}') - '{candidates,goal,plan}'::text[] #- '{suggested,candidates}' #- '{suggested,notes}',
    'advice', (
        SELECT pg_temp.collect(pg_temp.write_advice(item, pg_temp.write_option('{}', candidate, 'UTC')) ORDER BY place)
        FROM pg_temp.items(payload #> '{recommendation,advice}'),
             LATERAL (SELECT coalesce(nullif(item -> 'candidate', 'null'), '{}')
                 || jsonb_build_object('id', item -> 'label', 'label', item -> 'label', 'text', nullif(item ->> 'proposal', ''))) AS listed (candidate))))
WHERE kind = 'recommended';

UPDATE event SET payload = jsonb_set(payload, '{explanations}', (
    SELECT coalesce(jsonb_object_agg(pg_temp.option_id(jsonb_build_object('name', issue.key), reason.key), reason.value), '{}')
    FROM jsonb_each(payload -> 'explanations') AS issue, jsonb_each(issue.value) AS reason))
WHERE kind = 'explained';

-- A choice of what to give up has labels that say so.
UPDATE event SET payload = jsonb_set(payload #- '{decision,goal}' #- '{decision,answer,terms}' #- '{decision,answer,contents}',
    '{decision,options}', (SELECT pg_temp.collect(item - 'confidence' ORDER BY place) FROM pg_temp.items(payload #> '{decision,options}')))
WHERE kind IN ('choice_made', 'corrected') AND payload ->> 'decision' IS NOT NULL;

-- A meeting's calendar UID now follows from its number. A copy under either UID is no second appointment.
UPDATE event SET payload = jsonb_set(payload, '{booking,uids}', payload #> '{booking,uids}' || (
    SELECT pg_temp.collect(to_jsonb(pg_temp.derive_id('calendar', payload #>> '{booking,room}', place::text)))
    FROM pg_temp.items(payload #> '{booking,uids}')))
WHERE kind = 'time_booked';

-- A slot belongs to all meetings of its decision. The hours of each day are shared among the person's tasks by their size.
CREATE FUNCTION pg_temp.write_booking(booking jsonb, person text) RETURNS jsonb LANGUAGE sql AS $$
    WITH line AS (
        SELECT * FROM pg_temp.list_plan_lines(booking ->> 'decision')
    ), task AS (
        SELECT id, hours / sum(hours) OVER () AS share FROM line, CAST(facts #>> '{tasks,0,hours}' AS float8) AS hours
        WHERE hours > 0 AND facts #>> '{tasks,0,days}' IS NOT NULL AND coalesce(facts #>> '{tasks,0,owner}', person) = person
    ), work AS (
        SELECT id, jsonb_object_agg(key, value::float8 * share) AS daily FROM task, jsonb_each(booking -> 'work') GROUP BY id
    )
    SELECT booking - '{decision,replaces}'::text[] || jsonb_build_object(
        'slots', (
            SELECT pg_temp.collect(item || jsonb_build_object(
                'lines', ARRAY(SELECT id FROM line WHERE facts @? '$.meetings[0]')) ORDER BY place)
            FROM pg_temp.items(booking -> 'slots')),
        'work', (SELECT coalesce(jsonb_object_agg(id, daily), '{}') FROM work),
        'ends', coalesce((SELECT closings::jsonb #> '{-1,ends}' FROM room WHERE stream = 'room/' || (booking ->> 'room')), '[]'))
$$;

UPDATE event SET payload = jsonb_build_object('booking', pg_temp.write_booking(payload -> 'booking', split_part(stream, '/', 2)))
WHERE kind = 'time_booked';

-- A twin now learns what a room has ended even if that room takes none of its person's time.
SELECT pg_temp.append('twin/' || seat.person, 'time_booked', jsonb_build_object('booking', jsonb_build_object(
    'room', split_part(r.stream, '/', 2), 'project', r.project, 'title', '', 'slots', '[]'::jsonb, 'uids', '[]'::jsonb,
    'checked_version', NULL, 'work', '{}'::jsonb, 'ends', r.closings::jsonb #> '{-1,ends}')))
FROM room r JOIN room_participant seat USING (stream)
WHERE r.closings::jsonb @? '$[last].ends[0]' AND NOT EXISTS (
    SELECT FROM event WHERE stream = 'twin/' || seat.person AND kind = 'time_booked' AND 'room/' || (payload #>> '{booking,room}') = r.stream);

-- ──────────────────────────── what 0.5.0 still stored for the versions before it ──

-- Each request for secrecy has its `confided` event. An entry that only `released_to` released waits for its source's release.
UPDATE event SET payload = payload - '{requests_secrecy,is_amendment}'::text[] WHERE kind = 'message_sent';
UPDATE event SET payload = payload - 'released_to' WHERE kind = 'corrected';

-- Text that was read without an LLM, and may not have been understood, still leaves its person's limits in doubt.
UPDATE event SET payload = payload - '{deferred,is_understood}'::text[] || jsonb_build_object('hides_limit',
    payload @> '{"hides_limit": true}' OR NOT (payload @> '{"deferred": true}' OR payload @> '{"is_understood": true}'))
WHERE kind = 'document_imported';
SELECT pg_temp.append(stream, 'message_unread', '{}') FROM event
WHERE kind = 'extraction_finished' AND payload ->> 'unread' IS NULL
  AND NOT payload @? '$ ? (@.is_set_aside == true || @.cost.calls > 0 || @.cost.cached > 0)'
GROUP BY stream;
UPDATE event SET payload = payload || jsonb_build_object(
    'unread', coalesce(nullif(payload -> 'unread', 'null'), '[]'), 'cautions', coalesce(payload -> 'cautions', '[]') - 'extractor_error')
WHERE kind = 'extraction_finished' AND (payload ->> 'unread' IS NULL OR payload -> 'cautions' ? 'extractor_error');
UPDATE upload_file SET cautions = array_remove(cautions, 'extractor_error') WHERE 'extractor_error' = ANY(cautions);

-- Taking back a file's release still covers the exports that it repeated in full.
SELECT pg_temp.append(stream, 'files_linked', jsonb_build_object('sha256', payload -> 'sha256', 'earlier', item))
FROM event, pg_temp.items(payload -> 'files') WHERE kind = 'files_repeated' AND item <> payload -> 'sha256';
UPDATE event SET payload = payload - 'files' WHERE kind = 'files_repeated';

-- Nothing has checked whether these calendars were still in use, so their gaps are not known to be free.
UPDATE event SET payload = jsonb_set(payload, '{end}', payload -> 'start')
WHERE kind = 'calendar_covered' AND payload ->> 'live_id' IS NULL
  AND payload -> 'origin' @> '{"is_whole": true, "states_period": false}' AND NOT payload -> 'origin' ? 'edited_at';

DELETE FROM reconciliation WHERE NOT report ? 'index';
DELETE FROM snapshot;

-- A notification can be about an account instead of a project. Each occasion then has its own, so that none replaces another.
DROP FUNCTION notifications_of;
ALTER TABLE notification DROP COLUMN topic;
ALTER TABLE notification
    ALTER COLUMN project DROP NOT NULL,
    ADD COLUMN occasion text NOT NULL DEFAULT '',
    ADD COLUMN detail text NOT NULL DEFAULT '',
    ADD COLUMN read_by text[] NOT NULL DEFAULT '{}',
    ADD COLUMN topic text GENERATED ALWAYS AS (replace(kind, 'changed', 'decided') || occasion) STORED,
    ADD UNIQUE NULLS NOT DISTINCT (person, project, stream, topic);

-- Whether a recommendation cites a message that has been withdrawn or hidden.
CREATE FUNCTION cites_withdrawn(payload jsonb, refs text[]) RETURNS boolean LANGUAGE sql STABLE
RETURN EXISTS (SELECT FROM unnest(refs) AS ref WHERE (
    SELECT true FROM event
    WHERE stream = 'project/' || (cites_withdrawn.payload #>> '{recommendation,request,project}') AND key = 'withdrawn:' || ref));

-- What a twin has noticed, unless that is erased, cites a withdrawn message, or may rest on something forgotten.
CREATE FUNCTION standing_notice(reader text, notice text) RETURNS SETOF event LANGUAGE sql STABLE ROWS 1 AS $$
    SELECT * FROM event e
    WHERE stream = 'twin/' || reader AND key = 'recommendation:' || notice AND kind = 'recommended'
      AND NOT cites_withdrawn(payload, refs)
      AND NOT EXISTS (SELECT FROM event WHERE kind = 'forgotten' AND stream = e.stream AND version > e.version)
$$;

-- Whether the group has taken up a notice: one of its lines of the plan has been ended, or a room is open to change it.
CREATE FUNCTION is_taken_up(notice event, in_project text) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT EXISTS (
        SELECT FROM room r, jsonb_array_elements_text(notice.payload #> '{recommendation,lines}') AS line
        WHERE r.project = in_project AND CASE
            WHEN r.status = 'open' THEN (
                SELECT payload #> '{config,question,project_context,ends}' ? line
                FROM event WHERE stream = r.stream AND version = 1)
            WHEN r.evidence_at >= notice.occurred_at THEN r.closings::jsonb #> '{-1,ends}' ? line
        END)
$$;

-- A person's notifications that still apply.
CREATE FUNCTION notifications_of(reader text) RETURNS SETOF notification LANGUAGE sql STABLE
BEGIN ATOMIC
    SELECT * FROM notification n
    WHERE person = reader AND NOT obsolete AND CASE
        WHEN project IS NULL THEN true
        WHEN kind = 'invited' AND stream IS NULL THEN project IN (SELECT project FROM invitation WHERE person = reader)
        WHEN kind = 'removed'
            THEN stream IS NOT NULL OR project NOT IN (SELECT project FROM project_member WHERE person = reader)
        WHEN kind = 'seat' AND NOT EXISTS (SELECT FROM seat_request r WHERE r.stream = n.stream AND NOT r.is_declined)
            THEN false
        WHEN kind = 'noticed' AND (NOT EXISTS (
            SELECT FROM standing_notice(reader, n.detail) e WHERE NOT is_taken_up(e, n.project)) OR EXISTS (
            SELECT FROM event e WHERE e.kind = 'choice_made'
              AND subject_of(e.stream, e.kind, e.payload) = 'twin/' || reader || ' recommendation:' || n.detail))
            THEN false
        -- A conflict already leads its person to the room's question about it.
        WHEN kind = 'question' AND stream IN (SELECT stream FROM notification WHERE person = reader AND kind = 'conflict')
            THEN false
        ELSE project IN (SELECT project FROM project_member WHERE person = reader) OR may_read_room(reader, project, stream)
    END;
END;

-- A hash of the addresses to which people's text is sent. It is NULL until a server has started.
CREATE TABLE destinations (
    is_only_row      boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    digest           text,
    transaction_id   text NOT NULL DEFAULT ''
);
INSERT INTO destinations DEFAULT VALUES;

-- A project's reminders of tasks are brought up to date at `due_at`, by Parley's clock and not the database's.
-- Rows are only added and deleted, so a change of the plan during a check leaves one for the next check.
CREATE TABLE reminder_check (
    id               bigserial PRIMARY KEY,
    project          text NOT NULL REFERENCES project(id) ON DELETE CASCADE,
    due_at           timestamptz NOT NULL DEFAULT '-infinity',
    transaction_id   text NOT NULL
);
CREATE INDEX reminder_check_due ON reminder_check (due_at);
INSERT INTO reminder_check (project, transaction_id) SELECT id, transaction_id FROM project;

CREATE FUNCTION queue_reminders() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO reminder_check (project, transaction_id)
    SELECT id, NEW.transaction_id FROM project
    WHERE id = coalesce((SELECT project FROM room WHERE stream = NEW.stream), NEW.payload ->> 'project');
    RETURN NULL;
END $$;
CREATE TRIGGER queue_reminders AFTER INSERT ON event FOR EACH ROW WHEN (
    NEW.kind = 'task_marked' AND NEW.stream LIKE 'project/%'
    OR NEW.kind = 'result' AND NEW.payload ->> 'closed_by' IS NOT NULL
    OR NEW.kind = 'submission' AND NEW.payload #>> '{submission,kind}' IN ('leave', 'remove')
) EXECUTE FUNCTION queue_reminders();

-- Whoever wanted no e-mail about decisions gets none about their tasks.
UPDATE email_settings SET muted = muted || '{task_due,task_overdue}' WHERE muted @> '{decided,deadline}';

-- A member's twin has read the news up to the event with the ordinal `read_until`, last on the day `watched_on` in UTC.
ALTER TABLE project_member
    ADD COLUMN is_watching boolean NOT NULL DEFAULT true,
    ADD COLUMN read_until bigint NOT NULL DEFAULT 0,
    ADD COLUMN watched_on date NOT NULL DEFAULT '-infinity';
UPDATE project_member SET read_until = (SELECT coalesce(max(ordinal), 0) FROM event);
CREATE INDEX event_news ON event (stream, recorded_at)
WHERE kind IN ('message_posted', 'note_added', 'passage_shared', 'preference_stated');

-- The news of the last 14 days that a member's twin has not read: the project's texts and decisions, and their own
-- entries. What they wrote to the project wakes nobody of theirs, and neither do the entries from it or from a choice.
CREATE FUNCTION news_for(reader text, in_project text, read_until bigint, at timestamptz)
RETURNS TABLE (ordinal bigint, id uuid, kind text, payload jsonb, wakes boolean) LANGUAGE sql STABLE AS $$
    SELECT ordinal, id, kind, payload, coalesce(payload ->> 'person', payload ->> 'by') IS DISTINCT FROM reader FROM event e
    WHERE stream = 'project/' || in_project AND kind IN ('message_posted', 'note_added', 'passage_shared')
      AND recorded_at > at - interval '14 days' AND ordinal > read_until
      AND (SELECT true FROM event WHERE stream = e.stream AND key = 'withdrawn:' || e.id) IS NULL
    UNION ALL
    SELECT ordinal, id, kind, payload, true FROM event
    WHERE stream = 'twin/' || reader AND kind = 'preference_stated'
      AND recorded_at > at - interval '14 days' AND ordinal > read_until
      AND coalesce(payload ->> 'post', payload ->> 'choice', payload ->> 'copy_of') IS NULL
    UNION ALL
    SELECT ordinal, id, kind, '{}', true FROM room, LATERAL (SELECT * FROM event WHERE id = evidence_id LIMIT 1) e
    WHERE project = in_project AND status = 'closed' AND stage_at > at - interval '14 days'
      AND kind = 'result' AND ordinal > read_until
$$;

-- The bot has handled all that was sent before this time. A room's deadline waits for it.
ALTER TABLE bot_cursor ADD COLUMN read_until timestamptz;

-- Where a person's next direct messages go, as the name and arguments of one of the bot's actions, and until when.
ALTER TABLE bot_account ADD COLUMN awaited text[] NOT NULL DEFAULT '{}', ADD COLUMN awaited_until timestamptz;

-- The topic in which a group was linked, and hashes of the users who have been removed from its project.
ALTER TABLE bot_group
    ADD COLUMN thread text NOT NULL DEFAULT '',
    ADD COLUMN removed text[] NOT NULL DEFAULT '{}';

-- Any message under a room has a row, so that a chain of replies leads to that room: see `GroupPost`.
ALTER TABLE bot_post
    ALTER COLUMN person DROP NOT NULL,
    ADD COLUMN question text NOT NULL DEFAULT '',
    ADD COLUMN thread text NOT NULL DEFAULT '';
CREATE INDEX bot_post_question ON bot_post (chat, room) WHERE question <> '';
