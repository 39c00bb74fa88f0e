-- The bot can run on several chat services at once. Their IDs may be equal, so each row now names its service.
-- Until now there was Telegram, whose IDs are numbers, and Matrix, whose rooms begin with '!' and users with '@'.
-- A server that has changed its service has rows of both.

-- Its `service` is the name of a chat service's plug-in, here and in the bot's other tables.
ALTER TABLE bot_account ADD COLUMN service text;
UPDATE bot_account SET service = CASE WHEN starts_with(chat_user, '@') THEN 'matrix' ELSE 'telegram' END;
ALTER TABLE bot_account ALTER service SET NOT NULL,
    DROP CONSTRAINT bot_account_chat_user_key, ADD UNIQUE (service, chat_user),
    DROP CONSTRAINT bot_account_person_key, ADD UNIQUE (person, service);

-- The twin's chat session. Each service has its own, so that an answer appears only where it was asked for.
ALTER TABLE bot_account ADD COLUMN session text NOT NULL DEFAULT 'chat bot';
ALTER TABLE bot_account ALTER session DROP DEFAULT;

ALTER TABLE bot_group ADD COLUMN service text;
UPDATE bot_group SET service = CASE WHEN starts_with(chat, '!') THEN 'matrix' ELSE 'telegram' END;
ALTER TABLE bot_group ALTER service SET NOT NULL,
    DROP CONSTRAINT bot_group_pkey, ADD PRIMARY KEY (service, chat),
    DROP CONSTRAINT bot_group_project_key, ADD UNIQUE (project, service);

ALTER TABLE bot_member ADD COLUMN service text;
UPDATE bot_member m SET service = g.service FROM bot_group g WHERE g.project = m.project;
ALTER TABLE bot_member ALTER service SET NOT NULL,
    DROP CONSTRAINT bot_member_pkey, ADD PRIMARY KEY (project, person, service);

-- Leaving a group ends only a membership that began there. Until now, every group had made its project.
UPDATE project_member m SET link = 'group on ' || b.service FROM bot_member b
WHERE (b.project, b.person) = (m.project, m.person) AND m.link IS NULL;

ALTER TABLE bot_post ADD COLUMN service text;
UPDATE bot_post SET service = CASE WHEN starts_with(chat, '!') THEN 'matrix' ELSE 'telegram' END;
ALTER TABLE bot_post ALTER service SET NOT NULL,
    DROP CONSTRAINT bot_post_pkey, ADD PRIMARY KEY (service, chat, message);

ALTER TABLE bot_message ADD COLUMN service text;
UPDATE bot_message SET service = CASE WHEN starts_with(chat, '!') THEN 'matrix' ELSE 'telegram' END;
ALTER TABLE bot_message ALTER service SET NOT NULL,
    DROP CONSTRAINT bot_message_pkey, ADD PRIMARY KEY (service, chat, topic, key);

-- A bot's address begins with '@' on both, but only on Matrix does a server's name follow.
ALTER TABLE bot_cursor ADD COLUMN service text;
UPDATE bot_cursor SET service = CASE WHEN address LIKE '%:%' THEN 'matrix' ELSE 'telegram' END;
ALTER TABLE bot_cursor ALTER service SET NOT NULL,
    DROP CONSTRAINT bot_cursor_pkey, ADD PRIMARY KEY (service, address);

-- A hash does not tell its service, so it counts for both. No Matrix event has the ID of a Telegram update.
ALTER TABLE bot_update ADD COLUMN service text NOT NULL DEFAULT 'telegram';
ALTER TABLE bot_update ALTER service DROP DEFAULT,
    DROP CONSTRAINT bot_update_pkey, ADD PRIMARY KEY (service, mark);
INSERT INTO bot_update (service, mark, handled_at, transaction_id)
SELECT 'matrix', mark, handled_at, transaction_id FROM bot_update;
