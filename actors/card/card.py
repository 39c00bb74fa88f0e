"""The card: a fold over one person's journal. Same events, same card, whatever order they arrived in."""

from collections.abc import Callable, Iterable
from datetime import datetime

from actors.card.feedback import Taught
from actors.card.supersession import fold_busy, fold_preferences
from actors.card.voice import own_writing, tuned
from actors.matching.availability import statements, zone_of
from parley.language.credentials import has_credentials
from parley.preferences import (
    Busy,
    CalendarSpan,
    Correction,
    Decision,
    KnownBusy,
    Preference,
    PreferenceCard,
    PreferenceKind,
)
from parley.records import Episode, EpisodeKind, Value
from parley.style import StyleTally


class SetAside(Value):
    """What a twin has just forgotten, kept for as long as its person may take that back.

    `event`: the retraction. `next_message`: the one that may undo it, once there is one. The rest by evidence id.
    """

    event: str
    next_message: str | None = None
    preferences: dict[str, Preference]
    decisions: dict[str, Decision]
    projects: dict[str, str]
    silenced: frozenset[str]  # by this request, and not before it


class Heard(Value):
    """The person's last chat message: their next one may ask for silence about what it stated (evidence ids)."""

    session: str
    transaction: str
    stated: tuple[str, ...] = ()
    hushed: bool = False
    waits: bool = False  # a chat began by asking: what comes next is meant


class FoldState(Value):
    """A fold as it is kept: everything by its evidence id."""

    position: int
    read_at: datetime | None = None
    preferences: dict[str, Preference]
    busy: dict[str, KnownBusy]
    calendars: dict[str, CalendarSpan]
    projects: dict[str, str]
    style: StyleTally = StyleTally()
    quoted: tuple[str, int] | None = None
    heard: Heard | None = None
    undated: dict[str, datetime]
    forgotten: frozenset[str] = frozenset()
    silenced: frozenset[str] = frozenset()
    taught: Taught = Taught()
    set_aside: SetAside | None = None


