"""Studies of polls and voting rules. Their people are numbers, so thousands of rooms need no LLM."""
