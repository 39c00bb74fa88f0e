"""Draft compromises from the sealed positions, as in the single negotiating text (Raiffa 1982)."""

from collections.abc import Iterator
from math import prod

from negotiation.mediation.interface import MediationRequest
from negotiation.options.eligibility import list_acceptable
from negotiation.options.opinions import Opinions
from negotiation.options.pool import resolve_package
from parley.ballots import Move
from parley.debate import DISLIKED_BELOW, MEDIATOR, Speech
from parley.options import NO_OPINION, Choice, Option, make_option


class OfflineMediator:
    """Drafts the option with the highest Nash product, and revises it in favour of those who object."""

    async def draft(self, request: MediationRequest) -> Speech:
        """Return a draft that has not been put forward yet, or no move."""
        issues = request.proposal.shared_issues
        has_list = any(each.name in request.extendable for each in request.proposal.lists)
        if request.leader is None or request.is_amended or not (has_list or len(issues) > 1):
            return Speech()
        opinions = Opinions(request.proposal, request.positions)
        options = {each.id: each for each in _list_drafts(request, request.leader, opinions)}
        scores = {id: _score(each, opinions) for id, each in options.items()}
        drafts = [move.package for move in request.moves if move.speaker == MEDIATOR]
        last = drafts[-1] if drafts else None
        objectors = {x.speaker for x in request.moves if x.kind == "object" and x.option == last} & {*opinions.people}
        suitable = [id for id in options if all(scores[id][person] >= DISLIKED_BELOW for person in objectors)]
        best = max(suitable, key=lambda id: round(prod(scores[id].values()), 9), default=None)
        if best is None or any(best in (x.package, x.option if x.kind == "object" else None) for x in request.moves):
            return Speech()
        is_secret = any(each.secret for each in request.positions.values())
        if is_secret and options[best] in request.options:  # Singling it out would only reveal scores.
            return Speech()
        move = Move(speaker=MEDIATOR, kind="amend" if last else "propose", option=last, choices=options[best].choices)
        return Speech(moves=(move,))


def _list_drafts(request: MediationRequest, leader: Option, opinions: Opinions) -> Iterator[Option]:
    """Yield the leader, the other options, and the leader with one choice replaced, unless a part is vetoed."""
    issues = {issue.name: issue for issue in request.proposal.issues}
    variants = (
        make_option(Choice(issue=name, candidates=(each,)) if one.issue == name else one for one in leader.choices)
        for name, issue in issues.items()
        if issue.is_swappable
        for each in list_acceptable(issue, opinions)
    )
    for option in (leader, *request.options, *filter(None, (resolve_package(each, opinions) for each in variants))):
        if not any(opinions.list_vetoers(issues[name], id) for name, id in option.parts):
            yield option


def _score(option: Option, opinions: Opinions) -> dict[str, float]:
    issues = {issue.name: issue for issue in opinions.proposal.issues}

    def gain(person: str, choice: Choice) -> float:
        return opinions.get_weight(person, issues[choice.issue]) * (opinions.score_choice(person, choice) - NO_OPINION)

    return {person: NO_OPINION + sum(gain(person, each) for each in option.choices) for person in opinions.people}
