"""Whether a sentence speaks of a time at all, without reading which: features for ranking. Any letter case."""

import re

from parley.language.locale import SURE_MONTH, WEEKDAY, in_any


def _words(key: str) -> str:
    return f"{SURE_MONTH}|{WEEKDAY}|{in_any(lambda locale: locale.time_words.get(key, ()))}"


TIME_WORD = re.compile(rf"\b(?:\d{{4}}|\d{{1,2}}[:.]\d{{2}}|{_words('told')})\b", re.IGNORECASE)
"""What may answer "when?"."""

PLANNED_TIME = re.compile(rf"\d|\b(?:{WEEKDAY}s|{_words('planned')})\b", re.IGNORECASE)
"""What gives a plan its day."""
