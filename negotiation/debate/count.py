"""Count a debate: who is for the proposal, whether it is adopted, and what people are asked about it."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from typing import Literal

from negotiation.debate.phases import Phase
from negotiation.debate.state import Debate
from negotiation.room_state.deadline import is_closing
from negotiation.room_state.ending import count_expected
from negotiation.room_state.limits import NO, ask_if_possible, list_pending
from parley.errors import LlmFailure
from parley.identity import is_sample
from parley.rooms.budgets import find_broken_budget
from parley.rooms.outcomes import Outcome, PendingCheck, Question, Turnout
from parley.rooms.proposals import PrivateQuestion, Proposal
from parley.rooms.public_debate import DebateResponse
from parley.rooms.results import Result
from parley.rooms.submissions import Agreed, Left, LeftToTwin, Objected, PlanSubmitted

TELL_THEM = "Tell them"
DECLINE = "I would rather not say"

type Stance = Literal["for", "against", "neutral", "unknown"]


def find_response(debate: Debate, person: str) -> DebateResponse:
    """Return a person's answer to the proposal as it stands. One to an earlier version is none."""
    match debate.answers.get(person):
        case Agreed(proposal=id) if id == debate.resolution_id:
            return "agreed"
        case Objected(proposal=id) if id == debate.resolution_id:
            return "objected"
        case LeftToTwin():
            return "delegated"
        case None if _is_settled(debate, person):
            return "settled"
        case _:
            return "none"


def _is_settled(debate: Debate, person: str) -> bool:
    """Return whether a person's twin agrees for them. It does not once they have a part in the room themselves."""
    check = debate.get_check(person)
    if not (debate.proposal and check and check.settles) or any(list_pending(check, check.verdicts)):
        return False
    return not has_part(debate, person)


def has_part(debate: Debate, person: str) -> bool:
    """Return whether a person has opened the room, has written in it, or has a private question open there."""
    has_written = any(words.is_own and words.person == person for words in debate.history.conversation.contributions)
    is_asked = any(asked.person == person for asked in debate.list_open_questions())
    return person == debate.config.opened_by or has_written or is_asked


def has_objected(debate: Debate, person: str) -> bool:
    """Return whether a person's objection counts. It does for every version, until they lift it."""
    return isinstance(debate.answers.get(person), Objected)


def list_answered(debate: Debate) -> list[str]:
    """Return who has answered this version in person."""
    seated = debate.config.question.participants
    return [person for person in seated if find_response(debate, person) in ("agreed", "objected")]


def list_settled(debate: Debate) -> list[str]:
    """Return whose twins agree to this version for them."""
    return [person for person in debate.config.question.participants if find_response(debate, person) == "settled"]


def count_agreed(debate: Debate) -> int:
    """Return how many agree in person to the proposal or, whatever has happened since, agreed to the decision."""
    history = debate.history
    closing = history.current.result if history.status == "closed" else None
    if closing is None or closing.winner is None:
        return sum(find_response(debate, person) == "agreed" for person in debate.config.question.participants)

    agreed = 0
    for person in history.get_config(history.current).question.participants:
        given = history.get_submissions(history.current).list_input(person)
        answers = [answer for answer in given if isinstance(answer, Agreed | Objected | LeftToTwin | Left)]
        agreed += answers[-1:] == [Agreed(person=person, proposal=closing.winner.id)]
    return agreed


def find_stance(debate: Debate, person: str) -> Stance:
    """Return how a participant counts: by their own answer, or else by their twin's rating."""
    if find_response(debate, person) in ("agreed", "settled"):
        return "for"
    if has_objected(debate, person):
        return "against"

    verdict = debate.get_verdict(person)
    if verdict.rating is None:
        return "unknown"
    if verdict.is_against:
        return "against"
    return "for" if verdict.is_for else "neutral"


def list_own_vetoers(debate: Debate) -> list[str]:
    """Return who has said themselves that this or an earlier version is not possible, and has not lifted that."""
    vetoers = []
    for person in debate.config.veto_holders:
        answer = debate.answers.get(person)
        if isinstance(answer, Objected) and answer.is_veto:
            vetoers.append(person)
    return vetoers


