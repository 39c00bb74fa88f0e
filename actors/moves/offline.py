"""Choose moves from typed profile entries, without an LLM. Simulations use the same policy."""

from collections.abc import Iterator, Sequence

from actors.moves.interface import MoveRequest
from actors.moves.quotes import add_quotes
from actors.moves.terms import meets_need
from parley.ballots import Move, Rating
from parley.debate import DISLIKED_BELOW, MAX_NEW_CANDIDATES, Speech
from parley.moves import names_candidate
from parley.options import NO_OPINION, Candidate, Choice, Option
from parley.profile.conditions import Conditional, Offer
from parley.profile.entries import ProfileEntry
from parley.profile.facts import Knowledge
from parley.profile.tastes import Preference
from parley.questions.base import ListIssue
from parley.terms import Claim, Commitment, Need


class OfflinePolicy:
    """Shares what the twin knows, asks for and offers help, answers drafts, and proposes ways out of a deadlock."""

    async def choose(self, request: MoveRequest) -> Speech:
        """Return the moves that the twin has not made yet."""
        made = {move.key for move in request.turn.moves}
        proposals = [move for move in await _propose_candidates(request) if move.key not in made]
        return Speech(moves=(*list_responses(request), *proposals))


def list_responses(request: MoveRequest) -> list[Move]:
    """Return the new moves that put no new candidate forward, with the person's words for them."""
    made, moves = {move.key for move in request.turn.moves}, list_term_moves(request)
    if not (request.turn.ballot.secret or request.turn.is_amended or any(move.claim for move in moves)):
        moves += [*_respond(request), *_offer_trade(request)]
    return add_quotes([move for move in moves if move.key not in made], request)


def list_term_moves(request: MoveRequest) -> list[Move]:
    """Return the claims, needs and commitments that the twin's entries support, and that it has not made yet."""
    made = {move.key for move in request.turn.moves}
    moves = (*_share_knowledge(request), *_ask_for_help(request), *_offer_help(request))
    return [move for move in moves if move.key not in made]


def _list_candidates(request: MoveRequest) -> list[tuple[str, Candidate]]:
    """Return each issue's name with its candidates. The "yes" of a yes/no issue takes the label of its plan."""
    proposal = request.turn.proposal
    return [
        (issue.name, issue.find_subject(each).replace(id=each.id))
        for issue in proposal.shared_issues
        for each in issue.candidates
        if not issue.declines(each)
    ]


def _share_knowledge(request: MoveRequest) -> Iterator[Move]:
    """Share every fact, whichever option it favours: pooling them is what solves a hidden-profile task."""
    asked = {id for move in request.turn.moves if move.kind == "ask" for id in move.candidates}
    for entry in request.entries:
        if isinstance(fact := entry.value, Knowledge) and (entry.id in request.nameable or fact.outline):
            for issue, candidate in _list_candidates(request):
                if names_candidate(fact.subject, candidate) and request.applies(entry, candidate):
                    claim = Claim(issue=issue, candidate=candidate.id, evidence_id=entry.id)
                    yield Move(
                        speaker=request.person, kind="answer" if candidate.id in asked else "inform", claim=claim
                    )


def _ask_for_help(request: MoveRequest) -> Iterator[Move]:
    """Ask about the candidates that a condition names. A hard one that names none may concern them all."""
    listed = _list_candidates(request)
    for entry in request.entries:
        match entry.value:
            case Conditional(subject=subject, outline=outline) if outline or entry.id in request.nameable:
                concerned = {target for target, rating in request.ratings.items() if entry.id in rating.obstacles}
            case Preference(subject=subject, condition=str(), score=score) if (
                score > 0 and entry.id in request.nameable
            ):
                concerned = {(issue, each.id) for issue, each in listed if names_candidate(subject, each)}
            case _:
                continue
        for issue, candidate in [each for each in listed if names_candidate(subject, each[1])] or listed:
            if (issue, candidate.id) in concerned:
                need = Need(issue=issue, candidate=candidate.id, evidence_id=entry.id)
                yield Move(speaker=request.person, kind="ask", need=need)


def _offer_help(request: MoveRequest) -> Iterator[Move]:
    candidates = {(issue, each.id): each for issue, each in _list_candidates(request)}
    for need in request.turn.open_needs:
        rating, candidate = request.ratings.get(need.target), candidates.get(need.target)
        if need.person == request.person or candidate is None or rating is None or rating.veto:
            continue
        for entry in request.entries:
            offer = entry.value
            if not (isinstance(offer, Offer) and meets_need(offer, need) and request.applies(entry, candidate)):
                continue
            if offer.subject is None or names_candidate(offer.subject, candidate):
                promise = Commitment(issue=need.issue, candidate=need.candidate, evidence_id=entry.id, need=need.key)
                yield Move(speaker=request.person, kind="offer", commitment=promise)
                break


