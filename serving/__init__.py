"""The HTTP API, the web page, the background workers and the composition root."""
