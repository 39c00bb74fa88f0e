"""File parsers: turn uploaded bytes into text, dated items and calendar events.

Parsers use neither stores nor the network. The entry points are in `registry`. This module imports nothing, so that
the sandbox loads only the parser it needs.
"""
