"""`parley bench negotiation`: generated rooms whose true utilities are hidden from the room."""
