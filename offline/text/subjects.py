"""Find the words by which the tables judge an option."""

from typing import NamedTuple

from offline.text.labels import read_label
from parley.options import ListKind, Option, OptionList
from parley.rooms.question import RoomQuestion


class Subject(NamedTuple):
    """What an option stands for: itself, its task, or for "Yes" what is proposed.

    Attributes:
        text: The `label` with the option's remarks and dishes.
        list_name: Empty if it is on no list.
    """

    option: Option
    label: str
    text: str
    list_name: str = ""
    kind: ListKind = "choice"


def read_subject(question: RoomQuestion, listed: OptionList | None, option: Option) -> Subject:
    """Return what an option of a list, or of none, stands for."""
    label = option.label
    kind = listed.kind if listed else "choice"
    remarks = [option.details, *(name for dish in option.facts.dishes for name in (dish.label, *dish.contains))]

    if listed and listed.is_motion:
        label = listed.name
        names_more = not read_label(question.text).terms <= read_label(f"{label}, {option.details}").terms
        if names_more and len(question.lists) == 1:  # An organiser may call the list "Answer".
            remarks.append(question.text.rstrip("?"))
    elif listed and len(option.facts.tasks) == 1:  # "Who drives: Ana or Ben?"
        label = option.facts.tasks[0].label
        kind = "tasks"

    text = ", ".join(dict.fromkeys(filter(None, (label, *remarks))))
    return Subject(option, label, text, listed.name if listed else "", kind)


def list_subjects(question: RoomQuestion, listed: OptionList) -> list[Subject]:
    """Return what each option of a list stands for. "No" stands for nothing."""
    options = listed.options[:1] if listed.is_motion else listed.options
    return [read_subject(question, listed, option) for option in options]
