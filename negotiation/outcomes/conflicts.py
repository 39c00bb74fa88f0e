"""Find out whether something that a twin has learned conflicts with a decision, or with its person's own vote.

A conflict follows from the room's events and the present profile. Nothing is stored, and the room learns nothing.
"""

from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from negotiation.people.own_vote import OwnInput
from negotiation.state import RoomHistory, RoundRecord
from parley.conflicts import ConflictCause, ConflictQuery
from parley.identity import derive_id, sanitize_title
from parley.options import NO_OPINION, Choice, make_option
from parley.proposals import Proposal, format_option
from parley.rooms.submissions import Vote

type AskTwin = Callable[[ConflictQuery], Awaitable[Sequence[ConflictCause]]]

_UNDATED_LIFETIME = timedelta(days=30)
_MAX_NAMED_CAUSES = 3


@dataclass(frozen=True)
class RoomConflict:
    """All that speaks against one room's decision, or against a vote in it. Only its person may see it.

    Attributes:
        sequel: Says that the decision was superseded. The person is still told, since it may have been acted on.
    """

    query: ConflictQuery
    causes: Sequence[ConflictCause]
    sequel: str = ""

    @property
    def is_hard(self) -> bool:
        """Whether a hard constraint is or may be violated."""
        return any(each.kind != "soft" for each in self.causes)

    @property
    def keys(self) -> set[str]:
        """Opaque IDs of its causes, with which to remember that the person was told."""
        return {key for cause in self.causes for key in _list_keys(cause)}

    def is_news(self, told: Collection[str]) -> bool:
        """Return whether it has a cause that is neither among the `told` keys, nor a repetition of one that is."""
        return any(_list_keys(cause).isdisjoint(told) for cause in self.causes)

    @property
    def label(self) -> str:
        """The parts that are affected."""
        affected = {(each.issue, each.candidate) for each in self.causes}
        choices = []
        for choice in self.query.choices:
            candidates = tuple(each for each in choice.candidates if (choice.issue, each.id) in affected)
            if candidates:
                choices.append(Choice(issue=choice.issue, candidates=candidates))
        return sanitize_title(format_option(make_option(choices), self.query.proposal.issues), "an option")

    def describe(self) -> str:
        """Tell the person what conflicts with what. Definite violations come first."""
        ranked = sorted(self.causes, key=lambda each: each.kind != "violated")
        named = list(dict.fromkeys(each.description for each in ranked))
        if len(named) > _MAX_NAMED_CAUSES:
            named[_MAX_NAMED_CAUSES:] = [f"{len(named) - _MAX_NAMED_CAUSES} more"]
        verb = "may conflict" if ranked[0].kind == "unknown" else "conflicts"
        problem = f"“{self.label}”, which {verb} with {' and '.join(named)}."
        question = sanitize_title(self.query.proposal.question, "a question")
        if self.query.against == "decision":
            standing = self.sequel or "The decision stands, and nobody else has been told."
            return f"On “{question}” the group chose {problem} {standing}"
        advice = "Please confirm or change your vote." if self.is_hard else "Your vote stands unless you change it."
        return f"On “{question}” you voted for {problem} {advice}"


async def find_conflict(history: RoomHistory, person: str, ask_twin: AskTwin, now: datetime) -> RoomConflict | None:
    """Check a closed room's decision, or the person's vote in an open room.

    What is over, what the person has accepted and what the decision has already counted are no conflict.

    Args:
        ask_twin: The person's `Twin.find_conflicts`. Its errors are passed on.
    """
    if history.status not in ("open", "closed") or person not in history.get_config().proposal.participants:
        return None
    own = OwnInput(person, history.get_submissions())
    query = _build_query(history, person, own, now)
    if not query.choices:
        return None
    causes = [each for each in await ask_twin(query) if not _is_accepted(each, own, history)]
    if query.against == "decision":
        causes = [each for each in causes if not _was_counted(each, person, history.current)]
    return RoomConflict(query, causes) if causes else None


def is_current(history: RoomHistory, now: datetime) -> bool:
    """Return whether a room is open, or its decision lies ahead. One without a date does so for 30 days."""
    closing = history.current.verdict_episode
    if history.status != "closed" or closing is None:
        return history.status == "open"
    winner = closing.event.verdict.winner
    if winner is None:
        return False
    end = _find_end(winner.choices, history.get_config().proposal, now)
    return now < (end or closing.occurred_at + _UNDATED_LIFETIME)


def _list_keys(cause: ConflictCause) -> set[str]:
    return {derive_id("conflict", id, cause.issue, cause.candidate).hex for id in cause.ids}


