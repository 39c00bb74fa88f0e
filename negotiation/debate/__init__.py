"""A debate: twins negotiate one text, and people agree or object. `docs/reference/rooms.md` has its rules.

`rounds.py` says when something happens, `passes.py` what happens, and `count.py` whether the text is adopted.
"""
