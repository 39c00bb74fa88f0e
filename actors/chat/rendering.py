"""Render the messages that ask an LLM for a chat answer, with numbered evidence within a token budget."""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from actors.chat.interface import AnswerRequest, ChatPassage
from actors.chat.prompts import (
    ANSWER_PROMPT,
    COMMANDS_NOTE,
    DECISIONS_NOTE,
    GUEST_NOTE,
    OMITTED_LIMITS_NOTE,
    OWNER_NOTE,
    OWNER_TOOLS_NOTE,
    SENDER_NOTE,
    TOOLS_NOTE,
    UNDO_NOTE,
)
from actors.chat.workspace import ToolResult
from actors.profile.citations import cite_appointment, cite_calendar, cite_entries, cite_value, describe_entry
from actors.profile.validity import is_outdated, list_stand_ins
from actors.profile.voice import build_style_prompt
from parley.ports import ChatMessage
from parley.profile.calendars import KnownBusy
from parley.profile.description import format_day, format_period
from parley.profile.entries import ProfileEntry
from parley.profile.value_summary import ValueStatement
from parley.records import Evidence
from parley.text.quotation import name_or_default

_BYTES_PER_TOKEN = 4
_ID_TOKENS = 4

# The largest share of the budget that each kind of evidence may take. Passages get the rest.
_RESULT_SHARE = 0.5
_DECISION_SHARE = 0.25
_ENTRY_SHARE = 0.4
_VALUE_SHARE = 0.15
_CALENDAR_SHARE = 0.2

_MAX_QUOTE_CHARS = 300
_MAX_TEXT_CHARS = 2_000
_MAX_SERIES_DATES = 12


class EvidenceItem(NamedTuple):
    """The `fields` that the model sees, and the `evidence` that a citation of them stands for.

    A citation of a tool's `result` stands for the evidence of that result instead.
    """

    evidence: Evidence
    fields: Mapping[str, object]
    result: ToolResult | None = None

    @property
    def tokens(self) -> int:
        """The estimated size of the item in the prompt, at four bytes per token."""
        return _ID_TOKENS + len(encode_line(self.fields).encode()) // _BYTES_PER_TOKEN


def select_evidence(request: AnswerRequest, max_tokens: int) -> list[EvidenceItem]:
    """Choose tool results, decisions, entries, values, coming appointments and passages, within about `max_tokens`."""
    results = _take_within(map(_present_result, request.results), max_tokens * _RESULT_SHARE)
    if len(results) < len(request.results):
        results.append(_present_result(ToolResult("More results did not fit here.")))
    max_tokens -= sum(item.tokens for item in results)

    entries = (_present_entry(entry, request) for entry in _rank_entries(request))
    items = _take_within(entries, max_tokens * _ENTRY_SHARE)
    values = map(_present_value, request.profile.value_summary)
    items += _take_within(values, max_tokens * _VALUE_SHARE)
    items += _present_calendar(request, max_tokens * _CALENDAR_SHARE)
    items += _take_within(_present_decisions(request), max_tokens * _DECISION_SHARE)

    passages = (_present_passage(passage, request) for passage in request.passages)
    fitting = _take_within(passages, max_tokens - sum(item.tokens for item in items))
    return items + sorted(fitting, key=_reading_order) + results


def build_messages(request: AnswerRequest, items: Sequence[EvidenceItem]) -> list[ChatMessage]:
    """Build the prompt. Items are numbered from 1. What is the same for everybody comes first, to be cached."""
    profile = request.profile
    now = request.now.astimezone(request.zone)

    audience = OWNER_NOTE if request.is_owner else GUEST_NOTE
    if request.command_text:
        audience += COMMANDS_NOTE
    if request.tools:
        audience += TOOLS_NOTE + (OWNER_TOOLS_NOTE if request.is_owner else "")

    system = ANSWER_PROMPT.format(
        name=profile.name,
        now=f"{format_day(now)}, {now:%H:%M}",
        timezone=profile.timezone,
        style=build_style_prompt(profile, request.style),
        audience=audience,
        situation="\n".join(_describe_situation(request, items)),
        evidence="\n".join(encode_line({"id": str(number), **item.fields}) for number, item in enumerate(items, 1)),
    )
    return [ChatMessage(role="system", content=system), *list_turns(request)]


