"""The latest version of an item wins in any import order."""

from collections.abc import Sequence
from datetime import UTC, datetime
from itertools import permutations

from ingestion.events.versions import ItemVersion, get_item_id, hash_parts, reconcile_versions
from parley.events.imports import ItemImported, Revision
from parley.events.twin import Retracted
from parley.journal import NewEvent, StoredEvent, select
from parley.profile.facts import PersonalFact
from tests.fakes.events import make_imported_item, make_stated
from tests.profiles import make_entry

STREAM = "twin/ana"


def day(number: int) -> datetime:
    return datetime(2026, 6, number, 12, tzinfo=UTC)


def version(text: str, read: int, stated: int = 1, item: str = "tweet:1") -> ItemVersion:
    """Build a tweet version with one preference."""
    revision = Revision(item=item, digest=hash_parts(text), stated_at=day(stated), read_at=day(read))
    entry = make_entry(PersonalFact(text=text), quote=text)
    events = (make_imported_item(text, revision=revision), make_stated(entry, revision=revision))
    new_events = [
        NewEvent(stream=STREAM, key=f"{event.kind}:{item}:{text}", occurred_at=day(1), event=event) for event in events
    ]
    return ItemVersion(revision, new_events)


class Stream:
    """An in-memory journal that deduplicates by key."""

    def __init__(self) -> None:
        self.events: list[StoredEvent] = []

    def append(self, events: Sequence[NewEvent]) -> None:
        known = {stored.key for stored in self.events}
        for new in events:
            if new.key not in known:
                fields = new.model_dump() | {"version": len(self.events) + 1, "transaction_id": "t"}
                self.events.append(StoredEvent.model_validate(fields | {"recorded_at": day(20)}))
                known.add(new.key)

    def read(self, *versions: ItemVersion) -> None:
        names = {version.revision.item for version in versions}
        self.append(
            reconcile_versions(versions, [record for record in self.events if get_item_id(record.event) in names])
        )

    def active_texts(self) -> list[str]:
        retracted = {id for record in self.events if isinstance(record.event, Retracted) for id in record.event.ids}
        texts = [record for record in select(self.events, ItemImported) if str(record.id) not in retracted]
        return [text.event.text for text in texts if not text.event.revision.arrived_late]


def test_same_version_again_changes_nothing() -> None:
    stream = Stream()
    stream.read(version("I love sushi", read=2))
    before = list(stream.events)
    stream.read(version("I love sushi", read=9))
    assert stream.events == before
    assert stream.active_texts() == ["I love sushi"]


def test_latest_version_wins_in_any_order() -> None:
    versions = [
        version("I love sushi", read=2, stated=1),
        version("I like sushi", read=3, stated=3),
        version("I hate sushi", read=4, stated=5),
    ]
    for order in permutations(versions):
        stream = Stream()
        for upcoming in order:
            stream.read(upcoming)
        assert stream.active_texts() == ["I hate sushi"], order


def test_source_time_wins_over_import_time() -> None:
    stream = Stream()
    stream.read(version("I hate sushi", read=3, stated=5))
    stream.read(version("I love sushi", read=9, stated=1))
    assert stream.active_texts() == ["I hate sushi"]
    late = stream.events[-1].event
    assert isinstance(late, ItemImported)
    assert late.revision.arrived_late


def test_reverted_text_becomes_current() -> None:
    stream = Stream()
    for read, text in enumerate(["open on Sundays", "closed on Sundays", "open on Sundays"], start=2):
        stream.read(version(text, read=read))
    assert stream.active_texts() == ["open on Sundays"]


def test_later_version_in_one_file_wins() -> None:
    stream = Stream()
    stream.read(version("I like tea", read=2, stated=3), version("I love tea", read=2, stated=1))
    assert stream.active_texts() == ["I like tea"]
    assert len(stream.events) == 2
