"""Benchmarks of decision quality and resistance to manipulation. Each participant sees only its own data."""
