"""Predict a person's votes from their own earlier decisions and those of their project."""
