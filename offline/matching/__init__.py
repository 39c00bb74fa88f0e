"""Rating of options by word tables and embeddings."""
