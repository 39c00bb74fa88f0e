"""What takes the place of the LLM on a server without one. The product imports only `offline.fallback`."""
