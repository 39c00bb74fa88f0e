"""`python -m evals scale`: chat under load and retrieval in large stores, beside plain Mem0 and Graphiti."""
