"""Compare the names of a file's authors with a person's."""

import re
import unicodedata
from collections.abc import Iterable, Sequence, Set
from functools import lru_cache

from ingestion.parsers.chats.messages import SELF_LABELS, split_author
from parley.extraction import Author
from parley.text.words import split_words

_INVISIBLE = re.compile(r"[\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]")
_PRONOUNS = re.compile(r" [(\[]\w+(?:/\w+)+[)\]]$")
_AFFILIATION = re.compile(r"(?: ?[(\[|]| [-\u2013\u2014@] ).*")
_GENERATED_LABEL = re.compile(
    r"[^\W\d]+[ _#-]+(?:\d{1,3}|[A-Z])|[A-Z]{1,3}\d*|\d{1,3}"  # "Speaker 1", "Sprecher B", initials
    r"|(?i:.*\b(?:iphone|ipad|android|galaxy|samsung|pixel|user|speaker|participant|unknown|deleted|room)(?![a-z]).*"
    r"|guest|host|anonymous|moderator|interviewe[er]|you|them)"
)
"""What meeting and transcription programs call somebody whose name they do not know."""


def match_full_name(authors: Set[str], person: Author) -> frozenset[str]:
    """Return the authors with the person's name or an alias. Of several accounts, only one named by its handle."""
    names = (person.name, *person.aliases)
    matches = match_authors(authors, names)
    handles = {author: split_author(author)[1] for author in matches if split_author(author)[1:]}
    if len(set(handles.values())) > 1:
        return frozenset(author for author, handle in handles.items() if match_authors([handle], names))
    with_pronouns = {author for author in authors if _PRONOUNS.search(author)}
    return matches | {author for author in with_pronouns if match_authors([_PRONOUNS.sub("", author)], names)}


def match_short_name(authors: Set[str], person: Author, others: Iterable[str]) -> frozenset[str]:
    """Return the spellings of the one author who is called "Ana", "Ana S." or "Sousa, Ana (Quay)" for Ana Sousa.

    The result is empty if several are, or if the name also fits another author or one of the names in `others`.
    """
    for forms in (_list_name_forms(person.name, person.names), set(map(_simplify, person.names))):
        matches = frozenset(author for author in authors if forms.intersection(map(_simplify, split_author(author))))
        if not matches:
            continue
        taken: set[str] = set()
        for rival in map(_simplify, (*(authors - matches), *others)):
            given = rival.split()[:1]
            taken.update(given, _list_name_forms(rival, given))
        is_one_person = len({_exact_name_key(_PRONOUNS.sub("", author)) for author in matches}) == 1
        return matches if is_one_person and taken.isdisjoint(map(_simplify, matches)) else frozenset()
    return frozenset()


def is_other_full_name(author: str, person: Author) -> bool:
    """Return whether a name has several words, none of which is in any of the person's names."""
    return len(split_words(author)) > 1 and not _shares_word(author, person)


def is_label(author: str, person: Author) -> bool:
    """Return whether a name holds for one file only, like "Speaker 1", "iPhone" or "Ana (@row 2)"."""
    name = split_author(author)[-1]
    is_generated = _GENERATED_LABEL.fullmatch(name) or name.casefold() in SELF_LABELS
    return bool(is_generated) and not _shares_word(name, person)


def _shares_word(author: str, person: Author) -> bool:
    return not set(split_words(author)).isdisjoint(split_words(" ".join(person.names)))


def _list_name_forms(full_name: str, given_names: Iterable[str]) -> set[str]:
    """List simplified address book forms of a name, such as "pip tranter" and "tranter philippa"."""
    *given, surname = full_name.split() or [""]
    if not given:
        return set()
    forms = ("{0} {1}", "{1} {0}", "{0} {1[0]}", "Dr {0} {1}")
    return {_simplify(full_name), *(_simplify(form.format(name, surname)) for name in given_names for form in forms)}


def _simplify(name: str) -> str:
    """Reduce a name to its words, without accents or an affiliation."""
    letters = unicodedata.normalize("NFKD", _AFFILIATION.sub("", normalize_name(name)))
    words = re.findall(r"[^\W_]+", "".join(char for char in letters if not unicodedata.combining(char)))
    return " ".join(words) or name


def match_authors(authors: Iterable[str], names: Sequence[str]) -> frozenset[str]:
    """Match authors by name. If both "Ana" and "~Ana" match, keep only the exact spelling."""
    keys = {author: set(map(_exact_name_key, split_author(author))) for author in authors}
    exact = set(map(_exact_name_key, names)) & {key for each in keys.values() for key in each}
    wanted, taken, matches = set(map(normalize_name, names)), {name for _, name in exact}, set[str]()
    for author, own in keys.items():
        spellings = {name for _, name in own}
        if own & exact or (spellings & wanted and not spellings & taken):
            matches.add(author)
    return frozenset(matches)


def _exact_name_key(name: str) -> tuple[bool, str]:
    """Return whether a name has WhatsApp's "~" for non-contacts, and its normalised form."""
    bare = _INVISIBLE.sub("", unicodedata.normalize("NFKC", name)).strip()
    return bare.startswith("~"), normalize_name(name)


@lru_cache(maxsize=4096)  # a chat has few names and many messages
def normalize_name(name: str) -> str:
    """Case-fold and remove invisible characters, emoji, "~", "@" and phone number formatting."""
    bare = _INVISIBLE.sub("", unicodedata.normalize("NFKC", name)).casefold().strip(" ~@")
    bare = "".join(char for char in bare if unicodedata.category(char) not in ("So", "Sk", "Cs"))
    digits = re.sub(r"[\s()/.-]", "", bare)
    return digits if re.fullmatch(r"\+?\d{6,15}", digits) else " ".join(bare.split())
