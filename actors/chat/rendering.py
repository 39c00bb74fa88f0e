"""Render the messages that ask an LLM for a chat answer, with numbered evidence within a token budget."""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import dropwhile

from actors.chat.interface import AnswerRequest, ChatPassage
from actors.chat.prompts import (
    ANSWER_CONTEXT,
    GUEST_PROMPT,
    NO_COMMAND_NOTE,
    NO_TOOLS_NOTE,
    OMITTED_LIMITS_NOTE,
    OWNER_PROMPT,
    SENDER_NOTE,
    UNDO_NOTE,
)
from actors.chat.workspace import ToolResult, ToolTarget
from actors.profile.budget import select_entries
from actors.profile.citations import cite_appointment, cite_calendar, cite_entries, cite_value
from actors.profile.voice import build_style_prompt
from parley.description import format_day, format_period
from parley.iterables import interleave, take_within
from parley.llm.answers import compose_conversation
from parley.ports import ChatMessage
from parley.profile.calendars import KnownBusy
from parley.profile.claims import is_outdated
from parley.profile.entries import ProfileEntry
from parley.profile.lines import MAX_DETAILED, add_date, describe_entry
from parley.profile.value_summary import ValueStatement
from parley.records import Evidence
from parley.text.quotation import name_or_default

_BYTES_PER_TOKEN = 4
_ID_TOKENS = 4

# The largest share of the budget that each kind of evidence may take. Passages get the rest.
_RESULT_SHARE = 0.5
_DECISION_SHARE = 0.25
_ENTRY_SHARE = 0.65
_TARGET_SHARE = 0.15
_VALUE_SHARE = 0.15
_CALENDAR_SHARE = 0.2

_MAX_PASSAGE_TOKENS = 8_000
_MAX_QUOTE_CHARS = 300
_MAX_TEXT_CHARS = 2_000
_MAX_SERIES_DATES = 12

_JSON = json.JSONEncoder(ensure_ascii=False)


@dataclass(frozen=True)
class EvidenceItem:
    """The `fields` that the model sees, and the `evidence` that a citation of them stands for.

    A citation of a tool's `result` stands for the evidence of that result instead.
    """

    evidence: Evidence
    fields: Mapping[str, object]
    result: ToolResult | None = None

    @cached_property
    def tokens(self) -> int:
        """The estimated size of the item in the prompt, at four bytes per token."""
        return _ID_TOKENS + len(encode_line(self.fields).encode()) // _BYTES_PER_TOKEN


def select_evidence(request: AnswerRequest, max_tokens: int) -> list[EvidenceItem]:
    """Choose tool results, decisions, entries, values, coming appointments and passages, within about `max_tokens`."""
    results = _take_within(map(_present_result, request.results), max_tokens * _RESULT_SHARE)
    if len(results) < len(request.results):
        results.append(_present_result(ToolResult("More results did not fit here.")))
    results += _take_within(map(_present_target, request.targets), max_tokens * _TARGET_SHARE)
    max_tokens -= sum(item.tokens for item in results)

    items = _take_within(_present_profile(request), max_tokens * _ENTRY_SHARE)
    items.sort(key=lambda item: (_read_time(item), item.evidence.id))
    values = map(_present_value, request.profile.value_summary)
    items += _take_within(values, max_tokens * _VALUE_SHARE)
    items += _present_calendar(request, max_tokens * _CALENDAR_SHARE)
    items += _take_within(_present_decisions(request), max_tokens * _DECISION_SHARE)

    texts = [passage for passage in request.passages if passage.evidence.source != "preference"]
    space = min(_MAX_PASSAGE_TOKENS, max_tokens - sum(item.tokens for item in items))
    fitting = _take_within((_present_passage(text, request) for text in texts), space)
    return items + sorted(fitting, key=_reading_order) + results


def build_messages(request: AnswerRequest, items: Sequence[EvidenceItem]) -> list[ChatMessage]:
    """Build the prompt. Items are numbered from 1."""
    profile = request.profile
    now = request.now.astimezone(request.zone)

    context = ANSWER_CONTEXT.format(
        name=profile.name,
        now=f"{format_day(now)}, {now:%H:%M}",
        timezone=profile.timezone,
        style=build_style_prompt(profile, request.style),
        situation="\n".join(_describe_situation(request, items)),
        evidence="\n".join(encode_line({"id": str(number), **item.fields}) for number, item in enumerate(items, 1)),
    )
    return compose_conversation(OWNER_PROMPT if request.is_owner else GUEST_PROMPT, context, _list_turns(request))


