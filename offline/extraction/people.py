"""Tell the author from other people by their names."""

import re

from parley.profile.extraction import Author
from parley.text.locale import get_locale, join_patterns
from parley.text.words import load_given_names, split_words

_TITLES = frozenset({"mr", "mrs", "ms", "dr", "mum", "mom", "dad"})
_RELATIONS = join_patterns(get_locale("en").people)
_OTHER_PERSON = re.compile(rf"\b(?:he|she|his|her|their|guests?|{_RELATIONS}s?)\b", re.IGNORECASE)


def is_person_name(label: str) -> bool:
    """Check whether a label starts with a title or a common given name."""
    return any(word in _TITLES or word in load_given_names() for word in split_words(label)[:1])


def is_about_others(text: str) -> bool:
    """Check whether a text mentions another person: "his", "my son" or "Mia's"."""
    owners = (word for word in text.split() if word.endswith("'s"))
    return _OTHER_PERSON.search(text) is not None or any(map(is_person_name, owners))


def refers_to_author(label: str, author: Author) -> bool:
    """Check whether a label has one of the author's names, as "Ana Sousa" and "Ana's notes" do."""
    words = split_words(label.replace("'", " "))
    return any(words and set(split_words(name)) <= set(words) for name in author.names if split_words(name))
