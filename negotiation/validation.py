"""Build what a room stores from what twins send.

Nothing is repaired in anybody's favour: an invalid ballot is an absence. The room stores no quotations, and a
secret poll no reasons.
"""

import re
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence

from negotiation.people.consent import Target
from negotiation.people.submissions import Submissions
from parley.ballots import Ballot, CountedBallot, IssueRatings, Rating, SealedCandidates, Veto
from parley.disclosure import UNNAMED_REASON
from parley.errors import VoteError
from parley.options import Candidate, Option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.text.words import WORD

MAX_LINE_LENGTH = 120
_QUOTED = re.compile(r"[\"“”„«»]([^\"“”„«»]*)[\"“”„«»]")
_GENERIC_VETO = {"dealbreaker": UNNAMED_REASON, "calendar": "not free then"}
_GENERIC_UNKNOWN = ("whether it is possible",)  # enough for the room to ask the person


def admit_position(position: Ballot, person: str, proposal: Proposal, labels: Collection[str]) -> Ballot:
    """Return the position to store, without ratings on unknown candidates or with malformed evidence IDs.

    Args:
        position: What the twin sent.
        person: Whose twin was asked.
        proposal: What it was asked.
        labels: The texts that may be quoted.

    Raises:
        VoteError: The position is not `person`'s.
    """
    if position.person != person:
        raise VoteError(f"{person} answered in the name of {position.person}")
    issues = {issue.name: issue for issue in proposal.issues if issue.concerns(person)}
    admitted: dict[str, IssueRatings] = {}
    for sent in position.ratings:
        if sent.issue in issues:
            known = _keep_known_ratings(sent.ratings, issues[sent.issue])
            ratings = tuple(admit_rating(each, labels, is_secret=proposal.is_secret) for each in known)
            admitted[sent.issue] = IssueRatings(issue=sent.issue, ratings=ratings)
    return Ballot(
        person=person,
        ratings=tuple(admitted.values()),
        proposals=position.proposals,
        importance=position.importance,
        hours=position.hours,
        working_hours=position.working_hours,
        coarse_hours=position.coarse_hours,
        needs_period=position.needs_period,
        named_limits=tuple(filter(is_evidence_id, position.named_limits)),
        objections=position.objections,
        quotes=() if proposal.is_secret else position.quotes,
        changes=tuple(each for each in position.changes if all(map(is_evidence_id, each.terms + each.reasons))),
        max_tasks=position.max_tasks,
        importing=position.importing,
        has_unread=position.has_unread,
        llm_failure=position.llm_failure,
        terms_digest=position.terms_digest,
        has_news=position.has_news,
        has_argument=position.has_argument,
        booking_version=position.booking_version,
        vetoed_since=position.vetoed_since,
        limits_digest=position.limits_digest,
        secret=position.secret,
    )


def _keep_known_ratings(ratings: Iterable[Rating], issue: Issue) -> Iterable[Rating]:
    known = {candidate.id for candidate in issue.candidates}
    valid = (each for each in ratings if each.option in known and all(map(is_evidence_id, _list_cited(each))))
    return {rating.option: rating for rating in valid}.values()


def _list_cited(rating: Rating) -> tuple[str, ...]:
    return (*rating.evidence, *rating.unknown_constraints, *rating.joint_constraints)


def is_evidence_id(text: str) -> bool:
    """Return whether the text is 1 to 128 characters without whitespace, so it cannot hold a quote."""
    return 0 < len(text) <= 128 and text.split() == [text]


def validate_candidates(
    position: SealedCandidates, person: str, proposal: Proposal
) -> dict[str, tuple[Candidate, ...]]:
    """Return the candidates proposed for open issues that concern the person, by issue name.

    Raises:
        VoteError: The position is not `person`'s.
    """
    if position.person != person:
        raise VoteError(f"{person} answered in the name of {position.person}")
    asked = {issue.name for issue in proposal.open_issues if issue.concerns(person)}
    admitted: dict[str, tuple[Candidate, ...]] = {}
    for name in sorted(asked & position.candidates.keys()):
        admitted[name] = tuple(x for x in position.candidates[name] if not (x.text and names_participant(x, proposal)))
    return {name: added for name, added in admitted.items() if added}


