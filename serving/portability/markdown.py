"""Renders the human-readable pages of an export."""

from collections.abc import Iterable, Iterator
from itertools import groupby

from actors.profile.citations import describe_entry
from parley.events.chat import ChatTurn, MessageAnswered, MessageSent
from parley.events.twin import VerdictRemembered
from parley.journal import Episode, select
from parley.profile.entries import Profile, ProfileEntry
from serving.portability.manifest import JOURNAL, MANIFEST, Manifest

RENDERED_KINDS = (MessageSent, MessageAnswered, VerdictRemembered)
"""The event kinds that `render_pages` needs."""


def render_pages(manifest: Manifest, profile: Profile, episodes: list[Episode]) -> dict[str, str]:
    """Return the Markdown text of each page, by file name."""
    rendered = {
        "README.md": _render_overview(manifest),
        "profile.md": _render_profile(profile),
        "chats.md": _render_chats(select(episodes, MessageSent, MessageAnswered)),
        "decisions.md": _render_decisions(profile, select(episodes, VerdictRemembered)),
    }
    return {name: "\n".join(lines) + "\n" for name, lines in rendered.items()}


def _render_overview(manifest: Manifest) -> Iterator[str]:
    yield f"""\
# Parley data export for {manifest.person.name}

As of {manifest.at:%d %B %Y, %H:%M %Z}. It includes your confidential entries, so store it securely.

- `profile.md`: your values and profile entries with their source quotes, and your busy times
- `chats.md`: every chat with your twin, and yours with other people's twins
- `decisions.md`: what your rooms decided, and what you chose yourself
- `files/`: your uploads and the files from connected sources ({sum(len(upload.files) for upload in manifest.uploads)})
- `records/`: your projects, sources, uploads and receipts. Credentials are omitted
- `{JOURNAL}`: all that your twin has learned, one event per line. Its memories and graph are built from these
- `elsewhere.jsonl`: your ballots and words in rooms, your notes and messages to projects
- `{MANIFEST}`, `texts/`: for another Parley, which can import this zip:

      curl -F file=@parley-{manifest.person.uid}.zip $URL/people/{manifest.person.uid}/import"""


def _render_profile(profile: Profile) -> Iterator[str]:
    yield "# Your profile"
    if profile.account:
        yield "\n## What matters to you\n"
    for value in profile.account:
        yield f"- {value.text}"
        if value.origin == "llm":
            yield from (f'    - "{each.quote}"' for each in value.evidence)
    for kind, entries in groupby(sorted(profile.entries, key=_format_type), _format_type):
        yield f"\n## {kind.capitalize()}\n"
        for entry in entries:
            source = entry.source_file or ("form" if entry.origin == "form" else "chat")
            marks = [source, f"{entry.known_start:%Y-%m-%d}" if entry.known_start else "undated", entry.status]
            marks += [f"audience: {entry.audience}"] + ["superseded"] * bool(entry.superseded_at)
            description = describe_entry(entry, profile)
            yield f'- **{description}**: "{" ".join(entry.quote.split())}" ({", ".join(marks)})'
    if profile.busy:
        yield "\n## Busy\n"
    for busy in (each.busy for each in profile.busy):
        yield f"- {busy.start:%Y-%m-%d %H:%M} to {busy.end:%Y-%m-%d %H:%M %Z}: {busy.title}"


def _format_type(entry: ProfileEntry) -> str:
    return entry.value.type.replace("_", " ")


def _render_chats(turns: Iterable[Episode[ChatTurn]]) -> Iterator[str]:
    yield "# Chats"
    sessions: dict[tuple[str, str], list[Episode[ChatTurn]]] = {}
    for turn in turns:
        sessions.setdefault((turn.stream, turn.event.session_id), []).append(turn)
    for (twin, _), session in sessions.items():
        yield f"\n## With {twin}, {session[0].occurred_at:%d %B %Y, %H:%M %Z}"
        for turn in session:
            sender = turn.event.sender if isinstance(turn.event, MessageSent) else twin
            yield f"\n**{sender}:** {turn.event.content}"


def _render_decisions(profile: Profile, results: Iterable[Episode[VerdictRemembered]]) -> Iterator[str]:
    yield "# Decisions\n"
    decisions = [(result.occurred_at, result.event.text) for result in results]
    decisions += [(each.at, each.description) for each in profile.decisions.values()]
    yield from (f"- {at:%Y-%m-%d}: {text}" for at, text in sorted(decisions))
