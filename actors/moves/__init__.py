"""How a twin chooses its moves in a debate."""
