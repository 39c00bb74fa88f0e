"""Check each move against the state of the debate and the speaker's sealed ballot.

The twin has already checked disclosure (`actors.moves.grounding`), and the audit the evidence (`tally.audit`).
"""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from negotiation.options.amendments import add_candidates, list_offers
from negotiation.people.approvals import Approvals
from negotiation.validation import is_evidence_id, names_participant, sanitize_line
from parley.attributes import OptionAttributes
from parley.ballots import Ballot, CountedBallot, Move
from parley.context_checks import keeps_context
from parley.debate import MAX_NEW_CANDIDATES, MEDIATOR, MoveRejected
from parley.disclosure import list_ratings
from parley.messages import Argument, Side
from parley.moves import label_move, names_candidate, rules_out
from parley.options import NO_OPINION, Candidate, Choice, Option, make_option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.base import MAX_CANDIDATES, ListIssue
from parley.terms import Claim, Commitment, Need, Term
from parley.text.words import split_words


@dataclass(frozen=True)
class MoveRules:
    """The rules for one speaker's turn.

    Attributes:
        proposal: The current version.
        options: The options of the last ballot.
        extendable: The names of the issues that take new candidates.
        ballot: The speaker's sealed ballot. The mediator has none.
        approvals: People's answers about commitments.
        position: The speaker's ratings on single candidates, including those that are in no option.
        vote: The scores that the person has cast by hand, by issue name and candidate ID.
    """

    proposal: Proposal
    options: Sequence[Option]
    extendable: Collection[str]
    ballot: CountedBallot | None
    approvals: Approvals
    position: Ballot | None = None
    vote: Mapping[tuple[str, str], float] = field(default_factory=dict)

    def check(self, move: Move, earlier: Sequence[Move]) -> Move:
        """Rebuild a move from the fields that its kind allows, and word it.

        Raises:
            MoveRejected: It is malformed, repeated, or against the speaker's ballot or their person's refusal.
        """
        speaker = self.ballot.person if self.ballot else MEDIATOR
        argument = self._admit_argument(move)
        evidence = dict.fromkeys([*move.evidence, *(argument.source_ids if argument else ())])
        if move.speaker != speaker or not all(map(is_evidence_id, evidence)):
            raise MoveRejected("move_invalid")
        checked = self._check_content(move.replace(argument=argument), earlier).replace(
            argument=argument,
            echoed=move.echoed,
            evidence=tuple(evidence),
            secret=self.ballot is not None and self.ballot.secret and argument is None,
            version=self.proposal.version,
        )
        if any(_repeats(checked, each) for each in earlier):
            raise MoveRejected("move_repeated")
        labelled = label_move(checked, self.proposal, self.options)
        if any(each.remark == labelled.id for each in self.proposal.withdrawals):
            raise MoveRejected("move_not_disclosable")
        return labelled

    def _admit_argument(self, move: Move) -> Argument | None:
        """No twin argues in a secret poll. It cites its person, or says that it has no answer."""
        argument = move.argument
        if argument is None or self.ballot is None:
            return argument
        has_no_answer = move.kind == "answer" and argument.replies_to and not argument.text
        return argument if not self.proposal.is_secret and (argument.citations or has_no_answer) else None

    def _check_content(self, move: Move, earlier: Sequence[Move]) -> Move:
        if move.kind in ("propose", "amend", "offer") and move.choices and not move.term:
            amended = move.option if move.kind == "amend" and self._find_option(move.option) else None
            choices = self._check_choices(move, earlier)
            concedes = self._list_concessions(choices) if move.kind == "offer" else ()
            return Move(speaker=move.speaker, kind=move.kind, choices=choices, option=amended, concedes=concedes)
        if self.ballot is None or (move.term and not self._is_anchored(move, move.term)):
            raise MoveRejected("move_invalid")
        match move.kind, move.term and move.term.replace(person=move.speaker):
            case "inform" | "answer", Claim() as claim if claim.fact or claim.excerpt:
                return Move(speaker=move.speaker, kind=move.kind, claim=claim)
            case "ask", Need() as need:
                return Move(speaker=move.speaker, kind=move.kind, need=need)
            case "offer", Commitment() as commitment:
                return Move(
                    speaker=move.speaker, kind=move.kind, commitment=self._check_commitment(commitment, earlier)
                )
            case "argue" | "ask" | "answer" | "object" | "accept", None if move.argument:
                return self._check_argued(move, self.ballot, earlier)
            case "ask" | "object" | "accept", None:
                return self._check_opinion(move, self.ballot)
            case _:
                raise MoveRejected("move_invalid")

    def _check_argued(self, move: Move, ballot: CountedBallot, earlier: Sequence[Move]) -> Move:
        """An objection or acceptance that the twin may not make, or has made before, can still be an argument."""
        kind, side, ids = move.kind, move.leaning, move.candidates
        if kind in ("object", "accept"):
            with suppress(MoveRejected):
                opinion = self._check_opinion(move, ballot)
                if all(each.key != opinion.key for each in earlier):
                    return opinion
            if not ids:
                raise MoveRejected("move_against_ballot")
            kind = "argue"
        parts = self.proposal.find_parts(ids)
        if side and any(self._contradicts(side, issue, candidate, ballot) for issue, candidate in parts):
            raise MoveRejected("move_against_ballot")
        return Move(speaker=move.speaker, kind=kind, side=side, candidates=tuple(each.id for _, each in parts))

    def _contradicts(self, side: Side, issue: Issue, candidate: Candidate, ballot: CountedBallot) -> bool:
        """A vote by hand is public. A secret ballot is not consulted, because a missing argument would reveal it."""
        target = issue.name, candidate.id
        rating = self.position.index_ratings().get(target) if self.position and not ballot.secret else None
        score = rating.score if rating and rating.is_clear else self.vote.get(target)
        if score is not None:
            return score < NO_OPINION if side == "for" else score > NO_OPINION
        chose_another = any(name == issue.name and own > NO_OPINION for (name, _), own in self.vote.items())
        return side == "for" and chose_another and not issue.picks_several

    def _list_concessions(self, choices: Sequence[Choice]) -> tuple[str, ...]:
        """Return the names of the issues on which the speaker openly prefers something else."""
        if self.position is None or self.ballot is None or self.ballot.secret:
            return ()
        chosen, conceded = make_option(choices).parts, list[str]()
        for each in self.position.ratings:
            best = max((rating.score for rating in each.ratings), default=0)
            if all(rating.score < best for rating in each.ratings if (each.issue, rating.option) in chosen):
                conceded.append(each.issue)
        return tuple(conceded)

    def _check_opinion(self, move: Move, ballot: CountedBallot) -> Move:
        if ballot.secret:
            raise MoveRejected("move_not_disclosable")
        listed = {each.id for issue in self.proposal.issues for each in issue.candidates}
        candidates = tuple(id for id in move.candidates if id in listed)
        if move.kind == "ask" and candidates:
            return Move(speaker=move.speaker, kind=move.kind, candidates=candidates)
        ratings = list_ratings(self.position) if self.position else ()
        disliked = {each.option for each in ratings if each.is_clear and each.score < NO_OPINION}
        if move.kind == "object" and move.option is None and candidates and disliked.issuperset(candidates):
            return Move(speaker=move.speaker, kind=move.kind, candidates=candidates)
        rating = ballot.find_rating(move.option or "")
        if rating is None or not rating.is_clear:
            raise MoveRejected("move_against_ballot")
        if (move.kind == "object") != (rating.veto is not None or rating.score < NO_OPINION):
            raise MoveRejected("move_against_ballot")
        return Move(
            speaker=move.speaker,
            kind=move.kind,
            option=move.option,
            candidates=candidates if move.kind == "object" else (),
        )

    def _is_anchored(self, move: Move, term: Term) -> bool:
        """An excerpt is signed and cited. Only a fact can be about no candidate."""
        citations = move.argument.citations if move.argument else ()
        cited = " ".join(each.text for each in citations if each.id == term.evidence_id)
        if " ".join(split_words(term.excerpt)) not in " ".join(split_words(cited)):
            return False
        return self.proposal.find_target(term) is not None or (isinstance(term, Claim) and not term.candidate)

    def _check_commitment(self, commitment: Commitment, earlier: Sequence[Move]) -> Commitment:
        commitment = commitment.replace(drafts=(), carried_to="")
        need = next((each.need for each in earlier if each.need and each.need.key == commitment.need), None)
        if commitment.need and (need is None or need.target != commitment.target or need.person == commitment.person):
            raise MoveRejected("move_invalid")
        if need and any(each.commitment and each.commitment.need == need.key for each in earlier):
            raise MoveRejected("move_repeated")
        carried = (each for each in list_offers(earlier) if commitment.candidate in each.drafts)
        if not need and any(each.replace(candidate=commitment.candidate).key == commitment.key for each in carried):
            raise MoveRejected("move_repeated")
        if self.approvals.is_refused(commitment):
            raise MoveRejected("move_without_mandate")
        if self.approvals.find_answer(commitment, commitment.person):
            return commitment.replace(status="approved")
        return commitment if commitment.status == "delegated" else commitment.replace(status="pending")

    def _check_choices(self, move: Move, earlier: Sequence[Move]) -> tuple[Choice, ...]:
        known, given = add_candidates(self.proposal, earlier), {each.issue: each.candidates for each in move.choices}
        choices = tuple(
            Choice(
                issue=issue.name,
                candidates=tuple({(x := self._resolve(each, issue)).id: x for each in given[issue.name]}.values()),
            )
            for issue in known.issues
            if given.get(issue.name)
        )
        new = [(one.issue, x) for one in choices for x in one.candidates if not known.find_candidate(one.issue, x.id)]
        if len(choices) != len(move.choices) or not (new or len(choices) == len(known.issues)):
            raise MoveRejected("move_invalid")
        if self.ballot is None:
            return choices
        if len(new) > MAX_NEW_CANDIDATES or any(
            x.name in dict(new) and not x.concerns(move.speaker) for x in known.issues
        ):
            raise MoveRejected("move_invalid")
        if self.ballot.secret and not new:
            raise MoveRejected("move_not_disclosable")
        rating = self.ballot.find_rating(move.package or "")
        if rating and (rating.veto or (move.kind == "offer" and not rating.is_clear)):
            raise MoveRejected("move_against_ballot")
        return choices

    def _resolve(self, candidate: Candidate, issue: Issue) -> Candidate:
        """Return the room's own copy of a candidate, or a new one without assurances that nobody has checked."""
        for listed in issue.candidates:
            is_namesake = listed.label.casefold() == candidate.label.casefold()
            if listed.id == candidate.id or (is_namesake and candidate.text in ("", listed.text)):
                return listed
        if issue.name not in self.extendable or len(issue.candidates) >= MAX_CANDIDATES:
            raise MoveRejected("move_options_closed")
        stated = OptionAttributes(**candidate.attributes.model_dump(exclude={"free_from", "diets", "access"}))
        bare = candidate.replace(label=_number_title(candidate.label, issue), facts=(), ceiling=None, attributes=stated)
        new = (
            bare
            if issue.subject_kind == "time" and stated.recurrence
            else issue.normalise(bare, self.proposal.timezone)
        )
        if new is None or not self._is_well_worded(new) or not self._is_allowed(new, issue):
            raise MoveRejected("move_invalid")
        if not keeps_context(self.proposal, [Choice(issue=issue.name, candidates=(new,))]):
            raise MoveRejected("move_against_context")
        return new

    def _is_well_worded(self, new: Candidate) -> bool:
        """A written proposal speaks for no participant. A mere label does not repeat another in a different order."""
        if new.text:
            return not names_participant(new, self.proposal)
        for issue in self.proposal.issues:
            if any(names_candidate(new.label, x) and names_candidate(x.label, new) for x in issue.candidates):
                return False
        return sanitize_line(new.label) is not None

    def _is_allowed(self, new: Candidate, issue: Issue) -> bool:
        facts = (each.fact for each in self.proposal.claims if each.fact)
        if any(names_candidate(each.subject, new) and rules_out(each, [new], self.proposal) for each in facts):
            return False
        if not isinstance(issue, ListIssue):
            return True
        if issue.is_priced and not new.attributes.prices:  # it would slip past everybody's price limits
            return False
        return issue.budget is None or (new.price is not None and 0 <= new.price <= issue.budget)

    def _find_option(self, id: str | None) -> Option | None:
        return next((each for each in self.options if each.id == id), None)


def _repeats(move: Move, earlier: Move) -> bool:
    """It is the same act, or says in the same words what its speaker has said before."""
    if move.key == earlier.key:
        return True
    if move.kind != "argue" or move.speaker != earlier.speaker or not (move.argument and earlier.argument):
        return False
    return move.argument.words == earlier.argument.words


def _number_title(title: str, issue: Issue) -> str:
    """Tell a revision from the candidates of the same title."""
    taken = {each.label.casefold() for each in issue.candidates}
    numbered, number = title, 1
    while numbered.casefold() in taken:
        number += 1
        numbered = f"{title} ({number})"
    return numbered
