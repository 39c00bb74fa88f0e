"""Amounts of money that are spelled out, in digits: "two hundred and fifty euro", "fünfundzwanzig Euro" (pure)."""

import re

_ONES = (
    "one ein|two zwei|three drei|four vier|five fünf|six sechs|seven sieben|eight acht|nine neun|ten zehn|eleven elf|"
    "twelve zwölf|thirteen|fourteen|fifteen|sixteen sechzehn|seventeen siebzehn|eighteen|nineteen"
)
_TENS = (
    "twenty zwanzig|thirty dreißig|forty vierzig|fifty fünfzig|sixty sechzig|seventy siebzig|eighty achtzig|"
    "ninety neunzig|hundred hundert"
)
_VALUES = {
    **{name: value for value, names in enumerate(_ONES.split("|"), 1) for name in names.split()},
    **{name: 10 * value for value, names in enumerate(_TENS.split("|"), 2) for name in names.split()},
    "thousand": 1000,
    "tausend": 1000,
}
_NUMERAL = "|".join(sorted(_VALUES, key=len, reverse=True))
_AMOUNT = re.compile(
    rf"\b(?:{_NUMERAL})(?:(?:[ -]|(?<=d) and |und)?(?:{_NUMERAL})){{0,7}}(?= (?:euro|pound|dollar|quid|buck|fran[ck]))"
)


def in_digits(lowered: str) -> str:
    return _AMOUNT.sub(_value, lowered)


def _value(amount: re.Match[str]) -> str:
    thousands = rest = 0
    for value in (_VALUES[name] for name in re.findall(_NUMERAL, amount.group())):
        if value == 1000:
            thousands, rest = max(rest, 1), 0
        else:
            rest = max(rest, 1) * 100 if value == 100 else rest + value
    return str(1000 * thousands + rest)
