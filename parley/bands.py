"""The fixed scale to which a secret number is rounded before anything public depends on it.

Its marks are 1, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 40, 50, 60, 80, 100, 150 and so on, and likewise below 1.
It depends on no question, so nobody can refine it by asking again.
"""

from decimal import Decimal

_MARKS = (10, 15, 20, 30, 40, 50, 60, 80, 100)


def round_down_to_scale(amount: float) -> float:
    """Round an upper limit down to a mark of the scale, so that keeping the mark keeps the limit."""
    if amount == 0:
        return 0.0
    exponent = Decimal(str(amount)).adjusted() - 1
    marks = [float(Decimal(each).scaleb(exponent)) for each in _MARKS]
    if amount >= 1:  # a count must stay whole
        marks = [each for each in marks if each.is_integer()]
    return max(each for each in marks if each <= amount)
