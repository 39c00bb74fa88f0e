"""What every kind of question has, and its two families.

A candidate is what can win, and a subject is what a twin judges. In a `ListIssue` they are the same: pizza, or Friday.
A `SubjectIssue` has one subject, such as a task, and its candidates mean nothing without it: Ana, or "yes".
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from datetime import datetime, time, timedelta
from statistics import fmean
from typing import ClassVar, Self, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import RoomRules
from parley.errors import RequestError
from parley.options import NO_OPINION, Candidate, Choice, Goal, SubjectKind
from parley.profile.description import describe_recurrence
from parley.records import Value
from parley.schedule import Interval, Recurrence
from parley.text.quotation import quote_text
from parley.text.words import find_duplicate

MAX_CANDIDATES = 64
OWN_ROW = "me"
"""The ID of the only row that a `SubjectIssue` has on a person's ballot."""

_MAX_QUOTED_CHARS = 280


class BaseIssue(Value):
    """The behaviour of a choice of one candidate. A kind overrides what differs.

    Attributes:
        candidates: The possible answers. If empty, the issue is open and twins propose them.
        goal: Whether the winner is taken or given up. `with_goal` gives the candidates that say so.
    """

    subject_kind: ClassVar[SubjectKind] = "option"
    judges_candidates: ClassVar[bool] = True
    """Each candidate is its own subject, so its label makes sense alone."""
    picks_several: ClassVar[bool] = False
    """A choice holds several candidates, so choosing one says nothing against the others."""
    is_swappable: ClassVar[bool] = True
    """Any candidate can take the winner's place without affecting anything else."""
    takes_ideas: ClassVar[bool] = False
    """A label is enough to propose a new candidate."""
    reports_ties: ClassVar[bool] = True
    """A draw is reported even among candidates that each voter scores equally."""
    max_suggestions: ClassVar[int] = 0
    """How many candidates one twin may propose."""
    counting_note: ClassVar[str] = ""
    """How the result comes about, if not by a vote between whole options."""

    name: str = Field(min_length=1, max_length=200)
    candidates: tuple[Candidate, ...] = ()
    goal: Goal = Field(default="take", exclude_if=lambda goal: goal == "take")

    # Taking or giving up

    @property
    def is_reversible(self) -> bool:
        """Whether it lists something that could be given up."""
        return self.judges_candidates and bool(self.candidates)

    def as_listed(self) -> Self:
        """Return the issue with its goal, but with the options as the organiser listed them."""
        return self.revise(lambda candidate: candidate.original)

    def with_goal(self, goal: Goal) -> Self:
        """Return the issue with candidates that take the listed options or, for `give_up`, that drop them.

        Raises RequestError (400) if it has nothing to give up.
        """
        listed = self.as_listed().replace(goal=goal)
        if goal == "take":
            return listed
        if not self.is_reversible:
            raise RequestError(
                f"{self.name!r} lists nothing that could be dropped", what_to_do="give it options to choose from"
            )
        return listed.revise(self._give_up)

    def gives_up(self, candidate: Candidate) -> bool:
        """Return whether a candidate or subject is about dropping something, which breaks nobody's limit."""
        return self.goal == "give_up"

    def _give_up(self, candidate: Candidate) -> Candidate:
        """Return the candidate that stands for dropping this one."""
        return candidate.give_up(f"dropping {quote_text(candidate.label[:_MAX_QUOTED_CHARS])}")

    # Who takes part

    def commits(self, person: str, candidate: Candidate) -> bool:
        """Return whether a candidate asks anything of the person, so that their limits apply to it."""
        return candidate.is_choice and not (self.declines(candidate) or candidate.given_up)

    def declines(self, candidate: Candidate) -> bool:
        """Return whether the candidate stands for doing nothing."""
        return False

    def regroup(self, before: Collection[str], names: Mapping[str, str]) -> Self:
        """Return the issue after people have joined or left.

        Args:
            before: The IDs of the earlier participants.
            names: The current participants' names, by ID.
        """
        return self

    def check(self, participants: Collection[str]) -> None:
        """Raise RequestError (400) if there are too many candidates, or two with the same ID.

        Some kinds also check their candidates against the IDs in `participants`.
        """
        if len(self.candidates) > MAX_CANDIDATES:
            raise RequestError(
                f"{self.name!r} has {len(self.candidates)} options", what_to_do=f"give at most {MAX_CANDIDATES}"
            )
        duplicate = find_duplicate([candidate.id for candidate in self.candidates])
        if duplicate:
            raise RequestError(
                f"two options of {self.name!r} have the id {duplicate!r}", what_to_do="give every option its own id"
            )

    # What is judged

    def list_subjects(self) -> tuple[Candidate, ...]:
        """Return what a twin judges: by default the candidates, but in other kinds a task or a motion."""
        return self.candidates

    def find_subject(self, candidate: Candidate) -> Candidate:
        """Return what a twin judges to rate a candidate: itself, or for "Ana" or "yes" the task or motion."""
        return candidate

    def find_outcome(self, candidate: Candidate) -> Candidate:
        """Return what the group settles on if the candidate wins, which must keep the project's budget."""
        return candidate

    def list_ballot_rows(self, person: str, participants: Collection[str]) -> dict[str, Candidate]:
        """Return what each row of the person's own ballot shows, by the ID of the candidate that it scores."""
        return {candidate.id: candidate for candidate in self.candidates}

    @property
    def has_avoidable_items(self) -> bool:
        """Whether a person can skip a chosen candidate at no loss, like one dish of a buffet."""
        return False

    @property
    def may_be_skipped(self) -> bool:
        """Whether a chosen candidate can go ahead without somebody who takes part in the rest."""
        return False

    # Scores

    def combine_scores(self, scores: Sequence[float]) -> float:
        """Combine one person's scores (0-5) for the candidates of a choice, in its order, into one score (0-5)."""
        return fmean(scores) if scores else NO_OPINION

    def choose(self, *candidates: Candidate) -> Choice:
        """Return the choice of these candidates."""
        return Choice(issue=self.name, candidates=candidates)

    # Time

    @property
    def decides_time(self) -> bool:
        """Whether it settles when or whether something happens, rather than a detail of a fixed occasion."""
        times = {candidate.timing for candidate in self.candidates if candidate.is_choice}
        return len(times) > 1 or any(candidate.attributes.categories == ("time",) for candidate in self.candidates)

    @property
    def offers_times(self) -> bool:
        """Whether its candidates are alternative times, alone or with what happens then."""
        return self.judges_candidates and self.decides_time and self.goal == "take"

    def is_time(self, candidate: Candidate) -> bool:
        """Return whether the candidate is one of the times on offer, so that "no" to it means "I cannot come"."""
        return (candidate.is_dated or candidate.is_only_a_time(self.subject_kind)) and self.offers_times

    # Changing the candidates

    def is_open(self, rules: RoomRules) -> bool:
        """Return whether twins propose candidates before the vote."""
        return not self.candidates or (self.takes_ideas and rules.other_options_welcome and self.goal == "take")

    def with_candidates(self, candidates: Iterable[Candidate]) -> Self:
        """Return the issue with these candidates instead."""
        return self.replace(candidates=tuple(candidates))

    def extend(self, proposed: Iterable[Candidate]) -> Self:
        """Return the issue with proposed candidates appended, up to `MAX_CANDIDATES` in all.

        Those with a listed ID or label are skipped, and all are if the issue is about dropping something.
        """
        proposed = [idea for idea in proposed if not self.gives_up(idea)]  # an idea was meant to be taken
        taken: set[str] = set()
        for listed in self.candidates:
            taken |= {listed.id.casefold(), listed.label.casefold()}

        new = [idea for idea in proposed if taken.isdisjoint((idea.id.casefold(), idea.label.casefold()))]
        space = max(0, MAX_CANDIDATES - len(self.candidates))
        return self.with_candidates([*self.candidates, *new[:space]])

    def normalise(self, proposed: Candidate, timezone: str) -> Candidate | None:
        """Return the canonical form of a proposed candidate, or None if it cannot answer this issue."""
        return proposed

    def revise(self, change: Callable[[Candidate], Candidate]) -> Self:
        """Return the issue with `change` applied to every candidate and subject."""
        return self.with_candidates(map(change, self.candidates))

    # Wording

    def describe(self, zone: ZoneInfo) -> str:
        """Say what is to be decided, with times in `zone`: "one of pizza; sushi"."""
        return f"one of {describe_candidates(self.candidates, zone)}"

    def describe_choice(self, choice: Choice) -> str:
        """Name a choice within the label of an option."""
        return choice.label

    def list_decided(self, choice: Choice, zone: ZoneInfo) -> list[str]:
        """Word a winning choice for the decision log: one line for each of its parts."""
        return [f"{self.name}: {choice.label}"]

    def ask_opinion(self, question: str | None) -> str:
        """Word the question for a person whose twin has no opinion on the issue.

        `question` is the room's if this is its only issue. With None, the issue's name is used.
        """
        if question is None:
            return f"What would you choose for “{self.name}”?"
        return f"What would you choose: “{question}”"

    def list_answers(self) -> tuple[str, ...]:
        """Return the answers to offer with `ask_opinion`."""
        return tuple(candidate.label for candidate in self.candidates)

    def list_warnings(self, now: datetime) -> list[str]:
        """Return warnings for the planner about the whole issue, such as that its days are past. By default, none."""
        return []


