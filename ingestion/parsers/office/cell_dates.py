"""Write a spreadsheet's date or time as its cell shows it. Runs in the sandbox.

anydoc applies Excel's formats of numbers, but not those of dates. Days and months are named in English.
"""

import re
from datetime import date, datetime, timedelta

BUILT_IN_FORMATS = {
    "14": "yyyy-mm-dd",
    "15": "d-mmm-yy",
    "16": "d-mmm",
    "17": "mmm-yy",
    "18": "h:mm AM/PM",
    "19": "h:mm:ss AM/PM",
    "20": "h:mm",
    "21": "h:mm:ss",
    "22": "yyyy-mm-dd h:mm",
    "45": "mm:ss",
    "46": "[h]:mm:ss",
}
"""The formats that a workbook gives only by their number."""

_TOKEN = re.compile(r'"[^"]*"|\[[^]]*]|[\\_*].|am/pm|a/p|general|y+|m+|d+|h+|s+(?:\.0+)?|.', re.IGNORECASE)
_FIELD = re.compile(r"\[?([ymdhs])\1*(?:]|\.0+)?", re.IGNORECASE)
_NAMES = {"ddd": "%a", "dddd": "%A", "mmm": "%b", "mmmm": "%B", "mmmmm": "%b", "y": "%y", "yy": "%y"}
_SECONDS = {"h": 3600, "m": 60, "s": 1}
_DIGITS_ONLY = re.compile(r"(?<![\d:])(\d{1,4})([./-]) ?(\d\d?)\2 ?(\d{1,4})")
_LEAP_DAY = 60  # Excel counts a 29 February 1900.


def is_date_format(code: str) -> bool:
    """Return whether an Excel format, such as "dddd", shows a date or a time."""
    return any(map(_FIELD.fullmatch, _split_tokens(code)))


def format_date(days: float, code: str, *, since_1904: bool) -> str:
    """Apply an Excel format to a cell's value, which counts days. Raise `OverflowError` if that is no date."""
    elapsed = timedelta(seconds=round(days * 86_400))
    moment = datetime.fromisoformat("1904-01-01" if since_1904 else "1899-12-30") + elapsed
    # Before the false leap day, Excel's weekdays are right for this moment, but its dates are a day later.
    day = moment + timedelta(days=days < _LEAP_DAY and not since_1904)
    tokens = _split_tokens(code)
    has_noon = any(token.lower() in ("am/pm", "a/p") for token in tokens)
    hour = (moment.hour % 12 or 12) if has_noon else moment.hour
    numbers = {"y": day.year, "m": day.month, "d": day.day, "h": hour, "s": moment.second}

    shown = ""
    for index, token in enumerate(tokens):
        name = token.lower()
        field = _FIELD.fullmatch(name)
        if not field:
            shown += moment.strftime("%p") if name in ("am/pm", "a/p") else _read_literal(token)
        elif name in _NAMES:
            shown += (moment if field[1] == "d" else day).strftime(_NAMES[name])
        elif name.startswith("["):
            shown += str(int(elapsed.total_seconds()) // _SECONDS.get(field[1], 86_400)).zfill(len(name) - 2)
        else:
            number = moment.minute if field[1] == "m" and _is_minute(tokens, index) else numbers[field[1]]
            shown += str(number).zfill(min(len(name), 2))
    return clarify_date(shown, day.date())


def clarify_date(shown: str, day: date) -> str:
    """Rewrite a date that is all digits in ISO 8601, because "4/3/27" is in March or in April. All else stays."""
    found = _DIGITS_ONLY.search(shown)
    if not found or not {day.day, day.month} <= set(map(int, found.group(1, 3, 4))):
        return shown
    return shown.replace(found[0], day.isoformat(), 1)


def _split_tokens(code: str) -> list[str]:
    """Split the first section of a format. The others are for negative numbers, zero and text."""
    tokens = _TOKEN.findall(code)
    return tokens[: tokens.index(";")] if ";" in tokens else tokens


def _is_minute(tokens: list[str], index: int) -> bool:
    """Return whether the "m" at this index follows hours or precedes seconds. Otherwise it is the month."""
    fields = [found[1].lower() if (found := _FIELD.fullmatch(token)) else "" for token in tokens]
    return "".join(fields[:index]).endswith("h") or "".join(fields[index + 1 :]).startswith("s")


def _read_literal(token: str) -> str:
    """Return the text of a token that is no field. A colour, a language and padding have none."""
    return "" if token[0] in "[_*" else token.removeprefix("\\").strip('"')
