"""Changes to who takes part in a room. Each is a submission, so that earlier rounds keep their participants."""

from collections.abc import Iterable, Mapping, Sequence
from functools import reduce
from itertools import groupby

from negotiation.people.submissions import Submission
from parley.errors import RequestError
from parley.journal import Episode, EpisodeKind
from parley.options import Candidate
from parley.proposals import MAX_SMALL_ROOM
from parley.questions import Issue
from parley.rooms.config import MAX_PARTICIPANTS, RoomConfig

_CONFIG_KINDS = ("understanding", "join", "leave", "expect", "optional", "required")


def apply_submissions(config: RoomConfig, submissions: Iterable[Submission]) -> RoomConfig:
    """Return the configuration after these submissions. One that lost a race and no longer applies has no effect."""
    changes = (each for each in submissions if each.kind in _CONFIG_KINDS)
    for kind, group in groupby(changes, key=lambda each: each.kind):
        run = list(group)
        config = _apply_joins(config, run) if kind == "join" else reduce(_apply_change, run, config)
    return config


def _apply_joins(config: RoomConfig, joins: Iterable[Submission]) -> RoomConfig:
    people, optional, seats = set(config.proposal.participants), set(config.optional), _count_seats(config)
    names, electorate = dict(config.names), list(config.electorate)
    for join in joins:
        if (person := join.person) and person not in people and len(people) < seats:
            electorate += [person] if electorate and person not in names else []
            names[person] = join.name
            people.add(person)
            (optional.add if join.optional else optional.discard)(person)
    vetoes = "any" if config.veto_policy == "any" else config.vetoes  # growing large must not weaken a veto
    joined = config.model_copy(update={"names": names, "electorate": (*electorate,), "vetoes": vetoes})
    return _set_participants(joined, people, optional)


def _count_seats(config: RoomConfig) -> int:
    """A task that was offered to everybody is offered to each newcomer too."""
    if any(len(task.candidates) == len(config.proposal.participants) for task in config.proposal.tasks):
        return MAX_SMALL_ROOM
    return MAX_PARTICIPANTS


def _apply_change(config: RoomConfig, change: Submission) -> RoomConfig:
    if change.kind == "understanding":
        return config.apply_review(change.issues)
    people, person = set(config.proposal.participants), change.person or ""
    if change.kind == "expect":
        return config.model_copy(update={"expected": change.expected})
    optional = {*config.optional, person} if change.kind == "optional" else {*config.optional} - {person}
    if change.kind in ("optional", "required") and person in people:
        return _set_participants(config, people, optional)
    if change.kind == "leave" and person in people and config.electors != (person,):
        if config.expected == len(config.electors) and config.is_elector(person):
            config = config.model_copy(update={"expected": max(2, len(config.electors) - 1)})
        return _set_participants(config, people - {person}, optional)
    return config


def check_can_join(config: RoomConfig) -> None:
    """Raise RequestError (409) if the room has no free seat."""
    limit = 2 if config.mode == "bargain" else _count_seats(config)
    if len(config.proposal.participants) >= limit:
        raise RequestError(f"This room is full: it takes {limit} people.", 409, "Ask its organiser for a seat.")


def check_can_leave(config: RoomConfig, person: str) -> None:
    """Raise RequestError (409) if no voter would be left, or one person whose preferences the result would reveal."""
    others = [each for each in config.proposal.participants if each != person]
    is_waiting_for_others = config.expected and others == [config.opened_by]
    if config.electors == (person,) or (len(others) < 2 and not is_waiting_for_others):
        raise RequestError("Too few people would be left.", 409, "Add somebody first, or cancel the room.")


def list_all_participants(room: Sequence[Episode]) -> dict[str, str]:
    """Return the name, by ID, of everybody who has ever taken part. `room` is a whole stream."""
    opening = room[0].payload
    names = {person: opening.get("names", {}).get(person, person) for person in opening["proposal"]["participants"]}
    submissions = (each.payload for each in room if each.kind is EpisodeKind.SUBMISSION)
    return names | {each["person"]: each["name"] for each in submissions if each["kind"] == "join"}


def _set_participants(config: RoomConfig, people: set[str], optional: set[str]) -> RoomConfig:
    """A majority quorum stays a majority. Any other stays the same number, as far as there are voters."""
    before, names = config.proposal, {person: config.names.get(person, person) for person in sorted(people)}
    issues = tuple(_update_assignees(each, before.participants, names) for each in before.issues)
    hours = {person: limit for person, limit in before.hours.items() if person in people}
    proposal = before.model_copy(update={"participants": (*names,), "names": names, "issues": issues, "hours": hours})
    voters = sum(map(config.is_elector, people))
    is_majority = config.quorum == config.find_majority(before.participants) and not config.has_fixed_quorum
    config = config.model_copy(update={"optional": tuple(sorted(optional))})
    proposal = proposal.model_copy(update={"optional": config.optional})
    quorum = config.find_majority(people) if is_majority else min(config.quorum, voters)
    return config.model_copy(update={"proposal": proposal, "quorum": quorum})


def _update_assignees(issue: Issue, before: Sequence[str], names: Mapping[str, str]) -> Issue:
    """Offer a task to everybody if it was offered to everybody, or if all of its candidates have left."""
    if issue.subject_kind != "task" or not issue.candidates:
        return issue
    kept = {each.id: each for each in issue.candidates if each.id in names}
    if not kept or len(issue.candidates) == len(before):
        time = issue.candidates[0].model_dump(include={"start", "end"})
        kept = {person: kept.get(person) or Candidate(id=person, label=name, **time) for person, name in names.items()}
    return issue.model_copy(update={"candidates": (*kept.values(),)})
