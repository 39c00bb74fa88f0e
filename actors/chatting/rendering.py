"""Render the messages that ask an LLM for a chat answer, with numbered evidence within a token budget.

The evidence is one line for each item, under a heading for its kind, or for its day and file:

    # 2026-03-02 (Mon), in "Chat with Sam.txt"
    [12] "Sam": "Sushi on Friday?"
    [13] you: "I love sushi." | superseded: ["Loves sushi"]

Only code writes outside quotation marks. Anybody's words are a JSON string, so they cannot end their line or field.
"""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import replace
from itertools import dropwhile

from actors.chatting.evidence import EvidenceItem, estimate_tokens, take_fitting_items
from actors.chatting.interface import AnswerRequest, ChatPassage
from actors.chatting.prompts import (
    ANSWER_CONTEXT,
    GUEST_PROMPT,
    NO_COMMAND_NOTE,
    NO_TOOLS_NOTE,
    OMITTED_LIMITS_NOTE,
    OWNER_PROMPT,
    PARTIAL_PROFILE_NOTE,
    PARTIAL_TEXTS_NOTE,
    SENDER_NOTE,
    UNDO_NOTE,
)
from actors.chatting.workspace import ToolResult, ToolTarget
from actors.knowing.profile.budget import select_entries
from actors.knowing.profile.citations import cite_appointment, cite_calendar, cite_statement, cite_value
from actors.knowing.profile.voice import build_style_prompt
from actors.knowing.scanning import Line, number_lines
from parley.description import format_day, format_period
from parley.iterables import interleave, keep_first, take_within
from parley.llm.answers import compose_conversation
from parley.llm.masking import mask_json, mask_text
from parley.ports import ChatMessage, Tool
from parley.profile.calendars import KnownBusy
from parley.profile.claims import is_outdated
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.history import list_ended_views
from parley.profile.lines import add_date, describe_entry, sort_by_date
from parley.profile.sources import CONVERSATION
from parley.profile.value_summary import ValueStatement
from parley.records import Evidence
from parley.text.encoded import remove_encoded_data
from parley.text.quotation import name_or_default
from parley.text.words import measure_overlap

_FIRST_LOOK_SHARE = 0.7  # of the budget. The rest is kept for tools.

# The largest share of that which each kind of evidence may take.
_DECISION_SHARE = 0.25
_ENTRY_SHARE = 0.65
_TARGET_SHARE = 0.15
_VALUE_SHARE = 0.15
_CALENDAR_SHARE = 0.2
_PASSAGE_SHARE = 0.69
_FIRST_PASSAGE_SHARE = 0.27
_RANKED_ENTRY_SHARE = 0.34  # apart from hard limits and quotes

_MAX_QUOTED_ENTRIES = 20
_MAX_TYPED_ENTRIES = 20
_MIN_ENTRY_TOKENS = 8

_MAX_QUOTE_CHARS = 300
_MAX_TEXT_CHARS = 2_000
_MAX_SERIES_DATES = 12
_MONTH_CHARS = len("2026-03")

_PROFILE = "Your profile"
_CALENDAR = "Your calendar"
_PLANS = "Your projects' plans"
_RESULTS = "From the application"

_JSON = json.JSONEncoder(ensure_ascii=False)
_UNSAFE = "<>\x85\u2028\u2029"  # JSON allows them, but they could close a tag or begin a line.


def select_evidence(request: AnswerRequest, evidence_tokens: int) -> list[EvidenceItem]:
    """Choose decisions, entries, values, coming appointments and passages, and leave a part of the budget to tools.

    Each token delays the first word. So if the model has tools, passages get less of the budget.
    Entries get all of theirs: a model cannot tell that one is missing, and so does not search for it.
    """
    max_tokens = evidence_tokens * _FIRST_LOOK_SHARE
    passage_tokens = max_tokens * (_FIRST_PASSAGE_SHARE if request.tools else _PASSAGE_SHARE)
    targets = _take_within(map(_present_target, request.targets), max_tokens * _TARGET_SHARE)
    max_tokens -= sum(item.tokens for item in targets)

    entries = _present_profile(request, max_tokens * _RANKED_ENTRY_SHARE)
    items = _take_within(entries, max_tokens * _ENTRY_SHARE)
    items.sort(key=lambda item: (item.heading == _PROFILE, item.heading, _read_time(item), item.evidence.id))
    values = map(_present_value, request.profile.value_summary)
    items += _take_within(values, max_tokens * _VALUE_SHARE)
    items += _present_calendar(request, max_tokens * _CALENDAR_SHARE)
    items += _take_within(_present_deadlines(request), max_tokens * _CALENDAR_SHARE / 2)
    items += _take_within(_present_decisions(request), max_tokens * _DECISION_SHARE)

    space = min(passage_tokens, max_tokens - sum(item.tokens for item in items))
    passages = take_fitting_items(present_passages(request), space)
    return [*items, *sorted(passages, key=lambda item: item.reading_order), *targets]


