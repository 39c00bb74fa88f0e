"""Rooms, in which twins negotiate and people decide. Each is a `debate` or a `poll`. Start at `rooms`."""
