"""Tests of the shared types and utilities."""