def present_passages(request: AnswerRequest) -> Iterator[EvidenceItem]:
    """Yield an item for each of the request's texts, in order."""
    texts = (passage for passage in request.passages if passage.evidence.source != "preference")
    return (_present_passage(passage, request) for passage in texts)


def present_matches(found: AnswerRequest, tokens: float) -> list[EvidenceItem]:
    """Return what a search has found, best first: texts, entries and decisions in turn."""
    profile = found.profile
    ranked = {*found.entry_ranks, *found.nearest}
    ranked |= {profile.find_latest(profile.by_id[id]).id for id in ranked if id in profile.by_id}
    entries = [item for item in _present_profile(found, tokens) if item.evidence.id in ranked]
    decisions = _take_within(_present_decisions(found), tokens * _DECISION_SHARE)
    return interleave([present_passages(found), entries, decisions])


def present_history(entries: Iterable[ProfileEntry], request: AnswerRequest) -> Iterator[EvidenceItem]:
    """Yield the entries that hold or have held, each ended view once and with what has ended it."""
    successors = {view.entries[0].id: view.successor for view in list_ended_views(request.profile)}
    for entry in sort_by_date(entries):
        if entry.id in successors or entry.is_temporary or not entry.superseded_at:
            yield _present_entry(entry, request, is_detailed=False, successor=successors.get(entry.id))


def build_messages(request: AnswerRequest, items: Sequence[EvidenceItem]) -> list[ChatMessage]:
    """Build the prompt. Items are numbered from 1."""
    profile = request.profile
    now = request.now.astimezone(request.zone)

    context = ANSWER_CONTEXT.format(
        name=profile.name,
        now=f"{format_day(now)}, {now:%H:%M}",
        timezone=profile.timezone,
        style=mask_text(build_style_prompt(profile, request.style)),
        situation="\n".join(_describe_situation(request, items)),
        evidence="\n".join(number_lines([Line(item.line, item.heading) for item in items])),
    )
    return compose_conversation(OWNER_PROMPT if request.is_owner else GUEST_PROMPT, context, _list_turns(request))


def _describe_situation(request: AnswerRequest, items: Sequence[EvidenceItem]) -> Iterator[str]:
    """Yield the prompt's lines on this message: who writes, and notes on tools, commands and omitted entries."""
    profile = request.profile
    yield SENDER_NOTE.format(sender=profile.name if request.is_owner else request.asker)
    if not request.tools:
        yield NO_TOOLS_NOTE
    if request.is_owner and not request.command_text:
        yield NO_COMMAND_NOTE
    if request.command_text and request.can_undo:
        yield UNDO_NOTE

    shown = {item.evidence.id for item in items}
    if request.is_owner and (omitted := sum(entry.id not in shown for entry in profile.current)):
        yield PARTIAL_PROFILE_NOTE.format(shown=len(profile.current) - omitted, total=len(profile.current))
    if any(entry.id not in shown for entry in profile.limits):
        yield OMITTED_LIMITS_NOTE

    texts = (passage.evidence for passage in request.passages if passage.evidence.source != "preference")
    if request.is_owner and not request.tool_notes and any(text.id not in shown for text in texts):
        yield PARTIAL_TEXTS_NOTE
    yield from request.tool_notes


def name_call(tool: Tool) -> str:
    """Return a tool's name with its arguments, for the note on what it shows."""
    return f"{tool.get_name()} {_quote(tool.model_dump(mode='json', exclude_defaults=True))}"


