"""What a caller can do, whatever the protocol.

A function marked `@operation` checks its own access rule. Entry points (HTTP, WebSocket, MCP, A2A and chat tools) may
call only those. The other functions are steps that operations share, and check nothing.
"""
