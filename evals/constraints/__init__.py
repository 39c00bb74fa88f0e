"""How safely rooms treat hard constraints."""
