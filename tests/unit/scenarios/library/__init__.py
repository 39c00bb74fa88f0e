"""What the library adds to a twin and a room."""
