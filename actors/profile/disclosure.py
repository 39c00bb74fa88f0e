"""Resolve a person's disclosure settings for one project into a level for each piece of evidence."""

from collections.abc import Iterable
from datetime import datetime
from functools import cached_property

from actors.matching.offline.labels import read_label
from actors.profile.bookings import list_competing
from actors.profile.corrections import find_entry, find_repetitions
from actors.profile.fold import ProfileFold, drop_credential_entries
from actors.profile.validity import is_repetition
from parley.arguments import Source
from parley.disclosure import DisclosureChange, DisclosureLevel, DisclosureSettings, Permissions, SpeakingMode
from parley.errors import RequestError
from parley.events.twin import ConsentChanged
from parley.identity import twin_address
from parley.journal import Draft
from parley.profile.account import ValueStatement
from parley.profile.base import DisclosureCategory
from parley.profile.entries import Profile, ProfileEntry, Statement
from parley.profile.facts import Knowledge
from parley.profile.food import Diet
from parley.profile.tastes import Opinion, Preference
from parley.proposals import Proposal
from parley.records import Value
from parley.text.words import split_words

NEVER_NAMED_IN_BULK: tuple[DisclosureCategory, ...] = ("access", "notes")

_RELIGIOUS_DIETS = ("halal", "kosher")


class EntryDisclosure(Value):
    """How one entry is treated in one project.

    Attributes:
        level: The level that applies.
        chosen: The person set it for this entry, not through its category.
        sensitive: Only a choice for this very entry lets it be named.
    """

    id: str
    category: DisclosureCategory
    level: DisclosureLevel
    chosen: bool
    sensitive: bool


class DisclosureOverview(Value):
    """A person's settings for one project, and what follows from them for each current entry and choice."""

    settings: DisclosureSettings
    entries: tuple[EntryDisclosure, ...]


