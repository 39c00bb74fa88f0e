"""An issue as it is put to one person (pure)."""

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from actors.matching.availability import zone_of
from actors.matching.domains import Domain, are_eateries, domain_of
from actors.matching.times import only_time, patterns
from actors.prediction.crowd import question_of
from actors.voting.tasks import Tasks, task_named
from actors.voting.yes_no import Answer, answers, thing_asked
from parley.ballots import (
    Candidate,
    Issue,
    IssueKind,
    Proposal,
)
from parley.language.words import folded
from parley.preferences import PreferenceCard


class Frame(NamedTuple):
    """An issue as it is put to one person: what is asked, when, and what kind of thing is on offer.

    `answers`: the candidates that are a yes or a no. `timed`: of the others, those that name a date or a weekday.
    """

    issue: Issue
    question: str
    said: date  # the local day of the question
    domain: Domain
    answers: Mapping[str, Answer] = {}
    timed: frozenset[str] = frozenset()
    matter: str = ""  # the question, with the issue where there are several
    task: str = ""  # what every candidate says that somebody does
    people: int = 1
    tasks: Tasks = Tasks()

    @property
    def work(self) -> str:
        """What there is to do, where the candidates are who does it; else ""."""
        if self.task:
            return f"{self.issue.name}: {self.task}"
        return self.issue.name if self.issue.kind is IssueKind.ASSIGNMENT else ""

    def falls_to(self, whose: PreferenceCard, candidate: Candidate) -> bool:
        """Whether this candidate gives the work to that person."""
        if self.task:
            return folded(candidate.label.split()[0]) in (whose.person, folded(whose.name).partition(" ")[0])
        return candidate.id == whose.person or candidate.label.casefold() == whose.name.casefold()

    def key(self, candidate: Candidate) -> tuple[str, str]:
        """Of its cues. Whoever does a task, and whether yes or no, it is one thing that is judged."""
        return self.issue.name, "" if self.work or candidate.id in self.answers else candidate.id


def frame_of(card: PreferenceCard, proposal: Proposal, issue: Issue) -> Frame:
    """What is the same for every candidate is found out here, once."""
    told = answers(issue)
    labels = [thing_asked(issue, proposal.question)] if told else [candidate.label for candidate in issue.candidates]
    said = proposal.asked_at.astimezone(zone_of(card.timezone)).date()
    timed = frozenset(each.id for each in issue.candidates if each.id not in told and names_a_time(each.label, said))
    domain = domain_of(f"{issue.name} {proposal.question}" if issue.personal else issue.name, proposal.question, labels)
    return Frame(
        issue,
        proposal.question,
        said,
        Domain.VENUE
        if domain is Domain.FOOD and are_eateries([each.described for each in issue.candidates])
        else domain,
        told,
        timed,
        question_of(proposal, issue),
        task_named(labels, proposal.participants),
        len(issue.attendees or proposal.participants),
        _tasks(issue, proposal),
    )


def _tasks(issue: Issue, proposal: Proposal) -> Tasks:
    def work(of: Issue) -> str:
        named = task_named([each.label for each in of.candidates], proposal.participants)
        return named or (of.name if of.kind is IssueKind.ASSIGNMENT else "")

    others = (work(each) for each in proposal.issues if each.name != issue.name)
    return Tasks(own, tuple(filter(None, others))) if (own := work(issue)) else Tasks()


def is_a_time(candidate: Candidate, frame: Frame) -> bool:
    """Whether a date is named, or a weekday where most of what is on offer names one: "Man Friday" is a film.

    An hour is one among nothing but hours.
    """
    if all(only_time(each.label, frame.said) for each in (candidate, *frame.issue.candidates)):
        return True
    if not names_a_time(candidate.label, frame.said):
        return False
    offered = {each.id for each in frame.issue.candidates} - set(frame.answers)
    return 2 * len(frame.timed | {candidate.id}) > len(offered | {candidate.id}) or names_a_time(
        candidate.label, frame.said, dated=True
    )


def names_a_time(label: str, said: date, *, dated: bool = False) -> bool:
    """A date or a weekday; "weekend" is as often a kind of trip as a time."""
    times = patterns(label.lower().replace("weekend", " "), said)
    return any(pattern.dated or (pattern.weekdays and not dated) for pattern in times)
