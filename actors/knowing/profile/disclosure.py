"""What a twin may use in one project or room, and taking back what it may no longer use.

The policy gives the profile that votes, and `DisclosurePolicy.find_audience` alone decides who may hear an entry.

Withdrawals follow from comparing the policy with what rooms were told, so they cover every way of forgetting or
restricting, and a crash only delays them. An entry that a newer statement has merely replaced is not taken back.
"""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from functools import cache, cached_property

from pydantic import Field

from actors.knowing.profile.bookings import list_competing, select_other_duties
from actors.knowing.profile.fold import ProfileFold, drop_credential_entries
from actors.knowing.profile.selection import select_for_project, select_for_question
from actors.knowing.profile.sources import ReleaseChoice
from actors.knowing.profile.told import Told
from actors.knowing.profile.voice import build_style_prompt
from parley.events.imports import NEVER
from parley.events.twin import Disclosed, DisclosureWithdrawn
from parley.journal import StoredEvent, select_events
from parley.posts import derive_post_id
from parley.profile.base import Audience
from parley.profile.caching import cache_per_profile
from parley.profile.claims import identify_claim, list_outdated, list_standing
from parley.profile.conditions import Offer
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.facts import Knowledge, PersonalFact, Relationship
from parley.profile.lines import find_day
from parley.profile.scope import Fits
from parley.profile.sources import COMMENT, CONVERSATION, TOLD
from parley.profile.tastes import Leaning
from parley.profile.withheld import fingerprint_statements, remove_withheld
from parley.profile.wording import fill_wording
from parley.records import Evidence, Value
from parley.rooms.debate import Message, Reach, Source, SpeakingMode, Withdrawal
from parley.rooms.question import RoomQuestion

_BY_AUDIENCE = {"self": Reach.NOBODY, "mediator": Reach.NOTE, "group": Reach.POSTED}
_BY_MODE = {"only_vote": Reach.NOBODY, "speak_for_me": Reach.POSTED, "settle_for_me": Reach.POSTED}


class DisclosureOut(Value):
    """How a twin represents its person in a project, and who may hear which of their entries there."""

    project: str
    mode: SpeakingMode
    has_chosen: bool = Field(description="False while `mode` is only the default.")
    group: tuple[Source, ...] = Field(description="What their position and replies may be written from.")
    mediator: tuple[Source, ...] = Field(description="What the mediator may be told in confidence.")
    kept: tuple[Source, ...] = Field(description="What nobody hears there, worded as it would be for an audience.")


