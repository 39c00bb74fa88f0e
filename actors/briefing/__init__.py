"""What twins tell a planner. It rests only on words that their people allow, so it cannot depend on a secret."""
