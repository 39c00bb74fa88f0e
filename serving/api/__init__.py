"""Code shared by the routes: dependencies, middleware, errors, event streams and views."""
