"""An issue as a planner gives it, in any protocol, and the candidate that a label stands for."""

from collections.abc import Sequence
from datetime import date
from functools import lru_cache
from typing import Annotated, Self

from pydantic import Field

from parley.attributes import OptionAttributes
from parley.identity import Title, fit_title
from parley.issues import IssueKind
from parley.issues.assignment import MAX_TASKS
from parley.issues.base import MAX_CANDIDATES
from parley.options import Candidate, Goal
from parley.records import Value
from parley.schedule import Period, Timestamp
from parley.text.words import list_content_words, split_words, stem

MAX_LABEL_LENGTH = 300
_MAX_FACTS = 12

_Label = Annotated[Title, Field(max_length=MAX_LABEL_LENGTH)]

_MAX_TITLE_LENGTH = 160


class OptionRequest(Value):
    """One possible answer to an issue."""

    id: str | None = Field(default=None, max_length=128, description="Defaults to the label in lower case.")
    label: _Label
    start: Timestamp | None = None
    end: Timestamp | None = None
    facts: tuple[_Label, ...] = Field(default=(), max_length=_MAX_FACTS, examples=[["outdoors", "from €55"]])
    fallback: bool = Field(default=False, description="A second choice, all else being equal.")
    attributes: OptionAttributes = Field(
        default_factory=OptionAttributes, description="Takes precedence over the label and the facts."
    )

    @classmethod
    def from_text(cls, id: str, label: str, facts: Sequence[str] = ()) -> Self:
        """Build an option from unchecked text, cutting its label and facts down to what a request allows."""
        fitted = tuple(fit_title(fact, MAX_LABEL_LENGTH) for fact in facts[:_MAX_FACTS])
        return cls(id=id, label=fit_title(label, MAX_LABEL_LENGTH), facts=fitted)

    @property
    def candidate_id(self) -> str:
        """The ID that its candidate gets."""
        return self.id or self.label.casefold()[:128]


class IssueRequest(Value):
    """One thing to decide, such as the day or the venue. Fields that its kind does not have are ignored."""

    name: Title = Field(max_length=200)
    kind: IssueKind | None = Field(default=None, description="If omitted, inferred from the name and the options.")
    options: tuple[OptionRequest, ...] = Field(
        default=(), max_length=MAX_CANDIDATES, description="If there are none, the twins propose some."
    )
    goal: Goal | None = Field(default=None, description="`give_up` if the winner is to be dropped or cancelled.")
    hours: float | None = Field(default=None, gt=0, le=10_000, description="For a task: how long it takes.")
    period: Period | None = Field(
        default=None, description="For a task: when it may be done, if not in the whole period."
    )
    due: date | None = Field(default=None, description="For a task: the last day for it.")
    after: tuple[_Label, ...] = Field(
        default=(), max_length=MAX_TASKS, description="For a task: the names of those that must be finished first."
    )
    not_same_person: tuple[_Label, ...] = Field(
        default=(), max_length=MAX_TASKS, description="For a task: the names of those that somebody else must do."
    )
    seats: int | None = Field(
        default=None, ge=1, le=MAX_CANDIDATES, description="For a subset: how many items to select."
    )
    personal: bool = Field(
        default=False, description="For a subset: each person may skip an item, so contested items become optional."
    )


def build_candidate(label: str, attributes: OptionAttributes | None = None) -> Candidate:
    """Build a candidate whose ID is the same whoever proposes it, in the singular or the plural."""
    label = " ".join(label.split())
    if len(label) > _MAX_TITLE_LENGTH:
        label = f"{label[: _MAX_TITLE_LENGTH - 1]}…"
    label = label[:1].upper() + label[1:]
    return Candidate(id=derive_candidate_id(label), label=label, attributes=attributes or OptionAttributes())


@lru_cache(maxsize=4096)
def derive_candidate_id(label: str) -> str:
    """Return the stems of a label's content words, joined by hyphens."""
    stems = map(stem, list_content_words(label))
    return ("-".join(stems) or label.casefold())[:128]


def names_candidate(subject: str, candidate: Candidate) -> bool:
    """Return whether the candidate's label has every word of `subject`."""
    wanted = _stem_words(subject.lower())
    return bool(wanted) and wanted <= _stem_words(candidate.label)


def _stem_words(text: str) -> set[str]:
    """Return the stems of a text's words, without a leading "the"."""
    return set(map(stem, split_words(text.removeprefix("the "))))
