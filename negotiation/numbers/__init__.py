"""Questions about a number or a date: whose figures count, and their median."""
