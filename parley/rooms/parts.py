"""Split a resolution into the lines that its adoption adds to the plan. Its card shows the very same parts."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from parley.options import Facts, Option, join_facts, split_lines
from parley.text.points import Point, read_points


class Part(NamedTuple):
    """One line: a `point` with the `facts` that it states or, without a point, one fact on its own."""

    point: Point | None
    facts: Facts
    is_for_occasion: bool


def split_resolution(resolution: Option, *, by_mediator: bool) -> list[Part]:
    """Return a part for each point of a resolution, and then one for each fact that no point can keep.

    Finishing a task or an occasion finishes its whole line, so whatever outlives that gets a line of its own.
    The mediator is asked for rows that can be read alone. Anybody else's keep their columns, which may reverse them.
    """
    points = _list_points(resolution)
    is_numbered = resolution.is_intention or points == read_points(resolution.details)
    facts = resolution.facts.split()
    stated_in = dict(enumerate(resolution.stated_in if is_numbered else ()))
    taken = [stated_in.get(index) for index, fact in enumerate(facts) if fact.tasks or _is_group_meeting(fact)]

    stated: defaultdict[int, list[Facts]] = defaultdict(list)
    alone = []
    for index, fact in enumerate(facts):
        number = stated_in.get(index, 0)
        outlives_point = fact.list_recurring_costs() and number in taken
        shares_point = fact.tasks and taken.count(number) > 1
        if 0 < number <= len(points) and not (shares_point or outlives_point):
            stated[number].append(fact)
        else:
            alone.append(Part(None, fact, is_for_occasion=True))

    parts = []
    for number, point in enumerate(points, 1):
        is_task = any(fact.tasks and stated_in.get(index) == number for index, fact in enumerate(facts))
        worded = point.drop_columns(is_task=is_task) if by_mediator else point
        parts.append(Part(worded, join_facts(stated[number]), is_numbered and number in resolution.for_occasion))
    return [*parts, *alone]


def _list_points(resolution: Option) -> tuple[Point, ...]:
    """Return the points of a resolution's decision. Markdown that would lose a word is taken as plain lines."""
    details = resolution.details
    if resolution.is_intention or not details:
        return (Point((details or resolution.label,)),)
    points = read_points(details)
    is_whole = points and not _loses_words(details, points)
    return points if is_whole else tuple(Point((line,)) for line in split_lines(details))


def _loses_words(markdown: str, points: Sequence[Point]) -> bool:
    """Return whether its points lack a letter or a digit of a text, such as a heading with nothing under it."""
    headings = {" ".join([point.heading, *point.columns]) for point in points}
    shown = "".join([*headings, *(point.number + "".join(point.cells) for point in points)])
    return bool(Counter(filter(str.isalnum, markdown)) - Counter(shown))


def _is_group_meeting(fact: Facts) -> bool:
    return any(len(meeting.people) != 1 for meeting in fact.meetings)
