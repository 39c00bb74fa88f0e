"""The messages of large imports that are journaled and wait for extraction."""