def _describe_situation(request: AnswerRequest, items: Sequence[EvidenceItem]) -> Iterator[str]:
    """Yield the prompt's lines on this message: who writes, and any notes on decisions, undo and omitted limits."""
    yield SENDER_NOTE.format(sender=request.profile.name if request.is_owner else request.asker)
    if request.decisions:
        yield DECISIONS_NOTE
    if request.command_text and (state := describe_command_state(request)):
        yield state.strip()
    if not {entry.id for entry in request.profile.limits} <= {item.evidence.id for item in items}:
        yield OMITTED_LIMITS_NOTE


def list_turns(request: AnswerRequest) -> list[ChatMessage]:
    """Return the session's last messages, shortened, and then the new one."""
    history = (ChatMessage(role=turn.role, content=turn.content[:_MAX_TEXT_CHARS]) for turn in request.history)
    return [*history, ChatMessage(role="user", content=request.message)]


def describe_command_state(request: AnswerRequest) -> str:
    """Return the prompt's sentence that forgetting can still be undone, if so. It never says what was forgotten."""
    return UNDO_NOTE if request.can_undo else ""


def encode_line(fields: Mapping[str, object]) -> str:
    """Encode the non-empty fields as one line of JSON that cannot close the tag around it."""
    line = json.dumps({name: value for name, value in fields.items() if value}, ensure_ascii=False)
    return line.replace("<", "\\u003c").replace(">", "\\u003e")


def _take_within(items: Iterable[EvidenceItem], tokens: float) -> list[EvidenceItem]:
    """Take items from the start until the next one would exceed a budget of tokens."""
    taken: list[EvidenceItem] = []
    for item in items:
        tokens -= item.tokens
        if tokens < 0:
            break
        taken.append(item)
    return taken


def _rank_entries(request: AnswerRequest) -> Iterator[ProfileEntry]:
    """Yield the entries for a prompt: health limits, retrieved entries, other limits, then the newest.

    An outdated entry is included only if it was retrieved.
    """
    profile = request.profile
    ranks = request.entry_ranks

    def rank(entry: ProfileEntry) -> tuple[bool, float, bool]:
        """Return a sort key: current allergies, diets and access needs, then retrieval rank, then hard limits."""
        is_vital = entry.superseded_at is None and entry.value.type in ("allergy", "diet", "access_need")
        return not is_vital, ranks.get(entry.id, float("inf")), not entry.value.is_hard

    outdated = [entry for entry in profile.entries if entry.id in ranks and is_outdated(entry, profile)]
    listed: set[str] = set()
    for entry in sorted([*reversed(profile.current), *outdated], key=rank):
        for shown in (*list_stand_ins(entry, profile), entry):  # No entry is shown without its exceptions.
            if shown.id not in listed:
                listed.add(shown.id)
                yield shown


def _present_result(result: ToolResult) -> EvidenceItem:
    """Convert a tool's result to an item of the prompt."""
    evidence = Evidence(id="", source="profile", quote=result.text, whose="record")
    return EvidenceItem(evidence, {"result": result.text}, result)


def _present_decisions(request: AnswerRequest) -> Iterator[EvidenceItem]:
    """Yield an item of the prompt for each of the request's decisions."""
    for decision in request.decisions:
        cited = decision.cite(request.message, request.zone)
        yield EvidenceItem(cited.evidence[0], {"decision": cited.text}, cited)


def _present_entry(entry: ProfileEntry, request: AnswerRequest) -> EvidenceItem:
    """Convert a profile entry to an item of the prompt, with its quote, date and status."""
    fields = {
        "entry": request.describe(entry)[:_MAX_TEXT_CHARS],
        "quote": entry.origin != "form" and entry.quote[:_MAX_QUOTE_CHARS],
        "reason": entry.reason,
        "date": entry.dated_by != "upload" and f"{entry.stated_at.astimezone(request.zone):%a %Y-%m-%d}",
        "confirmed": entry.status == "confirmed",
        "superseded": entry.superseded_at is not None and not entry.is_ending,
        "private": entry.private,
        "switched off in group decisions": request.is_owner and entry.unused,
    }
    return EvidenceItem(cite_entries([entry])[0], fields)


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
        "holds only as": [request.describe(entry) for entry in passage.narrow],
        "private": passage.private,
    }
    return EvidenceItem(evidence, fields)


def _reading_order(item: EvidenceItem) -> tuple[str, float, int]:
    """Return the key that sorts passages by file, then time, then position in the file."""
    evidence = item.evidence
    written = evidence.valid_from.timestamp() if evidence.valid_from else 0
    return evidence.source_file or "", written, evidence.span.start if evidence.span else 0
