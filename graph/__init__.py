"""The temporal fact graph: Graphiti on FalkorDB or Neo4j."""
