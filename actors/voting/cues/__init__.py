"""What bears on an option beyond the words of the card: own sentences that mention it, and what a model relates."""
