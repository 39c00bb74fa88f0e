"""Turn a whole proposal into typed items, which twins accept or object to one by one."""