def fit_history(history: Sequence[ChatMessage], evidence_tokens: int) -> list[ChatMessage]:
    """Return the latest turns that fit into a quarter of the tokens of the first evidence. A long one is shortened."""
    tokens = evidence_tokens * _FIRST_LOOK_SHARE / 4
    shortened = (ChatMessage(role=turn.role, content=turn.content[:_MAX_TEXT_CHARS]) for turn in reversed(history))
    fitting = take_within(shortened, lambda turn: estimate_tokens(turn.content), tokens)
    return list(dropwhile(lambda turn: turn.role != "user", reversed(fitting)))  # Some servers insist on that start.


def _list_turns(request: AnswerRequest) -> list[ChatMessage]:
    """Return the conversation so far, and then the new message."""
    return [*request.history, ChatMessage(role="user", content=request.message)]


def encode_line(fields: Mapping[str, object], *, scanned: str | None = None) -> str:
    """Write the fields that are not empty as one line, such as `you: "Hello" | private`, with credentials masked.

    A field without a name is only its value.

    Args:
        scanned: The name of a field whose text was scanned for credentials when it was written, and had none.
    """
    parts = []
    for name, value in fields.items():
        if value is True:
            parts.append(name)
        elif value:
            quoted = _quote(value, is_scanned=name == scanned)
            parts.append(f"{name}: {quoted}" if name else quoted)
    return " | ".join(parts)


def _quote(value: object, *, is_scanned: bool = False) -> str:
    """Return a text or a list as masked JSON."""
    if is_scanned and isinstance(value, str):
        quoted = _JSON.encode(remove_encoded_data(value))
    else:
        quoted = mask_json(_JSON.encode(value))

    for character in _UNSAFE:
        if character in quoted:
            quoted = quoted.replace(character, f"\\u{ord(character):04x}")
    return quoted


def _take_within(items: Iterable[EvidenceItem], tokens: float) -> list[EvidenceItem]:
    """Take items from the start until the next one would exceed a budget of tokens."""
    return take_within(items, lambda item: item.tokens, tokens)


def _present_profile(request: AnswerRequest, tokens: float) -> list[EvidenceItem]:
    """Return the selected entries, best first, taking turns with retrieved choices and the wordings for a guest.

    An outdated entry is among them only if the search for texts found it, and then follows what ended it.
    The latest typed entries come early, because no LLM has said what they bear on.
    """
    profile = request.profile
    found: list[ProfileEntry] = []
    for id in request.entry_ranks:
        if entry := profile.by_id.get(id):
            found += (profile.find_latest(entry), entry)

    outdated = [entry for entry in found if is_outdated(entry, profile)]
    typed = [entry for entry in profile.current if entry.origin == "form"][-_MAX_TYPED_ENTRIES:]
    ranking = [*(entry.id for entry in found), *interleave([request.nearest, [entry.id for entry in typed]])]
    selected = select_entries([*outdated, *_list_candidates(profile, ranking, tokens)], ranking, tokens)

    entries = []
    for rank, entry in enumerate(selected):
        entries.append(_present_entry(entry, request, is_detailed=rank < _MAX_QUOTED_ENTRIES))
    worded = [passage for passage in request.passages if passage.evidence.source == "preference"]
    return interleave([entries, [_present_wording(passage, request) for passage in worded]])


def _list_candidates(profile: Profile, ranking: Sequence[str], tokens: float) -> list[ProfileEntry]:
    """Return the current entries that could fit a prompt: limits, the ranked and their exceptions, and the newest."""
    ranked = [profile.by_id[id] for id in ranking if id in profile.by_id]
    exceptions = [other for entry in ranked if entry.links for other in entry.find_exceptions(profile.by_id)]
    newest = profile.current[-1 - int(tokens / _MIN_ENTRY_TOKENS) :]
    return [entry for entry in (*profile.limits, *newest, *ranked, *exceptions) if entry.superseded_at is None]


def present_result(result: ToolResult) -> EvidenceItem:
    """Convert a tool's result to an item of the prompt."""
    evidence = Evidence(id="", source="profile", quote=result.text, whose="record")
    return EvidenceItem(evidence, _RESULTS, encode_line({"result": result.text}), result)


def _present_target(target: ToolTarget) -> EvidenceItem:
    """Convert a project or a room to an item of the prompt."""
    return replace(present_result(target.cited), line=encode_line(target.fields))


def _present_decisions(request: AnswerRequest) -> Iterator[EvidenceItem]:
    """Yield an item of the prompt for each of the request's decisions."""
    for decision in request.decisions:
        cited = decision.cite(request.message, request.zone)
        line = encode_line({"decision": cited.text, "room": decision.decision.room_id})
        yield EvidenceItem(cited.evidence[0], _PLANS, line, cited)


