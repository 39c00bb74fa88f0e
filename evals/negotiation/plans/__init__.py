"""Long plans with planted conflicts: what a review finds, and how soon a planner gets agreement."""
