"""The OpenAI-compatible API under /v1, in which each twin is a model."""
