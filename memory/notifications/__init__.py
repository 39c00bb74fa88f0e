"""Storage for notifications and for where people get them."""
