"""Delete a room's hidden words, or a person's identity, from its events.

Every event keeps its place and its ratings, and every option its ID, so the stream replays as before.
An adopted decision keeps its wording.
"""

import re
from collections.abc import Callable, Collection, Iterable, Mapping
from copy import replace
from itertools import chain
from typing import Self
from zoneinfo import ZoneInfo

from memory.erasure.payloads import dump_event, map_texts, walk_objects
from negotiation.room_state.state import RoomHistory
from parley.events import JournalEvent
from parley.events.room import (
    ActionRecorded,
    MessageWritten,
    NoteExtended,
    OptionsAdded,
    PersonAsked,
    PositionWritten,
    ProposalMade,
    ResultReached,
    RoomOpened,
    Submitted,
    VerdictsGiven,
)
from parley.journal import StoredEvent, select_events
from parley.options import Option, OptionList
from parley.rooms.debate import Message, Source
from parley.rooms.submissions import LimitAnswered, ListsReviewed, NoteCorrected, Vote, WordsConfided
from parley.text.words import split_words

_FORMER_MEMBER = "A former member"
ERASED = "(erased)"

_CODE_FIELDS = ("rule", "code", "project", "room", "timezone", "model", "source", "currency", "rrule", "repeats")
"""Never changed, even if a person's UID is "star"."""
_LABEL_FIELDS = ("label", "text")
"""Where code repeats the label of an option."""
_MAX_NAME_LENGTH = 200  # also where a list's name is copied, so that references still match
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
        self._visible = {posted.version: posted.content.id for posted in said.messages if not posted.hidden_at}
        self._hidden_questions = history.list_hidden_questions()

        kept, lost = _partition_options(history, erased)
        kept_ids = {option.id for option in kept}
        gone = {option.id: option.label for option in lost if option.id not in kept_ids}
        self._placeholders = {id: f"Withdrawn option {number}" for number, id in enumerate(gone, 1)}

        labels = {label: self._placeholders[id] for id, label in gone.items()}
        spared = {option.label: option.label for option in kept}  # one that stays may contain one that goes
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

        def relabel(field: str, text: str) -> str:
            return self._relabel(text) if field in _LABEL_FIELDS else text

        payload = dump_event(event if isinstance(event, _HAS_OWN_TEXT) else map_texts(event, relabel))
        for part in walk_objects(payload):
            if "facts" in part and part.get("id") in self._placeholders:
                part |= {"text": self._placeholders[part["id"]], "facts": {}}
        return event.model_validate(payload)

    def _remove_words(self, event: JournalEvent, version: int) -> JournalEvent:
        """Return the event at this stream version with its hidden words erased, or unchanged if it has none."""
        if isinstance(event, ResultReached):
            kept = [question for question in event.result.questions if question.id not in self._hidden_questions]
            return replace(event, result=replace(event.result, questions=kept))
        if version not in self._hidden:
            return event

        match event:
            case PositionWritten(opening=opening):
                if opening.position and version not in self._visible:
                    opening = replace(opening, position=replace(opening.position, text=ERASED))
                if version in self._hidden_notes:
                    opening = replace(opening, note=_blank(opening.note))
                return PositionWritten(opening=opening)
            case MessageWritten(message=message):
                return replace(event, message=replace(message, text=ERASED, basis=""))
            case Submitted(submission=Message() as message):
                return replace(event, submission=replace(message, text=ERASED))
            case Submitted(submission=NoteCorrected() | WordsConfided() as words):
                return replace(event, submission=replace(words, text=ERASED))
            case NoteExtended(entries=entries):
                return replace(event, entries=_blank(entries))
            case ProposalMade():
                return replace(event, proposal=None)
            case PersonAsked():
                return PersonAsked(question=None)
            case _:
                return event


def remove_evidence(event: JournalEvent, person: str, erased: Collection[str]) -> JournalEvent:
    """Blank these evidence IDs in a person's verdicts and marks, and in questions and answers about limits.

    Ratings and vetoes stay. An open room asks their twin again.
    """

    def blank(_field: str, text: str) -> str:
        return ERASED if text in erased else text

    match event:
        case VerdictsGiven(check=own) | Submitted(submission=Vote() | LimitAnswered() as own) if own.person == person:
            return map_texts(event, blank)
        case ResultReached(result=result):
            questions = [map_texts(question, blank) for question in result.questions]
            return replace(event, result=replace(result, questions=questions))
        case _:
            return event


