"""The results of the tools that survey what a twin knows: a category, changes of mind, and a person or thing.

The graph only says which entries belong to a topic. Their words come from the request, which has nothing forgotten.
"""

from collections import defaultdict
from collections.abc import Sequence

from actors.chatting.interface import AnswerRequest
from actors.chatting.workspace import ToolResult
from actors.knowing.profile.citations import cite_entries, contains_words
from parley.profile.categories import CATEGORY_TITLES, EntryCategory, categorise_by_type
from parley.profile.claims import identify_view
from parley.profile.entries import ProfileEntry
from parley.profile.history import EndedView, list_ended_views
from parley.profile.lines import add_date
from parley.records import Evidence
from parley.text.quotation import quote_text

_MAX_NAMING = 60  # entries
_MAX_NEIGHBOURS = 10  # entries that only the graph connects with a name
_MAX_CONVERSATIONS = 8


def list_category(category: EntryCategory, request: AnswerRequest) -> list[ToolResult]:
    """List a category's current entries. A skill is among the skills even if it is filed under work."""
    newest_first = reversed(request.profile.current)
    entries = [entry for entry in newest_first if category in (entry.category, categorise_by_type(entry.value))]
    heading = ToolResult(f"Entries under {CATEGORY_TITLES[category]}, the newest first: {len(entries)}.")
    return [heading, *(_report_entry(entry, request) for entry in entries)]


def list_changes(topic: str, related: Sequence[str], request: AnswerRequest) -> list[ToolResult]:
    """List the views that have ended, first those that name a topic or have an entry with a `related` ID."""
    views = list_ended_views(request.profile)
    if not views:
        return [ToolResult("The profile records no change of mind.")]

    ids = {*related, *(entry.id for entry in _find_naming(topic, request))}
    views.sort(key=lambda view: not _involves(view, ids))
    heading = ToolResult(f"Changes in the whole profile, the {'closest' if ids else 'latest'} first: {len(views)}.")
    return [heading, *(_report_change(view, request) for view in views)]


def describe_name(name: str, related: Sequence[str], request: AnswerRequest) -> list[ToolResult]:
    """List what has changed and what holds about a person or thing. `related` are entry IDs, closest first."""
    naming = _find_naming(name, request)
    ids = {entry.id for entry in naming}
    by_id = request.profile.by_id
    neighbours = [by_id[id] for id in related if id in by_id and id not in ids][:_MAX_NEIGHBOURS]

    results = [ToolResult(f"Entries that name {quote_text(name)}: {len(naming)}.")]
    results += _report_with_history(naming[:_MAX_NAMING], request)
    if nearby := _report_with_history(neighbours, request):
        results += [ToolResult("Similar entries, which may be about something else:"), *nearby]
    return results


def count_messages(messages: Sequence[Evidence], request: AnswerRequest) -> list[ToolResult]:
    """Say who wrote how many of these passages' messages, where and when. Namesakes are counted apart."""
    conversations: dict[tuple[str, str], dict[str, Evidence]] = defaultdict(dict)
    for passage in messages:
        message_id = passage.id.partition(":")[0]
        conversations[passage.speaker or "", passage.source_file or ""][message_id] = passage

    results = []
    longest_first = sorted(conversations.items(), key=lambda pair: -len(pair[1]))
    for (speaker, file), written in longest_first[:_MAX_CONVERSATIONS]:
        text = f"Messages by {quote_text(speaker)} in {quote_text(file)}: {len(written):,}"
        times = [message.valid_from.astimezone(request.zone) for message in written.values() if message.valid_from]
        if times:
            text += f", from {min(times):%Y-%m-%d} to {max(times):%Y-%m-%d}"

        # Citing one of the messages ties an answer to the file, with which it is then erased.
        evidence = Evidence(id=next(iter(written)), source="context", quote=text, whose="record", source_file=file)
        results.append(ToolResult(f"{text}.", (evidence,)))
    return results


def _find_naming(name: str, request: AnswerRequest) -> list[ProfileEntry]:
    """Return the current and ended entries that have a name in them: relationships, and then the newest."""
    newest_first = reversed(request.profile.entries)
    entries = [entry for entry in newest_first if contains_words(f"{entry.describe()} {entry.quote}", name)]
    return sorted(entries, key=lambda entry: entry.value.type != "relationship")


def _report_with_history(entries: Sequence[ProfileEntry], request: AnswerRequest) -> list[ToolResult]:
    """Report those of the entries that hold, and then the changes in which any of them has a part."""
    ids = {entry.id for entry in entries}
    current = [_report_entry(entry, request) for entry in entries if not entry.superseded_at]
    changes = [_report_change(view, request) for view in list_ended_views(request.profile) if _involves(view, ids)]
    return current + changes


def _involves(view: EndedView, ids: set[str]) -> bool:
    """Return whether an entry with one of these IDs stated or ended a view."""
    return any(entry.id in ids for entry in (*view.entries, view.successor) if entry)


def _report_entry(entry: ProfileEntry, request: AnswerRequest) -> ToolResult:
    """Describe and cite an entry."""
    return ToolResult(_describe(entry, request), cite_entries([entry]))


def _report_change(view: EndedView, request: AnswerRequest) -> ToolResult:
    """Describe and cite a view as it was first stated, and what took its place."""
    first = view.entries[0]
    text = f"Formerly: {_describe(first, request)}."
    if view.successor is None:
        return ToolResult(text, cite_entries([first]))

    latest = request.profile.find_latest(view.successor)
    text += f" Ended by: {_describe(view.successor, request)}."
    if identify_view(latest) != identify_view(view.successor):
        text += " That has changed again since."
    return ToolResult(text, cite_entries([first, view.successor]))


def _describe(entry: ProfileEntry, request: AnswerRequest) -> str:
    """Describe an entry with its date and reason, and mark a private one."""
    text = add_date(request.describe(entry), entry, request.profile.timezone)
    if entry.reason:
        text += f" ({quote_text(entry.reason)})"
    return f"{text} (private)" if entry.private else text
