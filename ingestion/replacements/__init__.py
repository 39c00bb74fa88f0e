"""What a newer file does to an earlier one. Start at `newer.py`."""
