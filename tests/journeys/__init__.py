"""The journeys of `make test`, on one server with the default settings."""
