"""Find out from the tables whether a room is about food, and whether it is about a place or an activity."""

import re
from collections.abc import Iterable
from functools import lru_cache
from itertools import chain

from offline.text.labels import (
    MEALS,
    OUTINGS,
    TRIPS,
    categorise_terms,
    find_categories,
    find_list_categories,
    read_heading,
    read_label,
)
from offline.text.subjects import Subject, list_subjects
from offline.text.tables import load_tables, normalise
from parley.attributes import TOPICS, Topic
from parley.options import OptionList
from parley.rooms.question import RoomQuestion
from parley.text.words import normalise_text

_BEFORE_NOUN = re.compile(r"^.*?\b(?:which|what)(?: is| s| (?:kind|sort|type) of)? ")
_AFTER_NOUN = re.compile(
    r"\b(?:for|of|on|in|at|to|with|within|under|after|before|during|post|is|are|do|does|shall|should|will|would|can)\b"
)
_ASKED_VERB = re.compile(r"^ (?:what|who|which|which one) (?:\w+ we|to) (?!book)(\w+)")


def find_topics(question: RoomQuestion) -> tuple[Topic, ...]:
    """Return which of "food" and "place" a room is about, by its stored topics, question and options.

    A later option can add a topic, but never remove one.
    """
    if question.lists and all(_is_work(question, listed) for listed in question.lists):  # nobody eats or visits a task
        return ()
    if len(question.lists) == 1 and _asks_for_title(question.text):
        return question.topics

    found = {*question.topics, *_read_question(question.text)}
    for listed in question.lists:
        found |= _read_list(question, listed)
    if not found and any(_suggests_outing(name, question.text) for name in _list_unexplained_names(question)):
        return TOPICS

    things = [thing for listed in question.lists for thing in _list_things(question, listed)]
    if "food" in found and things and not any(map(_is_dish, things)):  # They may be restaurants.
        found.add("place")
    return tuple(topic for topic in TOPICS if topic in found)


def _list_unexplained_names(question: RoomQuestion) -> list[str]:
    """Return the options' short labels, unless their question or list asks for what nobody eats or visits."""
    if len(question.lists) == 1 and _asks_for_other_thing(question.text):
        return []

    lists = [listed for listed in question.lists if not _asks_for_other_thing(listed.name)]
    labels = [thing.label for listed in lists for thing in _list_things(question, listed)]
    return [label for label in labels if not read_label(label).is_prose]


def _suggests_outing(name: str, question: str) -> bool:
    """Return whether a name is probably a dish or a venue, by its form ("Luigi's") or by the occasion."""
    heading = normalise_text(read_heading(question))
    if find_categories(heading):  # "Birthday gift"
        return False
    if name.endswith(("'s", "\u2019s")):
        return True

    label = read_label(name)
    is_unknown = bool(label.unrecognised) and not label.terms and name.lower() not in ("yes", "no", "neither")
    return is_unknown and any(f" {occasion} " in heading for occasion in load_tables().occasions)


def _asks_for_other_thing(question: str) -> bool:
    """Return whether a question asks for something that nobody eats or visits, or for a person."""
    if _asks_for_title(question) or question.lower().startswith(("who should ", "who shall ", "who will ")):
        return True
    noun = _find_asked(question).rpartition(" ")[2]
    return normalise(noun) in load_tables().other_subjects


def _asks_for_title(question: str) -> bool:
    """Return whether a question asks for something like a song or a board game."""
    asked = f" {_find_asked(question)}"
    return any(asked.endswith(f" {subject}") for subject in load_tables().title_subjects)


@lru_cache(maxsize=4096)
def _find_asked(question: str) -> str:
    """Return the words that name what is asked for: "team logo" in "Which team logo is best?".

    In "What shall we watch?" that is the verb. "After the movie" and "Bowling or a movie?" name nothing.
    """
    heading = normalise_text(read_heading(question))
    if verb := _ASKED_VERB.match(heading):
        return verb[1]

    phrase = _AFTER_NOUN.split(_BEFORE_NOUN.sub("", heading))[0]
    return phrase.strip() if {"or", "and", "vs"}.isdisjoint(phrase.split()) else ""


