-- Rooms of 0.3.0 and 0.4.0 become debates or polls. A closing keeps its winner and its issues, so that bookings, calendar
-- UIDs and the decision log stay valid. A checked text keeps its place in the stream, so that the same withdrawals hide it.

-- ─────────────────────────────────────────────────────────────── the journal ──

CREATE FUNCTION pg_temp.rotate(word bigint, bits int) RETURNS bigint LANGUAGE sql IMMUTABLE
RETURN ((word << bits) | (word >> (32 - bits))) & 4294967295;

-- `derive_event_id`: a UUID of version 5. Postgres has SHA-1 (RFC 3174) only in extensions that a server may lack.
CREATE FUNCTION pg_temp.derive_event_id(stream text, key text) RETURNS uuid LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    name bytea := uuid_send('6f737457-18f8-52f9-bb5a-0fd65f774900') || convert_to(concat_ws(chr(31), 'episode', stream, key), 'UTF8');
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
    SELECT place, version + 1, pg_temp.derive_event_id(place, 'upgrade:' || version), $2, 'upgrade:' || version,
           occurred_at + interval '1 microsecond', recorded_at, 'upgrade', $3
    FROM event WHERE stream = place ORDER BY version DESC LIMIT 1;
    UPDATE stream SET head = head + 1 WHERE address = place;
$$;

-- ───────────────────────────────────────────────────── questions and options ──

CREATE FUNCTION pg_temp.label(option jsonb, issues jsonb) RETURNS text LANGUAGE sql
RETURN (
    SELECT string_agg(task || labels, ' · ' ORDER BY n)
    FROM jsonb_array_elements(option -> 'choices') WITH ORDINALITY AS chosen (choice, n), LATERAL (
        SELECT CASE WHEN issues @> jsonb_build_array(jsonb_build_object('name', choice -> 'issue', 'kind', 'assignment'))
                    THEN choice ->> 'issue' || ': ' ELSE '' END AS task,
               (SELECT string_agg(part ->> 'label', ', ') FROM jsonb_array_elements(choice -> 'candidates') part) AS labels) words);

-- Remove from every list what names one of the `lapsed` IDs or labels. A wording now begins with its option's label.
CREATE FUNCTION pg_temp.convert_proposals(node jsonb, lapsed text[], issues jsonb) RETURNS jsonb LANGUAGE plpgsql AS $$
BEGIN
    IF jsonb_typeof(node) = 'array' THEN
        RETURN to_jsonb(ARRAY(
            SELECT pg_temp.convert_proposals(item, lapsed, issues) FROM jsonb_array_elements(node) item
            WHERE NOT ARRAY[item ->> 'option', item ->> 'candidate', coalesce(item ->> 'id', item ->> 'label')] && lapsed));
    ELSIF jsonb_typeof(node) <> 'object' OR node = '{}' THEN
        RETURN node;
    ELSIF node ? 'choices' AND node ->> 'wording' <> '' THEN
        RETURN node || jsonb_build_object('wording', concat_ws(E'\n\n', pg_temp.label(node, issues), node ->> 'wording'));
    END IF;
    RETURN (SELECT jsonb_object_agg(key, pg_temp.convert_proposals(value, lapsed, issues)) FROM jsonb_each(node));
END $$;

-- A plan's issue becomes a yes or no. An issue without options lists those that the project's `rules` gave it.
CREATE FUNCTION pg_temp.convert_issues(issues jsonb, rules jsonb DEFAULT '[]') RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE
    issue jsonb;
    series jsonb;
    labels jsonb;
    converted jsonb := '[]';