class DisclosurePolicy:
    """One person's disclosure rules in one project, as of the fold's current position.

    Args:
        fold: The person's journal.
        project: The project's ID.
        trusted: Private tastes and opinions count in this project. Private constraints always do.
        is_guest: The person is no member of the project.
        settings: Used instead of the stored settings.
        proposal: The question of the room in which the twin votes, if any.
    """

    def __init__(
        self,
        fold: ProfileFold,
        project: str,
        *,
        trusted: bool = False,
        is_guest: bool = False,
        settings: DisclosureSettings | None = None,
        proposal: Proposal | None = None,
    ) -> None:
        self._fold, self._project, self._trusted, self._proposal = fold, project, trusted, proposal
        self.is_guest = is_guest
        self.booking_version = fold.state.booking_version
        self.settings = settings or fold.state.disclosure.get(project, DisclosureSettings())
        self.mode: SpeakingMode = self.settings.mode or "show_me_first"
        self._whole = drop_credential_entries(fold.profile)
        self._entries = {entry.id: entry for entry in self._whole.entries}
        self._chosen_by_key = {self._entries[id].value.key: id for id in self.settings.entries if id in self._entries}
        self._switched_off = [entry for entry in self._whole.entries if entry.unused]
        self._calendar = {each.evidence_id for each in (*self._whole.busy, *self._whole.calendars)}

    @cached_property
    def unused(self) -> tuple[ProfileEntry, ...]:
        """The entries that must not influence the project's rooms."""
        return tuple(entry for entry in self._whole.entries if self._find_ceiling(entry) == "unused")

    @cached_property
    def profile(self) -> Profile:
        """The profile that votes in the project's rooms.

        Unused entries that are confidential, or that add a private reason to a known view, are removed before
        supersession, as if they had never been stated. Others are removed after it: "My knee has healed" still ends
        "No stairs".
        """
        unused = {entry.id for entry in self.unused}
        unsaid = {each.id for each in self.unused if each.private and (each.confidential or self._adds_reason(each))}
        profile = self._whole
        if unsaid or any(entry.is_one_off for entry in profile.entries):  # A closed room keeps its own.
            profile = drop_credential_entries(self._fold.build_profile_without(unsaid))
        busy = (
            list_competing(profile.busy, self._fold.state.bookings, self._proposal) if self._proposal else profile.busy
        )
        uses_calendar = self._get_category_level("time") != "unused"
        return Profile(
            person=profile.person,
            name=profile.name,
            timezone=profile.timezone,
            position=profile.position,
            entries=self._select_for_room([entry for entry in profile.entries if entry.id not in unused]),
            busy=busy if uses_calendar else (),
            calendars=profile.calendars if uses_calendar else (),
            decisions={id: each for id, each in profile.decisions.items() if self.find_level(id) != "unused"},
            corrected=profile.corrected,
            account=self._select_account(),
        )

    def _adds_reason(self, entry: ProfileEntry) -> bool:
        if not entry.reason:
            return False
        replaced = [each for each in self._whole.entries if each.value.key == entry.value.key and not each.private]
        return bool(replaced) and is_repetition(entry, replaced[-1])

    def _select_for_room(self, entries: list[ProfileEntry]) -> tuple[ProfileEntry, ...]:
        if self._proposal is None:
            return tuple(entry for entry in entries if not entry.is_one_off)
        return tuple(self._fold.state.occasions.select(entries, self._proposal.room, self._proposal.asked_at))

    def _select_account(self) -> tuple[ValueStatement, ...]:
        """What an LLM wrote counts only if this project switches off nothing that it may have read.

        Quoted reasons are left out: they count through their entries and choices.
        """
        if not self.uses_passages:
            return ()
        hides_entry = any(not (entry.private or self._is_switched_off(entry)) for entry in self.unused)
        hides_any = hides_entry or "unused" in self.settings.entries.values()
        origins = ("person",) if hides_any else ("person", "llm")
        return tuple(each for each in self._whole.account if each.origin in origins)

    def _is_switched_off(self, entry: ProfileEntry) -> bool:
        return any(is_repetition(entry, other) for other in self._switched_off)

    @property
    def _has_open_ballot(self) -> bool:
        return self.mode == "speak_for_me" or self.settings.open_ballot

    @property
    def uses_passages(self) -> bool:
        """Whether passages of the person's files may influence scores."""
        return self._get_category_level("notes") != "unused"

    def find_level(self, evidence_id: str) -> DisclosureLevel:
        """Return the level of an entry, a choice, an appointment or a passage. What was forgotten is `unused`."""
        if evidence_id.partition(":")[0] in self._fold.forgotten:
            return "unused"
        if entry := self._entries.get(evidence_id):
            level = self._find_ceiling(entry)
            if entry.is_term and entry.id in self._released and level != "unused" and self.mode != "only_vote":
                return "named"
            is_withheld = self.mode == "only_vote" or (not self._find_choice(entry) and is_sensitive(entry))
            return "counts" if level == "named" and is_withheld else level
        if evidence_id in self._calendar:
            return self._get_category_level("time")
        if evidence_id in self._fold.statements:  # it quotes a credential
            return "unused"
        if decision := self._whole.decisions.get(evidence_id):
            if chosen := self.settings.entries.get(evidence_id):
                return chosen
            if decision.is_secret:
                return "unused"
            if decision.private and not (self._trusted or decision.answer):
                return "unused"
            return "counts" if decision.answer else self._get_category_level("notes")
        return "counts"

    def list_nameable(self) -> frozenset[str]:
        """Return the IDs of the current entries that may be named."""
        return frozenset(entry.id for entry in self.profile.current if self.find_level(entry.id) == "named")

    def list_attributable(self) -> list[ProfileEntry]:
        """Return the nameable entries that others may know to be this person's.

        With a secret ballot, those are only the entries of files that were shared with the project.
        """
        nameable = self.list_nameable()
        entries = (entry for entry in self.profile.current if entry.id in nameable)
        return [x for x in entries if self._has_open_ballot or self._fold.projects.get(x.id) == self._project]

    def list_sources(self) -> list[Source]:
        """Return the words that the twin may repeat under the person's name, in the project and in this room."""
        if self.mode == "only_vote":
            return []
        sources = [Source(id=each.id, text=self._find_words(each)) for each in self.list_attributable()]
        if self._proposal is None:
            return sources
        sources = [each for each in sources if each.id not in self._released] + list(self._released.values())
        own = (each for each in self._proposal.comments if each.person == self._fold.person)
        sources += [Source(id=each.id, text=each.text) for each in own]
        withdrawn = {id for each in self._proposal.withdrawals for id in each.sources}
        return [each for each in sources if each.id not in withdrawn]

    def _find_words(self, entry: ProfileEntry) -> str:
        beside = (each for each in self._whole.entries if each.quote in entry.quote or entry.quote in each.quote)
        if entry.private or any(self.find_level(each.id) != "named" for each in beside):
            return entry.value.describe(self._whole.timezone)
        return entry.quote

    def is_draftable(self, entry: ProfileEntry) -> bool:
        """Return whether a draft may state an entry. Its sensitivity may be unknown, because the person reads it."""
        is_known_sensitive = entry.private or entry.about_person or entry.value.is_hard
        return not is_known_sensitive and self._find_choice(entry) in (None, "named")

    @cached_property
    def _released(self) -> dict[str, Source]:
        """The entries that the person's position in this room states, by ID, each with the words that they sent."""
        sent: list[Source] = []
        for comment in self._proposal.comments if self._proposal else ():
            if comment.person == self._fold.person:
                sent += comment.released
        draftable = {entry.id for entry in self._whole.current if sent and self.is_draftable(entry)}
        return {each.id: each for each in sent if each.id in draftable}

    def resolve_permissions(self, evidence: Iterable[str]) -> Permissions:
        """Return what may be disclosed of a ballot that rests on this evidence.

        An open ballot is kept secret if its scores would give away something that is sensitive or no longer used.
        """
        levels: dict[str, DisclosureLevel] = {id: self.find_level(id) for id in evidence}
        is_revealing = any(
            level == "unused" or (level == "counts" and id in self._entries and _shows_in_scores(self._entries[id]))
            for id, level in levels.items()
        )
        return Permissions(
            open_ballot=self._has_open_ballot and not is_revealing,
            named=frozenset(id for id, level in levels.items() if level == "named"),
            releasable=frozenset(id for id, level in levels.items() if self._is_releasable(id, level)),
            speaks=self.mode != "only_vote",
            quotable=frozenset(each.id for each in self.list_sources() if each.id in levels),
        )

    def _is_releasable(self, id: str, level: DisclosureLevel) -> bool:
        is_private = id in self._entries and self._entries[id].private
        return level == "named" or (level == "counts" and not is_private)

    def build_overview(self) -> DisclosureOverview:
        """List the level of each current entry, then of each choice."""
        entries = (
            EntryDisclosure(
                id=entry.id,
                category=entry.value.disclosure,
                level=self.find_level(entry.id),
                chosen=self._find_choice(entry) is not None,
                sensitive=is_sensitive(entry),
            )
            for entry in self._whole.current
        )
        choices = (
            EntryDisclosure(
                id=id, category="notes", level=self.find_level(id), chosen=id in self.settings.entries, sensitive=True
            )
            for id, decision in self._whole.decisions.items()
            if decision.valid_until is None
        )
        return DisclosureOverview(settings=self.settings, entries=(*entries, *choices))

    def _find_ceiling(self, entry: ProfileEntry) -> DisclosureLevel:
        """Return the entry's level, before sensitive entries are taken out of a bulk choice."""
        if self._is_switched_off(entry):
            return "unused"
        if chosen := self._find_choice(entry):
            return chosen
        level = self.settings.categories.get(entry.value.disclosure)
        is_limit = entry.value.is_hard or entry.value.is_soft_limit
        if level == "unused" or (entry.private and not (self._trusted or is_limit)):
            return "unused"
        is_covered = self.mode == "speak_for_me" or self._fold.projects.get(entry.id) == self._project
        return level or ("named" if is_covered else "counts")

    def _find_choice(self, entry: ProfileEntry) -> DisclosureLevel | None:
        """A restriction carries over to later entries about the same thing. Permission only carries to repetitions."""
        if chosen := self.settings.entries.get(entry.id):
            return chosen
        if (other := self._chosen_by_key.get(entry.value.key)) is None:
            return None
        level = self.settings.entries[other]
        if entry.private:
            return "unused" if level == "unused" else None
        return level if level != "named" or is_repetition(entry, self._entries[other]) else None

    def _get_category_level(self, category: DisclosureCategory) -> DisclosureLevel:
        return self.settings.categories.get(category, "counts")


