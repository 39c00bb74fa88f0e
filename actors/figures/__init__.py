"""Read the value and the hard limits that a person has stated for a number or a date."""
