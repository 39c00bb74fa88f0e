-- An erasure finds the entries of a ledger by the people in them. No stored event gets other references.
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
    ELSIF kind IN ('plan_amended', 'line_marked', 'member_left') THEN
        refs := refs || ARRAY(
            SELECT 'person/' || uid FROM (
                SELECT jsonb_object_keys(payload -> 'names')
                UNION SELECT payload ->> 'member'
                UNION SELECT jsonb_path_query(payload, path) #>> '{}' FROM unnest(ARRAY[
                    '$.decision.makers[*]', '$.**.absent[*]', '$.**.owner', '$.**.people[*]']::jsonpath[]) AS path
            ) AS named (uid));
    ELSIF kind = 'disclosed' THEN
        refs := refs || ('room/' || (payload #>> '{record,room}'))
                     || ARRAY(SELECT 'person/' || jsonb_array_elements_text(payload #> '{record,audience}'));
    ELSIF kind IN ('result_remembered', 'time_booked', 'prediction_checked') THEN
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
