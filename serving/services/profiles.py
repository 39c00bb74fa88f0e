"""Operations to read, edit and correct a profile, and to rate and test a twin."""

from datetime import datetime
from statistics import fmean
from typing import Annotated

from pydantic import Field

from actors.prediction.faithfulness import describe_tendencies
from actors.profile.forms import Form
from actors.profile.golden import GoldenFactResult, build_golden_set
from actors.profile.plain_views import release_plain_view
from actors.profile.voice import estimate_manner, measure_manner
from actors.profile_editor import ProfileEditor
from actors.rating.conflicts import may_cause_conflict
from actors.twin import Twin
from actors.twin_memory import TwinMemory
from ingestion.extraction.privacy import is_private_entry
from memory.monitoring.metrics import MetricsStore
from parley.errors import RequestError
from parley.events.chat import AnswerRated, MessageAnswered
from parley.identity import make_chat_key, new_transaction, twin_address
from parley.journal import NewEvent
from parley.profile.entries import Statement
from parley.profile.ratings import AnswerRating
from parley.profile.scope import Scope
from parley.schedule import Timestamp
from parley.style import compute_style_metrics, describe_style
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.monitoring.faithfulness import load_faithfulness
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.profiles import (
    MAX_SELFTEST_FACTS,
    CorrectionIn,
    CorrectionOut,
    EntriesIn,
    EntriesOut,
    EntryIn,
    ProfileOut,
    ProfileStats,
    RatingIn,
    RatingOut,
    SelftestIn,
    ValueId,
    ValueIn,
    ValuesOut,
)
from serving.services.conflicts import report_conflicts
from serving.services.operation import operation
from serving.views.profile_view import find_routines, list_entries, present_entry


@operation(is_self("uid"))
async def get_profile(
    services: Services,
    access: Access,
    uid: Uid,
    as_of: Annotated[Timestamp | None, Field(description="Return only the entries valid at this time.")] = None,
) -> ProfileOut:
    """Get a twin's profile entries and values with their evidence, its writing style and its accuracy."""
    person = await services.adapters.registry.get_person(uid)
    stored = await services.twin(uid).call(TwinMemory.profile)
    entries, stream = [*list_entries(stored), *find_routines(stored, services.adapters.clock.now())], twin_address(uid)
    documents, chat_turns = await services.adapters.journal.count_sources(stream)
    stats = ProfileStats(
        entries=len(entries),
        superseded=sum(entry.superseded for entry in entries),
        documents=documents,
        chat_turns=chat_turns,
        busy_times=len(stored.busy),
        position=await services.adapters.leases.get_position(stream),
        head=await services.adapters.journal.head(stream),
    )
    style = await services.twin(uid).call(TwinMemory.voice)
    return ProfileOut(
        person=uid,
        name=person.name,
        voice=describe_style(style, person.name),
        style=dict(compute_style_metrics(style)),
        entries=[entry for entry in entries if as_of is None or entry.is_valid_at(as_of)],
        unread=list(stored.unread),
        values=list(stored.value_summary),
        manner=estimate_manner(style, stored.tuning),
        tendencies=list(describe_tendencies([each for each in stored.decisions.values() if each.valid_until is None])),
        faithfulness=(await load_faithfulness(services.adapters.postgres, uid))[uid],
        selftest=await MetricsStore(services.adapters.postgres).get_selftest(uid),
        stats=stats,
    )


@operation(is_self("uid"))
async def add_entries(services: Services, access: Access, uid: Uid, body: EntriesIn) -> EntriesOut:
    """Add confirmed entries atomically. Safe to retry.

    Each replaces any entry about the same thing with the same scope. A narrower or temporary one only stands in for it.
    """
    registry, twin, now = services.adapters.registry, services.twin(uid), services.adapters.clock.now()
    person = await registry.get_person(uid)
    if {entry.project for entry in body.entries if entry.project} - await registry.get_memberships(uid):
        raise RequestError("You are not a member of that project.", 422, "Choose one of your projects, or none.")
    form = Form(
        statements=tuple(_build_statement(entry, person.timezone, now) for entry in body.entries),
        transaction=new_transaction(),
        replaces=body.replaces,
        sets_audience=all(entry.audience for entry in body.entries),
    )
    saved, profile = await twin.call(ProfileEditor.save_form, form), await twin.call(TwinMemory.profile, ())
    entries = [present_entry(entry, profile) for entry in saved]
    limits = {each.id for each in saved if may_cause_conflict(each.value)}
    return EntriesOut(
        entries=entries, conflicts=await report_conflicts(services, access, uid, limits) if limits else []
    )


