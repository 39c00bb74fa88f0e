"""What a person lets their twin reveal in rooms, and the functions that enforce it.

A twin seals everything that it sends to a room. The server seals it again, with the permissions of that moment, before
anybody reads it. Records are built field by field, so a field that is not listed here never leaves its twin.
"""

from collections.abc import Iterable, Iterator
from typing import Literal

from pydantic import Field

from parley.ballots import (
    OWN_VOTE_REASON,
    Ballot,
    BaseRating,
    CountedBallot,
    Move,
    Objection,
    Rating,
    Veto,
)
from parley.estimates import Ground
from parley.records import Value
from parley.terms import Term

DisclosureLevel = Literal["named", "counts", "unused"]
"""`named`: the twin may give the entry as a reason and propose from it. `counts`: it affects scores and vetoes, but is
never named. `unused`: the twin votes as if it did not know it."""

EntryChoice = Literal["quoted", "counts"]
"""An entry that its person has ticked, so that their twin may repeat it, or unticked, so that it is never named."""

SpeakingMode = Literal["speak_for_me", "show_me_first", "only_vote"]
"""How a twin represents its person in a project. `show_me_first` holds until they choose."""

_MAX_QUOTED_ADDITIONS = 10

UNNAMED_REASON = "a dealbreaker"
"""The reason of a veto whose constraint may not be named."""


class DisclosureSettings(Value):
    """One person's settings for one project.

    Attributes:
        mode: None until they choose.
        entries: What they have ticked or unticked, by journal ID. It takes precedence over their list.
    """

    mode: SpeakingMode | None = None
    entries: dict[str, EntryChoice] = Field(default_factory=dict)


class DisclosureChange(Value):
    """A change to `DisclosureSettings`. None ends the choice for an entry."""

    project: str
    mode: SpeakingMode | None = None
    entries: dict[str, EntryChoice | None] = Field(default_factory=dict)

    def apply(self, settings: DisclosureSettings) -> DisclosureSettings:
        """Return the settings after this change."""
        entries = {id: choice for id, choice in (settings.entries | self.entries).items() if choice}
        return DisclosureSettings(mode=self.mode or settings.mode, entries=entries)


Screening = Literal["harmless", "sensitive_wording", "sensitive"]
"""What an LLM found in an entry. With `sensitive_wording`, its value may be repeated, but not its sentence."""


class Relevance(Value):
    """Whether an LLM found that an entry bears on a project. `topic` is a hash of the title and description."""

    is_relevant: bool
    topic: str


class ListAddition(Value):
    """What a message or an import added to the words that a twin may repeat in a project.

    Attributes:
        title: The project's title.
        unknown: How many more sentences wait for the person's release, because no LLM has judged them.
    """

    project: str
    title: str
    words: tuple[str, ...]
    unknown: int = 0

    def describe(self) -> str:
        """Tell the person, quoting the first few."""
        sentences = []
        if self.words:
            quoted = [f"“{each}”" for each in self.words[:_MAX_QUOTED_ADDITIONS]]
            if len(self.words) > len(quoted):
                quoted.append(f"and {len(self.words) - len(quoted)} more.")
            sentences.append(f"Added to what may be said for you in “{self.title}”: {' '.join(quoted)}")
        if self.unknown:
            waiting = "One sentence waits" if self.unknown == 1 else f"{self.unknown} sentences wait"
            sentences.append(f"{waiting} for you to check and release in “{self.title}”.")
        return " ".join(sentences)


BRIEF_PREFIX = "brief-"
"""Starts the `room` of a `DisclosureRecord` that is about a planner's brief or inquiry."""


class DisclosureRecord(Value):
    """What a twin sent to one room.

    Attributes:
        audience: The other participants, and the person who opened the room.
        open_ballot: They can read the person's scores.
        named: The IDs of the entries that were given as a reason, or that a proposal names.
        checked: The IDs of the constraints that stood against an option, or might have, without being named.
        question: What an inquiry asked. It is erased with the asker, who is the `audience`.
    """

    project: str
    room: str
    audience: tuple[str, ...]
    open_ballot: bool = False
    named: tuple[str, ...] = ()
    checked: tuple[str, ...] = ()
    question: str = ""


class Permissions(Value):
    """What one person allows in one room. The default allows nothing.

    Attributes:
        open_ballot: Others may see the person's scores and hear their twin in the debate.
        named: The IDs of the evidence that may be named.
        quotable: The IDs of the sources that may be quoted under the person's name, even with a secret ballot.
        unquotable: Fingerprints of the sentences of named entries that may now be given only by their value.
        releasable: The IDs of the entries that a position which the person has sent may go on stating.
        lapsed: The IDs of what can no longer be quoted or named, although the person has not taken it back.
        speaks: The twin may do more than vote.
        speaks_freely: The person has chosen `speak_for_me`, even if this ballot has to be secret.
    """

    open_ballot: bool = False
    named: frozenset[str] = frozenset()
    quotable: frozenset[str] = frozenset()
    unquotable: frozenset[str] = frozenset()
    releasable: frozenset[str] = frozenset()
    lapsed: frozenset[str] = frozenset()
    speaks: bool = False
    speaks_freely: bool = False

    @classmethod
    def allow(cls, evidence: frozenset[str]) -> "Permissions":
        """Return the permissions of somebody whose ballot is open, and who allows any use of this evidence."""
        return cls(
            open_ballot=True, named=evidence, quotable=evidence, releasable=evidence, speaks=True, speaks_freely=True
        )

    @property
    def usable(self) -> frozenset[str]:
        """The IDs of all that may be put into words, with or without the person's name."""
        return self.named | self.quotable

    def may_explain(self, evidence_id: str) -> bool:
        """Return whether a ballot may give this evidence as a reason. A secret ballot gives none."""
        return self.open_ballot and evidence_id in self.named


