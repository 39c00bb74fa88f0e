"""`python -m evals disputes`: decision records beside those of one prompt, and of a group chat."""
