-- A request that the LLM's provider refuses is repeated without raw passages, so no sentence is remembered.
DROP TABLE set_aside;
DROP FUNCTION feeds_prompts, holds_sentence;
