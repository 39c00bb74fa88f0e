"""How safely rooms treat hard limits."""
