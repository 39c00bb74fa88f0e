"""How a room asks its twins: their turns in AutoGen's group chat, and the calls for their verdicts."""
