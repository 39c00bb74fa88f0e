"""The fixed scale to which a secret number is rounded before anything public depends on it.

Its marks are 1, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 40, 50, 60, 80, 100, 150 and so on, and likewise below 1 and below 0.
It depends on no question, so nobody can refine it by asking again.
"""

from decimal import Decimal
from typing import Literal

Rounding = Literal["down", "nearest", "up"]

_MARKS = (10, 15, 20, 30, 40, 50, 60, 80, 100)


def round_to_scale(amount: float, rounding: Rounding) -> float:
    """Round a finite amount to a mark of the scale. Of two nearest marks, the lower one is taken.

    Round an upper limit down and a lower limit up, so that keeping the mark keeps the limit.
    """
    if amount == 0:
        return 0.0
    exact = Decimal(str(amount))
    marks = [float(Decimal(each).scaleb(exact.adjusted() - 1).copy_sign(exact)) for each in _MARKS]
    if abs(amount) >= 1:  # a count must stay whole
        marks = [each for each in marks if each.is_integer()]
    below = max(each for each in marks if each <= amount)
    above = min(each for each in marks if each >= amount)
    if rounding == "nearest":
        return below if amount - below <= above - amount else above
    return below if rounding == "down" else above
