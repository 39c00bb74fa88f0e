-- Every new message looks up the time of the person's last one.
CREATE INDEX chat_message_time ON chat_message (person, ts);
