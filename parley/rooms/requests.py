"""A list of options as a planner gives it, in any protocol."""

from collections.abc import Sequence
from copy import replace
from typing import Annotated, Self

from pydantic import Field, StringConstraints, model_validator

from parley.identity import Title
from parley.options import KEEP_AS_IT_IS, MAX_OPTIONS, Facts, ListKind, Option, OptionList, make_option
from parley.records import Value

MAX_LISTS = 8
MAX_LABEL_LENGTH = 300

OptionText = Annotated[str, StringConstraints(strip_whitespace=True, min_length=1, max_length=4000)]


class OptionRequest(Value):
    """One option of a list."""

    text: OptionText = Field(description="A label on one line, such as `Lotus`. Further lines may give details.")
    facts: Facts = Field(
        default=Facts(),
        description="Each kind of facts that is given, even as an empty list, replaces what is read from the text.",
    )

    def to_option(self, read: Facts | None = None) -> Option:
        """Build the option from its text, its given facts, and the other kinds of facts that were `read`."""
        given = {kind: getattr(self.facts, kind) for kind in self.facts.model_fields_set}
        return make_option(self.text, replace(read or Facts(), **given))


class ListRequest(Value):
    """One thing to decide, such as the day or the venue. What is left out is read from it and from the question."""

    name: Title = Field(max_length=200)
    kind: ListKind | None = Field(
        default=None, description="`times` has nothing but days or hours. All of a list of `tasks` are shared out."
    )
    options: tuple[OptionText | OptionRequest, ...] = Field(
        default=(), max_length=MAX_OPTIONS, description="If there are none, the room finds some."
    )
    picks: int | None = Field(default=None, ge=1, le=MAX_OPTIONS, description="How many of the best options it takes.")
    takes_ideas: bool | None = Field(default=None, description="Whether twins and people may add options.")
    changes: tuple[OptionText, ...] | None = Field(
        default=None,
        max_length=MAX_OPTIONS,
        description="In a poll with `ends`: the labels of the options that replace those lines. Any other winner "
        "leaves the plan as it is. By default the LLM reads that, and without one no option does.",
    )

    @model_validator(mode="after")
    def _check_changes(self) -> Self:
        """Reject a change that is not among the options."""
        labels = {option.to_option().label for option in self.list_options()}
        if unknown := [label for label in self.changes or () if label not in labels]:
            raise ValueError(f"{unknown[0]!r} is in `changes`, but is not the label of an option")
        return self

    def list_options(self) -> list[OptionRequest]:
        """Return its options, also those that are given as a bare text."""
        return [OptionRequest(text=option) if isinstance(option, str) else option for option in self.options]


def restate_list(listed: OptionList) -> ListRequest:
    """Return the request that gives exactly this list, so that a correction can start from it."""
    options = [OptionRequest(text=option.text, facts=Facts(**dict(option.facts))) for option in listed.options]
    return ListRequest(options=tuple(options), **listed.model_dump(exclude={"options", "is_lasting", "no_change"}))


def restate_decided(lists: Sequence[OptionList]) -> list[ListRequest]:
    """Return the lists for a poll that repeats a question, while the lines that answered it hold.

    A yes or no gives way to a list for ideas, since its "No" would keep what "Yes" has decided.
    """
    if all(listed.is_motion for listed in lists):
        return [ListRequest(name="what to do", kind="choice", options=(KEEP_AS_IT_IS,), takes_ideas=True)]
    return list(map(restate_list, lists))
