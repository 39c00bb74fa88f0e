"""What an operator does to a server: check it, back it up, restore it and rebuild its projections."""
