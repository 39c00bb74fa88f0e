# ruff: noqa: E501, RUF001  patterns are read as one line, with the marks people write
"""Lines that name an allergy or a diet which is not the writer's: of a list of guests, of an empty form, of a child's form."""

import re

from ingestion.statements.grammar.speakers import MEDIC, Speaker
from ingestion.statements.grammar.transcript_keys import KEY
from ingestion.statements.structure.checkboxes import BOX, is_ticked
from ingestion.statements.structure.sections import section_of
from ingestion.statements.structure.speaker_turns import FIRST, TOPIC, is_called, is_surname, may_be_called
from ingestion.statements.structure.tables import WHO
from parley.language.foods import DIET, ENGLISH, FOOD, lexicons
from parley.language.words import folded

_GIVEN = r"[A-ZÄÖÜ][^\W\d_]+"
_NAME = rf"{_GIVEN}(?: [A-ZÄÖÜ][\w'.-]+)?"
_LISTED = re.compile(rf"[\W\d]*(?P<name>{_NAME})[ *]*(?P<mark> [-–—] |[:(|\t])(?P<has>.+)")
_WHO_HAS = re.compile(rf": (?!Ja\b)(?P<names>{_GIVEN}(?:(?:,| and| und| &) {_GIVEN})*)\W*$")
_ADDRESSES = re.compile(r"\b(?:here|hier|sorry|please|pls|bitte|we|wir|us|too|auch|both|beide)\b", re.IGNORECASE)
_DIAGNOSED = re.compile(rf"\({MEDIC}\).*(?:allerg|intoleran)", re.IGNORECASE)
_INGREDIENTS = r"[^\w\n]*(?:ingredients|zutaten)[*_]*(?::|\s*$)"
_RECIPE = re.compile(rf"(?im)^{_INGREDIENTS}")
_HEADING = re.compile(rf"(?im)^#(?!{_INGREDIENTS})")
_SUITS = re.compile(r"(?i)(?!.*(?:allerg|intoleran))[^:]*(?:veg\w+|fre[ei])[*_]*:[*_ ]*(?:yes|ja)\W*")
_BLANK = re.compile(
    r"\((?:e\.? ?g\b|z\. ?b\b|for example|such as)[^)]*\)(?= ?[:?])|^[^:?]*[:?] *(?:yes|ja) ?/ ?(?:no|nein)\s*$",
    re.IGNORECASE,
)
_FILLED_IN_FOR = re.compile(
    rf"(?m)^[^\w\n]*(?i:(?:(?P<child>child'?s name|name of (?:the )?child|name des kindes)|(?:full )?name)[*_]*:[*_]*|interview (?:with|mit)) +(?P<name>{_NAME})"
)
_NO_NAME = re.compile(r"(?:my)?self|selbst|severe|serious|mild|major|schwer|stark|medical|health|main\b", re.IGNORECASE)
_HEAD = 200  # chars of a form in which it says whose it is
_REACH = 400  # chars of a line


def is_not_theirs(text: str, start: int, thing: str, person: Speaker) -> bool:
    """Whether the line in which a thing is named, from char `start` on, gives it to somebody else or to nobody."""
    named = thing.partition(" (")[0].lower()
    at = start + max(0, text[start : start + _REACH].lower().find(named))
    return _is_only_offered(*_line_around(text, at), named) or is_anothers(text, at, person)


def is_anothers(text: str, at: int, person: Speaker) -> bool:
    """Whether what is named at a char is somebody else's or a recipe's, by its line or by the head of its form."""
    before, after = _line_around(text, at)
    line = before + after
    if FIRST.search(line) or _ADDRESSES.search(line) or _DIAGNOSED.search(line) or _names_owner(line, person):
        return False
    if _SUITS.fullmatch(line) and _is_in_a_recipe(text, at, person):
        return True
    around = text[max(0, at - _REACH) : at + _REACH]
    if (listed := _LISTED.match(line)) and _is_somebody(listed, around, person):
        return _is_another(listed["name"], text, person)
    names = re.findall(_NAME, had["names"]) if (had := _WHO_HAS.search(after)) else []
    if any(map(is_called, names)) and all(_is_another(name, text, person) for name in names):
        return True
    return _is_anothers_form(text, at, person)


