"""Build what a room stores from a twin's ballot, and reuse it when the twin is gone.

Nothing is repaired in anybody's favour: an invalid ballot is an absence. No veto is lost to a timeout, a correction or
its person's removal.
"""

from collections.abc import Hashable, Iterable, Mapping

from negotiation.shared.opinions import Target
from negotiation.shared.submissions import Submissions
from parley.errors import VoteError
from parley.rooms.ballots import Ballot, Clash, IssueRatings, Rating, Veto
from parley.rooms.question import RoomQuestion

_GENERIC_UNKNOWN = ("whether it is possible",)  # enough for the room to ask the person


def admit_ballot(ballot: Ballot, person: str, question: RoomQuestion) -> Ballot:
    """Return the ballot to store: without words, ratings on unknown candidates, or anything that only the room may set.

    Args:
        ballot: What the twin sent.
        person: Whose twin was asked.
        proposal: What it was asked.

    Raises:
        VoteError: The ballot is not `person`'s, or cites evidence by anything but an ID.
    """
    if ballot.person != person:
        raise VoteError(f"{person} voted in the name of {ballot.person}")
    _check_evidence([*ballot.sum_limits, *(id for clash in ballot.clashes for id in clash.limits)])
    _check_evidence(ballot.working_hours.evidence if ballot.working_hours else ())

    ratings = {target: _admit_rating(rating) for target, rating in ballot.index_ratings().items()}
    admitted = Ballot(
        person=person,
        clashes=tuple(clash.replace(veto=_admit_veto(clash.veto)) for clash in ballot.clashes if clash.parts),
        sum_limits=ballot.sum_limits,
        importance=ballot.importance,
        hours=ballot.hours,
        working_hours=ballot.working_hours,
        coarse_hours=ballot.coarse_hours,
        needs_period=ballot.needs_period,
        max_tasks=ballot.max_tasks,
        importing=ballot.importing,
        is_import_long=ballot.is_import_long,
        has_unread=ballot.has_unread,
        llm_failure=ballot.llm_failure,
        booking_version=ballot.booking_version,
        vetoed_since=ballot.vetoed_since,
        limits_digest=ballot.limits_digest,
        limits_version=ballot.limits_version,
    )
    return _set_ratings(admitted, ratings, question)


def is_evidence_id(text: str) -> bool:
    """Return whether the text is 1 to 128 characters without whitespace, so it cannot hold a quote."""
    return 0 < len(text) <= 128 and text.split() == [text]


def _check_evidence(ids: Iterable[str]) -> None:
    """Raise VoteError unless each of these has the form of an evidence ID."""
    if not all(map(is_evidence_id, ids)):
        raise VoteError("evidence that is not an id")


def _admit_rating(rating: Rating) -> Rating:
    """Copy the fields of a rating that a twin may set, without any words. Raises VoteError for invalid evidence."""
    _check_evidence([*rating.evidence, *rating.unknown_limits])
    return Rating(
        option=rating.option,
        score=rating.score,
        confidence=rating.confidence,
        basis=rating.basis,
        evidence=rating.evidence,
        unknowns=_GENERIC_UNKNOWN if rating.unknowns else (),
        veto=_admit_veto(rating.veto),
        predicted=rating.predicted,
        unknown_limits=rating.unknown_limits,
        refuses=rating.refuses,
        struck=_admit_veto(rating.struck),
        avoidable_veto=_admit_veto(rating.avoidable_veto),
    )


def _admit_veto(veto: Veto | None) -> Veto | None:
    """Copy the fields of a veto that a twin may set. Raises VoteError for invalid evidence."""
    if veto is None:
        return None
    _check_evidence([veto.evidence_id])
    return Veto(kind=veto.kind, evidence_id=veto.evidence_id, booked=veto.booked, skippable=veto.skippable)


def recall_ballot(person: str, submissions: Submissions, question: RoomQuestion) -> Ballot | None:
    """Rebuild an absent twin's ballot from its earlier ones, for the current candidates. None if it never cast one."""
    ballots = submissions.log.ballots.get(person)
    if not ballots:
        return None
    _, last = ballots[-1]
    last = last.replace(clashes=_recall_clashes(person, submissions), booking_version=None, importing=False)
    return _set_ratings(last, _recall_ratings(person, submissions), question)


def uphold_vetoes(ballot: Ballot, submissions: Submissions, question: RoomQuestion) -> Ballot:
    """Return the ballot with each earlier veto restored whose limit the twin now only doubts. Its person is asked.

    This happens when the LLM fails, or when a dish is added again without its ingredients.
    """
    ratings = ballot.index_ratings()
    doubtful = [target for target, rating in ratings.items() if rating.status == "unknown"]
    if not doubtful:
        return ballot

    earlier = _recall_ratings(ballot.person, submissions)
    for target in earlier.keys() & doubtful:
        veto = earlier[target].veto
        unknown = ratings[target].unknown_limits
        if veto and veto.evidence_id in unknown:
            ratings[target] = ratings[target].replace(veto=veto, score=0, evidence=(veto.evidence_id,))
    return _set_ratings(ballot, ratings, question)


def _recall_ratings(person: str, submissions: Submissions) -> dict[Target, Rating]:
    """Return the twin's latest rating on each current candidate, or else a veto that the candidate inherits."""
    ratings: dict[Target, Rating] = {}
    vetoes: dict[Hashable, dict[Target, Rating]] = {}
    for version, ballot in submissions.log.ballots.get(person, ()):
        diff = submissions.log.compare(version, submissions.version)
        for target, rating in sorted(ballot.index_ratings().items(), key=lambda rated: rated[1].veto is not None):
            if target not in diff.removed:
                ratings[target] = rating
            heirs = diff.list_heirs(target) if rating.veto else ()
            vetoes[diff.identify(target)] = {(issue, id): rating.replace(option=id) for issue, id in heirs}

    for inherited in vetoes.values():
        ratings = inherited | ratings
    return ratings


def _recall_clashes(person: str, submissions: Submissions) -> list[Clash]:
    """Return the combinations of current candidates that clash for a person, by the last ballot that rated each."""
    clashes: list[Clash] = []
    for version, ballot in submissions.log.ballots[person]:
        rated = ballot.index_ratings().keys() - submissions.log.compare(version, submissions.version).removed.keys()
        clashes = [clash for clash in clashes if not rated.issuperset(clash.parts)]
        clashes += [clash for clash in ballot.clashes if rated.issuperset(clash.parts)]
    return clashes


def _set_ratings(ballot: Ballot, ratings: Mapping[Target, Rating], question: RoomQuestion) -> Ballot:
    """Return the ballot with those of the `ratings` that concern the question's candidates."""
    issues = []
    for issue in question.issues:
        targets = [(issue.name, candidate.id) for candidate in issue.candidates]
        own = tuple(ratings[target] for target in targets if target in ratings)
        if own:
            issues.append(IssueRatings(issue=issue.name, ratings=own))

    return ballot.replace(ratings=issues)
