"""Resolve a person's disclosure settings for one project into a level for each piece of evidence."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import datetime
from functools import cached_property
from itertools import islice

from actors.profile.bookings import list_competing
from actors.profile.corrections import find_entry, find_repetitions
from actors.profile.fold import ProfileFold, drop_credential_entries
from actors.profile.likings import find_given_up
from actors.profile.sensitivity import (
    Sensitivity,
    has_harmless_wording,
    is_about_person,
    judge_sensitivity,
    shows_in_scores,
)
from actors.profile.validity import is_repetition
from memory.retrieval.keyword_index import extract_terms
from parley.disclosure import (
    DisclosureChange,
    DisclosureLevel,
    DisclosureSettings,
    EntryChoice,
    Permissions,
    Screening,
    SpeakingMode,
)
from parley.events.twin import ConsentChanged
from parley.identity import twin_address
from parley.journal import Draft
from parley.messages import Source
from parley.profile.account import ValueStatement
from parley.profile.claims import identify_claim, list_outdated
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.tastes import Leaning
from parley.profile.withheld import fingerprint_clauses, fingerprint_sentence, fingerprint_texts, remove_withheld
from parley.proposals import Proposal
from parley.records import Evidence

_MAX_POSTS = 20


class DisclosurePolicy:
    """One person's disclosure rules in one project, as of the fold's current position.

    Args:
        fold: The person's journal.
        project: The project's ID.
        is_guest: The person is no member of the project.
        needs_review: `speak_for_me` covers only the entries that an LLM has reviewed.
        settings: Used instead of the stored settings.
        proposal: The question of the room in which the twin votes, if any.
        posts: The paragraphs that the person has posted to all members, the most relevant first.
        conversation: What others have written to the project about the room's question. A guest may read none of it.

    Attributes:
        whole: The profile with its unused entries.
    """

    def __init__(
        self,
        fold: ProfileFold,
        project: str,
        *,
        is_guest: bool = False,
        needs_review: bool = False,
        settings: DisclosureSettings | None = None,
        proposal: Proposal | None = None,
        posts: Sequence[Source] = (),
        conversation: Sequence[Evidence] = (),
    ) -> None:
        self._fold, self.project, self._proposal = fold, project, proposal
        self.is_guest, self._posts, self._needs_review = is_guest, posts, needs_review
        self.conversation = () if is_guest else conversation
        self._comments = [each for each in proposal.comments if each.person == fold.person] if proposal else []
        withdrawals = [each for each in proposal.withdrawals if each.person == fold.person] if proposal else []
        self._withdrawn = {id for each in withdrawals for id in each.sources}
        self.booking_version = fold.state.booking_version
        self.settings = settings or fold.state.disclosure.get(project, DisclosureSettings())
        self.mode: SpeakingMode = self.settings.mode or "show_me_first"
        self.whole = drop_credential_entries(fold.profile)
        self._entries = {entry.id: entry for entry in self.whole.entries}
        self._chosen_by_key = {self._entries[id].value.key: id for id in self.settings.entries if id in self._entries}
        self._switched_off = [entry for entry in self.whole.entries if entry.unused]
        self._calendar = {each.evidence_id for each in (*self.whole.busy, *self.whole.calendars)}

    @cached_property
    def unused(self) -> tuple[ProfileEntry, ...]:
        """The entries that must not influence the project's rooms."""
        return tuple(entry for entry in self.whole.entries if self._is_unused(entry))

    @cached_property
    def profile(self) -> Profile:
        """The profile that votes in the project's rooms.

        Unused entries that are confidential, or that add a private reason to a known view, are removed before
        supersession, as if they had never been stated. Others are removed after it: "My knee has healed" still ends
        "No stairs".
        """
        unused = {entry.id for entry in self.unused}
        unsaid = {each.id for each in self.unused if each.private and (each.confidential or self._adds_reason(each))}
        profile = self.whole
        if unsaid or any(entry.is_one_off for entry in profile.entries):  # A closed room keeps its own.
            profile = drop_credential_entries(self._fold.build_profile_without(unsaid))
        busy = (
            list_competing(profile.busy, self._fold.state.bookings, self._proposal) if self._proposal else profile.busy
        )
        return Profile(
            person=profile.person,
            name=profile.name,
            timezone=profile.timezone,
            position=profile.position,
            entries=self._select_for_room([entry for entry in profile.entries if entry.id not in unused]),
            busy=busy,
            calendars=profile.calendars,
            decisions={id: each for id, each in profile.decisions.items() if self.find_level(id) != "unused"},
            corrected=profile.corrected,
            account=self._select_account(),
        )

    def _adds_reason(self, entry: ProfileEntry) -> bool:
        replaced = [each for each in self.whole.entries if each.value.key == entry.value.key and not each.private]
        return bool(replaced) and is_repetition(entry, replaced[-1])

    def _select_for_room(self, entries: list[ProfileEntry]) -> tuple[ProfileEntry, ...]:
        if self._proposal is None:
            return tuple(entry for entry in entries if not entry.is_one_off)
        return tuple(self._fold.state.occasions.select(entries, self._proposal.room, self._proposal.asked_at))

    def _select_account(self) -> tuple[ValueStatement, ...]:
        """Quoted reasons are left out: they count through their entries and choices."""
        return tuple(each for each in self.whole.account if each.origin in ("person", "llm"))

    def _is_switched_off(self, entry: ProfileEntry) -> bool:
        return any(is_repetition(entry, other) for other in self._switched_off)

    def find_level(self, evidence_id: str) -> DisclosureLevel:
        """Return the level of an entry, a choice, an appointment or a passage. What was forgotten is `unused`."""
        if evidence_id.partition(":")[0] in self._fold.forgotten:
            return "unused"
        if entry := self._entries.get(evidence_id):
            return self._find_entry_level(entry)
        if evidence_id in self._calendar:
            return "named" if self.mode == "speak_for_me" else "counts"
        if evidence_id in self._fold.statements:  # it quotes a credential
            return "unused"
        decision = self.whole.decisions.get(evidence_id)
        if decision and (decision.is_secret or (decision.private and not decision.answer)):
            return "unused"
        return "counts"

    def list_nameable(self) -> frozenset[str]:
        """Return the IDs of the current entries that may be named."""
        return frozenset(entry.id for entry in self.profile.current if self.find_level(entry.id) == "named")

    def is_attributable(self, entry: ProfileEntry) -> bool:
        """Return whether others may know an entry to be this person's. Otherwise it is at most used anonymously."""
        return (self.mode == "speak_for_me" or self._is_posted(entry)) and self.find_level(entry.id) == "named"

    def list_attributable(self) -> list[ProfileEntry]:
        """Return the current entries that others may know to be this person's."""
        return list(filter(self.is_attributable, self.profile.current))

    def list_sources(self, without: Collection[str] = ()) -> list[Source]:
        """Return the words that the twin may repeat under the person's name, in the project and in this room.

        Args:
            without: The IDs of entries to leave out, together with the sentences and posts that state them.
        """
        if self.mode == "only_vote":
            return []
        sources = list(self._word_entries(self._given_up.union(without)))
        quoted = fingerprint_texts(each.text for each in sources)
        if self._proposal:  # A message that became the question is no argument about it.
            quoted |= fingerprint_texts([self._proposal.question])
        sources += islice(self._find_further_posts(quoted, self._outdated.union(without)), _MAX_POSTS)
        said = [Source(id=each.id, text=each.text) for each in self._comments]
        said += self._released.values()
        standing = _remove_withdrawn(sources, self._withdrawn) + [x for x in said if x.id not in self._withdrawn]
        return list({each.id: each for each in standing}.values())

    def _word_entries(self, skipped: Collection[str]) -> Iterator[Source]:
        for entry in self.list_attributable():
            if entry.id in skipped:
                continue
            if self._states_any(entry.quote, skipped):
                yield Source(id=entry.id, text=entry.value.describe(self.whole.timezone))
            else:
                yield Source(id=entry.id, text=self.find_words(entry))

    def find_words(self, entry: ProfileEntry, *, if_ticked: bool = False) -> str:
        """Return the words in which an attributable entry may be repeated: the person's sentence, or else its value.

        With `if_ticked`, return those that would apply if the person set this entry to `quoted`.
        """
        if self._may_quote(entry, if_ticked=if_ticked) and not self._states_any(entry.quote, self._outdated):
            return _quote_entry(entry, self.whole.timezone)
        return entry.value.describe(self.whole.timezone)

    def _may_quote(self, entry: ProfileEntry, *, if_ticked: bool = False) -> bool:
        screening = self._get_screening(entry)
        if entry.private or screening == "sensitive_wording" or not self._states_only_allowed(entry.quote, entry):
            return False
        is_ticked = if_ticked or self.settings.entries.get(entry.id) == "quoted"
        return is_ticked or self._is_posted(entry) or has_harmless_wording(entry, screening)

    def _may_quote_post(self, post: Source) -> bool:
        if self.mode == "only_vote" or not post.text:
            return False
        return self._states_only_allowed(post.text)

    def _states_only_allowed(self, text: str, apart_from: ProfileEntry | None = None) -> bool:
        for other in self._list_stated_in(text):
            is_same = apart_from is not None and identify_claim(other) == identify_claim(apart_from)
            if other.private or not (is_same or self.is_attributable(other)):
                return False
        return remove_withheld(text, self._fold.silenced) == text

    def _find_further_posts(self, quoted: frozenset[str], skipped: Collection[str]) -> Iterator[Source]:
        """Yield the posts that say more than the sentences with these fingerprints, and state no `skipped` entry."""
        for post in self._posts:
            sentences = fingerprint_texts([post.text])
            if sentences - quoted and self._may_quote_post(post) and not self._states_any(post.text, skipped):
                quoted |= sentences
                yield post

    def _states_any(self, text: str, ids: Collection[str]) -> bool:
        return any(each.id in ids for each in self._list_stated_in(text))

    def _list_stated_in(self, text: str) -> list[ProfileEntry]:
        return [entry for part in fingerprint_clauses(text) for entry in self._by_sentence.get(part, ())]

    @cached_property
    def _by_sentence(self) -> dict[str, list[ProfileEntry]]:
        entries = defaultdict[str, list[ProfileEntry]](list)
        for entry in self._fold.profile.entries:
            for sentence in fingerprint_texts([entry.quote]):
                entries[sentence].append(entry)
        return entries

    @cached_property
    def _outdated(self) -> frozenset[str]:
        """What is unsaid in this project outdates nothing, since the change of wording would give it away."""
        return frozenset(each.id for each in list_outdated(self.profile)) | self._given_up

    @cached_property
    def _given_up(self) -> set[str]:
        return find_given_up(self.profile)

    def is_draftable(self, entry: ProfileEntry) -> bool:
        """Return whether a draft may state an entry. Its sensitivity may be unknown, because the person reads it."""
        is_allowed = self.find_choice(entry) != "counts" and not self._is_unused(entry)
        return is_allowed and self.find_sensitivity(entry) != "sensitive"

    def list_draftable(self) -> list[ProfileEntry]:
        """Return the entries that a draft may state. One loses its words if they say something that it may not."""
        entries = []
        for entry in filter(self.is_draftable, self.profile.current):
            if entry.id in self._given_up:
                continue
            is_safe = all(map(self.is_draftable, self._list_stated_in(entry.quote)))
            is_taken_back = remove_withheld(entry.quote, self._fold.silenced) != entry.quote
            is_stale = is_taken_back or self._states_any(entry.quote, self._outdated)
            if is_safe and not is_stale and self._get_screening(entry) != "sensitive_wording":
                entries.append(entry.replace(quote=_quote_entry(entry, self.whole.timezone)))
            else:
                entries.append(entry.hide_words(self.whole.timezone))
        return entries

    @cached_property
    def _released(self) -> dict[str, Source]:
        """The entries that the person's position in this room states, by ID, each with the words that they sent."""
        sent = [source for comment in self._comments for source in comment.released]
        draftable = {entry.id for entry in self.whole.current if sent and self.is_draftable(entry)}
        return {each.id: each for each in sent if each.id in draftable}

    def resolve_permissions(self, evidence: Iterable[str]) -> Permissions:
        """Return what may be disclosed of a ballot that rests on this evidence.

        An open ballot is kept secret if its scores would give away something that is sensitive or no longer used.
        """
        levels: dict[str, DisclosureLevel] = {id: self.find_level(id) for id in evidence}
        entries = [self._entries[id] for id in levels if id in self._entries]
        unnamed = (each for each in entries if levels[each.id] == "counts")
        is_revealing = "unused" in levels.values() or any(
            shows_in_scores(each, self._get_screening(each)) for each in unnamed
        )
        signed = list(filter(self.is_attributable, entries))
        posts = [each for each in self._posts if each.id in levels and self._may_quote_post(each)]
        quotable = {each.id for each in (*signed, *posts, *self._comments, *self._released.values())}
        named = [each for each in entries if levels[each.id] == "named"]
        by_value = [each for each in named if not (self.is_attributable(each) and self._may_quote(each))]
        unquotable = [_quote_entry(each, self.whole.timezone) for each in by_value]
        values = {fingerprint_sentence(each.value.describe(self.whole.timezone)) for each in named}
        return Permissions(
            open_ballot=self.mode == "speak_for_me" and not is_revealing,
            named=frozenset(id for id, level in levels.items() if level == "named"),
            releasable=frozenset(id for id, level in levels.items() if self._is_releasable(id, level)),
            lapsed=frozenset(id for id, level in levels.items() if level == "counts" and self._has_lapsed(id)),
            speaks=self.mode != "only_vote",
            speaks_freely=self.mode == "speak_for_me",
            quotable=frozenset(quotable & levels.keys()),
            unquotable=frozenset(map(fingerprint_sentence, unquotable)) - values,
        )

    def _has_lapsed(self, id: str) -> bool:
        """Whether something was replaced or removed at its source, or was found unrelated after it had been used."""
        if self.settings.entries.get(id) == "counts" or id in self._calendar:
            return False
        entry = self._entries.get(id)
        if entry is None:
            return all(each.id != id for each in self._posts)
        is_allowed = self.mode == "speak_for_me" and self.follows_mode(entry)
        return is_allowed and self.find_sensitivity(entry) != "sensitive"

    def _is_releasable(self, id: str, level: DisclosureLevel) -> bool:
        is_private = id in self._entries and self._entries[id].private
        return level == "named" or (level == "counts" and not is_private)

    def preview_speaking(self, ticked: Iterable[str] = ()) -> "DisclosurePolicy":
        """Return the rules that would hold if the person chose `speak_for_me` and ticked the entries with these IDs."""
        change = DisclosureChange(project=self.project, mode="speak_for_me", entries=dict.fromkeys(ticked, "quoted"))
        return DisclosurePolicy(self._fold, self.project, settings=change.apply(self.settings))

    def find_sensitivity(self, entry: ProfileEntry) -> Sensitivity:
        """Return whether an entry's value is known to be harmless or sensitive."""
        return judge_sensitivity(entry, self._get_screening(entry))

    def follows_mode(self, entry: ProfileEntry) -> bool:
        """Return whether the mode decides about an entry, which is in use, and not posted, ticked or unticked."""
        return not (self.find_choice(entry) or self._is_posted(entry) or self._is_unused(entry))

    def awaits_screening(self, entry: ProfileEntry) -> bool:
        """Return whether `speak_for_me` might cover an entry with its sentence, if an LLM had screened it."""
        is_open = self._get_screening(entry) is None and self.find_sensitivity(entry) != "sensitive"
        return is_open and self.follows_mode(entry) and self._is_relevant(entry)

    def _find_entry_level(self, entry: ProfileEntry) -> DisclosureLevel:
        if self._is_unused(entry):
            return "unused"
        if self.mode == "only_vote" or entry.id in self._withdrawn:
            return "counts"
        if entry.is_term and entry.id in self._released:
            return "named"
        choice = self.find_choice(entry)
        is_named = choice == "quoted" if choice else self._is_covered(entry)
        return "named" if is_named else "counts"

    def _is_unused(self, entry: ProfileEntry) -> bool:
        """A private limit counts. Other private entries do not, unless their person has ticked or unticked them."""
        if self._is_switched_off(entry):
            return True
        return entry.private and not (entry.value.is_hard or entry.value.is_soft_limit or self.find_choice(entry))

    def _is_covered(self, entry: ProfileEntry) -> bool:
        if self._is_posted(entry):
            return not (entry.private or is_about_person(entry, self._get_screening(entry)))
        return self.mode == "speak_for_me" and self._is_relevant(entry) and self.find_sensitivity(entry) == "harmless"

    def _is_posted(self, entry: ProfileEntry) -> bool:
        return self._fold.projects.get(entry.id) == self.project

    def _is_relevant(self, entry: ProfileEntry) -> bool:
        judged = self._fold.state.relevance.get(self.project, {}).get(entry.id)
        if self._needs_review and (judged is None or self._get_screening(entry) is None):
            return False
        return judged is None or judged.is_relevant

    def _get_screening(self, entry: ProfileEntry) -> Screening | None:
        return self._fold.state.screenings.get(entry.id)

    def find_choice(self, entry: ProfileEntry) -> EntryChoice | None:
        """Return whether the person has ticked or unticked an entry.

        Unticking carries over to later entries about the same thing. A tick only carries to repetitions.
        """
        if entry.id in self.settings.entries:
            return self.settings.entries[entry.id]
        other = self._chosen_by_key.get(entry.value.key)
        if other is None or entry.private:
            return None
        choice = self.settings.entries[other]
        return choice if choice == "counts" or is_repetition(entry, self._entries[other]) else None


