"""The tests that a chat service's plug-in must pass. Implement `network.py`, and then use the two contracts."""
