"""Read clauses that leave words out, by restoring those words and looking the result up as a plain statement.

The caller decides whether the author is the omitted subject.
"""

import re
from collections.abc import Sequence

from offline.extraction.clauses import (
    Clause,
    has_preposition,
    is_known_thing,
    make_clause,
    put_in_first_person,
    split_items,
)
from offline.extraction.people import is_about_others, is_person_name
from offline.extraction.predicates import DISLIKE, FREE, LIKE, TOLERATE, read_clause
from offline.extraction.values import ExtractionContext, Finding, Reader, names_own_limit, read_limits
from parley.profile.access import AccessNeed
from parley.profile.conditions import TextLimit
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.tastes import Opinion, Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue

_OMITTED_OPENINGS = ("I am", "I am a", "I have", "My")
_CEILING = re.compile(r"\b(?:max(?:imum)?|budget(?: of)?|at most|no more than|nothing over|tops)\b", re.IGNORECASE)
_AROUND_TRAIT = re.compile(r"^(?:as|being) | here$", re.IGNORECASE)
_VERDICT = re.compile(
    r"(?P<subject>.+?)(?: is| are| would be| sounds?|'s) (?:the )?(?P<verdict>\w+)(?: (?:by|with|for) me)?"
)
_VERDICTS: dict[str, Reader] = {
    **dict.fromkeys(("fine", "ok", "okay", "alright"), TOLERATE),
    **dict.fromkeys(("good", "great", "nice", "fun", "best", "amazing", "awesome", "delicious", "perfect"), LIKE),
    **dict.fromkeys(("bad", "boring", "awful", "terrible", "horrible", "gross", "disgusting", "worst"), DISLIKE),
}


def read_continuation(clause: Clause, earlier: Sequence[ProfileValue], context: ExtractionContext) -> list[Finding]:
    """Read a clause that takes its verb or object from the one before, which stated the `earlier` values.

    For example: "I love shrimp but I'm allergic", "I'm free on Monday but not on Tuesday", "I like jazz, not techno".
    """
    previous = earlier[-1]
    is_allergic = clause.normalized in ("i am allergic", "i am allergic to it", "i am allergic to them")
    foods = [food for value in earlier if isinstance(value, Diet) for food in value.excludes]
    if isinstance(previous, Preference) and previous.category != "activity":
        foods = [previous.subject.removeprefix("eating ")]
    if foods and is_allergic and not clause.has("not"):
        return _read(f"I am allergic to {', '.join(foods)}", context)

    rest = clause.quote(clause.tokens[1:])
    match previous, clause.opening:
        case Availability(), "never" | "not" if previous.state != "unavailable" or clause.opening == "never":
            return _read(f"I can {clause.opening} do {rest}", context)
        case Preference(), "not" if previous.score > 0 and _are_known_things(rest):
            return DISLIKE(rest, context)
        case PriceLimit(), _ if clause.has("on", "for") and clause.is_phrase:
            return _read(f"{'Our' if previous.per == 'group' else 'My'} budget is {clause.text}", context)
        case _:
            return []


def read_predicate(clause: Clause, context: ExtractionContext) -> list[Finding]:
    """Read a clause that lacks only "I" or "I am": "loves hiking", "allergic to nuts", "not a fan of golf"."""
    if clause.opening in ("allergic", "intolerant", "not"):
        return _read(f"I am {clause.text}", context)
    return _read(put_in_first_person(clause.text), context)


def read_ceiling(clause: Clause, context: ExtractionContext) -> list[Finding]:
    """Read a phrase such as "max €20" or "four hours a week at most" as a limit on money or work."""
    amount, count = _CEILING.subn("", clause.text)
    return _read(f"I can spend {amount.strip()}", context) if count else []


def read_trait(clause: Clause, context: ExtractionContext) -> list[Finding]:
    """Read a phrase as what its author is, has or rules out: "vegan", "nut allergy", "no pork"."""
    if clause.opening == "no":
        return _read_exclusion(clause.quote(clause.core[1:]).removesuffix(" for me"), context)

    trait = make_clause(_AROUND_TRAIT.sub("", clause.text))
    for opening in _OMITTED_OPENINGS:
        findings = _read(f"{opening} {trait.text}", context)
        if findings and all(_is_trait(finding.value, trait) for finding in findings):
            return findings
    return []


def read_verdict(clause: Clause, context: ExtractionContext, *, follows_taste: bool) -> list[Finding]:
    """Read "Python is fine" as a taste. Unless it `follows_taste`, the tables must know the thing."""
    match = _VERDICT.fullmatch(clause.normalized)
    if not match or match["verdict"] not in _VERDICTS or clause.has("no", "not", "never", "neither", "my", "our"):
        return []

    reader = _VERDICTS[match["verdict"]]
    subject = clause.quote(clause.core[: len(match["subject"].split())]).removesuffix("'s")
    if context.is_time(subject):
        return (FREE if reader is TOLERATE else reader)(subject, context)

    is_rival = follows_taste and clause.opening != "the" and not (is_person_name(subject) or is_about_others(subject))
    return reader(subject, context) if is_rival or _are_known_things(subject) else []


def _read(text: str, context: ExtractionContext) -> list[Finding]:
    """Read a restored clause. It is never an opinion, whose wording would hold the added words."""
    return [finding for finding in read_clause(make_clause(text), context) if not isinstance(finding.value, Opinion)]


def _read_exclusion(text: str, context: ExtractionContext) -> list[Finding]:
    """Read the foods, times or stairs after "no". Anything else may just be lacking, as in "no car"."""
    limits = read_limits(text, context) if context.is_time(text) or _are_known_things(text) else []
    is_unclear = names_own_limit(text) or any(isinstance(limit.value, TextLimit) for limit in limits)
    return [] if is_unclear else limits


def _are_known_things(text: str) -> bool:
    """Check whether a text lists things that the tables know, and says nothing else."""
    items = split_items(text)
    return bool(items) and not has_preposition(text) and all(map(is_known_thing, items))


def _is_trait(value: ProfileValue, clause: Clause) -> bool:
    """Check whether a phrase states a value of a person, unlike "vegan options" or "suspected nut allergy"."""
    if isinstance(value, Allergy):
        return is_known_thing(value.allergen)
    if isinstance(value, Diet | AccessNeed):
        return names_own_limit(clause.normalized) and not clause.has("or", "/")
    return True
