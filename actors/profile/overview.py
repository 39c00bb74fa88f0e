"""Show a person what “Speak for me” covers in a project, whether or not they have chosen it."""

from collections.abc import Collection, Sequence

from actors.profile.disclosure import DisclosurePolicy
from actors.profile.sensitivity import may_concern_person
from parley.disclosure import DisclosureLevel, DisclosureSettings, ListAddition
from parley.messages import Source
from parley.profile.entries import ProfileEntry
from parley.records import Value
from parley.text.words import split_words


class EntryDisclosure(Value):
    """How one entry is treated in one project.

    Attributes:
        level: The level that applies now.
        chosen: The person has ticked or unticked it.
        listed: With `speak_for_me`, the twin may repeat it.
        words: Exactly what it may repeat then or, if the entry is not listed, once it is set to `quoted`.
    """

    id: str
    level: DisclosureLevel
    chosen: bool
    listed: bool = False
    words: str = ""


class DisclosureOverview(Value):
    """A person's settings for one project, and what follows from them for each current entry.

    Attributes:
        unknown: The sentences whose sensitivity no LLM has judged. Setting their IDs to `quoted` releases them.
    """

    settings: DisclosureSettings
    entries: tuple[EntryDisclosure, ...]
    unknown: tuple[Source, ...]


def build_overview(policy: DisclosurePolicy, names: Sequence[str]) -> DisclosureOverview:
    """List each current entry. What mentions one of the members' `names` is not offered in bulk."""
    speaking, rows = policy.preview_speaking(), list[EntryDisclosure]()
    for entry in policy.whole.current:
        is_listed = speaking.find_level(entry.id) == "named"
        row = EntryDisclosure(
            id=entry.id,
            level=policy.find_level(entry.id),
            chosen=policy.find_choice(entry) is not None,
            listed=is_listed,
            words=speaking.find_words(entry, if_ticked=not is_listed),
        )
        rows.append(row)
    unknown = _list_unknown(speaking, policy.whole.current, names)
    return DisclosureOverview(settings=policy.settings, entries=tuple(rows), unknown=unknown)


def build_addition(policy: DisclosurePolicy, title: str, entry_ids: Collection[str]) -> ListAddition:
    """Say what new entries add to the list of the policy's project, which has this `title`."""
    entries = [each for each in policy.whole.current if each.id in entry_ids]
    words = dict.fromkeys(policy.find_words(each) for each in entries if policy.is_attributable(each))
    unknown = _list_unknown(policy, entries, ()) if policy.mode == "speak_for_me" else ()
    waiting = {each.text for each in unknown}
    return ListAddition(project=policy.project, title=title, words=tuple(words), unknown=len(waiting))


def _list_unknown(
    policy: DisclosurePolicy, entries: Sequence[ProfileEntry], names: Sequence[str]
) -> tuple[Source, ...]:
    people = set(split_words(" ".join(names)))
    waiting = [each for each in entries if policy.awaits_screening(each) and not may_concern_person(each, people)]
    released, unknown = policy.preview_speaking([each.id for each in waiting]), list[Source]()
    for entry in waiting:
        words = released.find_words(entry)
        if policy.find_level(entry.id) != "named" or words != policy.find_words(entry):
            unknown.append(Source(id=entry.id, text=words))
    return tuple(unknown)
