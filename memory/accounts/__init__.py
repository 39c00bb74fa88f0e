"""Storage for browser sessions and invitation links."""
