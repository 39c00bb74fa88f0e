"""Filter a room's ballots, debate and verdict down to what one reader may see.

A ballot is visible to its owner. Other participants and the opener see it if it was open when cast and still is. Of the
other ballots, a reader learns which options they rule out, and coarse totals in larger rooms.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from math import ceil
from statistics import fmean

from negotiation.groups.opinion_map import OpinionMap, build_opinion_map
from negotiation.outcomes.changes import describe_recount
from negotiation.state import RoomHistory, RoundRecord
from negotiation.tally.explanation import explain_published
from negotiation.tally.inputs import TallyInput
from negotiation.tally.summary import summarise_verdict
from parley.ballots import (
    IssueStance,
    Move,
    ProposalVersion,
    SealedBallot,
    SealedCandidates,
    SealedPosition,
    SealedStance,
    Veto,
)
from parley.debate import MEDIATOR
from parley.disclosure import Permissions, collect_evidence, collect_named, disclose, list_stances
from parley.moves import HELP_PHRASES, describe_move, redact_fact
from parley.options import NO_OPINION
from parley.outcomes import PendingCheck, Question
from parley.proposals import MAX_SMALL_ROOM, Proposal, format_option
from parley.records import Value
from parley.rooms.waiting import Waiting
from parley.terms import Claim, Commitment, Term
from parley.verdicts import Certificate, Verdict, Winners

type RoomPermissions = Mapping[int, Mapping[str, Permissions]]
"""What each participant allows now, by round number and person. A missing person allows nothing."""

UNDISCLOSED = "undisclosed"
"""Stands in for an evidence ID that may not be named."""

_OVERRULED_STEP = 10
_TOTAL_STEPS = ((10, 0.1), (3, 1.0))
"""From this many secret ballots, mean scores are published in these steps. With fewer, they are not published."""


class OptionTotal(Value):
    """All ballots on one option.

    Attributes:
        option: The option's ID.
        ruled_out: Vetoes block it.
        mean_score: From 0 to 5, in multiples of `step` from 2.5. None if it is ruled out or too few ballots are secret.
        step: The precision of `mean_score`; 0 if it is exact.
    """

    option: str
    ruled_out: bool
    mean_score: float | None = None
    step: float = 0


@dataclass(frozen=True)
class Reader:
    """Who reads a room. An `insider` is a participant, or whoever opened it."""

    person: str | None = None
    insider: bool = False


def list_cited_evidence(record: RoundRecord, person: str, moves: Iterable[Move] | None = None) -> frozenset[str] | None:
    """Return the evidence IDs that a person cited in a round, or None if all of it is secret.

    Pass the round's `moves` when asking about many people.
    """
    answers = record.list_answers(person)
    proposed = [each for each in answers if isinstance(each, SealedCandidates)]
    parts = [each for each in answers if not isinstance(each, SealedCandidates)]
    sources = [id for each in proposed for one in each.sources for id in one.evidence]
    sources += (
        id for move in (record.moves if moves is None else moves) if move.speaker == person for id in move.evidence
    )
    if not sources and all(each.secret for each in (*proposed, *parts)):
        return None
    return collect_evidence(stance for each in parts for stance in list_stances(each)).union(sources)


class PublishedRound:
    """One round of a room as one reader may see it.

    Args:
        history: The room.
        record: The round.
        permissions: What its participants allow now.
        reader: Who reads.
    """

    def __init__(self, history: RoomHistory, record: RoundRecord, permissions: RoomPermissions, reader: Reader) -> None:
        self._history, self._record, self._reader, self._all_permissions = history, record, reader, permissions
        self._permissions = permissions.get(record.number, {})
        self._config = history.get_config(record)

    def is_visible(self, person: str | None) -> bool:
        """Return whether the reader may see this participant's scores. False if `person` is None."""
        return person is not None and (person == self._reader.person or self._is_open(person))

    def hides_answer(self, person: str | None) -> bool:
        """Return whether to hide that this person's twin answered. A large room's recount asks only who caused it."""
        return self._config.is_large and not self.is_visible(person)

    def disclose[T: SealedPosition | SealedBallot](self, item: T) -> T:
        """Return a stored position or ballot without the words that its person no longer allows."""
        return disclose(item, self._permissions.get(item.person, Permissions()))

    def list_ballots(self) -> list[SealedBallot]:
        """Return the visible ballots in the order in which they were cast, once all sealed ones are in."""
        stored = self._sealed.values() if self._record.is_unsealed else ()
        return [self.publish_ballot(each) for each in stored if self.is_visible(each.person)]

    def sample_ballots(self) -> list[SealedBallot]:
        """Like `list_ballots`, but in a large room only the reader's own ballot and the first 24 open ones."""
        if not self._config.is_large or not self._record.is_unsealed:
            return self.list_ballots()
        people = {self._reader.person, *islice(filter(self._is_open, self._sealed), MAX_SMALL_ROOM)}
        return [self.publish_ballot(each) for person, each in self._sealed.items() if person in people]

    def publish_ballot(self, ballot: SealedBallot) -> SealedBallot:
        """Return a visible ballot without the words and the evidence that may not be named."""
        ballot = self.disclose(ballot)
        members = (
            IssueStance(issue=each.issue, stances=tuple(map(self._mask_stance, each.stances)))
            for each in ballot.members
        )
        stances = tuple(map(self._mask_stance, ballot.stances))
        return ballot.model_copy(update={"stances": stances, "members": tuple(members)})

    def list_moves(self) -> list[Move]:
        """Return the visible part of the debate."""
        return list(filter(None, map(self.publish_move, self._record.moves)))

    def list_versions(self) -> list[ProposalVersion]:
        """Return how the debate changed the proposal."""
        return list(map(self.publish_version, self._record.versions))

    def publish_version(self, version: ProposalVersion) -> ProposalVersion:
        """Return a version with the visible part of the moves that caused it."""
        return version.model_copy(update={"changes": tuple(filter(None, map(self.publish_move, version.changes)))})

    def publish_move(self, move: Move) -> Move | None:
        """Return a move without the name and the words that its speaker does not allow now, or None if it is hidden.

        Of a twin with a secret ballot, only what changes the proposal is shown.
        """
        all_open = all(map(self._is_open, self._speakers))
        if not self._reader.insider or (self._config.proposal.bargaining and (move.secret or not all_open)):
            return None  # in a bargain, each offer answers the other's
        is_own = move.speaker == self._reader.person
        is_signed = is_own or (
            all_open if move.speaker == MEDIATOR else self._is_open(move.speaker) and not move.secret
        )
        is_change = move.claim or move.commitment or (move.choices and (move.secret or move in self._record.changes))
        if not (is_signed or is_change) or (move.need and not self._may_name(move.need)):
            return None
        published = move.model_copy(
            update={
                "evidence": self._keep_named(move.evidence),
                "against": {option: self._mask(id) for option, id in move.against.items()},
                "claim": move.claim and self._publish_claim(move.claim),
                "commitment": move.commitment and self._publish_commitment(move.commitment),
            }
        )
        if move.term or not all_open or self._retracting or self._has_withdrawn_words:  # words may echo another's
            options = (option for each in (*self._record.earlier, self._record) for option in each.options)
            published = published.model_copy(update={"text": describe_move(published, self._listed, options)})
        return published if is_signed or move.speaker == MEDIATOR else published.anonymise()

    def _may_name(self, term: Term) -> bool:
        named = self._permissions.get(term.person, Permissions()).named
        return term.person == self._reader.person or term.evidence_id in named

    def _publish_claim(self, claim: Claim) -> Claim:
        fact, candidate = claim.fact, self._listed.find_target(claim)
        if not self._may_name(claim):
            fact = fact and candidate and redact_fact(fact, candidate)
        person = claim.person if self.is_visible(claim.person) else ""
        return claim.model_copy(update={"fact": fact, "person": person, "evidence_id": self._mask(claim.evidence_id)})

    def _publish_commitment(self, promise: Commitment) -> Commitment:
        """A promise that has been given carries its person's name. It never says whose need it meets."""
        keeps_words = self._may_name(promise) or promise.text in HELP_PHRASES.values()
        return promise.model_copy(
            update={
                "person": promise.person if promise.status != "pending" or self.is_visible(promise.person) else "",
                "text": promise.text if keeps_words else HELP_PHRASES["other"],
                "evidence_id": self._mask(promise.evidence_id),
                "need": UNDISCLOSED,
            }
        )

    @cached_property
    def _listed(self) -> Proposal:
        return self._history.merge_candidates(self._record)

    @cached_property
    def _has_withdrawn_words(self) -> bool:
        """Whether a move rests on an entry that may no longer be named. Older moves also cite unnamed evidence."""
        moves = (move for move in self._record.moves if move.speaker != MEDIATOR)
        return any(not self._permissions.get(x.speaker, Permissions()).named.issuperset(x.evidence) for x in moves)

    def list_totals(self) -> list[OptionTotal]:
        """Return one total per option, once all sealed ballots are in."""
        if not self._record.is_unsealed:
            return []
        totals, step = list[OptionTotal](), self._total_step
        for option in self._record.options:
            stances = {
                person: each for person, ballot in self._sealed.items() if (each := ballot.find_stance(option.id))
            }
            scores = [each.score for person, each in stances.items() if self._config.is_elector(person)]
            is_vetoed = any(each.veto for each in stances.values())
            total = OptionTotal(
                option=option.id, ruled_out=is_vetoed and option.id not in self._record.overruled_options
            )
            if step is not None and scores and not total.ruled_out:
                total = total.model_copy(update={"mean_score": _round_score(fmean(scores), step), "step": step})
            totals.append(total)
        return totals

    def publish_groups(self) -> OpinionMap | None:
        """Return a large room's opinion map, for participants and the opener."""
        if not self._reader.insider or (grouping := self._record.grouping) is None:
            return None
        return build_opinion_map(grouping.clusters, self._listed, self._hidden, self._reader.person)

    def publish_waiting(self, waiting: Waiting) -> Waiting:
        """Remove secret voters from a wait for answers: being asked reveals whose constraint is at stake."""
        people = tuple(each for each in waiting.people if waiting.what != "answers" or self.is_visible(each))
        return waiting.model_copy(update={"people": people})

    def publish_verdict(self, verdict: Verdict) -> Verdict:
        """Return the verdict of this round with nothing that the visible ballots and the totals do not show."""
        hidden = self._hidden
        vetoed = (each.label for each in verdict.certificate.vetoes if each.person in hidden)
        pending = (
            PendingCheck(kind=each.kind) if each.kind in ("constraint", "unchecked") and each.person in hidden else each
            for each in verdict.pending
        )
        members = (
            each.model_copy(
                update={
                    "scores": {person: score for person, score in each.scores.items() if person not in hidden},
                    "vetoed_by": self._keep_visible(each.vetoed_by),
                    "contested": each.contested and self._total_step is not None,
                }
            )
            for each in verdict.members
        )
        published = verdict.model_copy(
            update={
                "certificate": self._publish_certificate(verdict.certificate),
                "pending": tuple(dict.fromkeys(pending)),
                "without_opinion": self._keep_visible(verdict.without_opinion),
                "questions": tuple(filter(None, map(self._publish_question, verdict.questions))),
                "members": tuple(members),
                "remedy": None if hidden or self._retracting else verdict.remedy,  # it follows from every ballot
                "changed": self.describe_change(verdict),
                "claims": tuple(self._publish_claim(each) for each in verdict.claims if self._reader.insider),
                "commitments": tuple(self._publish_commitment(x) for x in verdict.commitments if self._reader.insider),
                "secret_ballots": len(hidden & self._sealed.keys()),
                "ruled_out": tuple(sorted(set(vetoed))),
            }
        )
        outlasted_failure = verdict.alternative is not None and self._record.tally is None
        if outlasted_failure or verdict.outcome in ("failed", "cancelled"):  # its events may be why it failed
            inputs = TallyInput(self._config, self._config.proposal, {}, (), ())
        else:
            inputs = self._build_tally_input(published)
            if hidden or self._retracting:
                published = published.model_copy(update={"explanation": explain_published(inputs, published)})
        return published.model_copy(update={"summary": summarise_verdict(inputs, published)})

    def describe_change(self, verdict: Verdict) -> str:
        """Say why this round was held and what it changed, from the ballots that are visible in both rounds."""
        if not verdict.changed:
            return ""
        last = [each for each in self._history.completed_rounds if each.number < self._record.number][-1]
        before = PublishedRound(self._history, last, self._all_permissions, self._reader)
        visible = filter(before.is_visible, filter(self.is_visible, self._config.proposal.participants))
        return describe_recount(self._history, last, self._record, verdict, set(visible))

    @cached_property
    def _positions(self) -> dict[str, SealedPosition]:
        """Only the visible ones."""
        return {who: each for who, each in self._record.positions.items() if self.is_visible(who)}

    @cached_property
    def _sealed(self) -> dict[str, SealedBallot]:
        return self._record.sealed_ballots

    def _is_open(self, person: str) -> bool:
        if not (self._reader.insider and person in self._permissions and self._permissions[person].open_ballot):
            return False
        return not any(each.secret for each in self._record.list_answers(person))

    @cached_property
    def _hidden(self) -> frozenset[str]:
        """The participants whose part the reader may not see. One whose twin never answered has none."""
        involved = (*self._record.candidates, *self._record.positions, *self._sealed)
        return frozenset(person for person in involved if not self.is_visible(person))

    @cached_property
    def _speakers(self) -> frozenset[str]:
        return frozenset(move.speaker for move in self._record.moves if not move.secret) - {MEDIATOR}

    @cached_property
    def _retracting(self) -> frozenset[str]:
        """The visible participants who said something in this round that they no longer allow."""
        parts = (each for each in (*self._positions.values(), *self._sealed.values()) if self.is_visible(each.person))
        return frozenset(each.person for each in parts if [*list_stances(self.disclose(each))] != [*list_stances(each)])

    @cached_property
    def _named(self) -> frozenset[str]:
        """The evidence IDs that the reader may see: the named ones, and their own."""
        named = set[str]()
        for part in (*self._positions.values(), *self._sealed.values()):
            if part.person == self._reader.person:
                named |= collect_evidence(list_stances(part))
            elif self.is_visible(part.person):
                named |= self._permissions[part.person].named | collect_named(list_stances(self.disclose(part)))
        return frozenset(named)

    @cached_property
    def _total_step(self) -> float | None:
        """The opener chooses who votes on what, so the issue with the fewest secret voters decides."""
        if not self._hidden:
            return 0.0
        config = self._config
        voters = [each for each in self._hidden & self._sealed.keys() if config.is_elector(each)]
        voters = [each for each in voters if config.get_autonomy(each) != "advise"]
        fewest = min((sum(map(issue.concerns, voters)) for issue in config.proposal.issues), default=0)
        return next((step for least, step in _TOTAL_STEPS if fewest >= least and self._reader.insider), None)

    def _mask(self, evidence_id: str) -> str:
        return evidence_id if evidence_id in self._named else UNDISCLOSED

    def _keep_named(self, ids: Iterable[str]) -> tuple[str, ...]:
        return tuple(id for id in ids if id in self._named)

    def _keep_visible(self, people: Iterable[str]) -> tuple[str, ...]:
        return tuple(person for person in people if person not in self._hidden)

    def _mask_veto(self, veto: Veto | None) -> Veto | None:
        return veto and veto.model_copy(update={"evidence_id": self._mask(veto.evidence_id), "booked": False})

    def _mask_stance(self, stance: SealedStance) -> SealedStance:
        return stance.model_copy(
            update={
                "evidence": self._keep_named(stance.evidence),
                "unknown_constraints": tuple(dict.fromkeys(map(self._mask, stance.unknown_constraints))),
                "joint_constraints": tuple(dict.fromkeys(map(self._mask, stance.joint_constraints))),
                "veto": self._mask_veto(stance.veto),
                "struck": self._mask_veto(stance.struck),
            }
        )

    def _publish_question(self, question: Question) -> Question | None:
        if question.person == self._reader.person:
            return question
        if not self.is_visible(question.person) or question.kind in ("claim", "commitment", "change"):
            return None
        parts = tuple(each.model_copy(update={"evidence": self._keep_named(each.evidence)}) for each in question.parts)
        return question.model_copy(
            update={"parts": parts, "despite": question.despite and self._mask(question.despite)}
        )

    def _publish_certificate(self, certificate: Certificate) -> Certificate:
        changes: dict[str, object] = {}
        for field in ("vetoes", "struck"):
            changes[field] = tuple(
                each.model_copy(update={"veto": self._publish_veto(each.person, each.veto)})
                for each in getattr(certificate, field)
                if each.person not in self._hidden
            )
        if self._hidden:
            visible = [each for each in self._sealed.values() if each.person not in self._hidden]
            changes |= {
                "winners": Winners(star=None, schulze=None, approval=None, condorcet=None),
                "contested": False,
                "margin": None,
                "pareto": None,
                "dominated_by": None,
                "flips": (),
                "tied": certificate.tied if self._total_step is not None else (),
                "regrets": tuple(each for each in certificate.regrets if each.person not in self._hidden),
                "predictions": tuple(each for each in certificate.predictions if each.person not in self._hidden),
                "predicted_share": sum(each.predicted for each in visible) / max(1, len(visible)),
            }
            if rule := certificate.veto_rule:
                rounded = _OVERRULED_STEP * ceil(rule.overruled / _OVERRULED_STEP)
                rounded = min(rounded, rule.limit) if rule.overruled <= rule.limit else rounded
                changes["veto_rule"] = rule.model_copy(update={"overruled": rounded, "is_rounded": True})
        return certificate.model_copy(update=changes)

    def _publish_veto(self, person: str, veto: Veto) -> Veto | None:
        stance = SealedStance(option="", score=0, confidence=0, veto=veto)
        return self._mask_veto(disclose(stance, self._permissions.get(person, Permissions())).veto)

    def _build_tally_input(self, published: Verdict) -> TallyInput:
        """The visible part of what was counted."""
        return TallyInput(
            self._config,
            self._history.build_proposal(self._record),
            {person: self.disclose(each) for person, each in self._positions.items()},
            self._record.options,
            [self.publish_ballot(each) for each in self._sealed.values() if self.is_visible(each.person)],
            [each for each in published.certificate.absences if each.person not in self._sealed],
            moves=self.list_moves(),
        )


def label_options(history: RoomHistory, record: RoundRecord) -> dict[str, str]:
    """Return each option of a round in words, by ID."""
    issues = history.get_config(record).proposal.issues
    return {option.id: format_option(option, issues) for option in record.options}


def _round_score(score: float, step: float) -> float:
    return round(NO_OPINION + step * round((score - NO_OPINION) / step) if step else score, 3)
