"""A written conversation with a twin, played for a reader to grade."""
