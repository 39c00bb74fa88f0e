"""Text recognition for pictures and speech recognition for recordings."""
