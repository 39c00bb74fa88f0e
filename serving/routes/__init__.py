"""The HTTP API: a table of paths, and adapters for streams, files and cookies."""
