"""What the mediator is told, and what code makes of its text once the twins have checked it."""

from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from negotiation.state import RoomHistory
from negotiation.tally import Count
from negotiation.turns import draw_heard
from parley.options import Option
from parley.rooms.debate import DraftRecord, Message
from parley.rooms.question import RoomQuestion
from parley.text.words import normalise_text, split_words

_COPIED_WORDS = 6
"""So many words in a row, or a whole shorter statement, count as copied."""


@dataclass(frozen=True)
class Review:
    """What the check found in a `draft`.

    Attributes:
        struck: The numbers of the lines that misstate or expose somebody, or copy confidential words.
        failure: Why a proposal does not win, without saying whose ballot it was. Empty if it does.
        is_votable: A proposal goes on the ballot, where people's own votes may yet make it win.
    """

    draft: DraftRecord
    struck: frozenset[int]
    failure: str = ""
    is_votable: bool = True

    @property
    def needs_revision(self) -> bool:
        """Whether a line was struck, or the proposal failed."""
        return bool(self.struck or self.failure)

    def build_checked_text(self) -> DraftRecord | None:
        """Return the draft without struck lines, or None if nobody may see it. A struck decision fails a proposal."""
        checked = dict(enumerate(self.draft.list_checked(), 1))
        is_decision_struck = any(checked[number].section == "decision" for number in self.struck)
        if self.draft.is_proposal and (is_decision_struck or not self.is_votable):
            return None
        kept = [line for number, line in enumerate(self.draft.lines, 1) if number not in self.struck]
        return self.draft.replace(lines=kept)


@dataclass(frozen=True)
class Briefing:
    """All that the mediator reads. It has no raw text of anybody's, and no ballot.

    Attributes:
        proposal: The question with every issue and candidate. Its `messages` are the debate.
        leader: What the count would choose now.
        may_propose: Otherwise the count decides, and the text explains it.
        ruled_out: The labels of what cannot win.
        notes: The confidential notes, by person ID.
        unsent: The positions that their people have not sent, which are confidential too.
        review: Set if it is to revise its draft.
    """

    proposal: RoomQuestion
    leader: Option | None
    may_propose: bool
    ruled_out: Sequence[str] = ()
    notes: Mapping[str, Sequence[str]] = field(default_factory=dict)
    unsent: Mapping[str, str] = field(default_factory=dict)
    review: Review | None = None


type Mediator = Callable[[Briefing], Awaitable[DraftRecord]]
"""Writes a decision and its record. If it raises `LlmError`, the count decides and code writes the record."""


def brief_mediator(
    history: RoomHistory, count: Count, debate: Sequence[Message], review: Review | None, *, may_propose: bool
) -> Briefing:
    """Gather the debate, the notes, the project's context and what code has computed."""
    asked = history.get_config(history.current).proposal
    filled = {issue.name: issue for issue in history.merge_candidates(history.current).issues}
    proposal = asked.replace(issues=[filled.get(issue.name, issue) for issue in asked.issues], messages=debate)

    notes = {}
    unsent = {}
    for person in draw_heard(history):
        if note := history.debate.get_note(person):
            notes[person] = [source.text for source in note]
        if position := history.debate.find_unsent(person):
            unsent[person] = position.text
    return Briefing(proposal, count.leader, may_propose, count.ruled_out, notes, unsent, review)


def review_draft(history: RoomHistory, draft: DraftRecord, count: Count) -> Review:
    """Return which lines of a draft are struck and, for a proposal, why it fails and whether it can be voted on.

    A line is struck by a twin, or for copying confidential words. The `count` includes the draft if that is a proposal.
    """
    lines = dict(enumerate((line.text for line in draft.list_checked()), 1))
    struck = set(_find_copied(history, lines)).union(*history.debate.passes[-1].checks.values())
    review = Review(draft, frozenset(struck & lines.keys()))

    if label := _find_ruled_out(history, draft, count):
        failure = f"Its decision must not name “{label}”, which is ruled out."
        return Review(draft, review.struck, failure, is_votable=False)
    if not (draft.is_proposal and count.mediated_failure):
        return review
    is_votable = count.is_mediated_possible and not history.debate.passes[-1].has_rival
    return Review(draft, review.struck, count.mediated_failure, is_votable)


def _find_ruled_out(history: RoomHistory, draft: DraftRecord, count: Count) -> str | None:
    """Return the label of a ruled-out candidate that the decision of a mediator's proposal mentions, or None.

    Only one with details such as a time, price or ingredients counts: by name alone, it would escape the vetoes on
    them.
    """
    if not (draft.is_proposal and draft.option):
        return None

    asked = history.merge_candidates(history.current)
    said = normalise_text(" ".join(line.text for line in draft.list_checked() if line.section == "decision"))
    for choice in draft.option.choices:
        for chosen in choice.candidates:
            if not chosen.is_mediated:
                said = said.replace(normalise_text(chosen.label), " ")

    candidates = [candidate for issue in asked.lists for candidate in issue.candidates]
    for listed in candidates:
        if listed.label not in count.ruled_out:
            continue
        known = listed.attributes
        has_values = listed.is_dated or known.prices or known.contains or known.access or known.diets or listed.facts
        if has_values and normalise_text(listed.label) in said:
            return listed.label
    return None


def _find_copied(history: RoomHistory, lines: Mapping[int, str]) -> Iterator[int]:
    """Yield the numbers of the lines with words from a note or an unsent position that are not public anyway."""
    debate = history.debate
    asked = history.merge_candidates(history.current)
    secrets = [source.text for note in debate.notes for source in note.content]
    secrets += [position.content.text for position in debate.unsent]

    known = [asked.question, *asked.background, *asked.list_labels()]
    known += [message.text for message in debate.list_messages()]
    public = normalise_text(" ".join(known))
    phrases = {phrase for secret in set(secrets) for phrase in _list_phrases(secret) if phrase not in public}

    for number, line in lines.items():
        words = normalise_text(line)
        if any(phrase in words for phrase in phrases):
            yield number


def _list_phrases(text: str) -> list[str]:
    """Return every run of `_COPIED_WORDS` words in a text, or all of a shorter text, with a space at each end."""
    words = split_words(text)
    starts = range(max(1, len(words) - _COPIED_WORDS + 1))
    return [f" {' '.join(words[start : start + _COPIED_WORDS])} " for start in starts if words]
