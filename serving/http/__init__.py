"""Serves the operations over HTTP: routes, middleware, sign-in and the web page."""
