"""The steps of importing a file. `ingestion.pipeline` puts them in order."""
