"""Parley's own chat services. They are plug-ins like any other, with entry points in `pyproject.toml`."""
