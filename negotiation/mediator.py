"""What the mediator is told, and what code makes of its text once the twins have checked it."""

from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from negotiation.deadline import is_closing
from negotiation.options.opinions import index_targets
from negotiation.state import RoomHistory
from negotiation.tally import Count
from negotiation.turns import draw_heard
from parley.options import MEDIATED, Option
from parley.rooms.debate import DraftRecord, Message, Section
from parley.rooms.question import RoomQuestion
from parley.text.labels import read_label
from parley.text.words import normalise_text, split_words

_COPIED_WORDS = 6
"""So many words in a row, or a whole shorter statement, count as copied."""


@dataclass(frozen=True)
class Review:
    """What the check found in a `draft`.

    Attributes:
        struck: The numbers of the lines that misstate or expose somebody, or copy confidential words.
        failure: Why a proposal does not win, without saying whose ballot it was. Empty if it does.
        is_votable: A proposal goes on the ballot, where people's own votes or answers may yet make it win.
        broken: The entries of the mediator's own notes for which a proposal was vetoed.
    """

    draft: DraftRecord
    struck: frozenset[int]
    failure: str = ""
    is_votable: bool = True
    broken: Sequence[str] = ()

    @property
    def needs_revision(self) -> bool:
        """Whether the decision or its headline was struck, or the proposal failed. Other lines are just removed."""
        return bool(self.failure) or self._strikes("decision") or self._strikes("headline")

    def build_checked_text(self) -> DraftRecord | None:
        """Return the draft without struck lines, or None if nobody may see it. A struck decision fails a proposal."""
        if self.draft.is_proposal and (self._strikes("decision") or not self.is_votable):
            return None
        kept = [line for number, line in enumerate(self.draft.lines, 1) if number not in self.struck]
        translations = {} if self._strikes("phrases") else self.draft.translations
        return self.draft.replace(lines=kept, translations=translations)

    def _strikes(self, section: Section) -> bool:
        """Return whether a line of this section was struck."""
        lines = self.draft.list_checked()
        return any(lines[number - 1].section == section for number in self.struck)


@dataclass(frozen=True)
class Briefing:
    """All that the mediator reads. It has no raw text of anybody's, and no ballot.

    Attributes:
        proposal: The question with every issue and candidate. Its `messages` are the debate.
        leader: What the count would choose now.
        may_propose: Otherwise the count decides, and the text explains it.
        ruled_out: The labels of what cannot win.
        notes: The confidential notes, by person ID.
        review: Set if it is to revise its draft.
        now: When it writes. None stands for the time of the question.
        is_tied: The leader was drawn by lot.
        may_set_hours: A whole day leads, and it may propose hours on that day, even if it may propose nothing else.
        unchecked: The question's requirements on the result that code cannot check.
    """

    proposal: RoomQuestion
    leader: Option | None
    may_propose: bool
    ruled_out: Sequence[str] = ()
    notes: Mapping[str, Sequence[str]] = field(default_factory=dict)
    review: Review | None = None
    now: datetime | None = None
    is_tied: bool = False
    may_set_hours: bool = False
    unchecked: Sequence[str] = ()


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
    for person in draw_heard(history):
        if note := history.debate.get_note(person):
            notes[person] = [source.text for source in note]

    return Briefing(
        proposal=proposal,
        leader=count.leader,
        may_propose=may_propose,
        ruled_out=count.ruled_out,
        notes=notes,
        review=review,
        now=history.last.occurred_at if history.last else None,
        is_tied=count.result.outcome == "tied",
        may_set_hours=_may_set_hours(history, count),
        unchecked=history.get_config(history.current).unused,
    )


def _may_set_hours(history: RoomHistory, count: Count) -> bool:
    """Return whether a listed whole day leads, and the room is not closing, when nobody would see new hours."""
    leader = count.leader
    if leader is None or leader.wording or history.debate.passes[-1].start.is_closing or is_closing(history):
        return False
    return any(part.lasts_all_day for _, part in count.proposal.list_parts(leader))


