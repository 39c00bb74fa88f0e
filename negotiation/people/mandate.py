"""How far a twin speaks for its person: their own word comes first, then what the charter lets it decide. Pure."""

from collections.abc import Mapping, Sequence

from negotiation.options.opinions import Opinions
from negotiation.people.submissions import Mark, Submission
from negotiation.terms import Terms
from parley.ballots import (
    NO_OPINION,
    Ballot,
    Candidate,
    Issue,
    IssueKind,
    IssueStance,
    Option,
    Position,
    Proposal,
    Stance,
    Veto,
)

FINE = 3.5
"""What something is worth at least that a person has called all right: as much as a free time in a calendar."""

_SAID = ("said so in person",)


class Mandate:
    """One person in one count. `heard`: everybody's submissions by their journal ids, the oldest first."""

    def __init__(self, person: str, terms: Terms, heard: Mapping[str, Submission]) -> None:
        self._person = person
        own = {id: each for id, each in heard.items() if each.person == person and each.kind in ("vote", "answer")}
        latest = {each.question: id for id, each in own.items()}
        said = {id: each for id, each in own.items() if latest[each.question] == id}
        marks = [((mark.issue, mark.candidate), (mark, id)) for id, each in said.items() for mark in each.marks]
        self._marks = dict(marks)
        self._answers = {key: (mark, id) for key, (mark, id) in marks if mark.says in ("fine", "impossible")}
        self._scores = {option: (score, id) for id, each in said.items() for option, score in each.scores.items()}
        self.has_spoken = bool(self._marks or self._scores)
        approves = next((each.approves for each in said.values() if each.approves is not None), None)
        voted = bool(self._scores) or any(mark.says in ("chosen", "scored") for mark, _ in self._marks.values())
        autonomy = "decide" if voted or approves else terms.autonomy_of(person)
        self.is_awaited = terms.elects(person) and autonomy != "decide" and approves is None
        self._mute = not terms.elects(person) or autonomy == "advise" or (approves is False and not voted)
        self._guess = self._mute or autonomy == "ask_first"

    @property
    def is_free(self) -> bool:
        """Whether the twin's ballot counts as it is cast, so that the twin may also revise it."""
        return not (self.has_spoken or self._guess)

    def position(self, twins: Position, proposal: Proposal) -> Position:
        """The twin's position as it counts."""
        if self.is_free:
            return twins
        opinions = Opinions(proposal, {self._person: twins})
        stances = tuple(
            IssueStance(issue=issue.name, stances=tuple(self._on(issue, each, opinions) for each in issue.candidates))
            for issue in proposal.issues
            if issue.concerns(self._person)
        )
        return twins.model_copy(update={"stances": stances, "proposals": ()})

    def ballot(self, twins: Ballot, opinions: Opinions, options: Sequence[Option]) -> Ballot:
        """The twin's ballot as it counts; `opinions` are of the positions as they count."""
        if self.is_free:
            return twins
        cast = implied_ballot(self._person, opinions, options) if self._marks else twins
        stances = tuple(self._limited(self._as_scored(each)) for each in cast.stances)
        return cast.model_copy(update={"stances": stances, "own": self.has_spoken, "predicted": self._guess})

    def _as_scored(self, stance: Stance) -> Stance:
        """A low score of a whole option lifts no veto: see `_marked`."""
        said = self._scores.get(stance.option)
        if said and said[0] <= NO_OPINION and (veto := stance.veto or stance.gave_way):
            return _beyond_doubt(stance.model_copy(update={"score": 0, "veto": veto, "gave_way": None}))
        return stance if said is None else _scored(stance, *said)

    def _on(self, issue: Issue, candidate: Candidate, opinions: Opinions) -> Stance:
        stance = opinions.stance(self._person, issue.name, candidate.id) or _blank(candidate.id)
        for name in (candidate.id, candidate.label.lower()):  # what a person proposed may stand under a twin's id
            if (issue.name, name) in self._answers:  # a later score does not take back whether it is possible
                stance = _marked(stance, *self._answers[issue.name, name])
            if (issue.name, name) in self._marks:
                return self._limited(_marked(stance, *self._marks[issue.name, name]))
        passed_over = any(mark.issue == issue.name and mark.says == "chosen" for mark, _ in self._marks.values())
        if passed_over and issue.kind is not IssueKind.SUBSET and stance.score > NO_OPINION:
            stance = stance.model_copy(update={"score": NO_OPINION, "reasons": ()})
        return self._limited(stance)

    def _limited(self, stance: Stance) -> Stance:
        """A twin that may not decide alone gives up no veto."""
        if self._mute and stance.veto is None:
            return _blank(stance.option)
        return _beyond_doubt(stance).model_copy(update={"predicted": True}) if self._guess else stance