BEGIN
    FOR issue IN SELECT jsonb_array_elements(issues) LOOP
        IF issue ->> 'kind' = 'plan' THEN
            series := jsonb_path_query_first(issue, '$.plan.items[*] ? (@.id == "dates").attributes.recurrence');
            issue := jsonb_set(issue - 'plan' || '{"kind": "yes_no"}', '{subject,attributes,recurrence}', coalesce(series, 'null'));
        ELSIF issue -> 'candidates' = '[]' THEN
            SELECT coalesce(rule #> '{value,options}', jsonb_build_array(rule #> '{value,choice}')) INTO labels
            FROM jsonb_array_elements(rules) WITH ORDINALITY AS listed (rule, n)
            WHERE rule #>> '{value,type}' IN ('shortlist', 'decision') AND rule -> 'issues' ? (issue ->> 'name')
            ORDER BY n DESC LIMIT 1;
            issue := issue || jsonb_build_object('candidates', ARRAY(
                SELECT jsonb_build_object('id', left(lower(label), 128), 'label', label) FROM jsonb_array_elements_text(labels) label));
        END IF;
        converted := converted || issue;
    END LOOP;
    RETURN converted;
END $$;

-- An open room loads its project's budgets again in its next round.
CREATE FUNCTION pg_temp.convert_context(context jsonb) RETURNS jsonb LANGUAGE sql
RETURN jsonb_build_object('supersedes', coalesce(context -> 'supersedes', '[]'));

CREATE FUNCTION pg_temp.convert_question(asked jsonb, rules jsonb DEFAULT '[]') RETURNS jsonb LANGUAGE sql
RETURN asked - '{mediated,transcript,is_new_matter}'::text[] || jsonb_build_object(
    'issues', pg_temp.convert_issues(asked -> 'issues', rules),
    'project_context', pg_temp.convert_context(asked -> 'project_context'));

-- ─────────────────────────────────────────────────────────────────── results ──

-- A debate's questions were about ballots, so none is left. A poll's next count asks again where a ballot is needed.
CREATE FUNCTION pg_temp.keep_questions(questions jsonb, mode text) RETURNS jsonb LANGUAGE sql STRICT
RETURN CASE WHEN questions = 'null' THEN questions ELSE to_jsonb(ARRAY(
    SELECT question FROM jsonb_array_elements(questions) question
    WHERE mode = 'poll' AND question ->> 'kind' IN ('opinion', 'unknown') AND NOT question @? '$.parts[*] ? (@.issue == "")')) END;

CREATE FUNCTION pg_temp.convert_result(result jsonb, mode text) RETURNS jsonb LANGUAGE sql
RETURN result - 'blockers' || jsonb_build_object(
    'questions', pg_temp.keep_questions(result -> 'questions', mode),
    'blind_questions', pg_temp.keep_questions(result -> 'blind_questions', mode),
    'ineligible', jsonb_path_query_array(result, '$.ineligible[*] ? (@.reason != "unrated")'),
    'pending', replace(result ->> 'pending', '"kind": "unchecked"', '"kind": "unrated"')::jsonb);

-- Its `decision` is now kept for good, so code's headline replaces the mediator's, which can be withdrawn.
CREATE FUNCTION pg_temp.convert_summary(summary jsonb, questions jsonb) RETURNS jsonb LANGUAGE sql
RETURN summary - '{ballot_notice,precedents,plain_decision}'::text[] || jsonb_build_object(
    'decision', coalesce(nullif(summary ->> 'plain_decision', ''), summary ->> 'decision'),
    'questions', ARRAY(SELECT id FROM jsonb_array_elements_text(summary -> 'questions') id WHERE questions ? id),
    'closings', ARRAY(
        SELECT closing - 'is_tentative' || jsonb_build_object('proposal', pg_temp.convert_question(closing -> 'proposal'))
        FROM jsonb_array_elements(summary -> 'closings') closing));

-- ───────────────────────────────────────────────────────────────────── votes ──

CREATE FUNCTION pg_temp.mark_parts(option jsonb, score jsonb) RETURNS jsonb LANGUAGE sql
RETURN to_jsonb(ARRAY(
    SELECT jsonb_build_object('issue', choice -> 'issue', 'candidate', part -> 'id', 'says', 'scored', 'score', score)
    FROM jsonb_array_elements(option -> 'choices') choice, jsonb_array_elements(choice -> 'candidates') part));

-- The `marks`, after those of the `others` that are about something else.
CREATE FUNCTION pg_temp.add_marks(marks jsonb, others jsonb) RETURNS jsonb LANGUAGE sql
RETURN to_jsonb(ARRAY(
    SELECT other FROM jsonb_array_elements(others) other
    WHERE NOT marks @> jsonb_build_array(jsonb_build_object('issue', other -> 'issue', 'candidate', other -> 'candidate')))) || marks;

-- An agreement, and a score of a whole option, become marks on its parts. Those on a lapsed proposal go.
CREATE FUNCTION pg_temp.convert_votes(place text, lapsed text[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    sent record;
    whole record;
    edits int := 0;
    earlier jsonb := '{}'; -- each person's latest marks
    vote jsonb;
    marks jsonb;
    scores jsonb;
    adds boolean;
BEGIN
    FOR sent IN SELECT version, payload -> 'submission' AS body, coalesce((payload ->> 'checked_version')::bigint, version) AS seen
                FROM event WHERE stream = place AND kind = 'submission' ORDER BY version LOOP
        IF sent.body ->> 'kind' = 'understanding' AND sent.body -> 'issues' <> '[]' THEN
            edits := edits + 1;
            earlier := '{}';
        ELSIF sent.body ->> 'kind' IN ('leave', 'remove') THEN
            earlier := earlier - (sent.body ->> 'person');
        END IF;
        CONTINUE WHEN sent.body ->> 'kind' NOT IN ('vote', 'agree');

        vote := sent.body - '{card,scores,option}'::text[] || '{"kind": "vote"}';
        marks := jsonb_path_query_array(sent.body, '$.marks[*] ? (@.issue != "")');
        SELECT coalesce(sent.body -> 'scores', '{}') || coalesce(jsonb_object_agg(
            mark ->> 'candidate', CASE mark ->> 'says' WHEN 'impossible' THEN '0' ELSE mark -> 'score' END), '{}')
        INTO scores FROM jsonb_path_query(sent.body, '$.marks[*] ? (@.issue == "" && @.says != "fine")') mark;
        IF sent.body ->> 'kind' = 'agree' THEN -- It was to what led.
            SELECT jsonb_build_object(coalesce(payload #>> '{result,winner,id}', ''), 5) INTO scores FROM event
            WHERE stream = place AND kind = 'result' AND version <= sent.seen ORDER BY version DESC LIMIT 1;
        END IF;

        FOR whole IN SELECT DISTINCT ON (score, scored) option, score
                     FROM jsonb_each(scores) AS given (scored, score), event, jsonb_array_elements(payload #> '{pool,options}') option
                     WHERE stream = place AND kind = 'pool' AND option ->> 'id' = scored AND scored <> ALL(lapsed)
                     ORDER BY score DESC, scored LOOP
            marks := pg_temp.add_marks(marks, pg_temp.mark_parts(whole.option, whole.score));
            -- What the mediator added, and the room adopted, needs a row among the votes.
            vote := vote || jsonb_build_object('proposed', coalesce(vote -> 'proposed', '{}') || coalesce((
                SELECT jsonb_object_agg(choice ->> 'issue', choice -> 'candidates')
                FROM jsonb_path_query(whole.option, '$.choices[*] ? (@.candidates[*].is_mediated == true)') choice), '{}'));
        END LOOP;

        -- These added to the earlier vote, whereas a vote replaces it. Like them, a delayed vote ends no veto.
        adds := sent.body ->> 'kind' = 'agree' OR sent.body ->> 'card' IS NOT NULL;
        IF adds THEN
            marks := pg_temp.add_marks(marks, earlier -> (vote ->> 'person'));
            vote := vote || jsonb_build_object('is_delayed', true, 'version', coalesce((vote ->> 'version')::int, edits));
        END IF;
        earlier := earlier || jsonb_build_object(vote ->> 'person', marks);

        IF adds AND marks = '[]' THEN
            UPDATE event SET kind = 'erased', payload = '{}' WHERE (stream, version) = (place, sent.version);
        ELSE
            UPDATE event SET payload = jsonb_set(payload, '{submission}', vote || jsonb_build_object('marks', marks))
            WHERE (stream, version) = (place, sent.version);
        END IF;
    END LOOP;
END $$;

-- ───────────────────────────────────────────────────────────────────── texts ──

-- The mediator's lines were plain text.
CREATE FUNCTION pg_temp.write_list(lines text[]) RETURNS text LANGUAGE sql
RETURN (SELECT string_agg('- ' || regexp_replace(line, '([\\`*_\[\]<>#|~&])', '\\\1', 'g'), E'\n') FROM unnest(lines) line);

CREATE FUNCTION pg_temp.list_lines(draft jsonb, section text) RETURNS text[] LANGUAGE sql
RETURN ARRAY(SELECT line ->> 'text' FROM jsonb_array_elements(draft -> 'lines') line WHERE line ->> 'section' = section);

CREATE FUNCTION pg_temp.list_facts(winner jsonb, issues jsonb) RETURNS jsonb LANGUAGE sql
RETURN (
    SELECT jsonb_build_object(
        'meetings', coalesce(jsonb_agg(jsonb_build_object('label', part -> 'label', 'start', part -> 'start', 'end', part -> 'end'))
            FILTER (WHERE issue ->> 'kind' = 'time'
                    AND (part ->> 'end')::timestamptz - (part ->> 'start')::timestamptz <= interval '27 days'), '[]'),
        'tasks', coalesce(jsonb_agg(jsonb_build_object(
            'label', left(issue ->> 'name', 190), 'owner', part -> 'id', 'hours', nullif(issue -> 'hours', '0'), 'days', choice -> 'dates'))
            FILTER (WHERE issue ->> 'kind' = 'assignment' AND part ->> 'id' ~ '^[a-z0-9_-]{1,64}$'), '[]'))
    FROM jsonb_array_elements(issues) issue, jsonb_array_elements(winner -> 'choices') choice,
         jsonb_array_elements(choice -> 'candidates') part
    WHERE choice -> 'issue' = issue -> 'name');

CREATE FUNCTION pg_temp.write_proposal(draft jsonb, winner jsonb, issues jsonb) RETURNS jsonb LANGUAGE sql
RETURN jsonb_build_object(
    'resolution', jsonb_build_object(
        'id', coalesce(winner ->> 'id', md5('')),
        'headline', coalesce(
            nullif(array_to_string(pg_temp.list_lines(draft, 'headline'), ' '), ''), pg_temp.label(winner, issues), 'No agreement'),
        'decision', coalesce(
            pg_temp.write_list(string_to_array(winner ->> 'wording', E'\n')),
            pg_temp.write_list(pg_temp.list_lines(draft, 'decision')), ''),
        'facts', pg_temp.list_facts(winner, issues)),
    'explanation', (
        SELECT coalesce(string_agg(
            '## ' || coalesce(draft -> 'translations' ->> title, title) || E'\n\n' || pg_temp.write_list(pg_temp.list_lines(draft, section)),
            E'\n\n' ORDER BY n), '')
        FROM (VALUES (1, 'reasons', 'Reasons'), (2, 'alternatives', 'Rejected alternatives'), (3, 'dissent', 'Dissent'),
                     (4, 'open_points', 'Open points'), (5, 'next_steps', 'Suggested next steps')) sections (n, section, title)));

-- The mediator's last text, if it is about this winner. A position that was sent took its unsent version along when it was
-- withdrawn, and with that the texts in between. No longer, so such a text goes.
CREATE FUNCTION pg_temp.find_text(place text, winner jsonb) RETURNS event LANGUAGE sql
RETURN (
    SELECT last::event FROM (SELECT * FROM event WHERE stream = place AND kind = 'text' ORDER BY version DESC LIMIT 1) last
    WHERE payload #> '{text,lines}' <> '[]' AND payload #>> '{text,option,id}' IS NOT DISTINCT FROM winner ->> 'id'
      AND NOT EXISTS (
        SELECT FROM event unsent JOIN event withdrawal USING (stream)
        WHERE stream = place AND unsent.payload #>> '{opening,mode}' = 'only_vote' AND unsent.payload #>> '{opening,position}' IS NOT NULL
          AND withdrawal.payload #>> '{submission,kind}' = 'withdrawal' AND withdrawal.version > last.version
          AND withdrawal.payload #> '{submission,person}' = unsent.payload #> '{opening,person}'));

-- A plan's text, and the items that were given beside it.
CREATE FUNCTION pg_temp.write_plan(plan jsonb, names jsonb) RETURNS text LANGUAGE sql
RETURN concat_ws(E'\n\n', nullif(plan ->> 'text', ''), pg_temp.write_list(ARRAY(
    SELECT concat_ws(', ', item ->> 'label', item ->> 'text', names ->> (item ->> 'owner'),
                     (item ->> 'hours')::float || ' h', (item ->> 'weekly_hours')::float || ' h a week')
    FROM jsonb_array_elements(plan -> 'items') item
    WHERE plan ->> 'text' = '' OR jsonb_path_query_array(plan, '$.origins[*] ? (@.digest != "").item') ? (item ->> 'id'))));

-- An accepted plan is the wording of its "yes". In a debate, no other answer is a decision.
CREATE FUNCTION pg_temp.convert_plan_winner(holder jsonb, wording text, mode text) RETURNS jsonb LANGUAGE sql
RETURN CASE
    WHEN holder #>> '{winner,choices,0,candidates,0,id}' = 'yes' AND holder ->> 'outcome' IS DISTINCT FROM 'tied'
        THEN jsonb_set(holder, '{winner,wording}', to_jsonb(wording))
    WHEN holder ->> 'winner' IS NOT NULL AND mode = 'debate'
        THEN jsonb_set(holder || '{"winner": null}', '{outcome}', '"none_acceptable"', false)
    ELSE holder END;

CREATE FUNCTION pg_temp.convert_plan(r room, title text, body text, mode text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    wording text := title || E'\n\n' || body;
BEGIN
    UPDATE event SET payload = jsonb_set(payload, '{result}', pg_temp.convert_plan_winner(payload -> 'result', wording, mode))
    WHERE stream = r.stream AND kind = 'result' AND payload ->> 'closed_by' IS NOT NULL;
    UPDATE event SET payload = jsonb_set(payload, '{summary,closings}', to_jsonb(ARRAY(
        SELECT pg_temp.convert_plan_winner(closing, wording, mode) FROM jsonb_array_elements(payload #> '{summary,closings}') closing)))
    WHERE stream = r.stream AND payload #> '{summary,closings}' <> '[]';
    IF mode = 'poll' THEN
        RETURN;
    END IF;

    PERFORM pg_temp.append(r.stream, 'submission', jsonb_build_object(
        'submission', jsonb_build_object('kind', 'plan', 'title', title, 'text', body)));
    IF r.status = 'closed' THEN -- The line break makes it another text than the plan, so that a reopening reads its facts.
        PERFORM pg_temp.append(r.stream, 'proposal', jsonb_build_object('proposal', jsonb_build_object(
            'resolution', jsonb_build_object('id', md5(r.stream), 'headline', title, 'decision', body || E'\n'))));
    END IF;
END $$;

-- ───────────────────────────────────────────────────────────────────── rooms ──

CREATE FUNCTION pg_temp.convert_room(r room) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    config jsonb := (SELECT payload -> 'config' FROM event WHERE stream = r.stream AND version = 1);
    plan jsonb := config #> '{proposal,issues,0,plan}';
    issues jsonb := coalesce((
        SELECT payload #> '{submission,issues}' FROM event
        WHERE stream = r.stream AND payload #> '{submission,issues}' <> '[]' ORDER BY version DESC LIMIT 1), config #> '{proposal,issues}');
    rules jsonb := coalesce((
        SELECT payload #> '{context,rules}' FROM event
        WHERE stream = r.stream AND kind = 'project_context' ORDER BY version DESC LIMIT 1), config #> '{proposal,project_context,rules}');
    closing event := (
        SELECT event FROM event WHERE stream = r.stream AND payload ->> 'closed_by' IS NOT NULL ORDER BY version DESC LIMIT 1);
    winner jsonb := nullif(closing.payload #> '{result,winner}', 'null');
    adopted jsonb := (
        SELECT coalesce(jsonb_agg(payload #> '{result,winner}'), '[]') FROM event
        WHERE stream = r.stream AND payload ->> 'closed_by' IS NOT NULL AND payload #>> '{result,winner,wording}' <> '');
    written event := pg_temp.find_text(r.stream, winner);
    -- The organiser can accept the best attended time only in a poll.
    has_text boolean := r.status = 'closed' AND written.version IS NOT NULL
        AND (winner IS NOT NULL OR closing.payload #> '{result,best_attended}' = '[]');
    mode text := CASE
        WHEN config ->> 'model' IS NULL OR config #> '{proposal,is_secret}' = 'true' THEN 'poll'
        WHEN plan IS NOT NULL OR has_text OR adopted <> '[]' THEN 'debate'
        WHEN config ->> 'mode' = 'deliberate' AND r.status IN ('draft', 'open') THEN 'debate'
        ELSE 'poll' END;
    -- The mediator's proposals that were never adopted, and their new parts. Some of them have been withdrawn.
    lapsed text[] := ARRAY(
        SELECT name FROM event,
            jsonb_path_query(payload, 'strict $.** ? (@.wording != "" || @.is_mediated == true)') part,
            unnest(ARRAY[part ->> 'id', part ->> 'label']) name
        WHERE stream = r.stream AND kind IN ('pool', 'text') AND name IS NOT NULL
        EXCEPT SELECT name #>> '{}' FROM jsonb_path_query(adopted, 'strict $.**') name
        EXCEPT SELECT name #>> '{}' FROM jsonb_path_query(issues, 'strict $.**') name);
    -- What the room has read of its project. An erasure of any of it takes along what the mediator wrote.
    cited text[] := ARRAY(
        SELECT DISTINCT source #>> '{}' FROM event, jsonb_path_query(payload, 'strict $.** ? (exists(@.quote)).source') source
        WHERE stream = r.stream AND kind IN ('opened', 'project_context'));
    questions jsonb;
BEGIN
    IF mode = 'debate' AND r.status = 'open' THEN
        UPDATE event SET kind = 'erased', payload = '{}'
        WHERE stream = r.stream AND version > coalesce(closing.version, 0)
          AND (payload #>> '{submission,kind}' IN ('vote', 'agree') OR payload #>> '{submission,about}' = 'candidates');
    END IF;
    PERFORM pg_temp.convert_votes(r.stream, lapsed);

    IF has_text AND mode = 'debate' THEN
        UPDATE event
        SET kind = 'proposal', payload = jsonb_build_object('proposal', pg_temp.write_proposal(payload -> 'text', winner, issues))
        WHERE id = written.id;
    END IF;
    -- No pass counts as ended, so the next round of a debate holds one.
    UPDATE event SET kind = 'pass_started', payload = jsonb_build_object('read', cited) WHERE stream = r.stream AND kind = 'pass';
    UPDATE event SET kind = 'erased', payload = '{}'
    WHERE stream = r.stream
      AND (kind IN ('draft', 'text', 'plan_advice', 'supersession') OR kind = 'reply' AND payload ->> 'message' IS NULL);

    UPDATE event SET payload = jsonb_set(payload, '{result}', payload -> 'result' || '{"winner": null, "outcome": "incomplete"}')
    WHERE stream = r.stream AND kind = 'result' AND payload #>> '{result,winner,id}' = ANY(lapsed);
    IF lapsed <> '{}' OR adopted <> '[]' THEN
        UPDATE event SET payload = pg_temp.convert_proposals(payload, lapsed, issues)
        WHERE stream = r.stream AND kind IN ('parsed', 'pool', 'ballot', 'counted', 'result', 'summary');
    END IF;

    UPDATE event SET payload = CASE kind
        WHEN 'opened' THEN jsonb_build_object('config', config || jsonb_build_object(
            'mode', mode, 'is_plan', plan IS NOT NULL AND mode = 'debate',
            'proposal', pg_temp.convert_question(config -> 'proposal', rules)))
        WHEN 'project_context' THEN jsonb_build_object('context', pg_temp.convert_context(payload -> 'context'))
        WHEN 'position' THEN payload #- '{opening,red_lines}'
        WHEN 'reply' THEN payload - 'person'
        WHEN 'parsed' THEN jsonb_build_object('issues', pg_temp.convert_issues(payload -> 'issues'))
        WHEN 'ballot' THEN payload - 'is_check' || jsonb_build_object(
            'ballot', (payload -> 'ballot') - '{mediated,struck_lines,agreed_parts,objections,quotes}'::text[])
        WHEN 'counted' THEN payload #- '{ballot,agreed}'
        WHEN 'result' THEN jsonb_set(payload, '{result}', pg_temp.convert_result(payload -> 'result', mode)) END
    WHERE stream = r.stream AND kind IN ('opened', 'project_context', 'position', 'reply', 'parsed', 'ballot', 'counted', 'result');

    UPDATE event SET payload = jsonb_set(payload, '{submission,issues}', pg_temp.convert_issues(payload #> '{submission,issues}', rules))
    WHERE stream = r.stream AND payload #> '{submission,issues}' <> '[]';
    UPDATE event
    SET payload = jsonb_set(payload, '{submission,marks}', jsonb_path_query_array(payload, '$.submission.marks[*] ? (@.issue != "")'))
    WHERE stream = r.stream AND payload @? '$.submission.marks[*] ? (@.issue == "")';

    -- A trigger copies this into the index of rooms.
    SELECT jsonb_agg(kept) INTO questions FROM event, jsonb_path_query(payload, '$.result.questions[*].id') kept WHERE stream = r.stream;
    UPDATE event SET payload = jsonb_set(payload, '{summary}', pg_temp.convert_summary(payload -> 'summary', questions))
    WHERE stream = r.stream AND kind IN ('result', 'summary') AND payload ->> 'summary' IS NOT NULL;

    IF plan IS NOT NULL THEN
        PERFORM pg_temp.convert_plan(r, config #>> '{proposal,issues,0,name}', pg_temp.write_plan(plan, config -> 'names'), mode);
    ELSIF mode = 'debate' AND r.status = 'open' THEN -- This wakes the room, and has each twin write its position anew.
        PERFORM pg_temp.append(r.stream, 'submission', jsonb_build_object(
            'submission', jsonb_build_object('kind', 'memory', 'person', person)))
        FROM room_participant WHERE stream = r.stream AND is_current;
    END IF;
    PERFORM index_seats(r.stream);
END $$;

SELECT pg_temp.convert_room(room) FROM room JOIN event USING (stream) WHERE version = 1 AND kind = 'opened';

-- Fields of ratings, candidates and messages, wherever those are stored. None is the first of its object, and no text can
-- match, because its quotes are escaped.
UPDATE event e SET payload = regexp_replace(e.payload::text, removed, '', 'g')::jsonb
FROM (VALUES (', "(has_stated_part|is_mediated|listed_id|weekly_hours|reserve)": (true|false|null|[0-9.]+|"(\\.|[^"\\])*"|\[[^]]*\])')) fields (removed)
WHERE (e.stream LIKE 'room/%' OR e.kind IN ('recommended', 'choice_made')) AND e.payload::text ~ removed;

UPDATE seat_request SET vote = vote - '{card,scores}'::text[] || jsonb_build_object(
    'marks', jsonb_path_query_array(vote, '$.marks[*] ? (@.issue != "")'))
WHERE vote IS NOT NULL;
