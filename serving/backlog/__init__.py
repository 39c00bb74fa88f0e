"""Extract the messages of large imports, newest first."""
