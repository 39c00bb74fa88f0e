"""Delete a room's hidden words, or a person's identity, from its events.

Every event keeps its place and its scores, so the stream replays as before. An adopted decision keeps its wording.
"""

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from uuid import uuid4

from memory.erasure.payloads import Payload, dump_event, map_texts, walk_objects
from negotiation.shared.state import RoomHistory
from parley.events import JournalEvent
from parley.events.room import (
    ActionRecorded,
    BallotCast,
    MessageWritten,
    NoteExtended,
    PersonAsked,
    PositionWritten,
    ProposalMade,
    ResultReached,
    Submitted,
    VerdictGiven,
)
from parley.journal import StoredEvent
from parley.options import Candidate
from parley.records import Value
from parley.rooms.debate import Message, Source
from parley.rooms.proposals import Breach
from parley.rooms.submissions import CandidateAnswer, LimitAnswered, NoteCorrected, Vote, WordsConfided
from parley.text.words import split_words

_FORMER_MEMBER = "A former member"
ERASED = "(erased)"

_CODE_FIELDS = ("rule", "code", "project", "room", "timezone", "model", "source", "currency", "rrule")
"""Never changed, even if a person's UID is "star"."""
_ID_FIELDS = ("id", "option", "candidate", "candidates", "parts")
_LABEL_FIELDS = ("label", "text", "answers", "unknowns")
"""Where code repeats the label of an option."""
_MAX_LENGTHS = {"label": 300, "issue": 200}  # also where they are copied, so that references still match
_HAS_OWN_TEXT = PositionWritten | MessageWritten | Submitted | ActionRecorded


class HiddenWords:
    """What withdrawals have hidden in a room, with the options that only those words proposed.

    Args:
        erased: A person whose own ideas go too, unless they lead.
    """

    def __init__(self, history: RoomHistory, erased: str | None = None) -> None:
        said = history.conversation
        self._hidden = {contribution.version for contribution in said.contributions if contribution.hidden_at}
        self._hidden_notes = {note.version for note in said.notes if note.hidden_at}
        self._standing = {posted.version: posted.content.id for posted in said.messages if not posted.hidden_at}
        self._hidden_questions = history.list_hidden_questions()

        kept, lost = _partition_proposals(history, erased)
        self._placeholders: dict[str, Candidate] = {}
        kept_labels = {candidate["id"]: candidate["label"] for candidate in _find_candidates(kept)}
        labels: dict[str, str] = {}
        for candidate in _find_candidates(lost):
            if candidate["id"] not in kept_labels:
                placeholder = _build_placeholder(Candidate.model_validate(candidate), len(self._placeholders) + 1)
                labels[candidate["label"]] = self._placeholders.setdefault(candidate["id"], placeholder).label

        spared = {label: label for label in kept_labels.values()}  # one that stays may contain one that goes
        self._relabel = _build_replacer(labels | spared)

    def redact(self, stored: StoredEvent) -> JournalEvent:
        """Return one of the room's events without withdrawn words, or the options that only those words proposed."""
        return self.remove_options(self._remove_words(stored.event, stored.version))

    def remove_options(self, event: JournalEvent) -> JournalEvent:
        """Return an event with placeholders for the options that only withdrawn words or an erased person proposed.

        The event is the room's own, or a twin's event about the room.
        """
        if not self._placeholders:
            return event

        def replace(field: str, text: str) -> str:
            """Replace a withdrawn option's ID or label in the text of one field."""
            if field in _ID_FIELDS:
                return self._placeholders[text].id if text in self._placeholders else text
            return self._relabel(text) if field in _LABEL_FIELDS and not isinstance(event, _HAS_OWN_TEXT) else text

        by_new_id = {placeholder.id: placeholder for placeholder in self._placeholders.values()}
        payload = dump_event(map_texts(event, replace))
        for candidate in _find_candidates(payload):
            if placeholder := by_new_id.get(candidate["id"]):
                candidate.clear()
                candidate.update(placeholder.model_dump(mode="json"))
        return event.model_validate(payload)

    def _remove_words(self, event: JournalEvent, version: int) -> JournalEvent:
        """Return the event at this stream version with its hidden words erased, or unchanged if it has none."""
        if isinstance(event, ResultReached):
            kept = [question for question in event.result.questions if question.id not in self._hidden_questions]
            return event.replace(result=event.result.replace(questions=kept))
        if version not in self._hidden:
            return event

        match event:
            case PositionWritten(opening=opening):
                if opening.position and version not in self._standing:
                    opening = opening.replace(position=_erase_message(opening.position))
                if version in self._hidden_notes:
                    opening = opening.replace(note=_blank(opening.note))
                return PositionWritten(opening=opening)
            case MessageWritten(message=message):
                return event.replace(message=_erase_message(message))
            case Submitted(submission=Message() as message):
                return event.replace(submission=_erase_message(message))
            case Submitted(submission=NoteCorrected() | WordsConfided() as words):
                return event.replace(submission=words.replace(text=ERASED))
            case NoteExtended(entries=entries):
                return event.replace(entries=_blank(entries))
            case ProposalMade():
                return event.replace(proposal=None)
            case PersonAsked():
                return PersonAsked(question=None)
            case _:
                return event


