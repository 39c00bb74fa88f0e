-- The upgrade from 0.6.0: a room that has adopted something is final.

-- A reopened room now closes as any other does.
UPDATE event SET payload = payload #- '{submission,stays_open}'
WHERE stream ^@ 'room/' AND kind = 'submission' AND payload #>> '{submission,kind}' = 'reopen';

-- No organiser is asked to reopen a decision any more.
DELETE FROM notification WHERE kind IN ('reopen_request', 'discarded');
UPDATE email_settings SET muted = array_remove(array_remove(muted, 'reopen_request'), 'discarded')
WHERE muted && ARRAY['reopen_request', 'discarded'];