def _blank(option: str) -> Stance:
    return Stance(option=option, score=NO_OPINION, confidence=0)


def _own(option: str, score: float, evidence: str) -> Stance:
    return Stance(option=option, score=score, confidence=1, reasons=_SAID, evidence=(evidence,))


def _beyond_doubt(stance: Stance) -> Stance:
    return stance.model_copy(update={"veto": stance.veto and stance.veto.model_copy(update={"doubt": 0})})


def _marked(stance: Stance, mark: Mark, evidence: str) -> Stance:
    """A low score lifts no veto: who gives 0 to what they are allergic to has not agreed to eat it.

    It ends a doubt, though. "Fine" lifts only a veto in doubt that was asked about, or is older than the room.
    """
    if mark.says == "impossible":
        veto = Veto(kind="dealbreaker", evidence_id=evidence, reason=_SAID[0])
        return _own(stance.option, 0, evidence).model_copy(update={"veto": veto})
    if (cast := stance.veto) and mark.says == "fine":
        if not cast.doubt or (cast.late and cast.evidence_id != mark.despite):
            return stance
    elif cast and mark.score <= NO_OPINION:
        return _beyond_doubt(stance)
    return _scored(stance, max(FINE, stance.score) if mark.says == "fine" else mark.score, evidence)


def _scored(stance: Stance, score: float, evidence: str) -> Stance:
    """Who gives little to a time that a habit takes has not said that they can come."""
    return _own(stance.option, score, evidence).model_copy(update={"engaged": stance.engaged and score <= NO_OPINION})


def implied_ballot(person: str, opinions: Opinions, options: Sequence[Option]) -> Ballot:
    """The ballot that follows from a person's stances on the candidates, issues weighed as they weigh them."""
    ordered = sorted(options, key=lambda option: option.id)
    return Ballot(person=person, round="sealed", stances=tuple(_implied(person, opinions, each) for each in ordered))


def _implied(person: str, opinions: Opinions, option: Option) -> Stance:
    weights = {issue.name: opinions.weight(person, issue) for issue in opinions.proposal.issues}
    found = (opinions.stance(person, choice.issue, each.id) for choice in option.choices for each in choice.candidates)
    parts = [stance for stance in found if stance is not None]
    veto = next((part.veto for part in parts if part.veto is not None), None)
    moved = sum(weights[each.issue] * (opinions.score_of_choice(person, each) - NO_OPINION) for each in option.choices)
    costs = [part.cost for part in parts if part.cost is not None]
    return Stance(
        option=option.id,
        score=0 if veto else round(NO_OPINION + moved, 3),
        confidence=max((part.confidence for part in parts), default=0),
        reasons=tuple(dict.fromkeys(each for part in parts for each in part.reasons))[:4],
        evidence=tuple(dict.fromkeys(each for part in parts for each in part.evidence)),
        unknowns=tuple(dict.fromkeys(each for part in parts for each in part.unknowns)),
        veto=veto,
        gave_way=next((part.gave_way for part in parts if part.gave_way), None),
        cost=sum(costs) if costs else None,
        predicted=any(part.predicted for part in parts) and not any(part.is_opinion for part in parts),
        engaged=any(part.engaged for part in parts),
    )
