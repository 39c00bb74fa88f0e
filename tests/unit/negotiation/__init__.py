"""Unit tests of the negotiation package."""
