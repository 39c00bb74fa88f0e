"""How a twin rates options for its person: ballots, checks of a text, conflicts and recommendations."""
