"""Phrase debate moves in the first person, from templates and disclosed information only.

The wording varies by person and option, and is deterministic for a given room.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from textwrap import shorten
from typing import NamedTuple

from parley.ballots import (
    NO_OPINION,
    Ballot,
    Candidate,
    Choice,
    IssueKind,
    Move,
    Option,
    Proposal,
    Stance,
    Veto,
    format_option,
)
from parley.disclosure import collect_named
from parley.identity import derive_id
from parley.profile.entries import Profile
from parley.text.quotation import escape_label, quote_text

type CandidateStances = Mapping[tuple[str, str], Stance]
"""Stances by issue name and candidate ID."""

MAX_NAMED_CANDIDATES = 6

_OPENINGS = (
    "I'd go for {option}: {why}.",
    "My pick is {option}: {why}.",
    "{option} sounds best to me: {why}.",
    "If you ask me, {option}: {why}.",
    "How about {option}? {Why}.",
)
_AGREEMENTS = (
    "I'm with {speaker}: {option}. {Why}.",
    "Same as {speaker} here: {option}. {Why}.",
    "{speaker} has it right. {option}: {why}.",
    "{option} is my first choice too: {why}.",
)
_NEUTRAL_OPENINGS = (
    "I don't feel strongly, but {option} would be fine.",
    "No strong view from me; {option} is fine.",
    "I could go along with {option}.",
)
_GUESSES = ("I've never said; my twin's guess is {option}.",)
_RELUCTANT_OPENINGS = ("I'm not keen on any of these; {option} bothers me least.",)
_FAVOURITES = ("I'd go for {option}.", "My pick is {option}.")
_REJECTIONS = ("None of these work for me, I'm afraid.", "I can't go along with any of these, sorry.")
_CANNOT_COME = (
    "{option} won't work for me: {reason}.",
    "I can't do {option}: {reason}.",
    "Sorry, {option} is out for me: {reason}.",
)
_CANNOT_ACCEPT = (
    "I can't go along with {option}: {reason}.",
    "{option} is out for me: {reason}.",
    "Sorry, not {option}: {reason}.",
)
_CONCESSIONS = (
    "Fair enough, {speaker}. I won't insist on {option}{instead}.",
    "That's a good reason, {speaker}. I'll let go of {option}{instead}.",
    "I didn't know that, {speaker}. Then not {option}{instead}.",
)
_CONCESSIONS_TO_ANYBODY = ("{option} does not work for somebody, so I won't insist on it{instead}.",)
_INSTEAD = ("; my next choice is {option}", "; let's look at {option}")
_QUESTIONS = (
    "I still have to check whether {option} is possible for me.",
    "I can't promise yet that {option} works for me.",
)
_SUPPORTS = (
    "{option} works for me too",
    "I'm happy with {option} as well",
    "Count me in for {option}",
    "I could live with {option}",
)
_FIRST_OFFERS = ("I'll start with {option}", "My offer is {option}")
_COUNTEROFFERS = ("I'd rather have {option}, {speaker}", "My counteroffer is {option}")
_NEXT_OFFERS = ("A step towards you, {speaker}. I offer {option}", "I can move to {option}", "Then let's try {option}")
_ACCEPTANCES = ("Deal, {speaker}. I accept {option}", "Agreed, {speaker}. {option} it is")
_PROVISO = "I can't promise yet that it is possible for me."
_PASSES = ("Nothing to add from me.", "I've said my piece.", "That's all from my side.")

_VETO_PHRASES = {
    "not free at that time": "I'm not free then",
    "a dealbreaker about food": "I can't have that",
    "a dealbreaker": "that's a dealbreaker for me",
    "a limit": "that's beyond my limit",
}
_MAX_MOVE_CHARS = 530  # leaves room for the sources
_MIN_ABBREVIATED_SET = 4
_MAX_LABEL_CHARS = 200
_MAX_CITATIONS = 4
_MAX_NEUTRAL_SCORE = 2.6

_FIRST_PERSON = {"is": "I'm", "has": "I have", "does": "I do", "would": "I'd"}


class Objection(NamedTuple):
    """One veto reason, an option that it applies to, and the candidates that it rules out."""

    option: str
    veto: Veto
    parts: Sequence[Candidate]


def list_objections(
    stances: CandidateStances, proposal: Proposal, options: Sequence[Option], sealed_ballot: Ballot, first: str
) -> list[Objection]:
    """List one objection per distinct veto reason on the ballot, starting with the option ID `first`."""
    vetoes = {stance.option: stance.veto for stance in sealed_ballot.stances if stance.veto is not None}
    found: dict[str, Objection] = {}
    for option in sorted(options, key=lambda each: (each.id != first, each.id)):
        if (veto := vetoes.get(option.id)) is not None and veto.reason not in found:
            found[veto.reason] = Objection(option.id, veto, _find_parts(stances, proposal, options, option, veto))
    return list(found.values())


def _find_parts(
    stances: CandidateStances, proposal: Proposal, options: Sequence[Option], against: Option, veto: Veto
) -> list[Candidate]:
    """Find what makes the person veto an option, and what else of that issue they rule out for the same reason."""
    issues = {issue.name: issue for issue in proposal.issues}

    def is_ruled_out(issue: str, candidate: Candidate) -> bool:
        stance = stances.get((issue, candidate.id))
        return stance is not None and stance.veto is not None and stance.veto.reason == veto.reason

    for choice in against.choices:
        if found := [each for each in choice.candidates if is_ruled_out(choice.issue, each)]:
            if issues[choice.issue].kind is IssueKind.ASSIGNMENT:
                return [proposal.find_subject(issues[choice.issue], found[0])]
            offered = {
                each.id: each
                for option in options
                for other in option.choices
                if other.issue == choice.issue
                for each in other.candidates
            }
            more = [
                each for _, each in sorted(offered.items()) if each not in found and is_ruled_out(choice.issue, each)
            ]
            return [*found, *more][:MAX_NAMED_CANDIDATES]
    return []


class MoveBuilder:
    """Builds one twin's moves in one room, from its disclosed ballot."""

    def __init__(self, profile: Profile, proposal: Proposal, options: Sequence[Option], sealed_ballot: Ballot) -> None:
        self._profile, self._proposal = profile, proposal
        self._person = profile.person
        self._room = proposal.room
        self._options = {option.id: option for option in options}
        choices = [choice for option in options for choice in option.choices]
        labels = {each.label for choice in choices for each in choice.candidates}
        labels |= {issue.subject.label for issue in proposal.issues if issue.subject}
        unsafe = sorted((label for label in labels if escape_label(label) != label), key=len, reverse=True)
        self._unsafe_labels = re.compile("|".join(map(re.escape, unsafe)) or r"(?!)")  # labels that would speak as "I"
        self._tasks = {issue.name: issue for issue in proposal.issues if issue.kind is IssueKind.ASSIGNMENT}
        self._ballot, self._named = sealed_ballot, collect_named(sealed_ballot.stances)

    def build_opening(self, moves: Sequence[Move] = ()) -> Move:
        """State the favourite option and why, or that none is acceptable. Name an earlier supporter."""
        stance = self._ballot.find_stance(self._ballot.choice)
        if stance is None:
            return self._build_move("open", None, self._pick_template(_REJECTIONS, "open"))
        why, evidence = self._explain_stance(stance)
        if not why or stance.score <= _MAX_NEUTRAL_SCORE:
            text = self._pick_template(_select_plain_openings(stance), "open").format(
                option=self._name_option(stance.option)
            )
            return self._build_move("open", stance.option, text, () if stance.predicted else stance.evidence[:2])
        first = next((move.speaker for move in moves if move.option == stance.option and move.kind == "open"), "")
        text = self._pick_template(_AGREEMENTS if first else _OPENINGS, "open").format(
            option=self._name_option(stance.option),
            why=why,
            Why=_capitalise(why),
            speaker=self._proposal.get_name(first),
        )
        return self._build_move("open", stance.option, text, evidence)

    def build_objection(self, objections: Sequence[Objection]) -> Move:
        """State all vetoes in one move, with one sentence per reason. `objections` must not be empty."""
        sentences: list[str] = []
        for option, veto, parts in objections:
            line = self._pick_template(_CANNOT_COME if veto.kind == "calendar" else _CANNOT_ACCEPT, option)
            subject = _join_alternatives(each.label for each in parts) or self._name_option(option)
            sentences.append(line.format(option=subject, reason=_VETO_PHRASES.get(veto.reason, veto.reason)))
        against = {each.option: each.veto.evidence_id for each in self._ballot.stances if each.veto is not None}
        evidence = dict.fromkeys([objections[0].veto.evidence_id, *against.values()])
        move = self._build_move("object", objections[0].option, " ".join(sentences), tuple(evidence))
        candidates = tuple(each.id for point in objections for each in point.parts)
        return move.model_copy(update={"candidates": candidates, "against": against})

    def build_concession(self, option: str, evidence: str, second: Stance | None, moves: Sequence[Move]) -> Move:
        """Give up `option` because of an earlier objection that cited `evidence`, and propose `second`."""
        speaker = next(move.speaker for move in moves if move.kind == "object" and evidence in move.evidence)
        instead = ""
        if second is not None:
            instead = self._pick_template(_INSTEAD, "instead").format(option=self._name_option(second.option))
        text = self._pick_template(_CONCESSIONS if speaker else _CONCESSIONS_TO_ANYBODY, "concede").format(
            speaker=self._proposal.get_name(speaker), option=self._name_option(option), instead=instead
        )
        return self._build_move("concede", second.option if second is not None else option, text, (evidence,))

    def build_question(self, stance: Stance) -> Move:
        """Say that an option is unconfirmed, without saying why."""
        text = self._pick_template(_QUESTIONS, "ask").format(option=self._name_option(stance.option))
        return self._build_move("ask", stance.option, text)

    def build_support(self, stance: Stance) -> Move:
        """Support the stance's option, with its disclosed reasons."""
        return self._build_with_reasons("support", stance, _SUPPORTS)

    def build_offer(self, stance: Stance, answering: Move | None, *, first: bool) -> Move:
        """Offer the stance's option in two-party bargaining.

        Args:
            stance: The twin's stance on the offered option.
            answering: The other party's last offer, which this one declines, or None.
            first: The twin has made no offer yet.
        """
        if answering is None:
            return self._build_with_reasons("offer", stance, _FIRST_OFFERS)
        return self._build_with_reasons("offer", stance, _COUNTEROFFERS if first else _NEXT_OFFERS, answering.speaker)

    def build_acceptance(self, stance: Stance, offer: Move) -> Move:
        """Accept the other party's offer. `stance` is the twin's stance on the offered option."""
        return self._build_with_reasons("accept", stance, _ACCEPTANCES, offer.speaker)

    def _build_with_reasons(self, kind: str, stance: Stance, templates: Sequence[str], addressee: str = "") -> Move:
        why, evidence = self._explain_stance(stance)
        point = self._pick_template(templates, stance.option).format(
            option=self._name_option(stance.option), speaker=self._proposal.get_name(addressee)
        )
        point += f": {why}." if why else "."
        return self._build_move(
            kind, stance.option, f"{point} {_PROVISO}" if stance.unknown_constraints else point, evidence
        )

    def build_pass(self) -> Move:
        """Pass the turn."""
        return self._build_move("pass", None, self._pick_template(_PASSES, "pass"))

    def _explain_stance(self, stance: Stance) -> tuple[str, tuple[str, ...]]:
        """Return the reasons for an option and their evidence IDs. Both may be empty."""
        why = _phrase_reasons(stance)
        return why, stance.evidence[:_MAX_CITATIONS] if why else ()

    def _name_option(self, option: str) -> str:
        """A long split of tasks is named by the speaker's own share."""
        choices = self._options[option].choices if option in self._options else ()
        label = " · ".join(map(self._abbreviate_choice, choices)) or "that one"
        if len(label) > _MAX_LABEL_CHARS and self._tasks:
            tasks = (each for each in choices if each.issue in self._tasks)
            own = (
                escape_label(each.issue)
                for each in tasks
                if self._proposal.commits(self._person, self._tasks[each.issue], each.candidates[0])
            )
            label = f"split {list(self._options).index(option) + 1} (my share: {', '.join(own) or 'nothing'})"
        if len(label) <= _MAX_LABEL_CHARS:
            return label
        return "that one" if self._unsafe_labels.search(label) else shorten(label, _MAX_LABEL_CHARS, placeholder="…")

    def _abbreviate_choice(self, choice: Choice) -> str:
        """A long set is named by what it has beyond the members that all options share."""
        sets = (each.candidates for one in self._options.values() for each in one.choices if each.issue == choice.issue)
        shared = {each.id for each in choice.candidates}
        if len(shared) >= _MIN_ABBREVIATED_SET:
            shared.intersection_update(*({each.id for each in one} for one in sets))
        if len(shared) < _MIN_ABBREVIATED_SET:
            if f" {choice.issue} ".casefold() in f" {choice.label} ".casefold():
                return choice.label  # it names its task itself
            return format_option(Option(id="", choices=(choice,)), self._proposal.issues)
        more = ", ".join(each.label for each in choice.candidates if each.id not in shared)
        return f"our list plus {more}" if more else "our list as it stands"

    def _pick_template(self, templates: Sequence[str], key: str) -> str:
        return templates[derive_id("line", self._room, self._person, key).int % len(templates)]

    def _build_move(self, kind: str, option: str | None, text: str, evidence: Sequence[str] = ()) -> Move:
        escaped = _capitalise(self._unsafe_labels.sub(lambda label: quote_text(label[0]), text))[
            :_MAX_MOVE_CHARS
        ] + _phrase_sources(self._profile, (each for each in evidence if each in self._named))
        return Move.model_validate(
            {"speaker": self._person, "kind": kind, "option": option, "text": escaped, "evidence": tuple(evidence)}
        )


