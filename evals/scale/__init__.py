"""`python -m evals scale`: imports, chat, rooms, simulations and retrieval at scale, beside a baseline commit."""
