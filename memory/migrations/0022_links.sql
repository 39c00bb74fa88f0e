-- An undated text is now as new as its upload, and an import asks before it ends a hard limit. Entries that exist already
-- keep the earlier rules among themselves, so that nothing that has ended returns or becomes sayable.
UPDATE event SET payload = payload || '{"is_legacy": true}' WHERE kind = 'preference_stated';
