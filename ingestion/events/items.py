"""Attribute a document's items, facts and calendar events, and build their journal versions.

IDs and keys depend only on the source and content, never on the order of imports.
"""

import re
import unicodedata
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, timedelta
from functools import cache, lru_cache
from itertools import groupby, pairwise

from ingestion.events.attribution import Provenance, attribute_passages, find_provenance
from ingestion.events.chunking import Wordpieces, split_passages
from ingestion.events.drafts import UploadContext, build_draft, build_preference_draft, shorten_key
from ingestion.events.versions import ItemVersion, hash_parts
from ingestion.extraction.attribution import is_home_page
from ingestion.extraction.privacy import find_private_spans, opens_with_secrecy_request
from ingestion.parsers.base import CalendarEvent, Item, ParsedDocument, RejectedInputError, StructuredFact
from ingestion.parsers.chats.messages import split_author
from parley.events.imports import NEVER, AppointmentImported, ItemImported, Revision
from parley.extraction import Author, ExtractedStatement, SourceText
from parley.journal import Draft
from parley.profile.calendars import Busy
from parley.profile.entries import Statement
from parley.profile.tastes import Preference
from parley.records import Span
from parley.text.temporal.written_dates import to_aware_datetime

_MAX_CONTEXT_LENGTH = 300  # Kept from the previous message, which may be a question.
_CONTEXT_MESSAGES = 3  # Preceding messages by other people.
_MAX_LISTED_NAMES = 12  # In the `unknown_speaker` error.
_INVISIBLE = re.compile(r"[\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]")


def find_own_authors(document: ParsedDocument, upload: UploadContext) -> frozenset[str]:
    """Return the author names in a document that refer to the uploader.

    A full name or alias wins over a first name, which counts only if unambiguous. In emails, a user with an address
    alias is matched by address alone, because display names can be forged. The result is empty if ownership is already
    known or the user only received the document.

    Raises:
        RejectedInputError: With code `unknown_speaker`, listing the authors, if the user cannot be identified.
    """
    person = upload.person
    authors = {item.author for item in document.items if item.own is None and item.author}
    if not authors or upload.own is not None:
        return frozenset()
    addresses = [alias for alias in person.aliases if document.source == "mail" and "@" in _normalize_name(alias)]
    if exact := _match_authors(authors, addresses or (person.name, *person.aliases)):
        return exact if addresses else _drop_namesakes(exact, document.addressed)
    first = (
        frozenset[str]()
        if addresses
        else _filter_by_name(authors, _list_name_variants(person)) or _filter_by_name(authors, person.names)
    )
    several = len({_exact_name_key(author) for author in first}) > 1
    if first and not several:
        return first
    single = document.source in ("mail", "website") and len(document.items) == 1  # Possibly just received.
    received = single or _match_authors(document.addressed, (person.name, *person.aliases))
    if received or any(item.own for item in document.items):
        return frozenset()
    names = sorted(first or authors)
    listing = ", ".join(names[:_MAX_LISTED_NAMES]) + (
        f" and {len(names) - _MAX_LISTED_NAMES} more" if len(names) > _MAX_LISTED_NAMES else ""
    )
    problem = f"Several in {document.name!r} may be" if several else f"Nobody in {document.name!r} is called"
    raise RejectedInputError(
        "unknown_speaker",
        f"{problem} {person.name}. It names: {listing}.",
        f"If one is {person.name}, add that name to their aliases (PUT /people/{person.uid}) and retry the import.",
    )


def _drop_namesakes(senders: frozenset[str], recipients: Sequence[str]) -> frozenset[str]:
    """Of several addresses under the user's name, keep those that also receive mail, if any do."""
    return _filter_by_name(senders, (split_author(each)[-1] for each in recipients)) or senders


def _list_name_variants(person: Author) -> list[str]:
    """List address book forms of a name, such as "Pip Tranter" and "Tranter, Philippa"."""
    *given, surname = person.name.split() or [""]
    forms = ("{0} {1}", "{1}, {0}", "{1} {0}", "{0} {1[0]}", "{0} {1[0]}.", "Dr {0} {1}", "Dr. {0} {1}")
    return [form.format(name, surname) for name in person.names if given for form in forms]


