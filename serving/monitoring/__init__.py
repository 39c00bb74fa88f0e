"""Request metrics, Prometheus metrics and the hourly reconciliation."""
