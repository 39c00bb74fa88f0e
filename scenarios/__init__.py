"""Demos, simulations, benchmarks and chaos tests."""
