"""The index of the decision log in Postgres."""
