"""Test Parley's plug-ins, and programs that use it, without a real LLM."""