class Pseudonym:
    """Replaces a `person`'s UID and name in one room or plan. Its `dates`, and the `names` of others, are spared."""

    def __init__(
        self, person: str, pseudonym: str, names: Mapping[str, str], dates: Iterable[str], lists: Collection[str] = ()
    ) -> None:
        self._person = person
        self._pseudonym = pseudonym
        self._list_names = lists

        name = names.get(person, person)
        own = [name, *(word for word in name.split() if word.istitle() and word[2:])]
        spared = [*dates, *(other for other in names.values() if other != name)]
        self._rename = _build_replacer(dict.fromkeys(own, _FORMER_MEMBER) | {text: text for text in spared})

    @classmethod
    def for_room(cls, history: RoomHistory, person: str, pseudonym: str) -> Self:
        """Build it from the names, lists and dates of a room."""
        config = history.get_config()
        lists = _list_asked(history)
        options = [option for listed in lists for option in listed.options] + _list_days(history)
        dates = [option.label for option in options if is_date(option, config.question.zone)]
        return cls(person, pseudonym, config.names, dates, {listed.name for listed in lists})

    def apply(self, event: JournalEvent) -> JournalEvent:
        """Return an event, or a twin's copy of it, without the person's name, limits and questions."""
        if isinstance(event, PersonAsked) and event.question and event.question.person == self._person:
            event = PersonAsked(question=None)
        if isinstance(event, ResultReached):
            asked = event.result.questions
            kept = [question for question in asked if (question.person, question.kind) != (self._person, "private")]
            event = replace(event, result=replace(event.result, questions=kept))
        if isinstance(event, VerdictsGiven) and event.check.person == self._person:
            workload = event.check.workload and replace(event.check.workload, working_hours=None)
            event = replace(event, check=replace(event.check, workload=workload, known_limits=()))
        if isinstance(event, ActionRecorded) and event.person == self._person and event.note:
            event = replace(event, note=ERASED)
        return map_texts(event, self._replace_text, self._replace_key)

    def _replace_key(self, key: str) -> str:
        """Pseudonymise a mapping's key if it is the person's UID or a list's name. Other keys stay."""
        is_named = key == self._person or key in self._list_names
        return self._replace_text("name", key) if is_named else key

    def _replace_text(self, field: str, text: str) -> str:
        """Replace the person's UID or name in the text of one field, unless the field holds a code."""
        if field in _CODE_FIELDS:
            return text
        if text == self._person:
            return self._pseudonym
        return self._rename(text)[: _MAX_NAME_LENGTH if field == "name" else None]


def _partition_options(history: RoomHistory, erased: str | None) -> tuple[list[Option], list[Option]]:
    """Split the options of a room into those that stay and those that go. One that is in both lists stays.

    What hidden messages proposed goes, and so do the ideas of the `erased` person, unless they lead.
    """
    kept = [option for listed in _list_asked(history) for option in listed.options] + _list_days(history)
    kept += history.list_adopted()
    lost: list[Option] = []

    for contribution in history.conversation.contributions:
        if isinstance(contribution.content, Message):
            side = lost if contribution.hidden_at else kept
            side += chain(*contribution.content.proposed.values())

    count = history.last_count.result
    leading = {option.id for option in count.adopted} if count else set()
    for submitted in select_events(history.events, Submitted):
        if isinstance(vote := submitted.submission, Vote):
            for idea in chain(*vote.proposed.values()):
                side = lost if vote.person == erased and idea.id not in leading else kept
                side.append(idea)
    return kept, lost


def _list_asked(history: RoomHistory) -> list[OptionList]:
    """Return the lists with which a room opened, and those of each correction."""
    lists: list[OptionList] = []
    for stored in history.events:
        match stored.event:
            case RoomOpened(config=config):
                lists += config.question.lists
            case Submitted(submission=ListsReviewed() as review):
                lists += review.lists
    return lists


def _list_days(history: RoomHistory) -> list[Option]:
    """Return all options that code has listed for a room's open dates."""
    return [day for added in select_events(history.events, OptionsAdded) for day in chain(*added.options.values())]


def _blank(sources: Collection[Source]) -> list[Source]:
    """Return the sources with their text erased."""
    return [replace(source, text=ERASED) for source in sources]


def _build_replacer(replacements: Mapping[str, str]) -> Callable[[str], str]:
    """Return a function that replaces whole phrases, the longest first."""
    phrases = "|".join(map(re.escape, sorted(filter(None, replacements), key=len, reverse=True)))
    pattern = re.compile(rf"(?<!\w)(?:{phrases or '(?!)'})(?!\w)")
    return lambda text: pattern.sub(lambda found: replacements[found[0]], text)


def is_date(option: Option, zone: ZoneInfo) -> bool:
    """Whether the label is only a date, which is kept even if a person is called June. `zone` is the room's."""
    moments = [moment.astimezone(zone) for meeting in option.facts.meetings for moment in (meeting.start, meeting.end)]
    names = split_words(" ".join(f"{moment:%A %a %B %b}" for moment in moments))
    return bool(moments) and all(word in names or word[0].isdigit() for word in split_words(option.label))
