"""One run of every language job, and a right answer to each of its prompts."""

import json
from collections.abc import Awaitable, Callable
from typing import Any

from actors.briefing import inquiries
from actors.drafting.interface import DraftMaterial
from actors.drafting.writer import DRAFT
from actors.moves.job import DEBATE
from actors.review.llm import JUDGE_RELEVANCE, SCREEN, QuotedEntry
from negotiation.advice.editor import EDIT_PLAN, advise_planner
from negotiation.mediation.interface import MediationRequest
from negotiation.mediation.job import MEDIATE, WRITE_SLATE

from actors.brief import COMPARE_VIEWS, ComparisonRequest
from actors.chat.interface import AnswerRequest, CommandTarget
from actors.chat.job import ANSWER, SELECT_TARGETS
from actors.matching.job import MATCH, SUGGEST, build_matcher
from actors.profile.summaries import SUMMARISE, TurnSentence
from actors.values.llm import WRITE_VALUES, OwnWords, ValuesMaterial
from evals.local_endpoint import find_schema_name
from ingestion.extraction.job import EXTRACT
from negotiation.context.reader import READ_CONTEXT
from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.job import PARSE
from negotiation.parsing.verification import restore_candidate
from negotiation.plans.reading import READ_PLAN
from negotiation.record import llm as record
from parley.commands import Command
from parley.context import ContextSource
from parley.llm.job import Job
from parley.matching import MatchRequest
from parley.messages import Source
from parley.ports import ChatModel
from parley.questions.plan import Plan
from parley.records import Evidence
from tests.fakes.right_answers import find_right_answer
from tests.unit.actors.world import PROJECT
from tests.unit.negotiation.test_plans import submit
from tests.unit.privacy.group import Group

type JobRun = Callable[[ChatModel], Awaitable[object]]

TESTED_JOBS = (EXTRACT, MATCH, PARSE, DEBATE, SCREEN, ANSWER)
"""Their ability tests run them."""

_SAID = "I love sushi, because it is fresh."
_RULE = "The hall does not allow raw fish."
_COMPROMISE = {"new": [{"issue": 1, "label": "Noodles"}], "why": "They are fresh and warm."}
_POINT = {"cites": [1], "text": "Freshness matters."}
_ANSWERS = {
    "ComparedViews": {"points": [{"subject": "Sushi", "sides": [{"cites": [1, 2, 3], "view": "Sushi is fresh."}]}]},
    "ContextDraft": {
        "context": [
            {"source": 1, "type": "requirement", "quote": _RULE, "issues": [1], "violated": ["Sushi"], "met": ["Pizza"]}
        ]
    },
    "DraftedPosition": {"based_on": [1], "want": "I would like sushi."},
    "EntityResponse": {"texts": [{"number": 0, "names": [{"text": "Lisbon", "type": "GPE"}]}]},
    "Ideas": {"ideas": [{"label": "Noodles"}]},
    "InquiryReply": {"cites": [1], "answer": "Ana loves sushi."},
    "PlanDraft": {"items": [{"label": "Hiking", "sentences": [1], "categories": ["other"]}]},
    "PlanEdits": {"omissions": [{"text": "Add a fresh meal.", "sources": [1]}]},
    "RecordPoints": {"reasons": [], "alternatives": [], "dissent": [], "open_points": [_POINT]},
    "SelectedTargets": {"ids": [1], "certain": True},
    "ToolReply": {"calls": [{"name": "draft_compromise", "arguments": _COMPROMISE}]},
    "UnrelatedItems": {"unrelated": [1]},
    "WrittenSummary": {"summary": "Ana loves sushi.", "citations": [1]},
    "WrittenValues": {"values": [{"text": "I care about freshness.", "cites": [1]}]},
}


def write_right_answer(messages: list[dict[str, str]]) -> str:
    schema = find_schema_name({"messages": messages})
    prompt = " ".join(each["content"] for each in messages if each["role"] == "user")
    return find_right_answer(schema, prompt) or json.dumps(_ANSWERS[str(schema)])


async def prepare_runs() -> dict[Job[..., Any], JobRun]:
    """Return a run of each job that has no ability test. Each makes one request."""
    group = await Group.create(ana=_SAID, ben=f"{_SAID} I hate pizza, because it is greasy.")
    for person in group.twins:
        await group.allow_everything(person)
    now, profile = group.world.clock.now(), await group.twins["ana"].profile()
    briefs = [await twin.brief(PROJECT, "Dinner") for twin in group.twins.values()]
    room = await group.view(await group.decide("Sushi", "Pizza"), "ana")
    proposal = room.history.get_config().proposal
    plan = await group.get_history((await submit(group, "Sushi, pizza")).room_id)
    plan_verdict = await group.run(plan.get_config())

    chat = AnswerRequest("Forget sushi.", "ana", profile, now, command_text="Forget sushi.")
    forget = Command(action="forget", quote="Forget sushi.", topic="sushi")
    match = MatchRequest(profile=profile, question="Sushi for dinner?", options=(), asked_at=now, for_owner=True)
    mediation = MediationRequest(proposal=proposal, options=(), positions={}, extendable=("dinner",))
    remark = OwnWords(Evidence(id="1", source="chat", quote=_SAID, whose="own"))
    arguments: dict[Job[..., Any], tuple[object, ...]] = {
        COMPARE_VIEWS: (ComparisonRequest("Dinner", "", briefs),),
        inquiries._ANSWER: ("Ana", "Who likes sushi?", {Source(id="1", text=_SAID): 1.0}),
        SELECT_TARGETS: (chat, forget, [CommandTarget("1", _SAID, frozenset())]),
        DRAFT: (DraftMaterial(match, {}),),
        SUMMARISE: ([TurnSentence(id="1", at=now, text=_SAID)], "Ana"),
        JUDGE_RELEVANCE: ([QuotedEntry(entry="Likes sushi", words=_SAID)], "Parking"),
        WRITE_VALUES: (ValuesMaterial([remark], (), ()),),
        READ_CONTEXT: (proposal, [ContextSource(source="1", quote=_RULE)]),
        MEDIATE: (mediation,),
        WRITE_SLATE: (mediation.replace(slate={"dinner": 2}),),
        READ_PLAN: (ParseRequest(question="We go hiking.", asked_at=now), Plan(), restore_candidate),
    }
    return {
        **{job: _bind(job, each) for job, each in arguments.items()},
        SUGGEST: lambda model: build_matcher(model).suggest(match, "dinner", 2),
        EDIT_PLAN: lambda model: advise_planner(model, plan, plan_verdict),
        record._WRITE_MINUTES: room.write_record,
    }


def _bind(job: Job[..., Any], arguments: tuple[object, ...]) -> JobRun:
    return lambda model: job.run(model, *arguments)
