"""What differs in German: how things and budgets are written, and what is said without being meant."""
