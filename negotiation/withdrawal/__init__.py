"""What people take back: who allows what now, what an LLM had read by then, and the room without it."""