def _filter_by_name(authors: Iterable[str], names: Iterable[str]) -> frozenset[str]:
    wanted = {_normalize_name(name) for name in names}
    return frozenset(
        author for author in authors if any(_normalize_name(name) in wanted for name in split_author(author))
    )


def _match_authors(authors: Iterable[str], names: Sequence[str]) -> frozenset[str]:
    """Match authors by name. If both "Ana" and "~Ana" match, keep only the exact spelling."""
    matches, wanted = _filter_by_name(authors, names), {_exact_name_key(name) for name in names}
    exact_names = {name for author in matches for name in map(_exact_name_key, split_author(author)) if name in wanted}
    taken = {normalized for _, normalized in exact_names}
    return frozenset(
        author
        for author in matches
        if any(_exact_name_key(name) in exact_names for name in split_author(author))
        or not any(_normalize_name(name) in taken for name in split_author(author))
    )


def _exact_name_key(name: str) -> tuple[bool, str]:
    """Return whether a name has WhatsApp's "~" for non-contacts, and its normalised form."""
    bare = _INVISIBLE.sub("", unicodedata.normalize("NFKC", name)).strip()
    return bare.startswith("~"), _normalize_name(name)


@lru_cache(maxsize=4096)  # a chat has few names and many messages
def _normalize_name(name: str) -> str:
    """Case-fold and remove invisible characters, emoji, "~", "@" and phone number formatting."""
    bare = _INVISIBLE.sub("", unicodedata.normalize("NFKC", name)).casefold().strip(" ~@")
    bare = "".join(char for char in bare if unicodedata.category(char) not in ("So", "Sk", "Cs"))
    digits = re.sub(r"[\s()/.-]", "", bare)
    return digits if re.fullmatch(r"\+?\d{6,15}", digits) else " ".join(bare.split())


