"""Drain the queue of unread text: start at `job.py`."""
