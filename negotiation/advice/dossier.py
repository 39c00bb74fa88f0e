"""All that has been disclosed about a plan. The review is built from it, and the editor reads nothing else."""

from collections.abc import Iterator, Mapping
from functools import cached_property

from negotiation.context.guests import hide_citations
from negotiation.people.own_vote import OwnInput
from negotiation.outcomes.winner import keep_standing
from negotiation.visibility import Visibility
from parley.ballots import Ballot, Objection
from parley.context import ContextCheck, ContextCitation
from parley.context_checks import check_choices
from parley.disclosure import seal_objection
from parley.options import Candidate
from parley.plan_findings import Quote
from parley.profile.base import REPLACE_ITEM
from parley.profile.withheld import fingerprint_sentence
from parley.public.plans import BlockCause, ItemFinding, PublicObjection
from parley.results import Result

_SUMMARIES: dict[BlockCause, str] = {
    "opposed": "Most who answered oppose it.",
    "constraint": "It is not possible for everybody.",
    "hours": "Its owner does not have the hours for all of their items in that time.",
    "unavailable": "Somebody knows that it is not available.",
    "decision": "It breaks a standing decision, which only a new question can change.",
    "context": "The project's context rules it out.",
}
_DOUBT = "Does it fit what the project has settled? The organiser has to confirm that."


class Dossier:
    """One count of a plan, as far as the reader of `visibility` may see it.

    Args:
        positions: Each twin's latest position, by person ID.
    """

    def __init__(self, visibility: Visibility, positions: Mapping[str, Ballot], verdict: Result) -> None:
        self._visibility, self._verdict = visibility, verdict
        self.proposal = proposal = visibility.config.proposal
        assert proposal.plan is not None
        self.plan = proposal.plan
        voters = visibility.record.counted.keys() & positions.keys() & set(proposal.participants)
        self._positions = {person: positions[person] for person in sorted(voters)}

    @cached_property
    def quotes(self) -> dict[str, list[Quote]]:
        """The words that each person still lets their twin repeat, by person ID."""
        return {person: list(self._list_quotes(each)) for person, each in self._positions.items()}

    @cached_property
    def context(self) -> list[ContextCitation]:
        """The decisions and notes that bind the plan."""
        proposal = self._visibility.reader.restrict_config(self._visibility.config).proposal
        fields = set(ContextCitation.model_fields)
        return [ContextCitation(**each.model_dump(include=fields)) for each in proposal.project_context.rules]

    @cached_property
    def objections(self) -> list[PublicObjection]:
        """Those that stand on the visible ballots. Unnamed ones to one item are merged, so they cannot be counted."""
        published = []
        for person in filter(self._visibility.shows, self._positions):
            published += [self._publish(person, each) for each in self._list_standing(person)]
        explained = {(each.person, each.item, each.kind) for each in published if each.reason or each.words}
        kept = (x for x in published if x.reason or x.words or (x.person, x.item, x.kind) not in explained)
        return [each for each in dict.fromkeys(kept) if not any(map(each.is_excerpt_of, published))]

    @cached_property
    def findings(self) -> list[ItemFinding]:
        """The result for each item, with changes from templates."""
        return list(map(self._judge_item, self.plan.items))

    def _list_quotes(self, position: Ballot) -> Iterator[Quote]:
        visibility = self._visibility
        allowed = visibility.get_permissions(position.person)
        for quote in position.quotes if visibility.reader.insider else ():
            is_whole = fingerprint_sentence(quote.text) not in allowed.unquotable
            is_for_reader = visibility.may_read(position.person, quote.evidence_id)
            if is_whole and is_for_reader and quote.evidence_id in allowed.quotable:
                yield quote

    def _list_standing(self, person: str) -> list[Objection]:
        visibility, position = self._visibility, self._positions[person]
        permissions = visibility.get_permissions(person, secret=position.secret)
        sealed = [seal_objection(each, permissions) for each in position.objections]
        ballot, options = visibility.record.counted[person], visibility.record.options
        return keep_standing(sealed, ballot, options, has_voted=OwnInput(person, visibility.submissions).has_voted)

    def _publish(self, person: str, objection: Objection) -> PublicObjection:
        words = [each.text for each in self.quotes[person] if each.evidence_id == objection.evidence_id]
        return PublicObjection(
            item=objection.candidate,
            label=self.plan.labels[objection.candidate],
            kind=objection.kind,
            person=person,
            reason=objection.reason,
            words=" ".join(each for each in words if each != objection.reason),
            change=objection.suggestion,
        )

    @cached_property
    def _checks(self) -> list[ContextCheck]:
        """What the context holds against accepting the plan, even if the plan has failed for another reason."""
        (issue,) = self.proposal.issues
        checks = check_choices(self.proposal, [issue.choose(issue.candidates[0])])
        if self._visibility.reader.is_guest:
            checks = hide_citations(checks)
        adverse = ("violated",) if self._visibility.submissions.has_confirmed_context else ("violated", "unknown")
        return [each for each in checks if each.status in adverse]

    def _add_up_hours(self, owner: str | None) -> Iterator[str]:
        hours = [each.hours for each in self.plan.items if each.owner == owner and each.hours]
        if len(hours) > 1:
            yield f"The plan gives them {' + '.join(f'{each:g}' for each in hours)} = {sum(hours):g} hours."

    def _judge_item(self, item: Candidate) -> ItemFinding:
        objections = [each for each in self.objections if each.item == item.id]
        citations = [each for each in self._checks if each.label == item.label]
        causes: list[BlockCause] = [each.cause for each in self._verdict.blockers if each.item == item.id]
        kinds = {each.kind for each in objections}
        if "constraint" in causes and "hours" in kinds and "violated" not in kinds:
            causes[causes.index("constraint")] = "hours"
        broken = {each.origin for each in citations if each.status == "violated"}
        if "verdict" in broken:
            causes.append("decision")
        if broken - {"verdict"}:
            causes.append("context")
        sentences = [_SUMMARIES[cause] for cause in causes]
        if "hours" in causes:
            sentences += self._add_up_hours(item.owner)
        if citations and not causes:
            sentences.append(_DOUBT)
        changes = [each.change for each in objections if each.change]
        if causes and not changes:
            changes = ["Give it to somebody else, reduce it, or leave it out." if item.owner else REPLACE_ITEM]
        return ItemFinding(
            item=item.id,
            label=item.label,
            blocks=bool(causes),
            causes=tuple(causes),
            summary=" ".join(sentences),
            objections=tuple(objections),
            citations=tuple(citations),
            change=" ".join(dict.fromkeys(changes)),
        )