def is_sensitive(entry: Statement) -> bool:
    """Return whether an entry is, or may be, about a person or a sensitive topic.

    Only an LLM can tell that a taste or an opinion is harmless. Without one, a taste counts as harmless only if
    the tables know all of it, and an opinion never does.
    """
    if entry.private or _is_about_person(entry) or entry.value.disclosure in NEVER_NAMED_IN_BULK:
        return True
    match entry.value:
        case Diet(name=name):
            return name in _RELIGIOUS_DIETS
        case Knowledge():
            return entry.about_person is None and entry.origin != "form"
        case Preference() | Opinion() if entry.about_person is False:
            return False
        case Preference(subject=subject, over=over, condition=condition):
            labels = [read_label(each) for each in (subject, over, condition) if each]
            return any(not label.terms or label.unrecognised for label in labels)
        case value:
            return isinstance(value, Opinion)


def build_consent_drafts(fold: ProfileFold, change: DisclosureChange, key: str, at: datetime) -> list[Draft]:
    """Build the events of a disclosure change. Each entry gets its own, so that it can be erased alone.

    Args:
        fold: The person's folded journal.
        change: The new disclosure levels for one project, by category or entry.
        key: The idempotency key of the events.

    Raises:
        RequestError: 404 for an unknown entry, 422 for a category that cannot be named in bulk.
    """
    for category in NEVER_NAMED_IN_BULK:
        if change.categories.get(category) == "named":
            advice = "Choose `counts` or `unused` for the category, and set single `entries` to `named`."
            raise RequestError(f"The category {category!r} cannot be named in bulk.", 422, advice)
    profile = fold.profile
    changes = [change.replace(entries={})]
    for id, level in change.entries.items():
        entry = None if id in profile.decisions else find_entry(profile, id)
        same = find_repetitions(profile, entry) if entry and level != "named" else [id]
        changes += (DisclosureChange(project=change.project, entries={each: level}) for each in same)
    return [
        Draft(
            stream=twin_address(fold.person),
            key=f"consent:{key}:{number}",
            occurred_at=at,
            event=ConsentChanged(change=each),
        )
        for number, each in enumerate(changes)
    ]


def _shows_in_scores(entry: ProfileEntry) -> bool:
    """A score tells what somebody thinks of an option. A veto does not tell which constraint caused it."""
    return not entry.value.is_hard and (entry.private or _is_about_person(entry))


def _is_about_person(entry: Statement) -> bool:
    """Without an LLM's judgement, any proper name that the tables do not know may be a person's."""
    if entry.about_person is not None or not isinstance(entry.value, Preference):
        return bool(entry.about_person)
    text = f"{entry.value.subject} {entry.value.over or ''} {entry.value.condition or ''}"
    return any(read_label(word).unrecognised for word in text.split() if word[0].isupper() and split_words(word))