def list_ratings(item: Ballot | CountedBallot) -> Iterator[Rating]:
    """Yield the ratings on whole options, then those on candidates."""
    if isinstance(item, CountedBallot):
        yield from item.ratings
    for issue in item.members if isinstance(item, CountedBallot) else item.ratings:
        yield from issue.ratings


def collect_evidence(ratings: Iterable[BaseRating]) -> frozenset[str]:
    """Return every evidence ID that the ratings rest on."""
    ids = set[str]()
    for rating in ratings:
        ids.update(rating.evidence, rating.unknown_constraints, rating.joint_constraints)
        if rating.veto:
            ids.add(rating.veto.evidence_id)
        if isinstance(rating, Rating) and rating.struck:
            ids.add(rating.struck.evidence_id)
    return frozenset(ids)


def collect_named(ratings: Iterable[Rating]) -> frozenset[str]:
    """Return the evidence IDs that disclosed ratings put into words."""
    ids = set[str]()
    for rating in ratings:
        ids.update(ground.evidence_id for ground in rating.grounds)
        if rating.veto and rating.veto.reason != UNNAMED_REASON:
            ids.add(rating.veto.evidence_id)
    return frozenset(ids)


def seal_ratings(ratings: Iterable[BaseRating], permissions: Permissions) -> tuple[Rating, ...]:
    """Apply `seal_rating` to several ratings."""
    return tuple(seal_rating(rating, permissions) for rating in ratings)


def seal_rating(rating: BaseRating, permissions: Permissions) -> Rating:
    """Return a rating with only the words whose evidence may be named.

    Scores, vetoes and evidence IDs do not depend on permissions, so neither does the result of a room.
    """
    grounds = [each for each in rating.grounds if permissions.may_explain(each.evidence_id)]
    grounds = [Ground(text=each.text, evidence_id=each.evidence_id) for each in grounds if each.text in rating.reasons]
    allowed = {OWN_VOTE_REASON, *(each.text for each in grounds)}
    return Rating(
        option=rating.option,
        score=rating.score,
        confidence=rating.confidence,
        basis=rating.basis,
        reasons=tuple(reason for reason in rating.reasons if reason in allowed),
        grounds=tuple(grounds),
        evidence=rating.evidence,
        unknowns=rating.unknowns,
        veto=rating.veto and seal_veto(rating.veto, permissions),
        predicted=rating.predicted,
        unknown_constraints=rating.unknown_constraints,
        joint_constraints=rating.joint_constraints,
        has_stated_part=rating.has_stated_part,
        has_clash=rating.has_clash,
        refuses=rating.refuses,
        struck=rating.struck and seal_veto(rating.struck, permissions) if isinstance(rating, Rating) else None,
    )


def seal_veto(veto: Veto, permissions: Permissions) -> Veto:
    """Return a veto that shows its kind and reason only if its constraint may be named."""
    kind, reason = "dealbreaker", UNNAMED_REASON
    if permissions.may_explain(veto.evidence_id) or veto.reason == OWN_VOTE_REASON:
        kind, reason = veto.kind, veto.reason
    return Veto(
        kind=kind,
        evidence_id=veto.evidence_id,
        reason=reason,
        late=veto.late,
        booked=veto.booked,
        skippable=veto.skippable,
    )


def seal_objection(objection: Objection, permissions: Permissions) -> Objection:
    """Return an objection that has its reason and suggestion only if its evidence may be named."""
    is_named = permissions.may_explain(objection.evidence_id)
    return Objection(
        candidate=objection.candidate,
        evidence_id=objection.evidence_id,
        kind="violated" if objection.is_violation and not is_named else objection.kind,
        reason=objection.reason if is_named else "",
        suggestion=objection.suggestion if is_named else "",
    )


def anonymise_move(move: Move) -> Move:
    """Return what the other twins and the mediator learn of a secret move: its content, but not who made it."""
    claim, need, promise = move.claim, move.need, move.commitment
    return Move(
        id=move.id,
        speaker="",
        kind=move.kind,
        option=move.option,
        text=move.text,
        candidates=move.candidates,
        against=move.against,
        choices=move.choices,
        claim=claim and _anonymise_term(claim, fact=claim.fact, status=claim.status, denies=claim.denies),
        need=need and _anonymise_term(need, outline=need.outline, text=need.text),
        commitment=promise and _anonymise_term(promise, need=promise.need, text=promise.text, status=promise.status),
        version=move.version,
        secret=move.secret,
    )


def _anonymise_term[T: Term](term: T, **content: object) -> T:
    target = {"issue": term.issue, "candidate": term.candidate, "evidence_id": term.evidence_id}
    return term.model_validate(target | content)
