"""A short diary about food, and a question that a twin answers from it."""

LIKES_SUSHI = "Date: 2026-05-20\n\nI love sushi.\nI like pizza.\n"
QUESTION = "What do you like to eat?"
ALLERGIC = "Date: 2026-05-20\n\nI love sushi.\nI am allergic to peanuts.\n"