def build_consent_drafts(fold: ProfileFold, change: DisclosureChange, key: str, at: datetime) -> list[Draft]:
    """Build the events of a disclosure change. Each entry gets its own, so that it can be erased alone.

    Args:
        fold: The person's folded journal.
        change: The new mode or choices for one project.
        key: The idempotency key of the events.

    Raises:
        RequestError: 404 for an unknown entry.
    """
    profile = fold.profile
    changes = [change.replace(entries={})]
    for id, choice in change.entries.items():
        entry = find_entry(profile, id)
        same = [id] if choice == "quoted" else find_repetitions(profile, entry)
        changes += (DisclosureChange(project=change.project, entries={each: choice}) for each in same)
    return [
        Draft(
            stream=twin_address(fold.person),
            key=f"consent:{key}:{number}",
            occurred_at=at,
            event=ConsentChanged(change=each),
        )
        for number, each in enumerate(changes)
    ]


def _quote_entry(entry: ProfileEntry, timezone: str) -> str:
    """Add the value to a sentence that does not say what it is about, such as "Never!", or lacks its condition."""
    sentence, description = " ".join(entry.quote.split()), entry.value.describe(timezone)
    terms, parts = set(extract_terms(sentence)), [description]
    if isinstance(entry.value, Leaning) and entry.value.condition:
        parts.append(entry.value.condition)
    is_fragment = " " not in sentence or any(terms.isdisjoint(extract_terms(part)) for part in parts)
    if is_fragment and description not in sentence:
        return f"{sentence} [{description}]"
    return sentence


def _remove_withdrawn(sources: Sequence[Source], withdrawn: Collection[str]) -> list[Source]:
    """A withdrawn sentence does not come back through another source that has it too."""
    sentences = fingerprint_texts(each.text for each in sources if each.id in withdrawn)
    return [
        each for each in sources if each.id not in withdrawn and sentences.isdisjoint(fingerprint_texts([each.text]))
    ]