def find_topics_by_list(question: RoomQuestion) -> dict[str, tuple[Topic, ...]]:
    """Return the topics of each list, by its name.

    Each has those of the room. But if a menu stands beside a choice of activity, each keeps only its own, and a
    choice of film has none.
    """
    topics = find_topics(question)
    own = {listed.name: _read_list(question, listed).intersection(topics) for listed in question.lists}

    found: dict[str, tuple[Topic, ...]] = {}
    for listed in question.lists:
        is_known = own[listed.name] or _asks_for_other_thing(listed.name)
        elsewhere = set(chain(*own.values())) - own[listed.name] if is_known else set()
        if "food" in own[listed.name] and not any(map(_is_dish, _list_things(question, listed))):
            elsewhere.discard("place")
        found[listed.name] = tuple(topic for topic in topics if topic not in elsewhere)
    return found


@lru_cache(maxsize=4096)
def _read_question(question: str) -> frozenset[Topic]:
    """Return the topics that the words of a question suggest.

    What follows "for" is only the occasion: "A name for the quiz team" does not ask for an activity.
    """
    heading = read_heading(question)
    asked, _, _ = heading.partition(" for ")
    topics = _select_topics(find_categories(heading)) | _read_name(asked)
    if read_label(heading).names_dish:
        topics.add("food")
    return frozenset(topics)


def _read_list(question: RoomQuestion, listed: OptionList) -> set[Topic]:
    """Return the topics that a list's name and options suggest. Tasks have none."""
    if _is_work(question, listed):
        return set()

    things = _list_things(question, listed)
    topics: set[Topic] = set(_read_question(listed.name)).union(*(_read_name(thing.text) for thing in things))

    # "Chicken Run" may be a film, but "Chicken Kiev" beside "Lobster Thermidor" is a dish.
    if any(map(_is_dish, things)) or sum(map(_mentions_food, things)) > 1:
        topics.add("food")

    asked = find_list_categories(listed.name, question.text)
    if asked & TRIPS and not asked & MEALS:  # Turkey is a destination here
        topics.discard("food")
    return topics


@lru_cache(maxsize=4096)
def _read_name(text: str) -> frozenset[Topic]:
    """Return the topics that a short label suggests. Prose suggests none.

    Only a term that ends a phrase says what something is: "Hyde Park" is a park, but "park fees" are not.
    """
    tables = load_tables()
    label = read_label(text)
    if label.is_prose:
        return frozenset()

    topics: set[Topic] = set()
    for part in label.parts:
        if part.phrase.doubtful:
            continue
        for term in part.phrase.terms[-1:]:
            # "Sage" and "mint" may well be colours, and say little about a meal if they are not.
            if tables.sections[term] != "ingredient" or tables.is_tracked(term):
                topics |= _select_topics(categorise_terms([term]))

    barriers = {term for rule in tables.access.values() for term in rule.barriers | rule.feature}
    if not label.unrecognised and "stairs" in label.contents.possible:  # "The Cellar"
        topics.add("place")
    for part in label.parts[1:]:  # details such as "upstairs" or "no lift"
        stated = part.contents.certain.union(*(tables.expand(term).certain for term in part.phrase.absent))
        if stated & barriers:
            topics.add("place")
    return frozenset(topics)


def _mentions_food(thing: Subject) -> bool:
    """Return whether an option's label has the name of a meat or a major allergen anywhere in it."""
    tables = load_tables()
    return any(tables.is_food(term) and tables.is_tracked(term) for term in read_label(thing.label).terms)


def _is_work(question: RoomQuestion, listed: OptionList) -> bool:
    """Return whether a list shares out tasks, or asks who does one."""
    return {subject.kind for subject in list_subjects(question, listed)} == {"tasks"}


def _list_things(question: RoomQuestion, listed: OptionList) -> list[Subject]:
    """Return what twins judge on a list, except tasks and mere times, which have no topic."""
    return [subject for subject in list_subjects(question, listed) if subject.kind == "choice"]


def _is_dish(thing: Subject) -> bool:
    """Return whether an option is something to eat, by its facts or its words."""
    return bool(thing.option.facts.dishes) or read_label(thing.text).names_dish or _read_name(thing.text) == {"food"}


def _select_topics(categories: Iterable[str]) -> set[Topic]:
    """Map categories to topics: meals to "food", and outings to "place"."""
    topics: set[Topic] = set()
    for category in categories:
        if category in MEALS:
            topics.add("food")
        elif category in OUTINGS:
            topics.add("place")
    return topics
