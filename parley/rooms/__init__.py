"""The data that the events of a room carry."""
