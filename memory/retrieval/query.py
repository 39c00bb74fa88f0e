"""Query rewriting for vector search and keyword search.

Names dominate a sentence's embedding, and people write about themselves in the first person. Both lower recall unless
the question is rewritten.
"""

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache

from parley.records import Value
from parley.text.stop_words import STOP_WORDS

_SECOND_PERSON = {"you": "I", "your": "my", "yours": "mine", "yourself": "myself"}
_THIRD_PERSON = {
    "she": "I",
    "he": "I",
    "her": "my",
    "his": "my",
    "hers": "mine",
    "him": "me",
    "herself": "myself",
    "himself": "myself",
}
_AGREEMENT = {
    "are i": "am I",
    "is i": "am I",
    "i are": "I am",
    "i is": "I am",
    "were i": "was I",
    "i were": "I was",
    "does i": "do I",
    "doesn't i": "don't I",
    "has i": "have I",
    "i has": "I have",
    "i're": "I'm",
} | {f"{word} i": f"{word} me" for word in ("about", "at", "by", "for", "from", "of", "on", "to", "with", "without")}
_FINAL_I = re.compile(r"(?<!n't )\bI(?=[?.!]|$)")
_FIRST_PERSON = re.compile(r"\b(?:I|me|my|mine|myself)\b")
_VOCATIVE = re.compile(r",\s+[A-Z][a-z]+(?=\s*[.!?])|(?:(?<=^Hey)|(?<=^Hi)|(?<=^Thanks)|(?<=^Wow)),? [A-Z][a-z]+")
_SEVERAL_SUBJECTS = re.compile(r"[A-Z]\w+(?:'s)?,? (?:and|or) [A-Z]|\bboth\b")
_AMBIGUOUS_NAMES = frozenset({"may", "mark"})
_ASKS_WHEN = re.compile(
    r"\b(when|what (?:time|date|day|month|year|week)|how long|since when|which (?:day|month|year))\b", re.I
)


class RewrittenQuery(Value):
    """A question in the forms that search needs.

    Attributes:
        text: The original question.
        dense: The question in the first person, for vector search.
        keywords: The question without names, for keyword search.
        about_self: Whether it is about the owner of the memories.
        asks_when: Whether it asks for a time.
        about: The other chat participants that it is about.
        named: All other chat participants that it names.
    """

    text: str
    dense: str
    keywords: str
    about_self: bool
    asks_when: bool
    about: tuple[str, ...] = ()
    named: tuple[str, ...] = ()


def rewrite_query(text: str, owner_names: Sequence[str], others: Sequence[str] = ()) -> RewrittenQuery:
    """Rewrite a question from the viewpoint of the owner of the memories.

    For Melanie, "When did Melanie run?" and "When did you run?" both become "When did I run?".

    Args:
        text: The question.
        owner_names: The owner's name and aliases.
        others: Further names to remove from the keywords.
    """
    dense = to_first_person(text, owner_names)
    return RewrittenQuery(
        text=text,
        dense=dense,
        keywords=strip_names(text, [*owner_names, *others]) or text,
        about_self=_FIRST_PERSON.search(dense) is not None,
        asks_when=_ASKS_WHEN.search(text) is not None,
    )


def rewrite_for_speakers(text: str, owner_names: Sequence[str], speakers: Sequence[str]) -> RewrittenQuery:
    """Rewrite a question from the viewpoint of the first chat participant that it names.

    A question that contains "I" or "you" keeps the owner's viewpoint, as in `rewrite_query`.
    """
    lowered = text.lower()
    offsets = {
        name: hit.start()
        for name in (*owner_names, *speakers)
        if any(part in lowered for part in name.lower().split())
        and (pattern := _compile_names((name,), _is_lower_case(text)))
        if (hit := pattern.search(text)) and not _is_ordinary_word(hit, text)
    }
    named = tuple(name for name in offsets if name not in owner_names)
    question = rewrite_query(text, owner_names, named)
    if not named:
        return question
    first = (
        ()
        if _FIRST_PERSON.search(to_first_person(text, ()))
        else tuple(name for name in named if offsets[name] == min(offsets.values()))
    )
    together = _SEVERAL_SUBJECTS.search(text) is not None
    return question.replace(
        dense=strip_names(to_first_person(text, first or owner_names), [*owner_names, *named]) or text,
        about_self=question.about_self and (together or not first),
        about=named if together else first,
        named=named,
    )


