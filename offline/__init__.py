"""What takes the place of the LLM on a server without one. Other packages import only `offline.fallback`."""
