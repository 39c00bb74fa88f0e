"""Connectors, which fetch files from remote services for the parsers to read."""
