"""End-to-end benchmark on synthetic worlds: questions, profiles, rooms and secrets."""
