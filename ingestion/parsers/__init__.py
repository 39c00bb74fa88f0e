"""File parsers: turn uploaded bytes into text, dated items and calendar events.

Parsers use neither stores nor the network. Each is a plug-in: `base` has the interface, and `registry` chooses one.
This module imports nothing, so that the sandbox loads only the parser it needs.
"""
