"""Twins and rooms over other protocols: MCP, A2A and WebSocket."""
