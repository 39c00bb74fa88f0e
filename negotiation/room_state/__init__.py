"""A room's state, the journal from which it is folded, and what each state accepts. Debates and polls share it."""
