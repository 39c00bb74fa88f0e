"""Storage: the journal and other tables in Postgres, uploaded files, Redis, embeddings and retrieval."""
