"""Backoff and a circuit breaker for calls to unreliable services."""
