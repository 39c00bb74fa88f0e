"""Turn a question into typed issues, options and rules."""
