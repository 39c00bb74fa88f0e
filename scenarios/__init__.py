"""Parley without a server: the library (`scenarios.library`), simulations and studies. Also the demos."""