def names_participant(candidate: Candidate, proposal: Proposal) -> bool:
    """Return whether a candidate has the name of a participant whom the question is not about.

    An LLM's "Ana will pay" would pass for her promise.
    """
    listed = (each.label for issue in proposal.issues for each in issue.candidates)
    known = set(WORD.findall(" ".join([proposal.question, *listed])))
    names = (WORD.findall(proposal.get_name(person)) for person in proposal.participants)
    first_names = {words[0] for words in names if words} - known
    return not first_names.isdisjoint(WORD.findall(candidate.description.replace("'", " ")))


def validate_ballot(ballot: CountedBallot, person: str, options: Sequence[Option]) -> CountedBallot:
    """Check a ballot, and return the fields that a twin may set, with its ratings sorted by option ID.

    Raises:
        VoteError: It has the wrong person, lacks exactly one rating per option, or has a malformed evidence ID.
    """
    shown = {option.id for option in options}
    given = [rating.option for rating in ballot.ratings]
    if ballot.person != person:
        raise VoteError(f"{person} voted in the name of {ballot.person}")
    if unknown := sorted(set(given) - shown):
        raise VoteError(f"a rating on {unknown[0]}, which is not an option of this room")
    if missing := sorted(shown - set(given)):
        raise VoteError(f"no rating on {len(missing)} of {len(shown)} options")
    if len(given) != len(shown):
        raise VoteError("two ratings on one option")
    for rating in ballot.ratings:
        if rating.veto is not None and not is_evidence_id(rating.veto.evidence_id):
            raise VoteError("a veto that cites no evidence")
        if not all(map(is_evidence_id, _list_cited(rating))):
            raise VoteError("evidence that is not an id")
    ordered = tuple(sorted(ballot.ratings, key=lambda rating: rating.option))
    return CountedBallot(person=person, ratings=ordered, predicted=ballot.predicted, secret=ballot.secret)


def sanitize_line(text: str, names: Collection[str] = ()) -> str | None:
    """Normalise whitespace. Return None for empty, long or multi-line text, or a quote not in `names`."""
    line = " ".join(text.split())
    if not line or "\n" in text.strip() or len(line) > MAX_LINE_LENGTH or _has_quotation(line, names):
        return None
    return line


def admit_rating(rating: Rating, labels: Collection[str] = (), *, is_secret: bool = False) -> Rating:
    """Return a rating with only the text that the room may store. A veto without an evidence ID is dropped.

    Args:
        rating: The rating as the twin sent it.
        labels: The texts that may be quoted.
        is_secret: A secret poll keeps only generic text. Any other room keeps short lines without quotations.
    """
    reasons, unknowns = (), _GENERIC_UNKNOWN[: len(rating.unknowns)]
    if not is_secret:
        reasons, unknowns = _keep_lines(rating.reasons, labels), _keep_lines(rating.unknowns, labels)
    veto = rating.veto if rating.veto and is_evidence_id(rating.veto.evidence_id) else None
    return Rating(
        option=rating.option,
        score=rating.score,
        confidence=rating.confidence,
        basis=rating.basis,
        reasons=reasons,
        grounds=tuple(each for each in rating.grounds if each.text in reasons),
        evidence=rating.evidence,
        unknowns=unknowns,
        veto=veto and _admit_veto(veto, labels, is_secret=is_secret),
        predicted=rating.predicted,
        unknown_constraints=rating.unknown_constraints,
        joint_constraints=rating.joint_constraints,
        has_stated_part=rating.has_stated_part,
        has_clash=rating.has_clash,
        refuses=rating.refuses,
        struck=rating.struck and _admit_veto(rating.struck, labels, is_secret=is_secret),
    )