def _build_query(history: RoomHistory, person: str, own: OwnInput, now: datetime) -> ConflictQuery:
    record = next((each for each in reversed(history.rounds) if each.pool), history.current)
    proposal = history.build_proposal(record)
    if history.status == "open":
        choices = _drop_past(_list_favoured(own, proposal, record), proposal, now)
        return ConflictQuery(proposal=proposal, choices=choices, against="vote", since=_find_vote_time(history, person))
    position = record.positions.get(person)
    issues = {issue.name for issue in proposal.issues}  # one is missing if the list of its options was erased
    decided = [choice for choice in _list_decided(history, person) if choice.issue in issues]
    return ConflictQuery(
        proposal=proposal,
        choices=_drop_past(decided, proposal, now),
        against="decision",
        since=proposal.asked_at,
        counted_digest=position.limits_digest if position else None,
    )


def _find_vote_time(history: RoomHistory, person: str) -> datetime:
    for episode in reversed(history.submissions):
        vote = episode.event.submission
        if vote.person == person and isinstance(vote, Vote) and not vote.card:  # a card settles no constraint
            return episode.occurred_at
    return history.get_config().proposal.asked_at


def _list_favoured(own: OwnInput, proposal: Proposal, record: RoundRecord) -> list[Choice]:
    favoured = set(filter(own.favours, own.marks))
    for option in record.options:
        if option.id in own.scores and own.scores[option.id].score > NO_OPINION:
            favoured.update(option.parts)
    choices = []
    for issue in proposal.issues:
        candidates = tuple(each for each in issue.candidates if (issue.name, each.id) in favoured)
        choices.append(Choice(issue=issue.name, candidates=candidates))
    return choices


def _list_decided(history: RoomHistory, person: str) -> list[Choice]:
    """Return the parts of the decision that the person takes part in."""
    verdict = history.current.verdict
    if verdict is None or verdict.winner is None or person in verdict.not_attending:
        return []
    choices = []
    for choice in verdict.winner.choices:
        attended = tuple(x for x in choice.candidates if person not in verdict.list_absent(choice.issue, x.id))
        choices.append(Choice(issue=choice.issue, candidates=attended))
    return choices


def _drop_past(choices: Sequence[Choice], proposal: Proposal, now: datetime) -> tuple[Choice, ...]:
    """A part without a time, such as the place of a dinner, is over when all times are."""
    end, remaining = _find_end(choices, proposal, now), []
    for choice in choices:
        ahead = []
        for candidate in choice.candidates:
            own_end = _find_end([choice.replace(candidates=[candidate])], proposal, now) or end
            if own_end is None or own_end > now:
                ahead.append(candidate)
        if ahead:
            remaining.append(choice.replace(candidates=ahead))
    return tuple(remaining)


def _find_end(choices: Sequence[Choice], proposal: Proposal, now: datetime) -> datetime | None:
    issues, ends = {issue.name: issue for issue in proposal.issues}, list[datetime]()
    for choice in choices:
        for subject in map(issues[choice.issue].find_booked, choice.candidates):
            for after in (proposal.asked_at, now):  # a series is listed for a limited time ahead
                ends += [each.end for each in subject.list_times(ZoneInfo(proposal.timezone), after)]
    return max(ends, default=None)


def _is_accepted(cause: ConflictCause, own: OwnInput, history: RoomHistory) -> bool:
    """Somebody who voted against the winner needs no reminder that they dislike it."""
    target = cause.issue, cause.candidate
    if cause.kind == "soft" and target in own.marks and own.marks[target].mark.score < NO_OPINION:
        return True
    scored = (id for id, each in history.get_submissions().log.options.items() if target in each.parts)
    for option in ("", *scored):
        consent = own.get_consent(target, option)
        covered = consent.violations if cause.kind == "violated" else consent.doubts
        if covered.intersection(cause.ids):
            return True
    return False


def _was_counted(cause: ConflictCause, person: str, record: RoundRecord) -> bool:
    """A doubt that was counted made the decision provisional, and the room itself asks about it."""
    position = record.positions.get(person)
    rating = position.index_ratings().get((cause.issue, cause.candidate)) if position else None
    if rating is None:
        return False
    if cause.kind == "soft":
        return not set(rating.evidence).isdisjoint(cause.ids)
    counted = set(rating.violations)
    if cause.kind == "unknown":
        counted.update(rating.unknown_constraints)
        for question in record.questions.values():
            if question.is_binding:
                counted.update(id for part in question.parts for id in part.evidence)
    return not counted.isdisjoint(cause.ids)
