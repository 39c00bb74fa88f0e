"""Convert parsed documents and chat turns into journal events."""