class DisclosurePolicy:
    """One person's disclosure rules in one project, as of the fold's current position.

    Args:
        fold: The person's journal.
        project: The project's ID.
        is_guest: The person is no member of the project, and only votes until they choose a mode.
        default_mode: The mode that counts as chosen by a member who has not chosen one. Without it, their twin only
            votes until they do, or release a source here. Only choosing a mode releases all that they told it.
        releases_all: Every source is released unless its person took it back, and not only what they told the twin.
        question: The question of the room in which the twin takes part, if any.
        occasions: What an LLM has judged about that question and the person's occasions.

    Attributes:
        whole: The profile with its unused entries.
        posts: The person's relevant paragraphs in the project. A twin sets them only for work that reads them.
        conversation: The same for what others have written to the project about the room's question.
    """

    def __init__(
        self,
        fold: ProfileFold,
        project: str,
        *,
        is_guest: bool = False,
        default_mode: SpeakingMode | None = None,
        releases_all: bool = False,
        question: RoomQuestion | None = None,
        occasions: Fits | None = None,
    ) -> None:
        self._fold = fold
        self._sources = fold.state.sources
        self._releases_all = releases_all
        self._released: dict[str | None, bool] = {}  # by file, or by the ID of an entry with its own choice
        self._held = frozenset(fold.state.consolidation.held)
        self._question = question
        self._occasions = occasions or {}
        self._admits_guests = question is not None and question.admits_guests

        self.project = project
        self.is_guest = is_guest
        self.posts: list[Source] = []
        self.conversation: list[Evidence] = []

        self.position = fold.position
        self.booking_version = fold.state.booking_version
        chosen: SpeakingMode | None = fold.state.modes.get(project, "only_vote" if is_guest else default_mode)
        has_released = releases_all or self._sources.has_release(project)
        self.mode: SpeakingMode = chosen or ("speak_for_me" if has_released else "only_vote")
        self._releases_told = chosen is not None
        self.may_repeat_posts = self.mode != "only_vote" and not self._admits_guests
        self.whole = drop_credential_entries(fold.profile)

    @property
    def unused(self) -> tuple[ProfileEntry, ...]:
        """The entries that count in no room."""
        return _find_unused(self.whole)

    @cached_property
    def profile(self) -> Profile:
        """The profile for verdicts: what applies here, without unused entries or secret choices.

        Each entry has the audience that it has here. That may be any, so no words may be written from the profile.
        """
        profile = self.whole
        state = self._fold.state
        unused = {entry.id for entry in self.unused}
        usable = Profile(
            person=profile.person,
            name=profile.name,
            timezone=profile.timezone,
            entries=tuple(self._narrow(entry) for entry in profile.entries if entry.id not in unused),
            busy=list_competing(profile.busy, state.bookings, self._question) if self._question else profile.busy,
            plans=select_other_duties(state.bookings, self._question) if self._question else {},
            deadlines=profile.deadlines,
            calendars=profile.calendars,
            decisions={id: choice for id, choice in profile.decisions.items() if not choice.is_secret},
            corrected=profile.corrected,
            value_summary=profile.value_summary,
            titles=profile.titles,
        )
        return self.select(usable)

    @property
    def style(self) -> str:
        """How the person writes, for a prompt. It has none of their words, and may be empty."""
        return build_style_prompt(self.whole, self._fold.writing.measure())

    def select(self, profile: Profile) -> Profile:
        """Return a profile with the entries that apply to this project and question."""
        if self._question is None:
            return select_for_project(profile, self.project, self._fold.state.read_at)
        return select_for_question(profile, self._question, self._occasions)

    def find_audience(self, entry: ProfileEntry) -> Audience:
        """Return who may hear an entry here. All that a twin says to anybody but its person goes by this.

        - What was posted to a project or shared with it is said only there, and not before guests. Its hard limits
          reach any mediator. What was said in a room but not to the project reaches only that project's.
        - Any other entry has its own audience where its source is released.
        - Elsewhere, only the mediator may hear it. A fact or an offer has no bare form, so nobody does.
        """
        if self.is_released(entry):
            return entry.audience
        if self._is_given_to_project(entry):
            is_at_home = self.project in self._list_projects(entry)
            if is_at_home and not self._admits_guests:
                return entry.audience
            if not (is_at_home if entry.source_file == COMMENT else entry.value.is_hard):
                return "self"
        if entry.audience != "group":
            return entry.audience
        return "self" if isinstance(entry.value, PersonalFact | Relationship | Knowledge | Offer) else "mediator"

    def is_released(self, entry: ProfileEntry) -> bool:
        """Return whether a private source that holds an entry is released here."""
        if entry.is_from_post:
            return False

        key = entry.id if entry.id in self._sources.choices else entry.file
        if key not in self._released:
            choices = self._sources.find_choices(entry.id, entry.file)
            self._released[key] = self._allows(choices, is_told=entry.file is None)
        return self._released[key]

    def is_source_released(self, source: str) -> bool:
        """Return whether what a source has yet to bring will be released here."""
        return self._allows(self._sources.choices.get(source, {}), is_told=source == TOLD)

    def _allows(self, choices: Mapping[str, ReleaseChoice], *, is_told: bool) -> bool:
        """Return whether a person's `choices`, by project, release something here.

        What `is_told` is released with their mode, unless they took it back. A guest releases the rest room by room.
        """
        choice = choices.get(self.project)
        if choice is None:
            return (is_told and self._releases_told) or self._releases_all
        if is_told or not (self.is_guest or choice.rooms):
            return choice.is_released
        return choice.is_released and self._question is not None and self._question.room in choice.rooms

    def is_taken_back(self, entry_id: str, file: str | None) -> bool:
        """Return whether the person has chosen that an entry's private source is not for this project."""
        choice = self._sources.find_choices(entry_id, file).get(self.project)
        is_shared = self._fold.state.projects.get(entry_id) == self.project
        is_shared_again = self.project in self._sources.shared_files.get(file or "", ())
        return choice is not None and not (choice.is_released or is_shared or is_shared_again)

    def _is_given_to_project(self, entry: ProfileEntry) -> bool:
        """Return whether an entry comes from a post or a shared file. An imported post is for no project here."""
        return entry.is_from_post or bool(self._list_projects(entry))

    def _list_projects(self, entry: ProfileEntry) -> set[str]:
        """Return the projects to which the words behind an entry were posted, or with which they were shared."""
        projects = set(self._sources.shared_files.get(entry.file or "", ()))
        first = entry.edited_from.project if entry.edited_from else self._fold.state.projects.get(entry.id)
        return projects | {first} if first else projects

    def _narrow(self, entry: ProfileEntry) -> ProfileEntry:
        """Return an entry with the audience that it has here."""
        audience = self.find_audience(entry)
        return entry if audience == entry.audience else _make_copier(self.whole)(entry.id, audience)

    def list_entries(self, audience: Audience) -> list[ProfileEntry]:
        """Return the entries that hold and have exactly this audience here, oldest first, in any mode.

        Only an entry's `wording` is for that audience: its `quote` and `reason` are raw text. One that may be outdated
        is left out. So is one that an LLM has imported, until it is consolidated, except an allergy or access need.
        """
        ready = [entry for entry in self._standing if entry.is_vital or entry.id not in self._held]
        return self._select_heard(ready, audience)

    def _select_heard(self, standing: Sequence[ProfileEntry], audience: Audience) -> list[ProfileEntry]:
        """Return those of the entries that are for this audience, as it gets them, with each wording once."""
        heard = [entry for entry in standing if entry.audience == audience and entry.doubt != "age"]
        entries = [self._make_bare(entry) if self.awaits_release(entry) else entry for entry in heard]
        newest = {entry.wording: entry for entry in entries}
        distinct = [entry for entry in entries if newest[entry.wording] is entry]
        return list(filter(None, map(self._quote_post, distinct))) if audience == "group" else distinct

    def _quote_post(self, entry: ProfileEntry) -> ProfileEntry | None:
        """Return an entry in the words that were typed, if it is from a post: others wrote what its LLM read beside it.

        If those words are withheld, only a hard limit is left, bare.
        """
        if entry.source_file != CONVERSATION:
            return entry
        if remove_withheld(entry.quote, self.withheld) == entry.quote:
            return entry.replace(wording=entry.quote)
        return self._make_bare(entry) if entry.value.is_hard else None

    def quote_entry(self, entry: ProfileEntry) -> Source:
        """Return an entry of `list_entries` as others get it: its wording, and the day on which it was stated."""
        return Source(id=entry.id, text=entry.wording, said_on=find_day(entry, self.whole.timezone))

    def list_sayable(self) -> list[ProfileEntry]:
        """Return the entries whose wordings the twin may tell the project's people without asking its person."""
        return self.list_entries("group") if self.mode != "only_vote" else []

    def drop_said(self, entries: Sequence[ProfileEntry], messages: Sequence[Message]) -> list[ProfileEntry]:
        """Return the entries, except those that the twin has learned from these very messages of its person."""
        posts = {derive_post_id(self.whole.person, message.id) for message in messages if not message.by_twin}
        return [entry for entry in entries if self._fold.state.posts.get(entry.id) not in posts]

    def awaits_release(self, entry: ProfileEntry) -> bool:
        """Return whether an entry of `profile` goes to the mediator only because its source is not released here."""
        return entry.audience == "mediator" and self.whole.by_id[entry.id].audience == "group"

    def _make_bare(self, entry: ProfileEntry) -> ProfileEntry:
        """Return an entry in code's wording, without its reason or the words of its condition."""
        value = entry.value
        if isinstance(value, Leaning) and value.condition:
            value = value.replace(condition="a condition is met")
        bare = self._fold.statements[entry.id].restrict("mediator").replace(value=value)
        return entry.replace(wording=fill_wording(bare, self.whole.timezone).wording)

    @cached_property
    def _standing(self) -> list[ProfileEntry]:
        """The entries that still hold here, of any audience."""
        return list_standing(self.profile)

    @cached_property
    def withheld(self) -> frozenset[str]:
        """The fingerprints of the sentences that are outdated or were taken back. No post with one is repeated."""
        entries = self._fold.profile.entries
        private = [entry for entry in entries if entry.private and (entry.span or entry.audience != "group")]
        outdated = list_outdated(self.profile)
        return self._fold.state.forgotten_sentences | fingerprint_statements([*private, *self.unused, *outdated])

    def build_overview(self) -> DisclosureOut:
        """Return the mode and each audience's wordings, for the person alone."""

        def list_wordings(audience: Audience) -> tuple[Source, ...]:
            """List the ID and wording of each entry that has exactly this audience, also if it is still held."""
            entries = self._select_heard(self._standing, audience)
            return tuple(Source(id=entry.id, text=entry.wording) for entry in entries)

        return DisclosureOut(
            project=self.project,
            mode=self.mode,
            has_chosen=self.project in self._fold.state.modes,
            group=list_wordings("group"),
            mediator=list_wordings("mediator"),
            kept=list_wordings("self"),
        )