def _erase_message(message: Message) -> Message:
    """Return a message without its words, and without what they were for or against."""
    return message.replace(text=ERASED, stances=())


def remove_evidence(event: JournalEvent, person: str, erased: Collection[str]) -> JournalEvent:
    """Drop these evidence IDs from a person's ballots and verdicts, and from questions and answers about limits.

    Ratings and vetoes stay. An open room asks their twin again.
    """

    def blank(breach: Breach) -> Breach:
        return Breach(evidence_id=ERASED, lines=breach.lines) if breach.evidence_id in erased else breach

    def blank_id(_field: str, text: str) -> str:
        return ERASED if text in erased else text

    match event:
        case BallotCast(ballot=ballot) if ballot.person == person:
            limits = {id: limit for id, limit in ballot.sum_limits.items() if id not in erased}
            return event.replace(ballot=ballot.replace(sum_limits=limits), basis="")
        case VerdictGiven(verdict=verdict) if verdict.person == person:
            vetoes = list(map(blank, verdict.vetoes))
            doubts = list(map(blank, verdict.doubts))
            against = [id for id in verdict.against if id not in erased]
            return event.replace(verdict=verdict.replace(vetoes=vetoes, doubts=doubts, against=against))
        case Submitted(submission=LimitAnswered() as answer) if answer.person == person:
            return event.replace(submission=map_texts(answer, blank_id))
        case ResultReached(result=result):
            questions = [map_texts(question, blank_id) for question in result.questions]
            return event.replace(result=result.replace(questions=questions))
        case _:
            return event


class Pseudonym:
    """Replaces a `person`'s UID and name in one room. Dates, and the names of others, are spared."""

    def __init__(self, history: RoomHistory, person: str, pseudonym: str) -> None:
        self._person = person
        self._pseudonym = pseudonym

        names = history.get_config().names
        name = names.get(person, person)
        own = [name, *(word for word in name.split() if word.istitle() and word[2:])]

        issues = [issue for record in history.rounds for issue in history.merge_candidates(record).issues]
        self._issue_names = {issue.name for issue in (*issues, *history.get_config().question.issues)}
        candidates = [candidate for issue in issues for candidate in issue.candidates]
        spared = [candidate.label for candidate in candidates if _is_date(candidate)]
        spared += [other for other in names.values() if other != name]
        self._rename = _build_replacer(dict.fromkeys(own, _FORMER_MEMBER) | {text: text for text in spared})

    def apply(self, event: JournalEvent) -> JournalEvent:
        """Return an event of the room, or a twin's event about it, without the person's name, limits and questions."""
        if isinstance(event, PersonAsked) and event.question and event.question.person == self._person:
            event = PersonAsked(question=None)
        if isinstance(event, ResultReached):
            asked = event.result.questions
            kept = [question for question in asked if (question.person, question.kind) != (self._person, "private")]
            event = event.replace(result=event.result.replace(questions=kept))
        if isinstance(event, BallotCast) and event.ballot.person == self._person:
            event = event.replace(ballot=event.ballot.replace(sum_limits={}, working_hours=None, coarse_hours=None))
        if isinstance(event, ActionRecorded) and event.person == self._person and event.note:
            event = event.replace(note=ERASED)
        return map_texts(event, self._replace_text, self._replace_key)

    def _replace_key(self, key: str) -> str:
        """Pseudonymise a mapping's key if it is the person's UID or an issue's name. Other keys stay."""
        return self._replace_text("issue", key) if key == self._person or key in self._issue_names else key

    def _replace_text(self, field: str, text: str) -> str:
        """Replace the person's UID or name in the text of one field, unless the field holds a code."""
        if field in _CODE_FIELDS:
            return text
        if text == self._person:
            return self._pseudonym
        if field in _ID_FIELDS:
            return text
        limit = _MAX_LENGTHS.get(field)
        has_limit = limit is not None and len(text) <= limit  # The label of an agreement is the whole wording.
        return self._rename(text)[: limit if has_limit else None]


