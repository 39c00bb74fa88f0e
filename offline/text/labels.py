"""Look up what an option's text names, claims and denies in the tables."""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from offline.text.foods import names_foreign_food
from offline.text.tables import INGREDIENT_SECTIONS, TermContents, Terms, load_tables, merge_contents, normalise
from parley.text.words import STOP_WORDS, split_words

MEALS = frozenset({"food", "drink"})
TRIPS = frozenset({"travel", "lodging"})
OUTINGS = TRIPS | {"activity", "place"}

MAX_TERM_WORDS = 4
"""Words in the longest name of the tables."""

MAX_UNRECOGNISED_WORDS = 4
"""With more, a text is prose that the tables cannot follow, and its claims about the whole option do not count."""

_PUNCTUATION = re.compile(r"[,;.!()\[\]/|·+\n]|:(?! ?no(?:ne)?\s*(?:$|[,;.)]))|\s[-\u2013\u2014]\s")
_NON_FOOD_HEADS = ("activity", "place", "travel", "lodging", "item")


class LabelToken(NamedTuple):
    """A term, or a normalised word. `role` is `term`, `unrecognised`, `free`, or one of `Tables.roles`."""

    role: str
    text: str


@dataclass
class Phrase:
    """The words between two separators, such as "gluten-free pizza".

    Attributes:
        terms: The things that it names.
        unrecognised: Its other content words.
        absent: What it claims to be without.
        diets: The diets that it claims to suit.
        denied: The diets that it says it does not suit.
        admitted: What it says it is not free from.
        doubtful: It is hedged, or ends in words that are not recognised and may reverse it.
    """

    terms: list[str] = field(default_factory=list)
    unrecognised: list[str] = field(default_factory=list)
    absent: set[str] = field(default_factory=set)
    diets: set[str] = field(default_factory=set)
    denied: set[str] = field(default_factory=set)
    admitted: set[str] = field(default_factory=set)
    doubtful: bool = False


class LabelPart(NamedTuple):
    """A phrase with its contents, and the claims that apply to it.

    A `figurative` food is part of another name.
    """

    phrase: Phrase
    contents: TermContents
    absent: Terms
    diets: Terms
    figurative: bool


class ParsedLabel(NamedTuple):
    """An option's text as the tables understand it."""

    parts: tuple[LabelPart, ...]
    contents: TermContents
    terms: Terms
    unrecognised: tuple[str, ...]

    @property
    def is_prose(self) -> bool:
        """Whether it has too many unknown words for the tables to follow."""
        return len(self.unrecognised) > MAX_UNRECOGNISED_WORDS

    @property
    def names_dish(self) -> bool:
        """Whether it mentions a dish from the tables, and not only an ingredient, or any food in another language."""
        has_dish = any(load_tables().sections[term] == "dish" for term in self.terms)
        return has_dish or names_foreign_food(" ".join(self.unrecognised))


@lru_cache(maxsize=4096)
def read_label(text: str) -> ParsedLabel:
    """Parse an option's text into what it names, contains and is free from.

    A claim applies to its own phrase ("vegan cheese"). A claim that stands alone ("Pizza, gluten-free") applies to
    every dish, but never to an ingredient that the text names ("Walnut cake, nut-free option").
    """
    spelled = "".join(map(_spell_symbol, text))
    clauses = [list(map(_read_phrase, _split_phrases(clause))) for clause in _split_clauses(spelled)]
    phrases = [phrase for clause in clauses for phrase in clause]
    unrecognised = tuple(word for phrase in phrases for word in phrase.unrecognised)

    appended = sum(len(phrase.unrecognised) for clause in clauses[1:] for phrase in clause)
    is_clear = appended < 2 and len(unrecognised) <= MAX_UNRECOGNISED_WORDS
    general = [phrase for clause in clauses for phrase in _find_general_claims(clause)] if is_clear else []
    absent = frozenset(term for phrase in general for term in phrase.absent)
    diets = frozenset(diet for phrase in general for diet in phrase.diets)

    parts = tuple(_expand_phrase(phrase, absent, diets) for phrase in phrases)
    terms = frozenset(term for phrase in phrases for term in phrase.terms)
    contents = merge_contents(part.contents for part in parts)
    return ParsedLabel(parts, contents, terms, unrecognised)