@cache_per_profile
def _find_unused(profile: Profile) -> tuple[ProfileEntry, ...]:
    """Return the entries that the person switched off with "do not use this", and earlier statements of the same."""
    entries = profile.entries
    since = {identify_claim(entry): entry.correction.at for entry in entries if entry.unused and entry.correction}

    def was_switched_off_later(entry: ProfileEntry) -> bool:
        """Whether the person switched off the same claim after they had stated this entry."""
        return bool(since) and entry.stated_at < since.get(identify_claim(entry), NEVER)

    return tuple(entry for entry in entries if entry.unused or was_switched_off_later(entry))


@cache_per_profile
def _make_copier(profile: Profile) -> Callable[[str, Audience], ProfileEntry]:
    """Return a function that copies the entry with an ID for another audience, and makes each copy only once.

    An unreleased source needs thousands at each step of a room. Each step decides anew which audience an entry has.
    """
    entries = profile.by_id

    @cache
    def copy_entry(id: str, audience: Audience) -> ProfileEntry:
        return entries[id].replace(audience=audience)

    return copy_entry


def fingerprint_restricted(fold: ProfileFold) -> frozenset[str]:
    """Return the fingerprints of the sentences that are forgotten, confided, out of use, or no longer shared."""
    policy = DisclosurePolicy(fold, "")
    state = fold.state
    confided = [entry for entry in policy.whole.entries if entry.confidential]
    in_projects = [entry for entry in fold.profile.entries if entry.id in state.projects]
    shared = [entry for entry in in_projects if entry.span or entry.id in state.corrected]
    recalled = [entry for entry in shared if entry.private or state.corrected.get(entry.id) == "not_any_more"]
    return state.forgotten_sentences | fingerprint_statements([*policy.unused, *confided, *recalled])


