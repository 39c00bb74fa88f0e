"""Local inference: the model loader, and the stance model that only offline implementations use."""
