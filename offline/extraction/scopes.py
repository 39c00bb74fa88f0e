"""Read where a limit on time, money or work holds: "on this project", "for choir rehearsals", "in general"."""

import re
from collections.abc import Callable, Iterator

from offline.extraction.clauses import Clause, make_clause, make_word_set, split_items
from offline.extraction.values import ExtractionContext, Finding
from offline.text.labels import find_categories
from offline.text.numerals import digitise_counts
from parley.profile.money import PriceLimit
from parley.profile.scope import Scope
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.text.words import collect_name_stems, split_words

_EVERYWHERE = re.compile(r"general|(?:all|any|every) (?:of )?(?:my )?projects?")
_THIS_PROJECT = re.compile(r"(?:this|the|our) project|this (?:team|group)")
_NOT_OCCASIONS = make_word_set("each max day week month year time moment future average reason record example project")
_MAX_PHRASE_TOKENS = 7
_MAX_CLAUSE_TOKENS = 25


def read_scoped_limits(
    clause: Clause, context: ExtractionContext, read: Callable[[Clause], list[Finding]]
) -> list[Finding]:
    """Read limits on time, money or work that name where they hold, as in "€20 for lunch" or "on this project".

    `read` gets the clause without that phrase. The result is empty if there is no such phrase or limit.
    """
    for preposition, name, rest in _list_phrases(clause):
        limits = read(rest)
        if not limits or not all(isinstance(limit.value, Availability | Capacity | PriceLimit) for limit in limits):
            continue

        if _EVERYWHERE.fullmatch(name.lower()):
            return [limit._replace(everywhere=True) for limit in limits]
        if project := _find_project(name, context):
            return [limit._replace(scope=Scope(project=project)) for limit in limits]

        values = [limit.value for limit in limits]
        is_absence = any(isinstance(value, Availability) and value.state == "unavailable" for value in values)
        if is_absence and not rest.has("can", "not"):  # "I am away on Friday for a wedding" gives a reason.
            continue
        if preposition in ("for", "on", "per") and (occasions := _list_occasions(name, context)):
            return [limit._replace(scope=Scope(occasion=occasion)) for limit in limits for occasion in occasions]
    return []


def _list_phrases(clause: Clause) -> Iterator[tuple[str, str, Clause]]:
    """Yield each preposition from the last, its possible objects (longest first), and the clause without both."""
    tokens = clause.tokens
    if len(tokens) > _MAX_CLAUSE_TOKENS or not clause.has("i", "me", "my", "we", "our"):
        return
    for start, token in reversed(list(enumerate(tokens))):
        if token.word in ("for", "on", "per", "in", "to", "across"):
            longest = 2 if token.word == "per" else _MAX_PHRASE_TOKENS
            for end in range(min(len(tokens), start + longest), start + 1, -1):
                rest = f"{clause.quote(tokens[:start])} {clause.quote(tokens[end:])}".strip(", ")
                yield token.word, clause.quote(tokens[start + 1 : end]), make_clause(rest)


def _find_project(name: str, context: ExtractionContext) -> str | None:
    """Return the ID of the one project that "this project" or a title refers to, or None."""
    if _THIS_PROJECT.fullmatch(name.lower()):
        return context.project
    stems = collect_name_stems(name) - {"project", "my", "our"}
    named = [id for id, title in context.titles.items() if collect_name_stems(title) - {"project"} == stems]
    return named[0] if len(named) == 1 else None


def _list_occasions(text: str, context: ExtractionContext) -> list[str]:
    """Return the names in "lunch or dinner". Numbers, units and times are no occasions, but meals are."""
    if not (names := split_items(text)):
        return []
    words = split_words(digitise_counts(text))
    if words[-1].removesuffix("s") in _NOT_OCCASIONS or any(word == "per" or word[0].isdigit() for word in words):
        return []
    if context.parse_times(text).intervals or (context.is_time(text) and "food" not in find_categories(text)):
        return []
    return [text] if len(names) == 1 and words[0] in ("a", "an", "the") else names