def find_restricted(
    fold: ProfileFold, project: str, posts: Mapping[str, str], withheld: frozenset[str]
) -> DisclosureWithdrawn:
    """Find the entries and posts that went further in a project's rooms than is now allowed, and their new reach.

    `posts` are texts by ID, which are checked for sentences whose fingerprints are `withheld`.
    """
    policy = DisclosurePolicy(fold, project)
    forgotten = fold.state.forgotten
    entries = policy.whole.by_id
    unused = {entry.id for entry in policy.unused}

    def find_allowed(id: str, told: Told) -> Reach:
        """Return how far an entry or a post may go now, apart from the person's mode."""
        if id in forgotten or id in unused or told.post in forgotten or told.post in fold.state.hidden_posts:
            return Reach.NOBODY
        if id in entries:
            is_made_bare = entries[id].confidential and fold.statements[id].wording != told.wording
            return Reach.NOBODY if is_made_bare else _BY_AUDIENCE[entries[id].audience]
        sentences = posts.get(id, told.quote)  # of a post, or of an entry whose file has been read again
        return Reach.NOBODY if sentences and remove_withheld(sentences, withheld) != sentences else told.reach

    def find_released(id: str, told: Told) -> Reach:
        """Return how far the release of its source lets an entry go now."""
        return Reach.NOTE if not told.post and policy.is_taken_back(id, told.file) else Reach.POSTED

    # Only a choice restricts, and no default. Otherwise an upgrade would rewrite the records of earlier rooms.
    by_mode = _BY_MODE[fold.state.modes.get(project, "speak_for_me")]
    unchecked = fold.state.told.list_unchecked(project)
    allowed = {id: min(by_mode, find_released(id, told), find_allowed(id, told)) for id, told in unchecked.items()}
    narrowed = {id: reach for id, reach in allowed.items() if reach < unchecked[id].reach}
    return DisclosureWithdrawn(project=project, allowed=narrowed)


def plan_withdrawals(
    person: str, lost: DisclosureWithdrawn, disclosures: Sequence[StoredEvent]
) -> dict[str, Withdrawal]:
    """Return, by room ID, the withdrawal of the `lost` entries and posts that the earlier `disclosures` put there."""
    held: dict[str, dict[str, Reach]] = defaultdict(dict)  # by source and room
    for event in select_events(disclosures, Disclosed, DisclosureWithdrawn):
        if isinstance(event, Disclosed) and event.record.project == lost.project:
            for id, reach in event.record.reaches.items():
                held[id][event.record.room] = max(reach, held[id].get(event.record.room, reach))
        elif isinstance(event, DisclosureWithdrawn) and event.project == lost.project:
            for id, allowed in event.allowed.items():
                held[id] = {room: reach for room, reach in held[id].items() if reach <= allowed}

    by_room: dict[str, list[str]] = defaultdict(list)
    for id, allowed in lost.allowed.items():
        for room, reach in held[id].items():
            if reach > allowed:
                by_room[room].append(id)

    return {room: Withdrawal(person=person, sources=tuple(ids)) for room, ids in by_room.items()}
