"""A twin's recommendations to its own person."""