def is_impossible(debate: Debate) -> bool:
    """Return whether a twin or a person vetoes the very text that was checked, or it exceeds a project's budget."""
    if debate.checked and find_broken_budget(debate.config.question, debate.checked.resolution):
        return True
    if any(find_response(debate, person) == "objected" for person in list_own_vetoers(debate)):
        return True
    return any(verdict.vetoes for verdict in debate.verdicts.values())


def is_vetoed(debate: Debate) -> bool:
    """Return whether the checked proposal is impossible, or somebody has yet to lift their veto of an earlier one."""
    return is_impossible(debate) or bool(list_own_vetoers(debate))


def may_ask_people(debate: Debate) -> bool:
    """Return whether the running pass is to put a planner's request for approval to the people.

    Only the first check of its latest text can, since a planner that was told to stop has moved on.
    """
    config = debate.config
    if not (config.asks_approval and config.is_under_review and debate.proposal):
        return False

    texts = [stored for stored in debate.history.submissions if isinstance(stored.event.submission, PlanSubmitted)]
    if texts[-1].version < debate.progress.read_version or debate.is_revised_since(debate.proposal):
        return False
    return not (is_vetoed(debate) or any(verdict.is_against for verdict in debate.verdicts.values()))


def _is_outdated(debate: Debate, proposal: Proposal) -> bool:
    """Return whether the resolution is not what the organiser closed on or the planner last wrote, or is too late."""
    resolution = proposal.resolution
    if debate.closed_on not in (None, resolution.id) or debate.is_revised_since(proposal):
        return True

    history = debate.history
    assert history.last is not None
    return resolution.has_begun(history.last.occurred_at, debate.config.question.zone)


def is_agreed(debate: Debate, members: Collection[str]) -> bool:
    """Return whether all have agreed or left it to a twin that is not against the proposal, and somebody is for it.

    A twin that settles it agrees for its person. Only `members`, who have access to the room, are awaited.
    """
    if debate.proposal is None or is_vetoed(debate):
        return False

    awaited = _list_awaited(debate, members)
    expected = count_expected(debate.history, members)
    if expected is None and debate.config.question.admits_guests:  # Nobody knows how many the link will bring.
        return False
    if len(awaited) < (expected or 0) or any(find_response(debate, person) == "none" for person in awaited):
        return False
    stances = [find_stance(debate, person) for person in awaited]
    return "for" in stances and "against" not in stances


def count_turnout(debate: Debate, members: Collection[str]) -> Turnout | None:
    """Return how many have answered in person, or None if the room does not wait for people."""
    if not debate.config.wait_for_people:
        return None
    answered = len(list_answered(debate))
    expected = max(count_expected(debate.history, members) or 0, len(_list_awaited(debate, members)), answered)
    return Turnout(answered=answered, expected=expected)


def _list_awaited(debate: Debate, members: Collection[str]) -> list[str]:
    """Return the participants with access. Nobody waits for the invented people of a sample."""
    present = [person for person in debate.config.question.participants if person in members]
    return [person for person in present if not is_sample(person) or person in debate.answers]


def count_debate(debate: Debate, members: Collection[str]) -> Result:
    """Return what the room would decide if it closed now. Until `adopt` adds it, the result lacks the text."""
    stances = [find_stance(debate, person) for person in debate.config.question.participants]
    lead = stances.count("for") - stances.count("against")

    outcome: Outcome = "decided"
    if debate.checked is None:
        outcome = "no_options" if debate.phase is Phase.BLOCKED else "incomplete"
    elif debate.proposal is None or is_vetoed(debate):
        outcome = "all_vetoed"
    elif _is_outdated(debate, debate.proposal):
        outcome = "outdated"
    elif lead <= 0:
        outcome = "none_acceptable" if "against" in stances else "no_opinion"

    pending = tuple(_list_pending(debate)) if debate.proposal else ()
    asked = [*map(_present_question, debate.list_open_questions()), *_ask_about_limits(debate)]
    responses = [find_response(debate, person) for person in _list_awaited(debate, members)]
    return Result(
        outcome=outcome,
        turnout=count_turnout(debate, members),
        lacks_answer=debate.config.wait_for_people and debate.proposal is not None and "none" in responses,
        provisional=outcome == "decided" and bool(pending),
        is_best_guess=outcome == "decided" and lead <= stances.count("unknown"),
        pending=pending,
        questions=tuple(_keep_first_of_each(asked)),
        llm_failure=_find_llm_failure(debate),
        is_reading=debate.phase is Phase.READING,
        awaits_text=debate.phase is Phase.READING and not is_closing(debate.history),
    )


