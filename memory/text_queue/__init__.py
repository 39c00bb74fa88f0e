"""The queue of unread text. It lists events; their text stays in the journal."""
