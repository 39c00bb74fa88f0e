-- A file is parsed in the same way with or without an LLM, so its authors no longer say which it was.
UPDATE upload_file
SET speakers = speakers - '{has_llm,is_outdated}'::text[], speakers_to_check = speakers_to_check - '{has_llm,is_outdated}'::text[]
WHERE speakers IS NOT NULL OR speakers_to_check IS NOT NULL;
