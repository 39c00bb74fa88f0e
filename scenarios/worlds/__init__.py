"""Generated groups whose true utilities are known, for studies."""
