"""Rooms and plans as operations and workers read them. They need `negotiation`, so they are not in `memory`."""
