"""A language's words for times, glossed word by word in English: "samstagabends" is "saturday", "evenings".

So one grammar (`phrases.py`) serves all languages, and a time has one name in whichever it was said. The glossary
follows from a locale's tables; its `[gloss]` adds to them and goes first.
"""

import re
from collections.abc import Iterator
from functools import cache

from parley.language.locale import Locale, full_names, language, one_of
from parley.language.words import TOKEN, Word

ENGLISH = language("en")
_AROUND = "on between and or before until after from to this next early mid late".split()  # noqa: SIM905
_TURNS = {"only": "only", "not": "not", "excepting": "except"}
_PARTS = ("morning", "noon", "afternoon", "evening", "night")


def glossed(text: str, code: str) -> list[Word]:
    """The tokens of a text that is taken to be in this language. `norm` is the gloss, "?" where there is none."""
    if code == ENGLISH.code:
        return [Word(_english(hit[0].lower()), hit[0], *hit.span()) for hit in TOKEN.finditer(text)]
    pattern, meanings = _glossary(code)
    return [
        Word(meanings[hit.lastindex - 1] if hit.lastindex else _unlisted(hit[0]), hit[0], *hit.span())
        for hit in pattern.finditer(text)
    ]


def _english(word: str) -> str:
    """The "that" of "that's Monday gone" points at no time."""
    return {"&": "and", "that's": "is"}.get(word) or word.removesuffix("'s")


def _unlisted(raw: str) -> str:
    return "?" if raw[0].isalpha() else raw[:-1] if re.fullmatch(r"\d+\.", raw) else raw


@cache
def _glossary(code: str) -> tuple[re.Pattern[str], tuple[str, ...]]:
    """A pattern for a token, with an empty group behind each entry, and what each group means."""
    locale = language(code)
    entries = [*((meant, one_of(forms)) for meant, forms in locale.gloss.items()), *_entries(locale)]
    listed = [(meant, rf"{form}(?!\w|-[^\W\d])") for meant, form in entries] + list(_weekdays(locale))
    no_hour = "".join(rf"(?<!\b{word} )" for word in (*locale.hours["at"], *locale.hours["after"]) if word.isalpha())
    dotted = rf"\d\d?\.\d\d?\.(?!\d)|\d\d?\.(?!\d|$)|{no_hour}\d\d?\.$|" if locale.dotted_ordinals else ""
    forms = "|".join(f"{form}()" for _, form in listed)
    return re.compile(rf"(?=[^\W\d])(?:{forms})|{dotted}{TOKEN.pattern}", re.I), tuple(meant for meant, _ in listed)


def _weekdays(locale: Locale) -> Iterator[tuple[str, str]]:
    plural, part = one_of(locale.days["plural"]), one_of([*locale.parts_of_day, *locale.gloss.get("morning", ())])
    for day, meant in enumerate(full_names(ENGLISH.weekdays)):
        name = one_of(locale.weekdays[day].split())
        yield f"{meant}s", rf"{name}{plural}\b"
        yield meant, rf"{name}(?:\b|(?={part}{plural}?\b))"
        if locale.short_weekdays:
            yield meant, rf"(?-i:{locale.short_weekdays[day].title()})(?![\w'])\.?"


def _entries(locale: Locale) -> Iterator[tuple[str, str]]:
    """English words, each with a pattern for the language's own. Where two fit, the earlier holds."""
    for meant, names in zip(full_names(ENGLISH.months), locale.months, strict=True):
        yield meant, one_of(names.split())
    for name, hours in locale.parts_of_day.items():
        meant = min(_PARTS, key=lambda part: abs(ENGLISH.parts_of_day[part][1] - hours[1]))  # by when it ends
        yield meant, one_of([name])
        yield f"{meant}s", one_of([name]) + one_of(locale.days["plural"])
    for own, english in ((locale.seasons, ENGLISH.seasons), (locale.ordinals, ENGLISH.ordinals)):
        yield from ((meant, one_of([name])) for name in own for meant in english if english[meant] == own[name])
    lists = {key: forms for key, forms in locale.days.items() if key not in ("plural", "weekday")} | {**locale.units}
    lists |= {key: locale.around[key] for key in _AROUND}
    lists |= {"weekdays": locale.days["weekday"], "at": locale.hours["at"], "o'clock": locale.hours["clock"]}
    lists |= {"the": locale.around["article"], "in": locale.around["inside"], "of": locale.around["of"]}
    lists |= {meant: locale.availability.get(key, ()) for meant, key in _TURNS.items()}
    yield from ((meant, one_of(forms)) for meant, forms in {"since": locale.notes.since, **lists}.items())