class CardFold:
    """Keeps what was read of a person's journal and folds it into a card.

    `projects` tells which evidence was shared with which project; what is not in it is the person's alone.
    `style`: how the person writes, counted from their own words. `undated`: files (sha256) without a date -> when they
    came. `forgotten`: events that are to be forgotten, told no more before any view has lost them; `silenced`:
    sentences of files that are, by fingerprint.
    """

    def __init__(self, person: str, name: str, timezone: str) -> None:
        self.person, self.name, self.timezone = person, name, timezone
        self.position = 0
        self._read_at: datetime | None = None
        self.projects: dict[str, str] = {}
        self.style = StyleTally()
        self.undated: dict[str, datetime] = {}
        self.forgotten: frozenset[str] = frozenset()
        self.silenced: frozenset[str] = frozenset()
        self._quoted: tuple[str, int] | None = None
        self._taught = Taught()
        self.set_aside: SetAside | None = None
        self._heard: Heard | None = None
        self._preferences: dict[str, Preference] = {}
        self._busy: dict[str, KnownBusy] = {}
        self._calendars: dict[str, CalendarSpan] = {}
        self._card: PreferenceCard | None = None

    def rename(self, name: str, timezone: str) -> None:
        self.name, self.timezone, self._card = name, timezone, None

    def read(self, episodes: Iterable[Episode]) -> None:
        """Take in events with versions above `position`; earlier ones change nothing."""
        for episode in episodes:
            if episode.version > self.position:
                self._count_style(episode)
                self._take(episode)
                self._learn(episode)
                self.position = episode.version
                self._read_at = max(self._read_at or episode.recorded_at, episode.recorded_at)
                self._card = None

    def _take(self, episode: Episode) -> None:
        evidence = str(episode.id)
        payload = dict(episode.payload)
        project = payload.pop("project", None)
        match episode.kind:
            case EpisodeKind.PREFERENCE:
                payload = {key: value for key, value in payload.items() if key in Preference.model_fields}
                said = Preference.model_validate(payload)
                secret = not said.private and has_credentials(said.quote)  # stored before such things were known
                self._preferences[evidence] = said.model_copy(update={"private": True}) if secret else said
                if self._heard is not None and self._heard.transaction == episode.transaction_id:
                    self._heard = self._heard.model_copy(update={"stated": (*self._heard.stated, evidence)})
                    if self._heard.hushed:
                        self._hush(evidence)
            case EpisodeKind.CHAT_TURN if payload["role"] == "person":
                self._hear(episode)
            case EpisodeKind.BUSY:
                payload = {key: value for key, value in payload.items() if key in Busy.model_fields}
                self._busy[evidence] = KnownBusy(evidence_id=evidence, busy=Busy.model_validate(payload))
            case EpisodeKind.CALENDAR:
                self._calendars[evidence] = CalendarSpan(
                    evidence_id=evidence,
                    start=payload["start"],
                    end=payload["end"],
                    source_file=payload.get("name"),
                )
            case EpisodeKind.DOCUMENT if payload.get("dated") is None:
                self.undated[str(payload["sha256"])] = episode.occurred_at
            case EpisodeKind.RETRACTED:
                self._retract(episode)
            case _:
                pass
        if project:
            self.projects[evidence] = str(project)

    def _retract(self, episode: Episode) -> None:
        payload, ids = episode.payload, frozenset(map(str, episode.payload["ids"]))
        if (aside := self.set_aside) and payload.get("undoes") == aside.event:
            self._preferences |= {id: each for id, each in aside.preferences.items() if id in payload["restores"]}
            self._taught = self._taught.model_copy(update={"decisions": self._taught.decisions | aside.decisions})
            self.projects |= aside.projects
            self.forgotten -= frozenset(map(str, payload["restores"]))
            self.silenced, self.set_aside = self.silenced - aside.silenced, None
        if payload.get("undoable"):
            self.set_aside = SetAside(
                event=str(episode.id),
                preferences={id: each for id, each in self._preferences.items() if id in ids},
                decisions={id: each for id, each in self._taught.decisions.items() if id in ids},
                projects={id: each for id, each in self.projects.items() if id in ids},
                silenced=frozenset(map(str, payload["silenced"])) - self.silenced,
            )
        if payload.get("asked"):
            self.forgotten |= ids
            self.silenced |= frozenset(map(str, payload["silenced"]))
        for id in ids:
            self._preferences.pop(id, None)
            self._busy.pop(id, None)
            self.projects.pop(id, None)

    def _learn(self, episode: Episode) -> None:
        self._taught = self._taught.after(episode)
        if episode.kind is EpisodeKind.CORRECTION:
            corrected = Correction.model_validate(episode.payload).preferences
            confided = [id for id in corrected if self._is_confided(id) and episode.payload["change"] == "not_any_more"]
            self._preferences |= {id: said for id, said in corrected.items() if id in self._preferences}
            for id in confided:  # a slip is read from its message again, where no request for silence stands
                self._hush(id)
            self._read_at = max(self._read_at or episode.occurred_at, episode.occurred_at)  # chats outrun a set clock

    def _count_style(self, episode: Episode) -> None:
        if not (own := own_writing(episode)):
            return
        if episode.kind is EpisodeKind.PREFERENCE:
            place = (str(episode.payload["span"]["document"]), int(episode.payload["span"]["start"]))
            if place == self._quoted:  # one sentence may state several things
                return
            self._quoted = place
        self.style += StyleTally.of(own)

    def _hear(self, episode: Episode) -> None:
        """Somebody who asks for silence speaks of their message before; of the next one, where there is none."""
        if self.set_aside and self.set_aside.next_message is None:
            self.set_aside = self.set_aside.model_copy(update={"next_message": str(episode.id)})
        session = str(episode.payload["session_id"])
        before = self._heard if self._heard is not None and self._heard.session == session else None
        hushes = bool(episode.payload.get("hushes"))
        for evidence in before.stated if hushes and before is not None else ():
            self._hush(evidence)
        waits = before is None or (before.waits and not before.stated)
        repairs = episode.payload.get("repairs") and before is not None and any(map(self._is_confided, before.stated))
        self._heard = Heard(
            session=session,
            transaction=episode.transaction_id,
            hushed=bool(repairs) or (not hushes and before is not None and waits),
            waits=hushes and waits,
        )

    def _is_confided(self, evidence: str) -> bool:
        said = self._preferences.get(evidence)
        return said is not None and said.private and bool(said.confided)

    def _hush(self, evidence: str) -> None:
        if (said := self._preferences.get(evidence)) is not None:
            self._preferences[evidence] = said.model_copy(update={"private": True, "confided": True})

    @property
    def state(self) -> FoldState:
        return FoldState(
            position=self.position,
            read_at=self._read_at,
            preferences=self._preferences,
            busy=self._busy,
            calendars=self._calendars,
            projects=self.projects,
            style=self.style,
            quoted=self._quoted,
            heard=self._heard,
            undated=self.undated,
            forgotten=self.forgotten,
            silenced=self.silenced,
            taught=self._taught,
            set_aside=self.set_aside,
        )

    def restore(self, state: FoldState) -> None:
        """Go on from where the state was taken."""
        self.position, self._read_at, self._card = state.position, state.read_at, None
        self._preferences, self._busy = dict(state.preferences), dict(state.busy)
        self._calendars, self.projects = dict(state.calendars), dict(state.projects)
        self.style, self._quoted, self._heard = state.style, state.quoted, state.heard
        self.undated, self.forgotten, self.silenced = dict(state.undated), state.forgotten, state.silenced
        self._taught, self.set_aside = state.taught, state.set_aside

    @property
    def card(self) -> PreferenceCard:
        if self._card is None:
            self._card = self._fold(lambda _: True)
        return self._card

    @property
    def open_card(self) -> PreferenceCard:
        """As if nothing had been told in confidence: what steers a twin among others.

        What somebody must not have counts although its reason is delicate, as long as no silence was asked for.
        When they cannot come counts always, as an appointment does: the time, and nothing of why.
        """
        hidden = {
            key
            for key, said in self._preferences.items()
            if said.private and (said.confided or said.kind is not PreferenceKind.DEALBREAKER)
        }
        hidden |= {key for key, decision in self._taught.decisions.items() if decision.private}
        if not hidden:
            return self.card
        card = self._fold(lambda evidence: evidence not in hidden)
        away = (each.known for each in statements(self.card) if each.firm and (each.sign < 0 or each.only))
        return card.model_copy(
            update={"preferences": (*card.preferences, *(each for each in away if each.evidence_id in hidden))}
        )

    @property
    def _private(self) -> set[str]:
        return {key for key, preference in self._preferences.items() if preference.private}

    def card_for(self, projects: frozenset[str]) -> PreferenceCard:
        """Only what the person shared with these projects, and not in confidence: what a guest may hear about."""
        private = self._private
        return self._fold(lambda evidence: evidence not in private and self.projects.get(evidence) in projects)

    def _fold(self, allowed: Callable[[str], bool]) -> PreferenceCard:
        preferences = {key: value for key, value in self._preferences.items() if allowed(key)}
        said = fold_preferences(preferences, self._read_at)
        busy = sorted((b for k, b in self._busy.items() if allowed(k)), key=_by_start)
        return PreferenceCard(
            person=self.person,
            name=self.name,
            timezone=self.timezone,
            position=self.position,
            preferences=said,
            busy=fold_busy(busy, said, zone_of(self.timezone)),
            calendars=tuple(sorted((c for k, c in self._calendars.items() if allowed(k)), key=_by_span)),
            decisions={id: each for id, each in self._taught.in_order if allowed(id)},
            corrected={id: change for id, change in self._taught.corrected.items() if allowed(id)},
            tuning=tuned(self._taught.ratings),
        )


def for_a_room(card: PreferenceCard) -> PreferenceCard:
    """The card without secrets: what opens a door or an account is no matter of taste, and no room hears of it.

    And without ends, which have done their work: "I gave up driving" is no experience that speaks for a task.
    """
    told = [
        each for each in card.preferences if not (each.preference.private and has_credentials(each.preference.quote))
    ]
    told = [each for each in told if not each.preference.tells_what_is_over]
    return card.model_copy(update={"preferences": tuple(told)})


def _by_start(known: KnownBusy) -> tuple[datetime, str]:
    return (known.busy.start, known.evidence_id)


def _by_span(span: CalendarSpan) -> tuple[datetime, str]:
    return (span.start, span.evidence_id)