@lru_cache(maxsize=4096)
def find_categories(text: str) -> Terms:
    """Return the categories that the general words of a list's name or a question point to."""
    keys = normalise(text).split()
    topics = load_tables().topics
    return frozenset(topic for key in (*keys, *map(" ".join, pairwise(keys))) for topic in topics.get(key, ()))


def find_list_categories(name: str, question: str) -> Terms:
    """Return the categories that a list asks for. Its question tells if its name says nothing, or only "where"."""
    named = find_categories(name)
    asked = find_categories(read_heading(question))
    return named | asked if named <= {"place"} else named


def categorise_terms(terms: Iterable[str]) -> Terms:
    """Return the categories, such as "food" or "place", of the things that the terms name.

    Args:
        terms: Canonical names from the word tables in `offline.text.tables`, such as "walnut".
    """
    tables = load_tables()
    categories: set[str] = set()
    for term in terms:
        section = tables.sections[term]
        if section == "eatery":
            categories |= {"food", "place"}
        elif tables.is_food(term):
            categories.add("drink" if "drink" in tables.expand(term).certain else "food")
        elif section != "marker":
            categories.add(section)
    return frozenset(categories)


def read_heading(question: str) -> str:
    """Return a question up to its first "?" or ":", after which it may list options."""
    return question.partition("?")[0].partition(":")[0]


def _split_clauses(text: str) -> list[str]:
    """Split a label at its punctuation, in lower case and with "&" and "?" spelled out."""
    plain = text.casefold().replace("meatless", "meat-free").replace("&", " and ").replace("?", " maybe, ")
    return _PUNCTUATION.split(plain)


def _spell_symbol(character: str) -> str:
    """Replace a pictograph with its Unicode name, such as "peanuts", as a clause of its own."""
    is_pictograph = character >= "\u2600" and unicodedata.category(character) in ("So", "Cn")
    return f", {unicodedata.name(character, 'symbol').lower()}, " if is_pictograph else character


def _split_phrases(clause: str) -> Iterator[list[LabelToken]]:
    """Yield the tokens between a clause's separators. A leading negation carries over "or": "no nuts or eggs"."""
    phrase: list[LabelToken] = []
    for token in _tokenise(clause):
        negated = bool(phrase) and phrase[0].role == "negation"
        if token.role != "separator":
            phrase.append(token)
        elif phrase and not (negated and len(phrase) == 1):
            yield phrase
            phrase = phrase[:1] if negated and token.text == "or" else []
    if phrase:
        yield phrase


def _find_general_claims(clause: Sequence[Phrase]) -> Iterator[Phrase]:
    """Yield the phrases, such as "gluten-free", that name no thing of their own and so apply to the whole option.

    A diet after a dish in the same clause is left out: "on a vegan base" does not make the dish vegan.
    """
    sections = load_tables().sections
    follows_thing = False
    for phrase in clause:
        if phrase.unrecognised or any(sections[term] not in ("eatery", "marker") for term in phrase.terms):
            follows_thing |= any(sections[term] == "dish" for term in phrase.terms)
        elif not (phrase.diets and follows_thing):
            yield phrase


def _tokenise(clause: str) -> Iterator[LabelToken]:
    """Yield the longest known names from left to right. Numbers and neutral words are left out."""
    tables = load_tables()
    written = split_words(clause)
    keys = normalise(clause).split()

    position = 0
    while position < len(keys):
        names = (" ".join(keys[position : position + size]) for size in range(MAX_TERM_WORDS, 0, -1))
        name = next((key for key in names if key in tables.terms or key in tables.roles), keys[position])
        if name in tables.terms:
            yield LabelToken("term", tables.terms[name])
        elif name == "free":
            yield LabelToken("free", name)
        elif name in tables.roles:
            if tables.roles[name] != "neutral":
                yield LabelToken(tables.roles[name], name)
        elif written[position] not in STOP_WORDS and not (name[0].isdigit() and len(name) < 8):
            yield LabelToken("unrecognised", name)
        position += name.count(" ") + 1