def _describe_situation(request: AnswerRequest, items: Sequence[EvidenceItem]) -> Iterator[str]:
    """Yield the prompt's lines on this message: who writes, and notes on tools, commands and omitted limits."""
    yield SENDER_NOTE.format(sender=request.profile.name if request.is_owner else request.asker)
    if not request.tools:
        yield NO_TOOLS_NOTE
    if request.is_owner and not request.command_text:
        yield NO_COMMAND_NOTE
    if request.command_text and request.can_undo:
        yield UNDO_NOTE
    if not {entry.id for entry in request.profile.limits} <= {item.evidence.id for item in items}:
        yield OMITTED_LIMITS_NOTE


def fit_history(history: Sequence[ChatMessage], evidence_tokens: int) -> list[ChatMessage]:
    """Return the latest turns that fit into a quarter of the tokens that the evidence gets. A long one is shortened."""
    tokens = evidence_tokens // 4
    fitting: list[ChatMessage] = []
    for turn in reversed(history):
        content = turn.content[:_MAX_TEXT_CHARS]
        tokens -= _ID_TOKENS + len(content.encode()) // _BYTES_PER_TOKEN
        if tokens < 0:
            break
        fitting.append(ChatMessage(role=turn.role, content=content))
    return list(dropwhile(lambda turn: turn.role != "user", reversed(fitting)))  # Some servers insist on that start.


def _list_turns(request: AnswerRequest) -> list[ChatMessage]:
    """Return the conversation so far, and then the new message."""
    return [*request.history, ChatMessage(role="user", content=request.message)]


def encode_line(fields: Mapping[str, object]) -> str:
    """Encode the non-empty fields as one line of JSON that cannot close the tag around it."""
    line = _JSON.encode({name: value for name, value in fields.items() if value})
    return line.replace("<", "\\u003c").replace(">", "\\u003e")


def _take_within(items: Iterable[EvidenceItem], tokens: float) -> list[EvidenceItem]:
    """Take items from the start until the next one would exceed a budget of tokens."""
    return take_within(items, lambda item: item.tokens, tokens)


def _present_profile(request: AnswerRequest) -> list[EvidenceItem]:
    """Return the selected entries, best first, taking turns with retrieved choices and the wordings for a guest.

    An outdated entry is among them only if the search for texts found it, and then follows what ended it.
    """
    profile = request.profile
    found: list[ProfileEntry] = []
    for id in request.entry_ranks:
        if entry := profile.by_id.get(id):
            found += (profile.find_latest(entry), entry)

    outdated = [entry for entry in found if is_outdated(entry, profile)]
    ranking = [*(entry.id for entry in found), *request.nearest]
    selected = select_entries([*outdated, *profile.current], ranking)

    entries = [_present_entry(entry, request, is_detailed=rank < MAX_DETAILED) for rank, entry in enumerate(selected)]
    worded = [passage for passage in request.passages if passage.evidence.source == "preference"]
    return interleave([entries, [_present_passage(passage, request) for passage in worded]])


def _present_result(result: ToolResult) -> EvidenceItem:
    """Convert a tool's result to an item of the prompt."""
    evidence = Evidence(id="", source="profile", quote=result.text, whose="record")
    return EvidenceItem(evidence, {"result": result.text}, result)


def _present_target(target: ToolTarget) -> EvidenceItem:
    """Convert a project or a room to an item of the prompt."""
    return replace(_present_result(target.cited), fields=target.fields)


def _present_decisions(request: AnswerRequest) -> Iterator[EvidenceItem]:
    """Yield an item of the prompt for each of the request's decisions."""
    for decision in request.decisions:
        cited = decision.cite(request.message, request.zone)
        yield EvidenceItem(cited.evidence[0], {"decision": cited.text, "room": decision.decision.room_id}, cited)


def _present_entry(entry: ProfileEntry, request: AnswerRequest, *, is_detailed: bool) -> EvidenceItem:
    """Convert a profile entry to an item of the prompt: its dated line, its status and, if `is_detailed`, its quote."""
    fields = {
        "entry": _write_dated(entry, request),
        "quote": is_detailed and entry.origin != "form" and entry.quote[:_MAX_QUOTE_CHARS],
        "reason": entry.reason,
        "confirmed": entry.status == "confirmed",
        "superseded": entry.superseded_at is not None and not entry.is_ending,
        "private": entry.private,
        "audience": request.is_owner and is_detailed and entry.audience,
        "switched off in group decisions": request.is_owner and entry.unused,
    }
    return EvidenceItem(cite_entries([entry])[0], fields)


