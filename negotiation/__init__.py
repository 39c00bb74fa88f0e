"""Rooms. Each is a `debate` or a `poll`, on what they have `shared`. The modules beside those serve either kind."""
