"""Benchmark of offline preference extraction."""
