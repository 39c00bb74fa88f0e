"""Tests of the file parsers."""
