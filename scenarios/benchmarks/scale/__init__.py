"""`parley bench scale`: imports, chat, rooms, simulations and retrieval at scale, beside a baseline commit."""
