"""Delivers journal events to twins and the graph, and recounts the rooms that they affect."""