def adopt(debate: Debate, result: Result) -> Result:
    """Return the result with which a room closes: if it is decided, with the resolution and whom it books."""
    result = result.replace(turnout=None)  # Beside the agreements, it would tell how many have objected.
    if debate.proposal is None or result.outcome != "decided":
        return result

    resolution = debate.proposal.resolution
    if not debate.config.wait_for_people and (resolution.ends or debate.config.has_planner):
        return result.replace(outcome="incomplete", provisional=False, is_best_guess=False)
    return result.replace(adopted=(resolution,), absent=_list_absent(debate), ends=resolution.ends)


def _list_absent(debate: Debate) -> dict[int, list[str]]:
    """Return by the number of a meeting who is optional, and busy then."""
    absent: defaultdict[int, list[str]] = defaultdict(list)
    for person, verdict in debate.verdicts.items():
        for number in verdict.misses:
            absent[number].append(person)
    return absent


def _list_pending(debate: Debate) -> Iterator[PendingCheck]:
    """Yield each reason for which the proposal may not be possible for somebody."""
    for check in debate.list_checks():
        yield from list_pending(check, [debate.get_verdict(check.person)])


def _find_llm_failure(debate: Debate) -> LlmFailure | None:
    """Return why the last pass or a check lacks an answer of the LLM. An outage comes first, as it is waited out.

    A spent budget is waited out only while there is no proposal to decide on.
    """
    if debate.phase is Phase.OUTAGE or any(check.llm_failure == "unavailable" for check in debate.list_checks()):
        return "unavailable"
    if debate.phase is Phase.OVER_BUDGET and debate.proposal is None:
        return "over_budget"
    return "failed" if debate.phase is Phase.FAILED else None


def _keep_first_of_each(questions: Iterable[Question]) -> list[Question]:
    """Return each person's first question. Their others wait until they have answered it."""
    first: dict[str, Question] = {}
    for question in questions:
        first.setdefault(question.person, question)
    return list(first.values())


def _present_question(asked: PrivateQuestion) -> Question:
    """Return a question of the mediator for its person's inbox. It may be open, so its answer is in words."""
    answers = (TELL_THEM, NO, DECLINE) if asked.sentence else (DECLINE,)
    return Question(
        id=asked.id, person=asked.person, kind="private", text=asked.text, sentence=asked.sentence, answers=answers
    )


def _ask_about_limits(debate: Debate) -> Iterator[Question]:
    """Yield a question for each participant whose twin vetoes the proposal or doubts it, unless they have answered."""
    proposal = debate.checked
    if proposal is None or debate.config.is_under_review:
        return

    answered = debate.history.get_submissions().answered_questions
    question = debate.config.question
    for person in question.participants:
        verdict = debate.get_verdict(person)
        # Of a proposal that is blocked, nobody else may learn anything.
        if not (verdict.vetoes or (verdict.doubts and debate.proposal)):
            continue

        asked = ask_if_possible(question, proposal.resolution, person, verdict)
        if debate.proposal is None:
            whole = "\n".join(question.list_lines(proposal.resolution))
            text = f"The mediator would propose this, but it seems to break a limit of yours:\n{whole}\nIs it possible?"
            asked = asked.replace(text=text)
        if asked.id not in answered:
            yield asked
