"""How options suit one person: hard limits, soft scores and suggestions."""
