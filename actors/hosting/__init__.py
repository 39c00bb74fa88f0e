"""Where twins run: the Ray actors that host them, and the routing of calls to those."""
