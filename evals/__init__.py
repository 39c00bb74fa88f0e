"""Benchmarks, one per module or package. Their commands are defined in `evals.cli`."""
