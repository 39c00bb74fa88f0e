"""Extract a PDF's text layer in reading order, in the sandbox."""