def _respond(request: MoveRequest) -> Iterator[Move]:
    """Object to a disliked leader or draft, and accept a draft that is as good as the leader."""
    turn, person = request.turn, request.person
    drafts = {move.package for move in turn.moves if move.speaker != person and move.version == turn.version}
    for option in turn.options:
        rating = turn.ballot.find_rating(option.id)
        if rating is None or not (option == turn.leader or option.id in drafts):
            continue
        if _is_against(rating):
            parts = (request.ratings.get(each) for each in _list_plain_parts(request, option))
            disliked = tuple(each.option for each in parts if each and _is_against(each))
            yield Move(speaker=person, kind="object", option=option.id, candidates=disliked)
        elif option.id in drafts and _is_worth_accepting(rating, request):
            yield Move(speaker=person, kind="accept", option=option.id)


def _list_plain_parts(request: MoveRequest, option: Option) -> list[tuple[str, str]]:
    """Leave out tasks and yes/no answers, whose labels say nothing on their own."""
    issues = request.turn.proposal.issues
    plain = {each.name for each in issues if each.judges_candidates}
    return sorted(part for part in option.parts if part[0] in plain)


def _is_against(rating: Rating) -> bool:
    return rating.veto is not None or (rating.is_clear and rating.score < DISLIKED_BELOW)


def _is_worth_accepting(rating: Rating, request: MoveRequest) -> bool:
    leading = request.turn.leader and request.turn.ballot.find_rating(request.turn.leader.id)
    score_to_beat = max(NO_OPINION, leading.score if leading else 0)
    return rating.is_clear and rating.status == "met" and rating.score >= score_to_beat


def _offer_trade(request: MoveRequest) -> Iterator[Move]:
    """Keep the favourite on the issue that matters most, and give way on another (logrolling: Pruitt 1981)."""
    turn = request.turn
    scores = {
        issue.name: {id: rating.score for (name, id), rating in request.ratings.items() if name == issue.name}
        for issue in turn.proposal.issues
        if issue.is_swappable
    }
    stakes = {name: max(each.values()) - min(each.values()) for name, each in scores.items() if each}
    if len(stakes) < 2 or (leader := turn.leader) is None:
        return

    def is_trade(option: Option) -> bool:
        lost = {name for name, id in option.parts if name in stakes and scores[name][id] < max(scores[name].values())}
        rating = turn.ballot.find_rating(option.id)
        is_worth_it = rating is not None and _is_worth_accepting(rating, request)
        return is_worth_it and bool(lost) and max(stakes, key=stakes.__getitem__) not in lost

    best = max(filter(is_trade, turn.options), key=lambda each: len(each.parts & leader.parts), default=None)
    if best and all(move.package != best.id for move in turn.moves):
        yield Move(speaker=request.person, kind="offer", choices=best.choices)


async def _propose_candidates(request: MoveRequest) -> list[Move]:
    """Propose once per issue, and leave out what somebody else has just proposed."""
    turn, moves = request.turn, list[Move]()
    leader = turn.leader.id if turn.leader else None
    for issue in turn.proposal.issues:
        if issue.name not in turn.extendable or not issue.concerns(request.person):
            continue
        if not isinstance(issue, ListIssue) or issue.needs_prices:  # a profile does not say what an idea costs
            continue
        made = [(move, one) for move in turn.moves for one in move.choices if one.issue == issue.name]
        if any(move.speaker == request.person and move.kind != "offer" for move, _ in made):
            continue
        parts = (*turn.proposal.issues, *(choice for move in (*turn.moves, *moves) for choice in move.choices))
        taken = {each.label.casefold() for part in parts for each in part.candidates}
        ideas = (each for each in await request.suggest(issue) if each.label.casefold() not in taken)
        for candidate in [each for each in ideas if is_alternative(each, issue.candidates, request.entries)][
            :MAX_NEW_CANDIDATES
        ]:
            choices = (Choice(issue=issue.name, candidates=(candidate,)),)
            amends = leader if len(turn.proposal.issues) > 1 else None
            moves.append(
                Move(speaker=request.person, kind="amend" if amends else "propose", option=amends, choices=choices)
            )
    return moves


def is_alternative(idea: Candidate, candidates: Sequence[Candidate], entries: Sequence[ProfileEntry]) -> bool:
    """Return False for a mere variant of a candidate, and for an idea outside the candidates' category."""
    if any(names_candidate(each.label, idea) for each in candidates):
        return False
    tastes = [each.value for each in entries if isinstance(each.value, Preference) and each.value.category]
    own = {each.category for each in tastes if names_candidate(each.subject, idea)}
    listed = {each.category for each in tastes for one in candidates if names_candidate(each.subject, one)}
    return not listed or not own.isdisjoint(listed)
