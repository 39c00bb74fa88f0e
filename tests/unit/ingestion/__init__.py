"""Tests of import events, unpacking, entities and connectors."""
