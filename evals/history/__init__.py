"""Benchmarks of importing and searching a long history of chats."""
