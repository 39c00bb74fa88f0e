"""`python -m evals disputes`: decision records beside those of one prompt with everybody's notes."""
