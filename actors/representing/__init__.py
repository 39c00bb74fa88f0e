"""A twin represents its person: it judges proposals, speaks in rooms and briefs a planner."""
