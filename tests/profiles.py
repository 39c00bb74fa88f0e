"""Build typed profiles for tests."""

from datetime import UTC, datetime

from parley.identity import derive_id
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.values import ProfileValue

NOW = datetime(2026, 11, 20, 9, tzinfo=UTC)


def make_entry(value: ProfileValue, **fields: object) -> ProfileEntry:
    defaults = {"quote": value.key, "origin": "offline", "stated_at": NOW, "valid_from": NOW}
    entry_id = str(derive_id("entry", value.model_dump_json()))
    return ProfileEntry.model_validate({"id": entry_id, "value": value} | defaults | fields)


def make_profile(*values: ProfileValue | ProfileEntry, **fields: object) -> Profile:
    entries = [value if isinstance(value, ProfileEntry) else make_entry(value) for value in values]
    return Profile.model_validate({"person": "ana", "name": "Ana", "entries": entries} | fields)
