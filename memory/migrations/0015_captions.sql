-- What its person wrote about an upload when sending it. The LLM reads its files with that.
ALTER TABLE upload ADD COLUMN caption text NOT NULL DEFAULT '';
