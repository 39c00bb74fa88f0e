"""The options that are put to the vote."""

from parley.options import Option
from parley.records import Value


class Pool(Value):
    """Options in display order. `exact` is False if the search for the best ones hit its limit."""

    options: tuple[Option, ...]
    exact: bool = True
