"""Storage for the LLM connection, and for the progress of reading imports again."""