def _admit_veto(veto: Veto, labels: Collection[str], *, is_secret: bool) -> Veto:
    line = None if is_secret else sanitize_line(veto.reason, labels)
    reason = line or _GENERIC_VETO[veto.kind]
    return Veto(
        kind=veto.kind,
        evidence_id=veto.evidence_id,
        reason=reason,
        late=veto.late,
        booked=veto.booked,
        skippable=veto.skippable,
    )


def _keep_lines(texts: Iterable[str], labels: Collection[str]) -> tuple[str, ...]:
    return tuple(filter(None, (sanitize_line(text, labels) for text in texts)))


def _has_quotation(text: str, names: Collection[str]) -> bool:
    """Return whether the text quotes two or more words that are not one of `names`."""
    known = {name.casefold() for name in names}
    return any(len(quote.split()) > 1 and quote.strip().casefold() not in known for quote in _QUOTED.findall(text))


def list_labels(proposal: Proposal, options: Sequence[Option] = ()) -> frozenset[str]:
    """Return the labels of candidates and options: the only text that twins may quote."""
    return frozenset(
        [each.label for issue in proposal.issues for each in issue.candidates]
        + [option.label for option in options]
        + [choice.label for option in options for choice in option.choices if len(choice.candidates) > 1]
    )


def recall_position(person: str, submissions: Submissions, proposal: Proposal) -> Ballot | None:
    """Return the position of a twin that has not answered this time, or None if it never has.

    It is secret, because its person may no longer be able to change what they allow.
    """
    positions = submissions.log.positions.get(person)
    if not positions:
        return None
    _, last = positions[-1]
    ratings = _recall_ratings(person, submissions)
    last = last.replace(proposals=(), booking_version=None, importing=False, secret=True)
    return _set_ratings(last, ratings, proposal)


def uphold_vetoes(position: Ballot, submissions: Submissions, proposal: Proposal) -> Ballot:
    """Return a new position with the earlier vetoes that the twin is no longer sure of. Their person is asked.

    This happens when the LLM fails, or when a dish is added again without its ingredients.
    """
    ratings = position.index_ratings()
    doubtful = [target for target, each in ratings.items() if each.status == "unknown"]
    if not doubtful:
        return position
    earlier = _recall_ratings(position.person, submissions)
    for target in earlier.keys() & doubtful:
        veto, unknown = earlier[target].veto, ratings[target].unknown_constraints
        if veto and veto.evidence_id in unknown:
            ratings[target] = ratings[target].replace(veto=veto, score=0, evidence=(veto.evidence_id,), reasons=())
    return _set_ratings(position, ratings, proposal)


def _recall_ratings(person: str, submissions: Submissions) -> dict[Target, Rating]:
    """Return the twin's latest rating on each current candidate, or else a veto that the candidate inherits."""
    ratings: dict[Target, Rating] = {}
    vetoes: dict[Hashable, dict[Target, Rating]] = {}
    for version, position in submissions.log.positions.get(person, ()):
        diff = submissions.log.compare(version, submissions.version)
        for target, rating in sorted(position.index_ratings().items(), key=lambda each: each[1].veto is not None):
            if target not in diff.removed:
                ratings[target] = rating
            vetoes[diff.identify(target)] = dict.fromkeys(diff.list_heirs(target), rating) if rating.veto else {}
    for inherited in vetoes.values():
        ratings = inherited | ratings
    return ratings


def _set_ratings(position: Ballot, ratings: Mapping[Target, Rating], proposal: Proposal) -> Ballot:
    issues = []
    for issue in proposal.issues:
        known = [each.id for each in issue.candidates if (issue.name, each.id) in ratings]
        if known:
            own = tuple(ratings[issue.name, id].replace(option=id) for id in known)
            issues.append(IssueRatings(issue=issue.name, ratings=own))
    return position.replace(ratings=issues)