class DocumentItems:
    """The authorship, extraction input and journal version of each item in a document."""

    def __init__(self, document: ParsedDocument, upload: UploadContext, wordpieces: Wordpieces) -> None:
        """Index the items, raising `RejectedInputError` if the uploader cannot be identified."""
        self._document, self._upload, self._wordpieces = document, upload, wordpieces
        self._own_authors = find_own_authors(document, upload)
        threads = [
            _order_oldest_first(list(items)) for _, items in groupby(document.items, key=lambda item: item.thread)
        ]
        self._questions = {
            item.start: earlier.text[-_MAX_CONTEXT_LENGTH:]
            for thread in threads
            for earlier, item in pairwise(thread)
            if item.kind == "message" and not self.is_own(earlier)
        }
        self._requests_secrecy = cache(opens_with_secrecy_request)
        self._neighbours = self._index_neighbours()
        self._context = dict(self._iter_contexts(threads))

    def is_own(self, item: Item) -> bool:
        """Return whether the uploader wrote an item."""
        if item.own is not None:
            return item.own
        if self._upload.own is not None:
            return self._upload.own and not self._is_guest_post(item)
        if item.kind == "page" and not item.author:
            return is_home_page(f"{self._upload.name} {item.thread}", item.text, self._upload.person)
        return item.author in self._own_authors

    def list_own(self) -> list[Item]:
        """List the items that the uploader wrote."""
        return list(filter(self.is_own, self._document.items))

    def _is_guest_post(self, item: Item) -> bool:
        """Return whether a page's author has a full name that shares no word with the user's."""
        author = {word for name in split_author(item.author) for word in _normalize_name(name).split()}
        user_words = {word for name in self._upload.person.names for word in _normalize_name(name).split()}
        return item.kind == "page" and len(author) > 1 and not author & user_words

    def build_source(self, item: Item) -> SourceText | None:
        """Return the text to extract from, or None if the item is neither by the person nor a page about them."""
        own, upload = self.is_own(item), self._upload
        is_about_user = not own and item.kind == "page" and upload.own is None and upload.person.name in item.text
        if not (own or is_about_user) or item.kind == "repost":
            return None
        is_message = item.at is not None and item.kind != "page"
        return SourceText(
            text=item.text,
            written_at=self._get_time(item),
            dated_by="message" if is_message else "header" if item.at or self._document.dated else "upload",
            question=self._questions.get(item.start, ""),
            context=self._context.get(item.start, ""),
            hearsay=is_about_user,
            to_assistant=self._document.source == "assistant",
        )

    def identify(self, item: Item) -> tuple[str, str]:
        """Return the item's ID and content hash. A request for secrecy next to it makes a new revision."""
        return build_item_id(item), hash_parts(item.text, *(["confidential"] if self._is_confidential(item) else []))

    def build_version(
        self, item: Item, statements: Sequence[ExtractedStatement], *, deferred: bool = False
    ) -> ItemVersion:
        """Build the events for an item and its statements. A `deferred` item is journaled before its extraction."""
        upload, confidential = self._upload, self._is_confidential(item)
        name, digest = self.identify(item)
        stated_at = item.revised_at or self._get_time(item)
        if confidential:  # The confidential version wins in any import order.
            stated_at += timedelta(microseconds=1)
        revision = Revision(item=name, digest=digest, stated_at=stated_at, read_at=upload.uploaded_at)
        has_private_statement = any(extracted.statement.private for extracted in statements)
        passages = split_passages(item.text, self._wordpieces, item.start)
        event = ItemImported(
            revision=revision,
            project=upload.project,
            sha256=upload.sha256,
            name=upload.name,
            source=self._document.source,
            item_kind=item.kind,
            author=item.author,
            own=self.is_own(item),
            thread=item.thread,
            text=item.text,
            start=item.start,
            end=item.end,
            passages=attribute_passages(passages, self._find_provenance(item)),
            private=confidential or has_private_statement or bool(find_private_spans(item.text)),
            confidential=confidential,
            deferred=deferred,
        )
        drafts: list[Draft] = [
            build_draft(upload.person, f"item:{shorten_key(name)}:{digest}", self._get_time(item), event)
        ]
        for extracted in statements:
            span = Span(document=upload.sha256, start=item.start + extracted.start, end=item.start + extracted.end)
            statement = _apply_secrecy_request(extracted.statement) if confidential else extracted.statement
            place = f"{shorten_key(name, 120)}@{digest}:{extracted.start}"
            drafts.append(build_preference_draft(upload, statement, span, place, revision))
        return ItemVersion(revision, drafts)

    def _find_provenance(self, item: Item) -> Provenance:
        source = self.build_source(item)
        if source is None or source.hearsay:
            return Provenance([(item.start, item.end)])
        return find_provenance(source, self._upload.person, self._upload.uploaded_at.date(), item.start)

    def _iter_contexts(self, threads: Iterable[Sequence[Item]]) -> Iterator[tuple[int, str]]:
        """Yield (start, context) for the user's items: the title and the messages before the question."""
        for items in threads:
            lines = deque(
                [items[0].thread] if self._document.source in ("mail", "website") else [], maxlen=_CONTEXT_MESSAGES
            )
            for item in items:
                if self.is_own(item):
                    yield item.start, "\n".join(list(lines)[:-1] if item.start in self._questions else lines)
                    lines.clear()
                elif item.kind == "message":
                    lines.append(f"{item.author}: {item.text[-_MAX_CONTEXT_LENGTH:]}")

    def _index_neighbours(self) -> dict[int, tuple[Sequence[Item], int]]:
        """Map each item's start to its author's items in that thread and its index among them."""
        messages: dict[tuple[str, bool, str], list[Item]] = {}
        for item in self._document.items:
            own = self.is_own(item)
            messages.setdefault((item.thread, own, "" if own else _normalize_name(item.author)), []).append(item)
        ordered = (_order_oldest_first(items) for items in messages.values())
        return {item.start: (items, index) for items in ordered for index, item in enumerate(items)}

    def _is_confidential(self, item: Item) -> bool:
        """Return whether the author requests secrecy right after an item, or before their first one."""
        messages, index = self._neighbours[item.start]
        if self._requests_secrecy(item.text):
            return False
        if index + 1 < len(messages) and self._requests_secrecy(messages[index + 1].text):
            return True
        first = index
        while first and self._requests_secrecy(messages[first - 1].text):
            first -= 1
        return first == 0 < index

    def _get_time(self, item: Item) -> datetime:
        return item.at or _get_document_time(self._document, self._upload)


def _order_oldest_first(items: Sequence[Item]) -> Sequence[Item]:
    """Reverse a thread that was exported newest first."""
    first, last = items[0].at, items[-1].at
    return items[::-1] if first and last and first > last else items


