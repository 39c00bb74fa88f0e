"""Put the links between entries in words, and ask their person about those that need agreement."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from textwrap import shorten
from typing import override
from zoneinfo import ZoneInfo

from pydantic import Field

from actors.knowing.profile.citations import cite_entries
from parley.errors import RequestError
from parley.events.twin import LinkAnswered
from parley.identity import derive_id
from parley.profile.entries import CheckedLink, LinkEffect, Profile, ProfileEntry
from parley.profile.lines import describe_entry
from parley.records import Value
from parley.rooms.outcomes import Question

AGREE = "agree to all"
KEEP = "keep all"

_MAX_QUOTE_CHARS = 160
_DONE: dict[LinkEffect, str] = {
    "repeated": "{entry} is repeated by {other}.",
    "ended": "{entry} is ended by {other}.",
    "narrowed": "{entry} has an exception: {other}.",
    "dropped": "{entry} no longer counts: {other}.",
}
_ASKED: dict[LinkEffect, str] = {
    "ended": "End {entry}? It comes from {source}. Later you wrote {other}.",
    "narrowed": "Make an exception to {entry}? It comes from {source}. You also wrote {other}.",
    "dropped": "End {entry}? It comes from {source}, but {other}.",
}


class EntryLink(Value):
    """A link between two entries, or between an entry and the newer text that lacks it."""

    entry: str = Field(description="The ID of the entry that it changes.")
    other: str = Field(description="The ID of the entry that repeats, ends or narrows it, or that was taken back.")
    effect: LinkEffect
    waits: bool = Field(description="It changes nothing until the entry's person agrees.")
    text: str

    @override
    def __str__(self) -> str:
        return self.text

    def answer(self, *, holds: bool) -> LinkAnswered:
        """Return the event by which the person agrees to it, or undoes it."""
        return LinkAnswered(entry=self.entry, other=self.other, holds=holds)


def list_links(profile: Profile) -> list[EntryLink]:
    """List the links that change a profile or wait to, in the order of the entries that they change."""
    links = []
    for entry in profile.entries:
        for link in entry.links:
            other = profile.by_id.get(link.other)
            if link.effect == "repeated" and other and other.key == entry.key:  # There is nothing to undo.
                continue
            text = _describe_link(link, entry, other, profile)
            links.append(EntryLink(entry=entry.id, other=link.other, effect=link.effect, waits=link.waits, text=text))
    return links


def _describe_link(link: CheckedLink, entry: ProfileEntry, other: ProfileEntry | None, profile: Profile) -> str:
    """Describe a link's effect, or ask for approval. `other` is None for a removed entry or a newer text."""
    if other is None:
        cause = "a newer version of its text lacks it, or you removed an entry that said the same"
    elif link.effect != "dropped":
        cause = _quote(other, profile)
    elif entry.ended_by == other.id:
        cause = f"you changed it to {_quote(other, profile)}"
    else:
        cause = f"you took back {_quote(other, profile)}"

    template = _ASKED[link.effect] if link.waits else _DONE[link.effect]
    return template.format(entry=f"“{describe_entry(entry, profile)}”", source=_quote(entry, profile), other=cause)


def _quote(entry: ProfileEntry, profile: Profile) -> str:
    """Return the person's words behind an entry, and their date."""
    written = entry.stated_at.astimezone(ZoneInfo(profile.timezone))
    date = f"{written.day} {written:%B %Y}" if entry.is_dated else "undated"
    return f"“{shorten(entry.quote, _MAX_QUOTE_CHARS, placeholder='…')}” ({date})"


def ask_about_links(profile: Profile) -> list[Question]:
    """Return one question about all links that await approval, or an empty list."""
    waiting = _list_waiting(profile)
    if not waiting:
        return []

    shown = {number: link for number, (link, *_) in _number_changes(waiting).items()}
    lines = ["These entries may be out of date. They hold until you agree to a change."]
    lines += [f"{number}. {link.text}" for number, link in shown.items()]
    if len(shown) > 1:
        lines.append("To agree to some and keep the others, answer with their numbers, separated by commas.")

    cited = {id for link in shown.values() for id in (link.entry, link.other)}
    question = Question(
        id=_identify_question(waiting),
        person=profile.person,
        kind="changes",
        title="Has this changed?",
        text="\n".join(lines),
        answers=(AGREE, KEEP),
        parts=tuple(link.text for link in shown.values()),
        evidence=cite_entries(entry for entry in profile.entries if entry.id in cited),
    )
    return [question]


def read_answer(profile: Profile, question: str, answer: str) -> list[LinkAnswered]:
    """Turn an answer to the question with this ID into answers about the links that wait.

    Agreement covers only the link that was shown. Keeping an entry rejects all its links, so none is asked about next.

    Raises:
        RequestError: 409 if other links wait by now, 422 if the question does not take that answer.
    """
    waiting = _list_waiting(profile)
    if question != _identify_question(waiting):
        raise RequestError(
            "That question is closed, or has changed since you read it.", 409, "Check your latest questions."
        )

    numbered = _number_changes(waiting)
    wholesale: dict[str, Collection[str]] = {AGREE: numbered, KEEP: ()}
    agreed = wholesale.get(answer, [number.strip() for number in answer.split(",")])
    if any(number not in numbered for number in agreed):
        advice = f"Give {AGREE!r}, {KEEP!r}, or numbers up to {len(numbered)}, separated by commas."
        raise RequestError("This question does not take that answer.", 422, advice)

    answers: list[LinkAnswered] = []
    for number, links in numbered.items():
        if number in agreed:
            answers.append(links[0].answer(holds=True))
        else:
            answers += [link.answer(holds=False) for link in links]
    return answers


def _number_changes(waiting: Sequence[EntryLink]) -> dict[str, list[EntryLink]]:
    """Group links by the change that they ask for. An entry can have several exceptions, but ends only once."""
    changes: dict[tuple[str, str], list[EntryLink]] = defaultdict(list)
    for link in waiting:
        change = link.other if link.effect == "narrowed" else link.effect
        changes[link.entry, change].append(link)
    return {str(number): links for number, links in enumerate(changes.values(), 1)}


def _list_waiting(profile: Profile) -> list[EntryLink]:
    """List the links that wait for agreement. Usually there are none, and nothing is described."""
    if not any(link.waits for entry in profile.current for link in entry.links):
        return []
    return [link for link in list_links(profile) if link.waits]


def _identify_question(waiting: Sequence[EntryLink]) -> str:
    """Return an ID that depends on the links, so that nobody agrees to one that they have not seen."""
    pairs = [f"{link.entry}:{link.other}" for link in waiting]
    return f"twin:changes:{derive_id('changes', *pairs).hex}"