def refers_to(text: str, names: Sequence[str]) -> bool:
    """Return whether the text talks about one of these people, rather than only addressing them."""
    pattern = _compile_names(tuple(names), False)
    if pattern is None or not pattern.search(text):
        return False
    stripped = _strip_addressees(strip_vocatives(text), pattern)
    return any(
        re.search(r"(?:^|[.!?] |\b[a-z]+ )$", stripped[: hit.start()])
        and not stripped.startswith((",", "!"), hit.end())
        for hit in pattern.finditer(stripped)
    )


def strip_vocatives(message: str) -> str:
    """Remove names that only address someone: "Thanks, Mel!" becomes "Thanks!"."""
    return _VOCATIVE.sub("", message)


def to_first_person(text: str, owner_names: Sequence[str]) -> str:
    """Replace the owner's names and pronouns with "I" and "my". Other text is unchanged."""
    pattern = _compile_names(tuple(owner_names), _is_lower_case(text))
    changed = _strip_addressees(text, pattern) if pattern else text
    about_person = changed != text
    if pattern:
        replaced = pattern.sub(lambda match: _choose_pronoun(match, changed), changed)
        about_person, changed = about_person or replaced != changed, replaced
    changed = _replace_words(changed, _SECOND_PERSON | (_THIRD_PERSON if about_person else {}))
    if changed == text:
        return text
    changed = _FINAL_I.sub("me", _replace_words(changed.replace("\u2019", "'"), _AGREEMENT))
    return changed[:1].upper() + changed[1:] if text[0].isupper() else changed


def strip_names(text: str, names: Sequence[str]) -> str:
    """Remove the names from the text, with their possessive endings and vocative commas."""
    pattern = _compile_names(tuple(names), _is_lower_case(text))
    if pattern is None:
        return text
    stripped = _strip_addressees(text, pattern)
    stripped = pattern.sub(lambda match: match[0] if _is_ordinary_word(match, stripped) else " ", stripped)
    return re.sub(r"\s+([,.!?;:])", r"\1", " ".join(stripped.split())).strip(" ,")


def _strip_addressees(text: str, pattern: re.Pattern[str]) -> str:
    """Remove matching names that only address someone: "Mel, are you free?", "Are you free, Mel?"."""
    after = rf"\s*,\s*(?:{pattern.pattern})(?=\s*[,.!?]|\s*$)"
    before = rf"^\s*(?:{pattern.pattern})\s*[,:]\s*"
    return re.sub(before, "", re.sub(after, "", text))


def _choose_pronoun(match: re.Match[str], text: str) -> str:
    if _is_ordinary_word(match, text):
        return match[0]
    return "my" if match["possessive"] else "I"


def _is_ordinary_word(match: re.Match[str], text: str) -> bool:
    """Whether a matched name is an ordinary word that starts a sentence, as in "Will you come?"."""
    opens = text[: match.start()].rstrip()[-1:] in ("", ".", "!", "?")
    return opens and match[0].lower() in STOP_WORDS | _AMBIGUOUS_NAMES


def _replace_words(text: str, replacements: dict[str, str]) -> str:
    pattern = rf"\b({'|'.join(sorted(replacements, key=len, reverse=True))})\b"
    return re.sub(pattern, lambda match: replacements.get(match[0].lower(), match[0]), text, flags=re.I)


def _is_lower_case(text: str) -> bool:
    return text == text.lower()


@lru_cache(maxsize=1024)
def _compile_names(names: tuple[str, ...], lower: bool) -> re.Pattern[str] | None:
    """Compile a pattern for the names. Case matters unless `lower`, because Will and May are words too."""
    variants = {part for name in names for part in _list_variants(name) if part}
    if lower:
        variants = {part.lower() for part in variants} - STOP_WORDS
    if not variants:
        return None
    choices = "|".join(re.escape(part) for part in sorted(variants, key=lambda part: (-len(part), part)))
    return re.compile(rf"(?<!\w)(?:{choices})(?P<possessive>['\u2019]s|['\u2019](?=\s))?(?!\w)")


def _list_variants(name: str) -> Iterable[str]:
    """Yield the full name and its parts without particles (Ana de Souza: Ana, Souza)."""
    whole = name.strip()
    yield from (whole, whole.title()) if whole == whole.lower() else (whole,)
    yield from (part for part in whole.split() if len(part) > 1 and (part != part.lower() or part == part.upper()))