def _is_in_a_recipe(text: str, at: int, person: Speaker) -> bool:
    """Ingredients are listed under the same heading, and it is no form with the owner's name."""
    part = _HEADING.split(text[max(0, at - _REACH) : at])[-1] + _HEADING.split(text[at : at + _REACH])[0]
    return _RECIPE.search(part) is not None and not _names_owner(part, person, alone=True)


def _line_around(text: str, at: int) -> tuple[str, str]:
    return text[max(0, at - _REACH) : at].rpartition("\n")[2], text[at : at + _REACH].partition("\n")[0]


def _is_only_offered(before: str, after: str, named: str) -> bool:
    """Behind a box that is empty, at the head of a column, among a question's examples, before "yes / no"."""
    line, boxes = before + after, list(BOX.finditer(before))
    if boxes and not before[: boxes[0].start()].strip(" -*") and not is_ticked(boxes[-1]):
        speaks = FIRST.search(line[boxes[-1].end() :].lstrip())
        return speaks is None or speaks.start() == 0  # "[ ] I am vegan" is offered, "[ ] Say that I am" is to be done
    if line.startswith("|") and WHO.fullmatch(line.split("|")[1].strip(" *")):
        return not any(map(is_called, re.findall(_NAME, line)[1:2]))
    return named in line.lower() and named not in _BLANK.sub("", line).lower()


def _is_anothers_form(text: str, at: int, person: Speaker) -> bool:
    """It is filled in for a child, or begins with a stranger's full name and nowhere has the owner's."""
    form = _FILLED_IN_FOR.search(text, 0, _HEAD + _REACH)
    if form is None or not form.start() < min(at, _HEAD) or _names_owner(text[form.end() : at], person, alone=True):
        return False
    if form["child"]:
        return form["name"].split()[0].lower() not in person.names
    name, first = form["name"], not re.search(r"(?i)[:?]|contact|kontakt|\bkin\b", text[: form.start()])
    return first and " " in name and is_called(name) and not (may_be_called(name, person) or _names_owner(text, person))


def _is_somebody(listed: re.Match[str], around: str, person: Speaker) -> bool:
    """Whether a person stands before a food: by their name, or in a list where others do in the same way."""
    name = listed["name"]
    if not _has_food(listed["has"]) or KEY.fullmatch(name) or TOPIC.fullmatch(name) or _NO_NAME.match(name):
        return False
    alike = (each for each in map(_LISTED.match, around.splitlines()) if each and each["mark"] == listed["mark"])
    people = [each["name"] for each in alike if _has_food(each["has"]) and not _has_food(each["name"])]
    in_a_roll = len(set(people)) > 1 and all(is_surname(each, or_word=True) for each in people)
    dashed = listed["mark"].startswith(" ") and "," not in listed["has"] and is_surname(name, or_word=in_a_roll)
    return dashed or any(is_called(each) or each.lower() in person.names for each in people)


def _is_another(name: str, text: str, person: Speaker) -> bool:
    """What may be the owner's nickname is somebody else's name only where the owner stands under their own."""
    if section_of(name) is not None or _has_food(name) or _names_owner(name, person):
        return False
    return not may_be_called(name, person) or _names_owner(text, person, alone=True)


def _names_owner(text: str, person: Speaker, *, alone: bool = False) -> bool:
    """By any word of their name. `alone`: by one that no relative shares, at the head of a line or as its "Name"."""
    names = "|".join(map(re.escape, person.names if alone else {*person.names, *person.name.lower().split()}))
    where = r"(?m)^[^\w\n]*(?:name: )?" if alone else r"\b"
    return re.search(rf"{where}(?:{names})\b", text, re.IGNORECASE) is not None


def _has_food(text: str) -> bool:
    return any(token.role in (FOOD, DIET) for code in (ENGLISH, "de") for token in lexicons()[code].read(folded(text)))
