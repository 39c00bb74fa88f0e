"""Export of a person's data as a zip, and its import into another server."""
