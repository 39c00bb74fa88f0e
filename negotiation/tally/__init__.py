"""Voting rules, the veto audit, and the certificate and explanation of a result."""
