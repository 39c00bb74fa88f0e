"""Allergies, diets and needs where no sentence states them: in replies to questions, and in lists of people."""
