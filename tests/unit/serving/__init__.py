"""Tests of the serving package that need no server."""
