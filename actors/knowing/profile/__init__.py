"""What a twin knows about its person: their profile, memories and writing style."""
