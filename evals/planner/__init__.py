"""`python -m evals planner`: what a planner agent reads until its proposal is adopted."""
