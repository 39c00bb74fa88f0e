-- Whoever has turned off e-mail about questions is not sent the twins' proposals unasked.
UPDATE email_settings SET muted = array_append(muted, 'proposed') WHERE 'question' = ANY(muted);
