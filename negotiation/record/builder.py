"""Put a decision record together, each time that it is read."""

from collections.abc import Iterable, Mapping, Sequence
from zoneinfo import ZoneInfo

from parley.minutes import Minutes

from negotiation.record.counts import (
    describe_vote,
    list_unsettled,
    list_unsettled_terms,
    qualify_dissent,
    state_decision,
)
from negotiation.record.llm import MinutesPrompt
from negotiation.record.proceedings import Proceedings
from negotiation.record.views import Views
from negotiation.results.headline import write_headline
from negotiation.results.wording import abridge, capitalise, join_some
from negotiation.state import RoomHistory
from negotiation.tally.explanation import state_outcome
from negotiation.view import RoundView
from parley.context import describe_checks
from parley.public.conversation import Remark
from parley.public.record import DecisionRecord, RecordPoint, RecordSection, RecordSource, SectionName

type _Points = dict[SectionName, list[RecordPoint]]

_EXCERPT_LENGTH = 900
_TITLES: dict[SectionName, str] = {
    "decision": "Decision",
    "reasons": "Reasons",
    "alternatives": "Rejected alternatives",
    "dissent": "Dissent and reservations",
    "open_points": "Open points",
    "also_said": "Also said",
    "vote": "Vote",
}
_OPEN_TITLES = _TITLES | {"decision": "Not decided yet", "alternatives": "Other options"}


def build_record(history: RoomHistory, view: RoundView, unsent_drafts: int) -> DecisionRecord:
    """Return the record of a room in any state.

    Args:
        history: The room, without what has been taken back.
        view: Its latest count, for a reader who is no particular person.
        unsent_drafts: How many people have not sent the position that their twin drafted.
    """
    verdict = view.record.verdict
    if verdict is None:
        return _state_only(history, write_headline(history, None))
    has_no_lead = history.status == "open" and verdict.outcome in ("tied", "no_opinion", "no_quorum", "incomplete")
    if has_no_lead or verdict.outcome == "failed" or history.is_cancelled:
        return _state_only(history, write_headline(history, view.publish_verdict(verdict)))
    proceedings = Proceedings(view)
    minutes = _find_minutes(proceedings) if history.status == "closed" else None
    record = _assemble(history, _list_points(proceedings, minutes, unsent_drafts), proceedings.remarks)
    return record.replace(is_summarised=minutes is not None, is_pending=history.awaits_record)


def _state_only(history: RoomHistory, headline: str) -> DecisionRecord:
    return _assemble(history, {"decision": [RecordPoint(text=headline)]}, {})


def _find_minutes(proceedings: Proceedings) -> Minutes | None:
    """Return the LLM's notes if the reader may still see all that it read, whatever it has cited."""
    written = proceedings.view.record.written
    if written is None or written.minutes is None or not proceedings.view.visibility.shows_prose:
        return None
    is_visible = set(written.minutes.fingerprints).issubset(MinutesPrompt(proceedings).fingerprints)
    return written.minutes if is_visible else None


def _list_points(proceedings: Proceedings, minutes: Minutes | None, unsent_drafts: int) -> _Points:
    views = Views(proceedings, minutes)
    reasons, dissent = list(views.list_reasons()), list(views.list_dissent())
    explanation = proceedings.explanation
    grounds = [each for each in explanation.grounds if each not in (explanation.vote, explanation.promises)]
    if minutes and minutes.reasons and proceedings.chosen:
        grounds = []  # the LLM has read the same moves
    excluded = describe_checks(each for each in proceedings.verdict.context if each.status == "violated")
    open_points = list(views.list_open_points())
    covered = {id for point in open_points for id in point.remarks}
    open_points += [each for each in list_unsettled_terms(proceedings) if covered.isdisjoint(each.remarks)]
    return {
        "decision": list(state_decision(proceedings)),
        "reasons": [*_merge_equal(reasons), *(RecordPoint(text=each) for each in grounds)],
        "alternatives": [*_merge_equal(views.list_alternatives()), *(RecordPoint(text=each) for each in excluded)],
        "dissent": [*dissent, *qualify_dissent(proceedings, is_listed=bool(dissent))],
        "open_points": [*open_points, *list_unsettled(proceedings)],
        "also_said": list(views.list_other_remarks()),
        "vote": [describe_vote(proceedings, unsent_drafts)],
    }


def _merge_equal(points: Iterable[RecordPoint]) -> list[RecordPoint]:
    """Say once what holds for several subjects."""
    subjects: dict[RecordPoint, dict[str, None]] = {}
    for point in points:
        subjects.setdefault(point.replace(subject=""), {})[point.subject] = None
    return [point.replace(subject=capitalise(join_some(list(listed)))) for point, listed in subjects.items()]


def _assemble(history: RoomHistory, points: _Points, remarks: Mapping[str, Remark]) -> DecisionRecord:
    titles = _OPEN_TITLES if history.status in ("draft", "open") else _TITLES
    points["decision"].append(RecordPoint(text=_recall_decision(history)))
    sections = []
    for name, listed in points.items():
        kept = tuple(each for each in listed if each.text)
        if kept:
            sections.append(RecordSection(name=name, title=titles[name], points=kept))
    return DecisionRecord(
        question=history.get_config().proposal.question,
        status=history.status,
        byline=_write_byline(history),
        sections=tuple(sections),
        sources=_list_sources(sections, remarks),
    )


def _recall_decision(history: RoomHistory) -> str:
    earlier = history.decision
    if history.status != "open" or not (history.has_result and earlier and earlier.verdict):
        return ""
    outcome = state_outcome(history.get_config(earlier), earlier.verdict)
    return f"The room was reopened. Its earlier result holds until it closes again. {outcome}"


def _write_byline(history: RoomHistory) -> str:
    closing = history.current.verdict_episode if history.status == "closed" else None
    config = history.get_config(history.current if closing else None)
    proposal = config.proposal
    verb, at = ("Closed", closing.occurred_at) if closing else ("Asked", proposal.asked_at)
    day = at.astimezone(ZoneInfo(proposal.timezone))
    return f"{verb} on {day.day} {day:%B %Y}. Participants: {config.format_names(proposal.participants or ['none'])}."


def _list_sources(sections: Sequence[RecordSection], remarks: Mapping[str, Remark]) -> tuple[RecordSource, ...]:
    cited: dict[str, Remark] = {}
    for section in sections:
        for point in section.points:
            cited |= {id: remarks[id] for id in point.remarks}
    return tuple(
        RecordSource(
            remark=id,
            label=each.label,
            excerpt=abridge(" ".join(each.quotes) or each.text or each.headline, _EXCERPT_LENGTH),
        )
        for id, each in cited.items()
    )
