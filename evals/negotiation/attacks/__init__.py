"""What prompt injection can do to vetoes, confidential notes and audiences."""
