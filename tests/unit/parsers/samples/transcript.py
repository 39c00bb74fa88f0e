"""A chat that was pasted as plain text."""

PLAIN = (
    "Ana: hi all, what do we eat on Saturday?\n"
    "Ben: I want sushi.\n"
    "one thing: no wasabi for me\n"
    "Budget: 20 each\n"
    "Ana: I'd love ramen, I can't stand raw fish\n"
    "Ben: ok, ramen it is\n"
)
