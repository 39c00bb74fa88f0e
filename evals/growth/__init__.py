"""What each operation costs in a fresh project, and in one with years of history."""
