"""Storage for notifications and for people's e-mail settings."""
