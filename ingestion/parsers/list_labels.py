"""Number a list as it is shown, so that "option B" elsewhere in the text points at its item."""

from string import ascii_lowercase

_ROMAN_DIGITS = ("m", "cm", "d", "cd", "c", "xc", "l", "xl", "x", "ix", "v", "iv", "i")
_ROMAN_VALUES = (1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1)


def format_label(number: int, style: str) -> str:
    """Return an item's label, such as "B." for 2 and "upper_alpha". An unknown style gives digits."""
    case, _, system = style.partition("_")
    if system == "alpha" and 0 < number <= len(ascii_lowercase):
        label = ascii_lowercase[number - 1]
    elif system == "roman" and 0 < number < 4000:
        label = ""
        for digit, value in zip(_ROMAN_DIGITS, _ROMAN_VALUES, strict=True):
            count, number = divmod(number, value)
            label += digit * count
    else:
        label = str(number)
    return f"{label.upper() if case == 'upper' else label}."
