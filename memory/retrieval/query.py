"""Query rewriting for vector search and keyword search.

Names dominate a sentence's embedding, and people write about themselves in the first person. Both lower recall unless
the question is rewritten.
"""

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache

from memory.retrieval.keyword_index import tokenize
from parley.text.words import SEARCH_STOP_WORDS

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
_VOCATIVE = re.compile(r",\s+[A-Z][a-z]+(?=\s*[.!?])|^(Hey|Hi|Thanks|Wow),? [A-Z][a-z]+")
_SEVERAL_SUBJECTS = re.compile(r"[A-Z]\w+(?:'s)?,? (?:and|or) [A-Z]|\bboth\b")
_AMBIGUOUS_NAMES = frozenset({"may", "mark"})


def find_names(text: str, names: Iterable[str]) -> list[str]:
    """Return the names that a text mentions, whole or in part, in order of their first mention."""
    lowered = text.lower()
    offsets: dict[str, int] = {}
    for name in names:
        may_occur = any(part in lowered for part in name.lower().split())  # cheaper than a pattern for each speaker
        if may_occur and (pattern := _compile_names((name,), _is_lower_case(text))):
            for match in pattern.finditer(text):
                if not _is_ordinary_word(match, text):
                    offsets.setdefault(name, match.start())
    return sorted(offsets, key=lambda name: (offsets[name], name))


def find_people(question: str, owner_names: Sequence[str], speakers: Iterable[str]) -> set[str]:
    """Return the names by which a question calls any of the speakers: "sam" if it has only that of Sam Ortiz.

    A part of a longer name does not count, so "Sam Ortiz" is not about all of the family.
    """
    words = {word.removesuffix("'s") for word in tokenize(question)}

    def keep_mentioned(name: str) -> str:
        return " ".join(word for word in tokenize(name) if word in words)

    own = set(map(keep_mentioned, owner_names))
    named = set(map(keep_mentioned, find_names(question, speakers)))
    return {name for name in named - own if not any(has_name(other, name) for other in (named | own) - {name})}


def has_name(text: str, name: str) -> bool:
    """Return whether a text has all the words of a name, in any order and letter case."""
    words = set(tokenize(name))
    return bool(words) and words.issubset(tokenize(text))


def find_subjects(question: str, owner_names: Sequence[str], speakers: Sequence[str]) -> set[str]:
    """Return whom a question is about: the first that it names, or all in "Ana and Bo". "I" and "you" come first."""
    named = find_names(question, [*owner_names, *speakers])
    if _FIRST_PERSON.search(to_first_person(question, ())):
        named = [*owner_names, *named]
    return set(named if _SEVERAL_SUBJECTS.search(question) else named[:1])


def strip_vocatives(message: str) -> str:
    """Remove names that only address someone: "Thanks, Mel!" becomes "Thanks!"."""
    return _VOCATIVE.sub(r"\1", message)


def to_first_person(text: str, owner_names: Sequence[str]) -> str:
    """Replace the owner's names and pronouns with "I" and "my". Other text is unchanged."""
    pattern = _compile_names(tuple(owner_names), _is_lower_case(text))
    changed = _strip_addressees(text, pattern) if pattern else text
    about_person = changed != text
    if pattern:
        replaced = pattern.sub(lambda match: _choose_pronoun(match, changed), changed)
        about_person = about_person or replaced != changed
        changed = replaced

    changed = _replace_words(changed, _SECOND_PERSON | (_THIRD_PERSON if about_person else {}))
    if changed == text:
        return text

    changed = _FINAL_I.sub("me", _replace_words(changed.replace("\u2019", "'"), _AGREEMENT))
    return changed[:1].upper() + changed[1:] if text[0].isupper() else changed


def strip_names(text: str, names: Sequence[str]) -> str:
    """Return a text for keyword search: without the names and their possessive endings, unless nothing is left."""
    pattern = _compile_names(tuple(names), _is_lower_case(text))
    if pattern is None:
        return text
    stripped = pattern.sub(lambda match: match[0] if _is_ordinary_word(match, text) else " ", text)
    return " ".join(stripped.split()).strip(" ,") or text


def _strip_addressees(text: str, pattern: re.Pattern[str]) -> str:
    """Remove matching names that only address someone: "Mel, are you free?", "Are you free, Mel?"."""
    after = rf"\s*,\s*(?:{pattern.pattern})(?=\s*[,.!?]|\s*$)"
    before = rf"^\s*(?:{pattern.pattern})\s*[,:]\s*"
    return re.sub(before, "", re.sub(after, "", text))


def _choose_pronoun(match: re.Match[str], text: str) -> str:
    """Return "my" or "I" for a matched name, or the match itself if it is an ordinary word."""
    if _is_ordinary_word(match, text):
        return match[0]
    return "my" if match["possessive"] else "I"


def _is_ordinary_word(match: re.Match[str], text: str) -> bool:
    """Whether a matched name is an ordinary word that starts a sentence, as in "Will you come?"."""
    opens = text[: match.start()].rstrip()[-1:] in ("", ".", "!", "?")
    return opens and match[0].lower() in SEARCH_STOP_WORDS | _AMBIGUOUS_NAMES


def _replace_words(text: str, replacements: dict[str, str]) -> str:
    """Replace whole words and phrases, ignoring case, the longest first."""
    pattern = rf"\b({'|'.join(sorted(replacements, key=len, reverse=True))})\b"
    return re.sub(pattern, lambda match: replacements.get(match[0].lower(), match[0]), text, flags=re.I)


def _is_lower_case(text: str) -> bool:
    return text == text.lower()


@lru_cache(maxsize=1024)
def _compile_names(names: tuple[str, ...], lower: bool) -> re.Pattern[str] | None:
    """Compile a pattern for the names and their parts, with any possessive ending. None if there are none.

    Case matters, because Will and May are words too. With `lower`, it matches the lower-case forms that are not stop
    words.
    """
    variants = {part for name in names for part in _list_variants(name) if part}
    if lower:
        variants = {part.lower() for part in variants} - SEARCH_STOP_WORDS
    if not variants:
        return None

    choices = "|".join(re.escape(part) for part in sorted(variants, key=lambda part: (-len(part), part)))
    return re.compile(rf"(?<!\w)(?:{choices})(?P<possessive>['\u2019]s|['\u2019](?=\s))?(?!\w)")


def _list_variants(name: str) -> Iterable[str]:
    """Yield the full name and its parts without particles (Ana de Souza: Ana, Souza)."""
    whole = name.strip()
    yield whole
    if whole == whole.lower():
        yield whole.title()

    for part in whole.split():
        is_particle = part == part.lower() and part != part.upper()
        if len(part) > 1 and not is_particle:
            yield part
