"""Benchmark of parsing a planner's question into typed issues."""
