"""Load the tables in `tables/` and follow their links. `tables/foods.txt` describes the format."""

import tomllib
from collections import defaultdict
from collections.abc import Iterable
from functools import cache, lru_cache
from pathlib import Path
from typing import NamedTuple

from parley.text.words import split_words

DATA_FOLDER = Path(__file__).parent / "tables"
INGREDIENT_SECTIONS = ("group", "ingredient")
FOOD_SECTIONS = (*INGREDIENT_SECTIONS, "dish", "eatery")

type Terms = frozenset[str]


class TermLink(NamedTuple):
    """What a term is or contains.

    A `default` is replaced by a main ingredient, as beef is in "bean burger".
    """

    target: str
    certain: bool
    default: bool


class TermContents(NamedTuple):
    """What something contains.

    Attributes:
        certain: The terms that it is or contains.
        possible: Those, and the terms that it may contain.
        unspecified: Groups whose member is not named, such as "nut" in a nut roast, and whether they are certain.
    """

    certain: Terms = frozenset()
    possible: Terms = frozenset()
    unspecified: frozenset[tuple[str, bool]] = frozenset()


class DietRule(NamedTuple):
    """A row of `[diets]` in `tables/words.toml`."""

    excludes: Terms
    labels: Terms = frozenset()
    doubts: Terms = frozenset()


class AccessibilityRule(NamedTuple):
    """A row of `[access]` in `tables/words.toml`."""

    feature: Terms
    barriers: Terms = frozenset()
    overcomes: Terms = frozenset()


class Tables:
    """All tables. A term is the first of its synonyms, as written there.

    Attributes:
        terms: The term for each normalised name.
        sections: The section in which each term first appears.
        kinds: The kind of each term that has one, such as "sweet".
        answers: The kinds of things that answer a question, by the words that ask for them.
        vague_subjects: The names of lists that do not say what is asked for.
        other_subjects: The normalised words by which a question asks for neither food nor a place.
        title_subjects: The words by which it asks for a title or a genre.
        occasions: The words after which an unknown name may well be a dish or a venue.
        roles: The role of each normalised function word: a key of `[words]`, or the name of the diet that it labels.
        servings: The neutral words that turn an ingredient into a dish, such as "bowl".
    """

    def __init__(self) -> None:
        self.terms: dict[str, str] = {}
        self.sections: dict[str, str] = {}
        self.kinds: dict[str, str] = {}
        self.links: dict[str, list[TermLink]] = defaultdict(list)
        for name in ("foods.txt", "things.txt"):
            self._read_terms(DATA_FOLDER / name)
        for links in self.links.values():
            links[:] = [link._replace(target=self.terms[normalise(link.target)]) for link in links]

        lists = tomllib.loads((DATA_FOLDER / "words.toml").read_text(encoding="utf-8"))
        self.diets = {name: DietRule(**_split_values(row)) for name, row in lists["diets"].items()}
        self.access = {name: AccessibilityRule(**_split_values(row)) for name, row in lists["access"].items()}

        self.topics: dict[str, set[str]] = {}
        for topic, row in _split_values(lists["topics"]).items():
            for word in row:
                self.topics.setdefault(normalise(word), set()).add(topic)

        self.answers = {_split(words): _split(kinds) for words, kinds in lists["answers"].items()}
        subjects = _split_values(lists["subjects"])
        self.vague_subjects = subjects["vague"]
        self.other_subjects = frozenset(map(normalise, subjects["other"]))
        self.title_subjects = subjects["titles"]
        self.occasions = subjects["occasions"]

        roles = _split_values(lists["words"]) | {name: diet.labels for name, diet in self.diets.items()}
        self.roles = {normalise(word): role for role, row in roles.items() for word in row}
        self.servings = frozenset(word for word, role in self.roles.items() if role == "serving")
        self.roles |= dict.fromkeys(self.servings, "neutral")

    def expand(self, term: str, absent: Terms = frozenset(), *, defaults: bool = True) -> TermContents:
        """Return what a term is or contains, by following its links in the tables.

        Args:
            term: A canonical name from the tables, such as "walnut".
            absent: Terms that are said to be absent. They and the terms that they cover are left out.
            defaults: Also follow the links to default ingredients.
        """
        reached: set[tuple[str, bool]] = set()
        unspecified: set[tuple[str, bool]] = set()
        pending = [(term, True, True)]
        while pending:
            current, certain, named = pending.pop()
            if absent and self.is_covered(current, absent):
                continue

            section = self.sections.get(current)
            if named and section == "group":
                unspecified.add((current, certain))
            if (current, certain) not in reached:
                reached.add((current, certain))
                links = (link for link in self.links.get(current, ()) if defaults or not link.default)
                names_targets = section not in INGREDIENT_SECTIONS
                pending += [(link.target, certain and link.certain, names_targets) for link in links]

        certain_terms = frozenset(name for name, certain in reached if certain)
        return TermContents(certain_terms, frozenset(name for name, _ in reached), frozenset(unspecified))

    def is_covered(self, term: str, absent: Terms) -> bool:
        """Whether a claim covers a term. "Nut-free" covers walnut, but "lactose-free" does not cover milk.

        Args:
            term: A canonical name from the tables, such as "walnut".
            absent: The terms that the claim says are absent.
        """
        if term in absent or self.sections.get(term) not in INGREDIENT_SECTIONS:
            return term in absent or (term == "lactose" and "milk" in absent)
        return any(self.sections[name] in INGREDIENT_SECTIONS for name in self.expand(term).certain & absent)

    def is_food(self, term: str) -> bool:
        """Whether a term is something to eat or drink, or a place that serves it."""
        return self.sections.get(term) in FOOD_SECTIONS or term in _FOOD_MARKERS

    def is_tracked(self, term: str) -> bool:
        """Whether the tables list this term wherever it occurs, so that its absence means something."""
        if self.sections.get(term) in INGREDIENT_SECTIONS:
            return "tracked" in self.expand(term).certain
        return any(link.target in ("tracked", "animal") for link in self.links.get(term, ()))

    def _read_terms(self, path: Path) -> None:
        """Add the terms of one table file, with their synonyms, sections, kinds and links."""
        section = ""
        kind = ""
        for line in path.read_text(encoding="utf-8").splitlines():
            if line.startswith("["):
                section, _, kind = line.strip("[]").partition(" ")
            elif line and not line.startswith("#"):
                names, targets = line.split(":")
                links = [TermLink(link.strip("(?)"), "?" not in link, "(" in link) for link in sorted(_split(targets))]
                for synonyms in (name.split("/") for name in names.split(", ")):
                    term = self.terms.get(normalise(synonyms[0]), synonyms[0])
                    self.terms.update((normalise(name), term) for name in synonyms)
                    self.sections.setdefault(term, section)
                    self.links[term] += links
                    if kind:
                        self.kinds[term] = kind


