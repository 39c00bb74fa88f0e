"""Read a project's context for a question, and keep it current while a room runs."""
