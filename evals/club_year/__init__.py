"""Whether a project's plan keeps what a club agreed during an ordinary year, and how long it then takes to read."""