def _present_entry(
    entry: ProfileEntry, request: AnswerRequest, *, is_detailed: bool, successor: ProfileEntry | None = None
) -> EvidenceItem:
    """Convert a profile entry to an item of the prompt: its line, its status and, if `is_detailed`, its quote.

    A date takes a third of a line, so the others that are no hard limit share a heading with their month.
    """
    day = entry.stated_at.astimezone(request.zone).date().isoformat() if entry.is_dated else "undated"
    is_quoted = entry.source_file == CONVERSATION and not request.is_owner  # Others get a post as it was typed.
    description = (entry.quote if is_quoted else request.describe(entry))[:_MAX_TEXT_CHARS]
    adds_words = entry.origin != "form" and entry.quote.rstrip(".") not in description
    is_brief = entry.is_dated and not (is_detailed or entry.value.is_hard)
    fields = {
        "" if is_brief else day: description,
        "quote": is_detailed and adds_words and entry.quote[:_MAX_QUOTE_CHARS],
        "reason": entry.reason,
        "confirmed": entry.status == "confirmed",
        "superseded": entry.superseded_at is not None and not entry.is_ending,
        "ended by": successor and _write_dated(successor, request),
        "private": entry.private or (successor and successor.private),
        "audience": request.is_owner and is_detailed and entry.audience,
        "switched off in group decisions": request.is_owner and entry.unused,
    }
    line = encode_line(fields, scanned=None if entry.private else "quote")  # A quoted credential makes it private.
    heading = f"{_PROFILE}, as stated in {day[:_MONTH_CHARS]}" if is_brief else _PROFILE
    is_sample = not (is_detailed or entry.value.is_hard)
    brief = f"{description} {fields['ended by']}"
    return EvidenceItem(cite_statement(entry.id, entry), heading, line, None, "entries", is_sample, brief)


def _present_wording(passage: ChatPassage, request: AnswerRequest) -> EvidenceItem:
    """Convert a choice, or what a guest may hear of an entry, to a line of the profile."""
    fields = _describe_passage(passage, request) | {"date": _write_day(passage, request)}
    return EvidenceItem(passage.evidence, _PROFILE, encode_line(fields), unit="entries")


def _write_dated(entry: ProfileEntry, request: AnswerRequest) -> str:
    """Describe an entry after the day on which it was stated."""
    return add_date(request.describe(entry)[:_MAX_TEXT_CHARS], entry, request.profile.timezone)


def _present_value(statement: ValueStatement) -> EvidenceItem:
    """Convert a sentence of the value summary to an item of the prompt."""
    line = encode_line({"your value": statement.text, "inferred": not statement.confirmed})
    return EvidenceItem(cite_value(statement), _PROFILE, line)


def _present_calendar(request: AnswerRequest, tokens: float) -> list[EvidenceItem]:
    """List coming appointments by title, and say up to which day the list is complete."""
    today = request.now.astimezone(request.zone).replace(hour=0, minute=0, second=0, microsecond=0)
    series: dict[tuple[str, bool], list[KnownBusy]] = defaultdict(list)
    for appointment in request.profile.busy:
        if appointment.busy.end > today:
            title = appointment.busy.title if request.is_owner else appointment.evidence_id
            series[title, appointment.busy.unsure].append(appointment)

    def measure_relevance(dates: Sequence[KnownBusy]) -> float:
        """Return 1 if the last answer cited one of these appointments, or else how well their title fits."""
        if any(appointment.evidence_id in request.entry_ranks for appointment in dates):
            return 1
        return measure_overlap(request.message, dates[0].busy.title) if request.is_owner else 0

    ranked = sorted(series.values(), key=measure_relevance, reverse=True)
    items = _take_within((_present_series(dates, request) for dates in ranked), tokens)

    omitted = [dates[0].busy.start for dates in ranked[len(items) :]]
    note = "times without an appointment are free"
    if omitted:
        note += f", but appointments from {format_day(min(omitted).astimezone(request.zone))} on are not all listed"
    return [*items, *_take_within(_present_coverage(request, note), tokens)]


