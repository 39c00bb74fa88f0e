"""Runs the application and its embedded servers, and restarts them when they fail."""
