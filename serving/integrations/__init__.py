"""Twins and rooms over other protocols: OpenAI, MCP, WebSocket, webhooks and iCalendar."""
