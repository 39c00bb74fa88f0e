"""What a person has to have a mind about in a room: each thing, each time, each task (pure)."""

from datetime import date
from typing import NamedTuple

from actors.matching.availability import span_of, zone_of
from actors.matching.domains import Domain
from actors.matching.times import Stretch
from actors.voting.frame import Frame, frame_of
from actors.voting.yes_no import thing_asked
from parley.ballots import Candidate, IssueKind, Proposal
from parley.preferences import PreferenceCard


class Subject(NamedTuple):
    """`key`: see `Frame.key`. `parts`: its name, then its facts. `spans`: in the person's own zone."""

    key: tuple[str, str]
    parts: tuple[str, ...]
    kind: IssueKind
    domain: Domain
    today: date
    spans: tuple[Stretch, ...] = ()

    @property
    def text(self) -> str:
        return ", ".join(self.parts)


def subjects_of(card: PreferenceCard, proposal: Proposal) -> list[Subject]:
    """Of tasks only those that may fall to the person."""
    frames = (frame_of(card, proposal, issue) for issue in proposal.issues if issue.concerns(card.person))
    own = (x for x in frames if not x.work or any(x.falls_to(card, each) for each in x.issue.candidates))
    found = (subject_of(card, frame, candidate) for frame in own for candidate in frame.issue.candidates)
    return list({each.key: each for each in found}.values())


def subject_of(card: PreferenceCard, frame: Frame, candidate: Candidate) -> Subject:
    key, zone = frame.key(candidate), zone_of(card.timezone)
    if frame.work:
        return Subject(key, (frame.work,), IssueKind.ASSIGNMENT, Domain.OTHER, frame.said)
    if candidate.id in frame.answers:
        return Subject(key, (thing_asked(frame.issue, frame.question),), IssueKind.CHOICE, frame.domain, frame.said)
    spans = tuple((a.astimezone(zone), b.astimezone(zone)) for a, b in span_of(candidate, zone, frame.said))
    return Subject(key, (candidate.label, *candidate.facts), frame.issue.kind, frame.domain, frame.said, spans)
