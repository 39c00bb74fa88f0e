-- Bookings, and the cancellation of calendar events whose room is gone.

CREATE INDEX event_booking ON event (stream, version) WHERE kind = 'booking';

CREATE FUNCTION booked_time(booking jsonb) RETURNS tstzmultirange LANGUAGE sql STABLE
RETURN (
    SELECT range_agg(tstzrange((slot ->> 'start')::timestamptz, (slot ->> 'end')::timestamptz))
    FROM jsonb_array_elements(booking -> 'slots') AS slot
);

-- A twin votes against the bookings that it knows. This refuses an overlap with one that it could not know, and a
-- booking whose room has had another verdict or action meanwhile. An exclusion constraint would also refuse an overlap
-- that the person has chosen. The append holds the locks of both streams, so every rival has committed or must wait.
CREATE FUNCTION refuse_stale_booking() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (
        SELECT FROM (
            SELECT DISTINCT ON (payload ->> 'room') payload FROM event
            WHERE stream = NEW.stream AND kind = 'booking' AND version > (NEW.payload ->> 'checked_version')::bigint
            ORDER BY payload ->> 'room', version DESC
        ) AS latest
        WHERE payload ->> 'room' <> NEW.payload ->> 'room' AND booked_time(payload) && booked_time(NEW.payload)
    ) OR 1 < (
        SELECT count(*) FROM event
        WHERE stream = 'room/' || (NEW.payload ->> 'room') AND kind IN ('verdict', 'action')
          AND version > (NEW.payload ->> 'room_version')::bigint
    ) THEN
        RAISE exclusion_violation USING CONSTRAINT = 'refuse_stale_booking';
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER refuse_stale_booking AFTER INSERT ON event FOR EACH ROW WHEN (NEW.kind = 'booking')
    EXECUTE FUNCTION refuse_stale_booking();

-- A mailed event outlives its room until its CANCEL is sent. `cancellation` holds times and a sequence, but no text.
ALTER TABLE mailed_event
    DROP CONSTRAINT mailed_event_stream_fkey,
    ADD COLUMN project      text,
    ADD COLUMN cancellation jsonb,
    ADD COLUMN attempts     int NOT NULL DEFAULT 0,
    ADD COLUMN next_at      timestamptz;
UPDATE mailed_event m SET project = e.payload -> 'proposal' ->> 'project'
FROM event e WHERE e.stream = m.stream AND e.key = 'charter';
