"""Memory storage in Mem0, and hybrid search over it."""
