-- memory/journal/room_rows.py writes the index of rooms. A migration that rewrites a room's opening, result or summary
-- must now rewrite its copy in the table `room` too.
DROP TRIGGER index_room ON event;
DROP TRIGGER redact_room ON event;
DROP FUNCTION index_room, redact_room, index_opening, index_input, index_result, index_summary, index_seats, heading_of;

ALTER TABLE room DROP COLUMN summary_source;
