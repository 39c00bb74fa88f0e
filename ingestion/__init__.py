"""Import files and remote sources: parse them, extract statements and append journal events."""