def review_draft(history: RoomHistory, draft: DraftRecord, count: Count) -> Review:
    """Return which lines of a draft are struck and, for a proposal, why it fails and whether it can be voted on.

    A line is struck by a twin, or for copying confidential words. The `count` includes the draft if that is a proposal.
    """
    lines = dict(enumerate((line.text for line in draft.list_checked()), 1))
    struck = set(_find_copied(history, lines)).union(*history.debate.passes[-1].checks.values())
    review = Review(draft, frozenset(struck & lines.keys()))

    if not (draft.is_proposal and draft.option):
        return review

    review = replace(review, broken=_list_broken(history, draft.option, count))
    if label := _find_ruled_out(history, draft, count):
        failure = f"Its headline and decision must not name “{label}”, which is ruled out."
        return replace(review, failure=failure, is_votable=False)
    if not count.mediated_failure:
        return review

    may_win = count.is_mediated_possible or count.awaits_consent
    return replace(
        review, failure=count.mediated_failure, is_votable=may_win and not history.debate.passes[-1].has_rival
    )


def _list_broken(history: RoomHistory, proposed: Option, count: Count) -> list[str]:
    """Return the entries of the mediator's notes that the vetoes against its proposal cite.

    A limit that is in no note stays unknown to it, and so does whose ballot that was.
    """
    targets = {(MEDIATED, proposed.id), *proposed.parts}
    broken = []
    for person in draw_heard(history):
        ballot = history.current.ballots.get(person)
        whole = count.counted[person].find_rating(proposed.id) if person in count.counted else None
        if not (ballot and whole and whole.veto):
            continue

        cited = {whole.veto.evidence_id}
        for target, rating in index_targets(ballot).items():
            if target in targets:
                cited |= rating.violations
        broken += [source.text for source in history.debate.get_note(person) if source.id in cited]
    return broken


def _find_ruled_out(history: RoomHistory, draft: DraftRecord, count: Count) -> str | None:
    """Return the label of a ruled-out candidate that the decision of a mediator's proposal mentions, or None.

    Only one with details such as a time, price or ingredients counts: by name alone, it would escape the vetoes on
    them. So does a dish, unless a chosen label has its name, as "Gluten-free pizza" does: the twins have checked that.
    """
    assert draft.option is not None
    asked = history.merge_candidates(history.current)
    decided = [line.text for line in draft.list_checked() if line.section in ("headline", "decision")]
    said = normalise_text(" ".join(decided))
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
        name = normalise_text(listed.label)
        is_unchecked_dish = read_label(listed.label).names_dish and name not in normalise_text(draft.option.label)
        if (has_values or is_unchecked_dish) and name in said:
            return listed.label
    return None


def _find_copied(history: RoomHistory, lines: Mapping[int, str]) -> Iterator[int]:
    """Yield the numbers of the lines with words from a note that are not public anyway.

    The words of a safety rule count only in a line that names its person.
    """
    debate = history.debate
    asked = history.merge_candidates(history.current)
    known = [asked.question, *asked.background, *asked.list_labels()]
    known += [message.text for message in debate.list_messages()]
    public = normalise_text(" ".join(known))

    secrets: set[str] = set()
    rules: set[tuple[str, str]] = set()
    for note in debate.notes:
        for source in note.content:
            if source.is_safety_rule and note.person:
                rules.add((asked.get_name(note.person), source.text))
            else:
                secrets.add(source.text)

    for number, line in lines.items():
        words = normalise_text(line)
        attributed = [rule for name, rule in rules if _mentions(line, name)]
        phrases = (phrase for text in (*secrets, *attributed) for phrase in _list_phrases(text))
        if any(phrase in words and phrase not in public for phrase in phrases):
            yield number


def _mentions(line: str, name: str) -> bool:
    """Return whether a word of the line begins with a part of the name, as "Ana's" and "Anas" do."""
    parts = tuple(split_words(name))
    return any(word.startswith(parts) for word in split_words(line))


def _list_phrases(text: str) -> list[str]:
    """Return every run of `_COPIED_WORDS` words in a text, or all of a shorter text, with a space at each end."""
    words = split_words(text)
    starts = range(max(1, len(words) - _COPIED_WORDS + 1))
    return [f" {' '.join(words[start : start + _COPIED_WORDS])} " for start in starts if words]
