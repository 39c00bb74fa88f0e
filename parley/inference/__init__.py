"""Local inference: the model loader, and speech recognition."""
