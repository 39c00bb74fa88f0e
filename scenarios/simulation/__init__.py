"""Fast in-process simulation of rooms, using the production room code. For studies and benchmarks."""