def _build_statement(entry: EntryIn, timezone: str, now: datetime) -> Statement:
    if entry.valid_until and entry.valid_until <= now:
        raise RequestError("`valid_until` is in the past.", 422, "Give a future time, or delete the entry to end it.")
    scope = Scope(project=entry.project, occasion=entry.occasion)
    description = scope.qualify(entry.value.describe(timezone))
    statement = Statement(
        value=entry.value,
        quote=description,
        status="confirmed",
        origin="form",
        stated_at=now,
        valid_from=entry.valid_from or now,
        valid_until=entry.valid_until,
        reason=entry.reason,
    )
    statement = statement.limit_to(scope).restate(timezone)
    if statement.scope.project != entry.project or (entry.occasion and statement.is_vital):
        rule = "Allergies and access needs hold everywhere and for every occasion, and diets in every project."
        raise RequestError(rule, 422, "Save it without that restriction.")
    if is_private_entry(description):
        statement = statement.make_private()
    if entry.audience is None:
        return release_plain_view(statement)
    if entry.audience == "self" or (entry.audience == "mediator" and not entry.value.is_hard):
        statement = statement.make_private(confidential=True)
    return statement.replace(audience=entry.audience, wording=entry.wording)


@operation(is_self("uid"))
async def correct_entry(services: Services, access: Access, uid: Uid, entry: Uid, body: CorrectionIn) -> CorrectionOut:
    """Correct an entry and its repetitions, or set its audience. Answers change at once, and rooms follow."""
    await services.adapters.registry.get_person(uid)
    profile = await services.twin(uid).call(ProfileEditor.correct, entry, body.change, new_transaction())
    is_limit = any(each.id == entry and may_cause_conflict(each.value) for each in profile.current)
    return CorrectionOut(
        id=entry,
        change=body.change,
        entry=next((each for each in list_entries(profile) if each.id == entry), None),
        conflicts=await report_conflicts(services, access, uid, {entry}) if is_limit else [],
    )


@operation(is_self("uid"))
async def add_value(services: Services, access: Access, uid: Uid, body: ValueIn) -> ValuesOut:
    """Add a statement to your values, or rewrite one. Your twin never changes it. Safe to retry."""
    await services.adapters.registry.get_person(uid)
    profile = await services.twin(uid).call(ProfileEditor.edit_values, body.replaces, body.text, new_transaction())
    return ValuesOut(values=list(profile.value_summary))


@operation(is_self("uid"))
async def delete_value(services: Services, access: Access, uid: Uid, id: ValueId) -> ValuesOut:
    """Delete a statement of your values. Your twin does not write it again."""
    await services.adapters.registry.get_person(uid)
    profile = await services.twin(uid).call(ProfileEditor.edit_values, id, None, new_transaction())
    return ValuesOut(values=list(profile.value_summary))


@operation(is_self("uid"))
async def refresh_values(services: Services, access: Access, uid: Uid) -> ValuesOut:
    """Have the LLM write your values again now. Without one, they quote your reasons and are always current."""
    await services.adapters.registry.get_person(uid)
    twin = services.twin(uid)
    await twin.call(ProfileEditor.refresh_values, force=True)
    return ValuesOut(values=list((await twin.call(TwinMemory.profile, ())).value_summary))


@operation(is_self("uid"))
async def rate_answer(services: Services, access: Access, uid: Uid, body: RatingIn) -> RatingOut:
    """Rate an answer's content and voice. Voice ratings adjust the style of later answers."""
    adapters, stream, transaction = services.adapters, twin_address(uid), new_transaction()
    await adapters.registry.get_person(uid)
    answer = await adapters.journal.find(stream, make_chat_key(body.session_id, body.message_id, "twin"))
    if answer is None or not isinstance(answer.event, MessageAnswered):
        raise RequestError("The twin gave no such answer.", 404, "Give the session_id and message_id of the chat.")
    ratings = body.model_dump(exclude={"session_id", "message_id"})
    rating = AnswerRating(evidence=(str(answer.id),), manner=measure_manner(answer.event.content), **ratings)
    new = NewEvent(
        stream=stream,
        key=f"rating:{transaction}",
        occurred_at=adapters.clock.now(),
        event=AnswerRated(rating=rating),
    )
    await adapters.journal.append([new], transaction)
    twin = services.twin(uid)
    return RatingOut(
        id=str(new.id),
        manner=estimate_manner(await twin.call(TwinMemory.voice), (await twin.call(TwinMemory.profile, ())).tuning),
    )


@operation(is_self("uid"))
async def run_selftest(services: Services, access: Access, uid: Uid, body: SelftestIn) -> list[GoldenFactResult]:
    """Test a twin's recall of the given facts, or of the latest confirmed or corrected entries.

    Only the recall rate is stored, for /metrics.
    """
    await services.adapters.registry.get_person(uid)
    twin = services.twin(uid)
    facts = (
        build_golden_set(await twin.call(TwinMemory.profile))[-MAX_SELFTEST_FACTS:]
        if body.facts is None
        else body.facts
    )
    results = [(await twin.call(Twin.examine, fact)).graded for fact in facts]
    if results:
        await MetricsStore(services.adapters.postgres).record_evaluation(
            "golden_recall", uid, fmean(result.recalled for result in results)
        )
    return results
