"""`python -m evals planner`: what a planner agent reads until its plan is adopted."""
