"""Convert spelled-out numbers such as "two hundred and fifty" and "fünfundzwanzig" to digits."""

import re

from parley.text.locale import add_folded_keys, date_word, join_locales, join_patterns, load_locales

_VALUES = {name: value for locale in load_locales() for name, value in locale.numerals.items()} | {"½": 0.5}
_NUMERAL = "|".join(sorted(_VALUES, key=len, reverse=True))
# Short names are left out: "kr" would match in "ein Kraftakt".
_CURRENCY = join_locales(lambda locale: (name for name in locale.currencies if len(name) > 3))
_AND = date_word("and")  # As a separate word, it continues a number only after a hundred or more.
_LARGE = "|".join(f"(?<={name})" for name, value in _VALUES.items() if value >= 100)
_SPELLED = rf"(?:{_NUMERAL})(?:(?:[ -]|(?:{_LARGE}) {_AND} |{_AND})?(?:{_NUMERAL})){{0,7}}"
_VAGUE = join_locales(lambda locale: locale.around.get("vague", ()))
_LARGE_NUMERAL = join_patterns(name for name, value in _VALUES.items() if value >= 100)
_MULTIPLIER = rf"(?<![.,])(?P<digits>\d{{1,3}}(?:[.,]\d\d?)?) ?(?=½|{_LARGE_NUMERAL})"
_AMOUNT = re.compile(
    rf"\b(?:a |(?P<vague>{_VAGUE}) |{_MULTIPLIER})?(?P<spelled>{_SPELLED})\b(?=(?P<money> {_CURRENCY})?)"
)
_IDIOMS = {
    re.compile(rf"\b(?:{idiom})\b"): plain for locale in load_locales() for idiom, plain in locale.number_idioms.items()
}
_COUNTS = add_folded_keys({name: value for locale in load_locales() for name, value in locale.numbers.items()})
_COUNT = re.compile(rf"\b(?!{join_locales(lambda locale: locale.numbers_that_are_words)}\b){join_patterns(_COUNTS)}\b")


def parse_count(word: str) -> int | None:
    """Parse digits, or a number word up to twelve. Return None for zero and for any other word."""
    return (int(word) if word.isdecimal() else _COUNTS.get(word.lower())) or None


def digitise_counts(lowered: str) -> str:
    """Replace the number words up to twelve in a lower-case text with digits."""
    return _COUNT.sub(lambda match: str(_COUNTS[match[0]]), lowered)


def digitise_numbers(lowered: str, minimum: int = 100) -> str:
    """Replace spelled-out prices, and numbers of at least `minimum`, with digits in a lower-case text.

    Vague amounts such as "a few hundred" are left unchanged.
    """
    for idiom, plain in _IDIOMS.items():
        lowered = idiom.sub(plain, lowered)
    return _AMOUNT.sub(lambda amount: _convert_amount(amount, minimum), lowered)


def _convert_amount(amount: re.Match[str], minimum: int) -> str:
    """Write a spelled-out amount in digits. It stays as it is if it is vague, or below `minimum` and no price."""
    if amount["vague"]:
        return amount[0]

    total = 0.0
    rest = float((amount["digits"] or "0").replace(",", "."))
    for name in re.findall(_NUMERAL, amount["spelled"]):
        value = _VALUES[name]
        if value >= 1000:
            total = total + (rest or 1) * value
            rest = 0
        elif value == 100:
            rest = (rest or 1) * 100
        else:
            rest += value

    return f"{total + rest:.15g}" if amount["money"] or total + rest >= minimum else amount[0]
