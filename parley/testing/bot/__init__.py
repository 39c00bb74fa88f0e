"""The tests that a chat service's plug-in must pass. Start at `journey.py`, and implement `network.py`."""
