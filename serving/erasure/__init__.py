"""Erasure: one transaction rewrites the journal, then the eraser updates every other store."""