def build_item_id(item: Item) -> str:
    """Return the source's key for an item, or else a hash of its author, time and text."""
    at = item.at.isoformat() if item.at else ""
    return item.key or f"said:{hash_parts(_normalize_name(item.author), at, item.text)}"


def _apply_secrecy_request(statement: Statement) -> Statement:
    """Hide a statement from others. Whether it still counts in decisions is left to the LLM, if one read it."""
    return statement.make_private(confidential=statement.origin != "llm")


def _get_document_time(document: ParsedDocument, upload: UploadContext) -> datetime:
    return to_aware_datetime(document.dated, upload.timezone) if document.dated is not None else upload.uploaded_at


# --- structured facts


def build_fact_versions(document: ParsedDocument, upload: UploadContext) -> Iterator[ItemVersion]:
    """Yield a version for each structured fact. A later import of the same field supersedes it."""
    if upload.own is False and document.is_records:
        return
    data = document.text.encode()
    for fact in document.stated:
        quote = data[fact.start : fact.end].decode()
        name = f"stated:{document.source}:{fact.slot}"
        since, until = (_to_midnight(day, upload) for day in (fact.since, fact.until))
        revision = Revision(item=name, digest=_hash_fact(fact), read_at=upload.uploaded_at)
        start = since or _get_document_time(document, upload)
        statement = Statement(
            value=fact.value,
            quote=quote,
            origin="offline",
            stated_at=start,
            valid_from=start,
            valid_until=until,
            dated_by="header" if since or document.dated else "upload",
        )
        span = Span(document=upload.sha256, start=fact.start, end=fact.end)
        place = f"{shorten_key(name, 200)}:{revision.digest}"
        yield ItemVersion(revision, [build_preference_draft(upload, statement, span, place, revision)])


def _hash_fact(fact: StructuredFact) -> str:
    """A rating is the same on whichever day it was given."""
    if isinstance(fact.value, Preference):
        return hash_parts(fact.value.subject, fact.value.score)
    return hash_parts(fact.value.model_dump_json(), fact.since, fact.until)


def _to_midnight(day: date | None, upload: UploadContext) -> datetime | None:
    return None if day is None else to_aware_datetime(day, upload.timezone)


# --- calendars


def build_event_id(uid: str, recurrence: str) -> str:
    """Return the journal item ID of a calendar occurrence.

    Args:
        uid: The iCalendar UID of the event or series.
        recurrence: The occurrence's originally scheduled start in ISO 8601. Empty for a single event.
    """
    return f"event:{uid}:{recurrence}"


def build_event_versions(document: ParsedDocument, upload: UploadContext) -> Iterator[ItemVersion]:
    """Yield a version for each busy time of a calendar. A moved event supersedes its earlier version."""
    if document.calendar is None:
        return
    for event in document.events:
        yield _build_event_version(event, document.calendar.id, upload)


def _build_event_version(event: CalendarEvent, calendar: str, upload: UploadContext) -> ItemVersion:
    name = build_event_id(event.uid, event.recurrence)
    moments = (event.start.astimezone(UTC), event.end.astimezone(UTC))
    days = (event.start.date(), event.end.date())
    # Hash in UTC, so that a file and the API give the same revision.
    bounds = [each.isoformat() for each in (days if event.all_day else moments)]
    digest = hash_parts(*bounds, event.title, event.all_day, *(["unsure"] if event.unsure else []))
    revision = Revision(item=name, digest=digest, stated_at=event.revised_at or NEVER, read_at=upload.uploaded_at)
    busy = Busy(
        start=event.start,
        end=event.end,
        title=event.title,
        all_day=event.all_day,
        unsure=event.unsure,
        source_file=upload.name,
        span=Span(document=upload.sha256, start=event.span[0], end=event.span[1]),
    )
    appointment = AppointmentImported(revision=revision, calendar=calendar, busy=busy, project=upload.project)
    key = f"busy:{shorten_key(event.uid)}:{event.recurrence}:{digest}"
    return ItemVersion(revision, [build_draft(upload.person, key, event.start, appointment)])


def list_item_ids(versions: Iterable[ItemVersion]) -> list[str]:
    """Return the sorted, distinct item IDs of some versions."""
    return sorted({version.revision.item for version in versions})