def _partition_proposals(history: RoomHistory, erased: str | None) -> tuple[list[Payload], list[Payload]]:
    """Split everything that proposes options in a room into what stays and what goes, both as JSON.

    Hidden contributions go, and so do the ideas of the `erased` person that are not part of the current winner. An
    option that is in both lists stays.
    """
    results = [closing.result for closing in history.closings if closing.result]
    kept: list[Value] = [result.winner for result in results if result.winner]
    for record in history.rounds:
        kept += history.get_config(record).question.issues
        for own_days in record.days.values():
            for days in own_days.values():
                kept += days

    lost: list[Value] = []
    for contribution in history.conversation.contributions:
        if isinstance(contribution.content, Message):
            side = lost if contribution.hidden_at else kept
            side.append(contribution.content)

    count = history.last_count.result
    leading = count.winner.parts if count and count.winner else ()
    for person, issue, idea in _list_ideas(history):
        if person == erased and (issue, idea.id) not in leading:
            lost.append(idea)
        else:
            kept.append(idea)

    return [value.model_dump(mode="json") for value in kept], [value.model_dump(mode="json") for value in lost]


def _list_ideas(history: RoomHistory) -> Iterator[tuple[str, str, Candidate]]:
    """Yield the person, the issue's name and the candidate for each one that people proposed themselves."""
    for submission in history.get_submissions().values():
        if isinstance(submission, Vote | CandidateAnswer):
            for issue, ideas in submission.proposed.items():
                for idea in ideas:
                    yield submission.person, issue, idea


def _build_placeholder(lost: Candidate, number: int) -> Candidate:
    """Build the numbered "Withdrawn option" that takes the place of an erased candidate.

    It gets a new ID if the old one may spell out its label. The time stays, and with it people's vetoes of that time.
    """
    id = lost.id if lost.id.startswith("erased-") else f"erased-{uuid4().hex}"
    label = f"Withdrawn option {number}"
    return Candidate(id=id, label=label, start=lost.start, end=lost.end)


def _blank(sources: Collection[Source]) -> list[Source]:
    """Return the sources with their text erased."""
    return [source.replace(text=ERASED) for source in sources]


def _find_candidates(tree: object) -> Iterator[Payload]:
    """Yield the dicts in a JSON tree that are serialised candidates."""
    return (node for node in walk_objects(tree) if {"id", "label", "attributes"} <= node.keys())


def _build_replacer(replacements: Mapping[str, str]) -> Callable[[str], str]:
    """Return a function that replaces whole phrases, the longest first."""
    phrases = "|".join(map(re.escape, sorted(filter(None, replacements), key=len, reverse=True)))
    pattern = re.compile(rf"(?<!\w)(?:{phrases or '(?!)'})(?!\w)")
    return lambda text: pattern.sub(lambda found: replacements[found[0]], text)


def _is_date(candidate: Candidate) -> bool:
    """Whether the label is only a date, which is kept even if a person is called June."""
    moments = [moment for moment in (candidate.start, candidate.end) if moment]
    names = split_words(" ".join(f"{moment:%A %a %B %b}" for moment in moments))
    return bool(moments) and all(word in names or word[0].isdigit() for word in split_words(candidate.label))
