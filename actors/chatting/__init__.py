"""Chat with a twin: retrieval, access control, answers and commands."""
