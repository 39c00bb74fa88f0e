"""Extract the messages of large imports in tiers: recent ones, likely constraints, and the rest."""