_FOOD_MARKERS = ("food", "drink", "spicy", "lactose", "caffeine", "sulphite", "alcohol")
_DISTINCT_PLURALS = ("sweets", "heights", "woods", "chips", "fries", "crisps")


@cache
def load_tables() -> Tables:
    """Return the shipped tables, which are read once."""
    return Tables()


def merge_contents(parts: Iterable[TermContents]) -> TermContents:
    """Combine the contents of several things."""
    return TermContents(*(frozenset().union(*column) for column in zip(*parts, strict=True)))


@lru_cache(maxsize=4096)
def normalise(text: str) -> str:
    """Reduce a text to lower-case words without accents or plural endings, as a key for the tables.

    A stemmer would also join "fishing" and "fish".
    """
    return " ".join(map(_drop_plural, split_words(text)))


def _drop_plural(word: str) -> str:
    """Reduce an English word to a form that its singular and plural share."""
    if len(word) < 4 or word.endswith("ss") or word in _DISTINCT_PLURALS:
        return word
    word = word.removesuffix("s")
    if word.endswith("ie") and len(word) > 3:
        return f"{word[:-2]}y"
    return word[:-1] if word.endswith(("che", "she", "sse", "xe", "toe", "goe")) else word


def _split(text: str) -> Terms:
    """Split a comma-separated list into a set of trimmed names."""
    return frozenset(filter(None, map(str.strip, text.split(","))))


def _split_values(row: dict[str, str]) -> dict[str, Terms]:
    """Split each comma-separated value of a table's row into a set of names."""
    return {key: _split(text) for key, text in row.items()}


def find_section(name: str) -> str | None:
    """Return the section that lists exactly this name, such as "ingredient" or "activity"."""
    return load_tables().sections.get(load_tables().terms.get(normalise(name), ""))
