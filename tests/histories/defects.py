"""Defects to plant, to show that the machines find them. Each gives a patch."""

from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import replace
from functools import partial
from typing import Any
from unittest.mock import AsyncMock, patch

from negotiation.debate import count
from negotiation.debate.rounds import DebateRound
from negotiation.poll.answers import Answers
from negotiation.poll.rounds import PollRound
from negotiation.poll.state import Poll
from negotiation.shared.conversation import Conversation
from negotiation.shared.panel import Panel
from parley.options import Facts, Option, make_option
from parley.rooms.verdicts import Check

_find_stance = count.find_stance
_add = Conversation._add
_add_message = Conversation._add_message
_judge = Panel.judge
_apply = Answers.apply


async def _judge_without_memory(panel: Panel, person: str, question: Any, draft: Any, before: Any = None) -> Any:
    return await _judge(panel, person, question, draft, Check(person=person))


def _let_marks_lift_all(answers: Answers, verdict: Any, own_veto: Any) -> Any:
    return _apply(answers, verdict.replace(vetoes=()) if answers.favours(verdict.option) else verdict, own_veto)


def _identify_by_words(text: str, facts: Facts) -> Option:
    return make_option(text).replace(facts=facts)


def _forget_earlier_objections(debate: Any, person: str) -> str:
    has_earlier = person in debate.answers and count.find_response(debate, person) == "none"
    return "for" if has_earlier else _find_stance(debate, person)


def _add_as_posted(conversation: Conversation, to: Any, message: Any, version: int, **_: bool) -> None:
    _add_message(conversation, to, message, version)


def _add_as_underived(conversation: Conversation, to: Any, contribution: Any) -> None:
    _add(conversation, to, replace(contribution, is_derived=False))


DEFECTS: dict[str, Callable[[], AbstractContextManager[Any]]] = {
    # Polls
    "absence-lifts-veto": partial(patch.object, Panel, "judge", _judge_without_memory),
    "poll-trusts-old-checks": partial(patch.object, PollRound, "_is_outdated", AsyncMock(return_value=False)),
    "mark-lifts-later-limits": partial(patch.object, Answers, "apply", _let_marks_lift_all),
    "no-to-a-time-is-a-taste": partial(patch.object, Poll, "_find_own_veto", lambda *_: None),
    # Debates
    "agreement-ignores-facts": partial(patch, "parley.rooms.proposals.make_option", _identify_by_words),
    "closing-trusts-old-checks": partial(patch.object, DebateRound, "_is_outdated", AsyncMock(return_value=False)),
    "objection-lapses": partial(patch.object, count, "find_stance", _forget_earlier_objections),
    "passes-are-unlimited": partial(patch, "negotiation.debate.schedule.MAX_PASSES", 99),
    "guess-is-posted": partial(patch.object, Conversation, "_add_message", _add_as_posted),
    "struck-lines-stay": partial(patch, "negotiation.debate.review._remove_lines", lambda text, _: text),
    "copies-pass": partial(patch, "negotiation.debate.review._find_copied", lambda *_, **__: []),
    "vetoed-text-is-posted": partial(patch, "negotiation.debate.review.find_setback", lambda *_: None),
    "withdrawal-spares-the-mediator": partial(patch.object, Conversation, "_add", _add_as_underived),
    "retry-counts-twice": partial(patch, "negotiation.rooms.find_original", lambda *_: None),
}
