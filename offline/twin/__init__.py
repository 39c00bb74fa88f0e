"""What a twin does in place of the LLM's jobs, outside its chat."""
