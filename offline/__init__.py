"""What takes the place of the LLM on a server without one. Only `serving/jobs.py` imports it, and only then."""
