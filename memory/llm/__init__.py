"""Storage for the LLM connection, and for the traffic that processes share."""
