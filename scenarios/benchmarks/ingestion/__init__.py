"""Benchmarks of ingestion throughput and resource use."""
