"""The option that changes nothing, which every poll about lines of the plan offers.

It is added whenever the poll is read, and never stored with the organiser's lists. So no correction can remove it.
"""

from collections.abc import Sequence
from copy import replace

from parley.options import KEEP_AS_IT_IS, MAX_OPTIONS, Option, OptionList, make_option
from parley.rooms.config import RoomConfig

_KEEP = replace(make_option(KEEP_AS_IT_IS), keeps_plan=True)
KEEPING_LIST = OptionList(name="instead of a change", options=(_KEEP,))
"""Beside a list of tasks, on which nothing wins. The plan is then kept unless most refuse that."""


def offer_to_keep(lists: Sequence[OptionList]) -> list[OptionList]:
    """Return the lists with that option on the first that can take it, or else on a list of its own."""
    for index, listed in enumerate(lists):
        options = [option for option in listed.options if option.label.casefold() != KEEP_AS_IT_IS.casefold()]
        if own := _find_own(listed, options):  # Beside a second one, a vote for it would end the lines.
            options[options.index(own)] = replace(_KEEP, id=own.id, text=f"{own.label}\n{KEEP_AS_IT_IS}")
        elif listed.kind != "tasks" and len(options) < MAX_OPTIONS:
            options.append(_KEEP)
        else:
            continue
        return [*lists[:index], replace(listed, options=options), *lists[index + 1 :]]
    return [*lists, KEEPING_LIST]


def _find_own(listed: OptionList, options: Sequence[Option]) -> Option | None:
    """Return the organiser's own option for no change: a motion's "No", one read as such, or ours cut short."""
    if listed.is_motion:
        return options[1]
    for option in options if listed.kind != "tasks" else ():
        if option.label == listed.no_change or KEEP_AS_IT_IS.casefold().startswith(f"{option.bare_label} "):
            return option
    return None


def list_changes(listed: OptionList, config: RoomConfig) -> Sequence[str] | None:
    """Return the labels of a list's options that replace the lines which its poll is about. None: all but keeping.

    Without an LLM, code cannot tell "No change" from a change, so only the organiser's marks count.
    """
    return listed.changes or () if config.is_read_offline else listed.changes


def describe_change(config: RoomConfig) -> str:
    """Return the heading for the lines that a poll is about."""
    lists = config.question.lists
    marked = [list_changes(listed, config) for listed in lists if listed.options or listed.kind != "times"]
    if any(labels is not None for labels in marked):
        quoted = [f"“{label}”" for labels in marked for label in labels or ()]
        return f"Only {' or '.join(quoted)} would replace" if quoted else "No option is marked as a change to"

    listed, keep = next((each, one) for each in offer_to_keep(lists) for one in each.options if one.keeps_plan)
    if listed.is_motion:
        return "“No” keeps it as it is, and “Yes” would replace"
    return f"Every option but “{keep.label}” would replace"
