"""Plain text, Markdown, web pages and tables."""
