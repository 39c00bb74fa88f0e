"""`python -m evals llm-service`: tokens, time and failures against a scripted imitation of a hosted LLM."""
