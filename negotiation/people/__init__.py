"""People's own votes and answers, and how they override their twins'."""
