"""The HTTP routes, one module per resource. Route docstrings become the OpenAPI descriptions."""
