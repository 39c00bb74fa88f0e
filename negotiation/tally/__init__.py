"""The veto audit, and the certificate and explanation of a result."""
