"""Benchmarks, one per module or package. Their commands are defined in `serving.cli.bench`."""