def _select_plain_openings(favourite: Stance) -> Sequence[str]:
    """Return the templates without a reason that match the score."""
    if favourite.predicted:
        return _GUESSES
    if favourite.score < NO_OPINION:
        return _RELUCTANT_OPENINGS
    return _FAVOURITES if favourite.score > _MAX_NEUTRAL_SCORE else _NEUTRAL_OPENINGS


def _join_alternatives(labels: Iterable[str]) -> str:
    *others, last = [*labels] or [""]
    return f"{', '.join(others)} or {last}" if others else last


def _capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]


def _phrase_reasons(stance: Stance) -> str:
    """Word up to two reasons for an option, or none for a guess. Reasons are our own templates: "likes jazz"."""
    if stance.predicted or stance.score <= NO_OPINION:
        return ""
    clauses = (reason.partition(" ") for reason in stance.reasons[:2])
    return " and ".join(
        f"{_FIRST_PERSON.get(verb) or 'I ' + verb.removesuffix('s')} {rest}" for verb, _, rest in clauses
    )


def _phrase_sources(profile: Profile, evidence: Iterable[str]) -> str:
    """Return " (From my notes and my calendar.)" or "". A file's name or date may be private, so neither is given."""
    kinds = {each.evidence_id: "my calendar" for each in (*profile.busy, *profile.calendars)}
    kinds |= {entry.id: "my notes" if entry.source_file else "what I told my twin" for entry in profile.entries}
    used = dict.fromkeys(kinds[each] for each in evidence if each in kinds)
    return f" (From {' and '.join(used)}.)" if used else ""
