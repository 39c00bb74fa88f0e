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
    find_issue_categories,
    read_heading,
    read_label,
)
from offline.text.tables import load_tables, normalise
from parley.attributes import TOPICS, Topic
from parley.issues import Issue
from parley.issues.yes_no import YesNoIssue
from parley.options import Candidate
from parley.rooms.question import RoomQuestion
from parley.text.words import normalise_text

_BEFORE_NOUN = re.compile(r"^.*?\b(?:which|what)(?: is| s| (?:kind|sort|type) of)? ")
_AFTER_NOUN = re.compile(
    r"\b(?:for|of|on|in|at|to|with|within|under|after|before|during|post|is|are|do|does|shall|should|will|would|can)\b"
)
_ASKED_VERB = re.compile(r"^ (?:what|who|which|which one) (?:\w+ we|to) (?!book)(\w+)")


def find_topics(question: RoomQuestion) -> tuple[Topic, ...]:
    """Return which of "food" and "place" a room is about, by its stored topics, question and options.

    Topics that its opener gave are final. Otherwise a later option can add a topic, but never remove one.
    """
    if question.has_fixed_topics:
        return question.topics
    if not question.shared_issues:  # nobody eats or visits a task
        return ()
    if len(question.issues) == 1 and _asks_for_title(question.text):
        return question.topics

    found = {*question.topics, *_read_question(question.text)}
    for issue in question.issues:
        found |= _read_issue(issue, question.text)
    if not found and any(_suggests_outing(name, question.text) for name in _list_unexplained_names(question)):
        return TOPICS
    if "food" in found and _may_be_restaurants(question):
        found.add("place")
    return tuple(topic for topic in TOPICS if topic in found)


def may_have_topic(question: RoomQuestion) -> bool:
    """Return whether a room may be about food or a place, which the tables can show but not rule out.

    "Luigi's" may be a restaurant, and "bobotie" a dish. So a choice between names counts, unless the question says
    that they are something else, as "Which logo?" does. A yes-or-no question counts if it has a proper name.
    """
    if find_topics(question):
        return True
    if all(isinstance(issue, YesNoIssue) for issue in question.issues) and question.text[1:].islower():
        return False
    return not question.has_fixed_topics and bool(_list_unexplained_names(question))


def _list_unexplained_names(question: RoomQuestion) -> list[str]:
    """Return the options' short labels, unless their question or category is one that nobody eats or visits."""
    if len(question.issues) == 1 and _asks_for_other_thing(question.text):
        return []

    labels: list[str] = []
    for issue in question.issues:
        if not _asks_for_other_thing(issue.name):
            labels += [option.label for option in _list_options(issue) if option.attributes.categories != ("other",)]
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


def find_topics_by_issue(question: RoomQuestion) -> dict[str, tuple[Topic, ...]]:
    """Return the topics of each issue, by its name.

    Each has those of the room. But if a menu stands beside a choice of activity, each keeps only its own, and a
    choice of film has none.
    """
    topics = find_topics(question)
    own = {issue.name: _read_issue(issue, question.text).intersection(topics) for issue in question.issues}

    found: dict[str, tuple[Topic, ...]] = {}
    for issue in question.issues:
        is_known = own[issue.name] or _asks_for_other_thing(issue.name)
        elsewhere = set(chain(*own.values())) - own[issue.name] if is_known else set()
        if "food" in own[issue.name] and not any(map(_is_dish, _list_options(issue))):
            elsewhere.discard("place")
        found[issue.name] = tuple(topic for topic in topics if topic not in elsewhere)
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


def _read_issue(issue: Issue, question: str) -> set[Topic]:
    """Return the topics that an issue's name and candidates suggest. A task has none."""
    if issue.subject_kind == "task":
        return set()

    topics: set[Topic] = set(_read_question(issue.name))
    for option in _list_options(issue):
        attributes = option.attributes
        topics |= _select_topics(attributes.categories) | _read_name(option.description)
        if attributes.diets or _is_dish(option):
            topics.add("food")
        if attributes.access:
            topics.add("place")

    # "Chicken Run" may be a film, but "Chicken Kiev" beside "Lobster Thermidor" is a dish.
    if sum(map(_mentions_food, _list_options(issue))) > 1:
        topics.add("food")

    asked = find_issue_categories(issue.name, question)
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


def _mentions_food(option: Candidate) -> bool:
    """Return whether an option's label has the name of a meat or a major allergen anywhere in it."""
    tables = load_tables()
    return any(tables.is_food(term) and tables.is_tracked(term) for term in read_label(option.label).terms)


def _may_be_restaurants(question: RoomQuestion) -> bool:
    """Whether there are options, and none of them is known to be something to eat."""
    options = list(chain(*map(_list_options, question.issues)))
    return bool(options) and not any(map(_is_dish, options))


def _list_options(issue: Issue) -> list[Candidate]:
    """Return what twins judge in an issue, except tasks and mere times, which have no topic."""
    if issue.subject_kind == "task":
        return []
    return [subject for subject in issue.list_subjects() if not subject.is_only_a_time(issue.subject_kind)]


def _is_dish(option: Candidate) -> bool:
    """Return whether an option is something to eat, by its categories or its words."""
    text = ", ".join((option.description, *option.attributes.contains))
    is_stated = _select_topics(option.attributes.categories) == {"food"}
    return is_stated or read_label(text).names_dish or _read_name(text) == {"food"}


def _select_topics(categories: Iterable[str]) -> set[Topic]:
    """Map categories to topics: meals to "food", and outings to "place"."""
    topics: set[Topic] = set()
    for category in categories:
        if category in MEALS:
            topics.add("food")
        elif category in OUTINGS:
            topics.add("place")
    return topics
