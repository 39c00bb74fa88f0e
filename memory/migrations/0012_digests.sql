-- Whoever gets no e-mail of decisions, or has unsubscribed, gets none of what their twin settles.
UPDATE email_settings SET muted = muted || ARRAY['settled', 'stopped_settling'] WHERE 'decided' = ANY(muted);
