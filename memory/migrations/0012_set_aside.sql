-- The sentences that the LLM's provider does not accept, and that prompts leave out (parley/llm/set_aside.py).
CREATE TABLE set_aside (
    number         bigserial PRIMARY KEY,
    stream         text NOT NULL REFERENCES stream (address) ON DELETE CASCADE,
    sentence       text NOT NULL,
    -- The event in which it stands. NULL for words that code or an LLM has put together.
    event          uuid,
    -- Who wrote or uploaded it, and is told.
    person         text REFERENCES person (uid) ON DELETE CASCADE,
    is_dismissed   boolean NOT NULL DEFAULT false,
    found_at       timestamptz NOT NULL DEFAULT now(),
    transaction_id text NOT NULL
);
CREATE UNIQUE INDEX set_aside_once ON set_aside (stream, md5(sentence), coalesce(person, ''));
CREATE INDEX set_aside_person ON set_aside (person);

-- Whether the prompts for a twin, a room or a project can hold text of a stream. Any of the three may be NULL.
CREATE FUNCTION feeds_prompts(source text, twin text, room_id text, project_id text) RETURNS boolean LANGUAGE sql STABLE
RETURN source IN ('twin/' || twin, 'room/' || room_id, 'project/' || project_id)
    OR EXISTS (SELECT FROM project_member WHERE person = twin AND 'project/' || project = source)
    OR EXISTS (SELECT FROM room_participant WHERE person = twin AND stream = source)
    OR EXISTS (SELECT FROM room WHERE stream = 'room/' || room_id AND 'project/' || project = source);

CREATE FUNCTION holds_sentence(payload jsonb, sentence text) RETURNS boolean LANGUAGE sql STABLE
RETURN strpos(payload::text, left(right(to_jsonb(sentence)::text, -1), -1)) > 0;