class ListIssue(BaseIssue):
    """An issue whose candidates are judged one by one, and to which more can be added.

    Attributes:
        budget: The limit on the total `Candidate.price` of a choice.
        occasion: The fixed time at which any candidate takes place. Candidates proposed in the room inherit it.
    """

    takes_ideas = True
    max_suggestions = 5
    max_proposed: ClassVar[int] = MAX_CANDIDATES
    """How many of all proposed candidates the room keeps."""

    budget: float | None = None
    occasion: Interval | Recurrence | None = None

    def is_affordable(self, candidate: Candidate) -> bool:
        """Return whether the candidate alone keeps the budget."""
        return self.budget is None or (candidate.price or 0) <= self.budget


class SubjectIssue(BaseIssue):
    """An issue with fixed candidates, all of which are scored by one judgement of `subject`."""

    judges_candidates = False

    subject: Candidate

    @override
    def list_subjects(self) -> tuple[Candidate, ...]:
        """Return the only thing that twins judge here: the task or motion."""
        return (self.subject,)

    @override
    def find_subject(self, candidate: Candidate) -> Candidate:
        """Return the task or motion, whichever candidate is rated."""
        return self.subject

    @override
    def revise(self, change: Callable[[Candidate], Candidate]) -> Self:
        """Return the issue with `change` applied to each candidate, and to the task or motion itself."""
        return super().revise(change).replace(subject=change(self.subject))

    @override
    def describe(self, zone: ZoneInfo) -> str:
        """List the possible answers, followed in brackets by details such as the time in `zone`."""
        answers = super().describe(zone)
        details = self._list_details(zone)
        return f"{answers} ({', '.join(details)})" if details else answers

    def _list_details(self, zone: ZoneInfo) -> list[str]:
        """Return the phrases that `describe` adds in brackets: by default the subject's time, if it has one."""
        if self.subject.start and self.subject.end:
            return [describe_interval(self.subject.start, self.subject.end, zone)]
        return []