def _present_deadlines(request: AnswerRequest) -> Iterator[EvidenceItem]:
    """Yield the open tasks of the owner's calendars, each once, those nearest to today first. A guest gets none."""
    nearest_first = sorted(request.profile.deadlines, key=lambda known: abs(known.busy.start - request.now))
    for known in keep_first(nearest_first, lambda known: known.busy.title) if request.is_owner else ():
        due = format_day(known.busy.start.date())
        evidence = replace(cite_appointment(known, request.zone), quote=f"a task is due on {due}")
        line = encode_line({"open task": known.busy.title[:_MAX_QUOTE_CHARS], "due": due})
        yield EvidenceItem(evidence, _CALENDAR, line)


def _present_series(dates: Sequence[KnownBusy], request: AnswerRequest) -> EvidenceItem:
    """Convert the appointments of one title to a single item of the prompt. A guest sees only "busy"."""
    first = dates[0]
    later = dates[_MAX_SERIES_DATES:]
    fields = {
        "calendar": (request.is_owner and first.busy.title[:_MAX_QUOTE_CHARS]) or "busy",
        "times": [date.busy.describe_time(request.zone) for date in dates[:_MAX_SERIES_DATES]],
        "not listed": later and f"{len(later)} more until {format_day(later[-1].busy.start.astimezone(request.zone))}",
        "may be free": first.busy.unsure,
    }
    return EvidenceItem(cite_appointment(first, request.zone), _CALENDAR, encode_line(fields))


def _present_coverage(request: AnswerRequest, note: str) -> Iterator[EvidenceItem]:
    """Yield an item for each calendar that reaches into the future: the period that it covers, and the `note`."""
    for calendar in request.profile.calendars:
        if calendar.end > request.now:
            start = max(calendar.start, request.now)
            covered = f"covers {format_period(start, calendar.end, request.zone)}; {note}"
            yield EvidenceItem(cite_calendar(calendar, request.zone), _CALENDAR, encode_line({"calendar": covered}))


def _present_passage(passage: ChatPassage, request: AnswerRequest) -> EvidenceItem:
    """Convert a retrieved text to an item of the prompt, under its day, its file and its conversation."""
    file = passage.evidence.source_file or ""
    heading = _write_day(passage, request) or "Undated"
    if file:
        heading += f", in {_quote(file)}"
    if passage.thread not in file:
        heading += f", thread {_quote(passage.thread)}"

    # An import marks whatever has a credential as private.
    is_scanned = passage.evidence.span is not None and not passage.private
    line = encode_line(
        _describe_passage(passage, request), scanned=_name_author(passage.evidence) if is_scanned else None
    )
    return EvidenceItem(passage.evidence, heading, line, unit="texts", is_sample=True)


def _describe_passage(passage: ChatPassage, request: AnswerRequest) -> dict[str, object]:
    """Return a text under the name of its author, and what no longer holds of it."""
    evidence = passage.evidence
    successors = [request.profile.find_latest(entry) for entry in passage.superseded]
    return {
        _name_author(evidence): evidence.quote,
        "given by": evidence.whose == "unknown" and (_name_speaker(evidence) if evidence.speaker else "you"),
        "superseded": [describe_entry(entry, request.profile) for entry in passage.superseded],
        "now": [_write_dated(entry, request) for entry in successors if entry.is_ending or not entry.superseded_at],
        "holds only as": [request.describe(entry) for entry in passage.narrow],
        "private": passage.private or any(entry.private for entry in successors),
    }


def _name_author(evidence: Evidence) -> str:
    """Return `you`, `record`, `unknown`, or somebody else's name in quotation marks."""
    if evidence.whose == "other":
        return _quote(_name_speaker(evidence))
    return "you" if evidence.whose == "own" else evidence.whose


def _name_speaker(evidence: Evidence) -> str:
    """Return the name of the other person who wrote or supplied a text. It cannot pass for the twin's own."""
    name = name_or_default(evidence.speaker or "", "somebody else")
    return "somebody else" if name.strip().casefold() == "you" else name


def _write_day(passage: ChatPassage, request: AnswerRequest) -> str:
    """Return the day of a passage, such as "2026-03-02 (Mon)", or nothing if that is unknown."""
    return f"{passage.written_at.astimezone(request.zone):%Y-%m-%d (%a)}" if passage.written_at else ""


def _read_time(item: EvidenceItem) -> float:
    """Return when an item was written, as a Unix time, or 0 if that is unknown."""
    written = item.evidence.valid_from
    return written.timestamp() if written else 0
