"""What the library has in place of a server's databases: the same stores, in memory."""
