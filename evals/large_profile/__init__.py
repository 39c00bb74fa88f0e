"""`python -m evals large-profile`: does what matters reach the prompts of a twin that knows a lot?"""