def describe_candidates(candidates: Sequence[Candidate], zone: ZoneInfo, empty: str = "what is proposed") -> str:
    """List candidates with their facts and their times in `zone`, or return `empty` if there are none."""
    return "; ".join(_describe_candidate(candidate, zone) for candidate in candidates) or empty


def describe_interval(start: datetime, end: datetime, zone: ZoneInfo) -> str:
    """Write [start, end) in `zone`. Whole days are written as dates, with the last one included."""
    start = start.astimezone(zone)
    end = end.astimezone(zone)
    if start.time() == end.time() == time():
        first = start.date()
        last = end.date() - timedelta(days=1)
        return str(first) if first == last else f"{first} to {last}"
    if start.date() == end.date():
        return f"{start:%Y-%m-%d %H:%M} to {end:%H:%M}"
    return f"{start:%Y-%m-%d %H:%M} to {end:%Y-%m-%d %H:%M}"


def _describe_candidate(candidate: Candidate, zone: ZoneInfo) -> str:
    """Write a candidate's label, with its facts and its times in brackets."""
    details = list(candidate.facts)
    if candidate.start and candidate.end:
        details.append(describe_interval(candidate.start, candidate.end, zone))
    if candidate.series:
        details.append(describe_recurrence(candidate.series))
    return f"{candidate.label} ({', '.join(details)})" if details else candidate.label