def _read_phrase(tokens: Sequence[LabelToken]) -> Phrase:
    """Sort a phrase's tokens into the things that it names, and what it claims or denies about diets and contents."""
    tables = load_tables()
    roles = [token.role for token in tokens]
    phrase = Phrase(doubtful="hedge" in roles or roles[-1:] == ["unrecognised"])
    failed = "failure" in roles or roles[-1:] == ["negation"]

    for index, (role, text) in enumerate(tokens):
        negated = failed or "negation" in roles[:index]
        if role in tables.diets:
            diets = phrase.denied if negated else phrase.diets
            diets.add(role)
        elif role not in ("term", "unrecognised"):
            continue
        elif roles[index + 1 : index + 2] == ["free"]:
            claims = phrase.admitted if negated else phrase.absent
            claims.add(text)
        elif roles[:index][-1:] == ["negation"] or (role == "term" and failed and not tables.is_food(text)):
            claims = phrase.admitted if roles.count("negation") > 1 and tables.is_food(text) else phrase.absent
            claims.add(text)
        else:
            words = phrase.terms if role == "term" else phrase.unrecognised
            words.append(text)
            phrase.doubtful |= negated

    if "hedge" in roles or len(phrase.unrecognised) > 2:
        phrase.absent = {term for term in phrase.absent if not tables.is_food(term)}
        phrase.diets.clear()
    phrase.absent.update(*(tables.diets[diet].excludes for diet in phrase.diets))
    return phrase


def _expand_phrase(phrase: Phrase, general_absent: Terms, general_diets: Terms) -> LabelPart:
    """Look up what a phrase's things contain, given its own claims and those about the whole label."""
    tables = load_tables()
    absent = general_absent | phrase.absent
    contents = [tables.expand(term) for term in phrase.admitted]
    preceding: set[str] = set()

    for term in phrase.terms:
        is_dish = tables.sections[term] in ("dish", "eatery")
        # "Vegan chicken" is an imitation, but "nut-free walnuts" are still walnuts.
        imitation = bool(phrase.diets) or term in ("cheese", "butter", "cream", "yogurt")
        claims = frozenset(name for name in phrase.absent if imitation or tables.sections.get(name) == "marker")
        found = _expand_dish(term, absent, preceding) if is_dish else tables.expand(term, claims)
        if phrase.diets & {"vegan", "vegetarian"} and found.certain != tables.expand(term).certain:
            found = found._replace(possible=found.possible | {"anything"})  # substitutes are often nuts, soy or wheat

        contents.append(found)
        preceding |= {link.target for link in tables.links[term] if link.certain} if is_dish else found.certain
        if term == "vegetable":
            preceding.add("main ingredient")

    if _is_unlisted_recipe(phrase):
        contents.append(tables.expand("anything"))
    return LabelPart(phrase, merge_contents(contents), absent, general_diets | phrase.diets, _is_figurative(phrase))


def _expand_dish(term: str, absent: Terms, preceding: set[str]) -> TermContents:
    """Return what a dish contains, less the `absent` terms and the usual ingredients that `preceding` ones replace.

    For example, a "bean burger" has no beef.
    """
    tables = load_tables()
    usual = tables.expand(term, absent, defaults="main ingredient" not in preceding)
    replaced = absent | {"wheat"} if "flour substitute" in preceding else absent
    certain_terms = tables.expand(term, replaced, defaults=not preceding & {"main ingredient", "vegetable"}).certain
    unspecified = frozenset((group, certain and group in certain_terms) for group, certain in usual.unspecified)
    return TermContents(certain_terms, usual.possible, unspecified)


def _is_unlisted_recipe(phrase: Phrase) -> bool:
    """Whether known words form the name of a dish that the tables lack, such as "garlic mushrooms" or "banana boat".

    The last word says what a compound is, so "mushroom risotto" is a listed dish.
    """
    tables = load_tables()
    has_ingredient = any(tables.sections[term] in INGREDIENT_SECTIONS for term in phrase.terms)
    return has_ingredient and len(phrase.terms) > 1 and tables.sections[phrase.terms[-1]] != "dish"


def _is_figurative(phrase: Phrase) -> bool:
    """Whether a lone ingredient or drink only modifies something that is not food, as in "Walnut Creek hike"."""
    tables = load_tables()
    foods = [term for term in phrase.terms if tables.is_food(term)]
    if len(foods) != 1 or tables.sections[phrase.terms[-1]] not in _NON_FOOD_HEADS:
        return False
    return tables.sections[foods[0]] in INGREDIENT_SECTIONS or "drink" in tables.expand(foods[0]).certain