def _write_dated(entry: ProfileEntry, request: AnswerRequest) -> str:
    """Describe an entry after the day on which it was stated."""
    return add_date(request.describe(entry)[:_MAX_TEXT_CHARS], entry, request.profile.timezone)


def _present_value(statement: ValueStatement) -> EvidenceItem:
    """Convert a sentence of the value summary to an item of the prompt."""
    return EvidenceItem(cite_value(statement), {"your value": statement.text, "inferred": not statement.confirmed})


def _present_calendar(request: AnswerRequest, tokens: float) -> list[EvidenceItem]:
    """List coming appointments by title, and say up to which day the list is complete."""
    today = request.now.astimezone(request.zone).replace(hour=0, minute=0, second=0, microsecond=0)
    series: dict[tuple[str, bool], list[KnownBusy]] = defaultdict(list)
    for appointment in request.profile.busy:
        if appointment.busy.end > today:
            title = appointment.busy.title if request.is_owner else appointment.evidence_id
            series[title, appointment.busy.unsure].append(appointment)

    def is_retrieved(dates: Sequence[KnownBusy]) -> bool:
        """Whether the search for this message found any of these appointments."""
        return any(appointment.evidence_id in request.entry_ranks for appointment in dates)

    ranked = sorted(series.values(), key=is_retrieved, reverse=True)
    items = _take_within((_present_series(dates, request) for dates in ranked), tokens)

    omitted = [dates[0].busy.start for dates in ranked[len(items) :]]
    note = "times without an appointment are free"
    if omitted:
        note += f", but appointments from {format_day(min(omitted).astimezone(request.zone))} on are not all listed"
    return [*items, *_take_within(_present_coverage(request, note), tokens)]


def _present_series(dates: Sequence[KnownBusy], request: AnswerRequest) -> EvidenceItem:
    """Convert the appointments of one title to a single item of the prompt. A guest sees only "busy"."""
    first = dates[0]
    later = dates[_MAX_SERIES_DATES:]
    fields = {
        "calendar": (request.is_owner and first.busy.title[:_MAX_QUOTE_CHARS]) or "busy",
        "times": [format_period(date.busy.start, date.busy.end, request.zone) for date in dates[:_MAX_SERIES_DATES]],
        "not listed": later and f"{len(later)} more until {format_day(later[-1].busy.start.astimezone(request.zone))}",
        "may be free": first.busy.unsure,
    }
    return EvidenceItem(cite_appointment(first, request.zone), fields)


def _present_coverage(request: AnswerRequest, note: str) -> Iterator[EvidenceItem]:
    """Yield an item for each calendar that reaches into the future: the period that it covers, and the `note`."""
    for calendar in request.profile.calendars:
        if calendar.end > request.now:
            start = max(calendar.start, request.now)
            covered = f"covers {format_period(start, calendar.end, request.zone)}; {note}"
            yield EvidenceItem(cite_calendar(calendar, request.zone), {"calendar": covered})


def _present_passage(passage: ChatPassage, request: AnswerRequest) -> EvidenceItem:
    """Convert a retrieved text to an item of the prompt, with its author, its date and what no longer holds of it."""
    evidence = passage.evidence
    speaker = name_or_default(evidence.speaker or "", "unnamed")
    successors = [request.profile.find_latest(entry) for entry in passage.superseded]
    authors = {
        "own": "you",
        "record": "nobody: a record",
        "other": f"somebody else: {speaker}",
        "unknown": f"unknown, given by {speaker if evidence.speaker else 'you'}",
    }
    fields = {
        "by": authors[evidence.whose],
        "date": passage.written_at and f"{passage.written_at.astimezone(request.zone):%a %Y-%m-%d}",
        "in": evidence.source_file,
        "thread": passage.thread not in (evidence.source_file or "") and passage.thread,
        "text": evidence.quote,
        "superseded": [describe_entry(entry, request.profile) for entry in passage.superseded],
        "now": [_write_dated(entry, request) for entry in successors if entry.is_ending or not entry.superseded_at],
        "holds only as": [request.describe(entry) for entry in passage.narrow],
        "private": passage.private or any(entry.private for entry in successors),
    }
    return EvidenceItem(evidence, fields)


def _reading_order(item: EvidenceItem) -> tuple[str, float, int]:
    """Return the key that sorts passages by file, then time, then position in the file."""
    evidence = item.evidence
    return evidence.source_file or "", _read_time(item), evidence.span.start if evidence.span else 0


def _read_time(item: EvidenceItem) -> float:
    """Return when an item was written, as a Unix time, or 0 if that is unknown."""
    written = item.evidence.valid_from
    return written.timestamp() if written else 0
