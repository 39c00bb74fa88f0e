"""Whether twins notice the problems and chances in a month of a project's news, and keep quiet otherwise."""
