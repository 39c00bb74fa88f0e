"""Sentence embeddings, computed locally or by an endpoint, and token counting."""
