"""What the chat bot remembers."""
