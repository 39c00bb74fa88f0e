"""Count a debate: who is for its proposal, whether the proposal is adopted, and what people are still asked.

A person's own answer (agree or object) counts if they gave one, and otherwise their twin's rating does. A twin's veto
counts in either case. The proposal wins if nobody vetoes it, and more are for it than against it. Each revision of the
proposal is a new *version*: an agreement holds for one version only, but an objection holds until its person lifts it.

These are pure functions of a `Debate` (`negotiation/debate/state.py`). Start at `count_debate` and `adopt`, which
`negotiation/debate/rounds.py` calls. `negotiation/closing.py` then stores the result.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from copy import replace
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
from parley.rooms.submissions import Agreed, Left, LeftToTwin, Objected, ProposalSubmitted

TELL_THEM = "Tell them"
DECLINE = "I would rather not say"

type Stance = Literal["for", "against", "neutral", "unknown"]


def find_response(debate: Debate, person: str) -> DebateResponse:
    """Return how a person has responded to the current version of the proposal.

    Returns:
        "agreed" or "objected" if they answered this version in person, "delegated" if they left the decision to their
        twin, "settled" if their twin agreed on their behalf, as they have allowed it to in this project, and otherwise
        "none". An answer to an earlier version gives "none".
    """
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
    """Return whether a person's twin has agreed to the current proposal on their behalf, with their prior permission.

    The twin's agreement does not count if the twin has a doubt about a hard limit, has yet to process some of the
    person's messages or files, or had an LLM failure. Nor does it count if the person takes part in the room
    themselves, for example by writing in it.
    """
    twin_verdicts = debate.get_twin_verdicts(person)
    if not (debate.proposal and twin_verdicts and twin_verdicts.settles) or any(
        list_pending(twin_verdicts, twin_verdicts.verdicts)
    ):
        return False
    return not has_part(debate, person)


def has_part(debate: Debate, person: str) -> bool:
    """Return whether a person is personally involved in the room, so that their twin may not agree for them.

    A person is involved if they opened the room, have written in it, or have yet to answer a private question of the
    mediator.
    """
    has_written = any(words.is_own and words.person == person for words in debate.history.conversation.contributions)
    is_asked = any(asked.person == person for asked in debate.list_open_questions())
    return person == debate.config.opened_by or has_written or is_asked


def has_objected(debate: Debate, person: str) -> bool:
    """Return whether a person has an objection in force, to the current proposal or to any earlier version.

    An objection lasts until they agree, or leave the decision to their twin.
    """
    return isinstance(debate.answers.get(person), Objected)


def list_answered(debate: Debate) -> list[str]:
    """Return the IDs of the participants who personally agreed or objected to the proposal's current version."""
    seated = debate.config.question.participants
    return [person for person in seated if find_response(debate, person) in ("agreed", "objected")]


def list_settled(debate: Debate) -> list[str]:
    """Return the IDs of the participants whose twins agree to the current proposal on their behalf."""
    return [person for person in debate.config.question.participants if find_response(debate, person) == "settled"]


def count_agreed(debate: Debate) -> int:
    """Return how many participants have personally agreed to the current proposal.

    Once the room has adopted the proposal, this is the number at its closing, even if somebody has left since.
    """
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
    """Return whether a participant counts as for or against the proposal, as neutral, or as unknown.

    They are "for" if they, or their twin on their behalf, agreed to the current version. They are "against" if they
    objected to any version, and have not lifted the objection. Otherwise their twin's rating from 0 to 5 decides: 3 or
    more is "for", below 2 is "against", between them is "neutral", and no rating is "unknown".
    """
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
    """Return the IDs of the people who have personally objected with "not possible for me", and still do.

    Such a veto carries over to later versions of the proposal. The twins' vetoes are not included.
    """
    vetoers = []
    for person in debate.config.veto_holders:
        answer = debate.answers.get(person)
        if isinstance(answer, Objected) and answer.is_veto:
            vetoers.append(person)
    return vetoers


def is_impossible(debate: Debate) -> bool:
    """Return whether the latest proposal is ruled out by a twin's veto, a person's veto, or a budget that it exceeds.

    A person's veto counts here only if it was cast on this version of the proposal. `is_vetoed` also counts their
    vetoes of earlier versions.
    """
    if debate.checked and find_broken_budget(debate.config.question, debate.checked.resolution):
        return True
    if any(find_response(debate, person) == "objected" for person in list_own_vetoers(debate)):
        return True
    return any(verdict.vetoes for verdict in debate.verdicts.values())


def is_vetoed(debate: Debate) -> bool:
    """Return whether a veto or a budget keeps the latest proposal from being adopted.

    Unlike `is_impossible`, this includes a person's veto of an earlier version that they have not lifted. Such a veto
    lets a revision be posted, but not adopted.
    """
    return is_impossible(debate) or bool(list_own_vetoers(debate))


def may_ask_people(debate: Debate) -> bool:
    """Return whether people should now be asked to approve a proposal that a planner (an outside program) has sent.

    Twins judge such a proposal first. The result is True if the planner asked for approval, people have not been asked
    yet, no twin is against the proposal, and nothing vetoes it.

    Only the twins' first judgement of the planner's latest proposal counts. If they rejected it then, the planner has
    moved on, so a later change of mind gives False.
    """
    config = debate.config
    if not (config.asks_approval and config.is_under_review and debate.proposal):
        return False

    texts = [stored for stored in debate.history.submissions if isinstance(stored.event.submission, ProposalSubmitted)]
    if texts[-1].version < debate.progress.read_version or debate.is_revised_since(debate.proposal):
        return False
    return not (is_vetoed(debate) or any(verdict.is_against for verdict in debate.verdicts.values()))


def _is_outdated(debate: Debate, proposal: Proposal) -> bool:
    """Return whether a proposal can no longer be adopted because it is out of date.

    It is out of date if the organiser was looking at another version when they closed the room, if the planner (an
    outside program) that wrote it has sent a newer version, or if one of its meetings has already begun.
    """
    resolution = proposal.resolution
    if debate.closed_on not in (None, resolution.id) or debate.is_revised_since(proposal):
        return True

    history = debate.history
    assert history.last is not None
    return resolution.has_begun(history.last.occurred_at, debate.config.question.zone)


def is_agreed(debate: Debate, members: Collection[str]) -> bool:
    """Return whether everybody has accepted the proposal, so that the room can close before its deadline.

    Each participant must have agreed, in person or through their twin, or have left the decision to a twin that is not
    against the proposal. At least one participant must be in favour, and there must be no veto.

    If the room expects a certain number of participants, that many must have joined. If it admits guests and expects no
    certain number, the result is False, since more guests may come.

    Args:
        members: The IDs of the people who still have access to the room. Nobody else is waited for.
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
    """Return how many people have personally answered the current proposal, and how many are expected to.

    The result is None if the room is set to decide by twins alone, without waiting for people. `members` are the IDs of
    the people who still have access to the room.
    """
    if not debate.config.wait_for_people:
        return None
    answered = len(list_answered(debate))
    expected = max(count_expected(debate.history, members) or 0, len(_list_awaited(debate, members)), answered)
    return Turnout(answered=answered, expected=expected)


def _list_awaited(debate: Debate, members: Collection[str]) -> list[str]:
    """Return the IDs of the participants whose answers the room waits for.

    These are the participants among `members`, the people who still have access to the room. The fictional people of a
    demo project cannot answer, so each is listed only if an answer is already stored in their name.
    """
    present = [person for person in debate.config.question.participants if person in members]
    return [person for person in present if not is_sample(person) or person in debate.answers]


def count_debate(debate: Debate, members: Collection[str]) -> Result:
    """Return the result that the debate would have if the room closed now.

    The outcome is "decided" if there is a current proposal that nobody vetoes, with more participants for it than
    against. Such a result is marked `provisional` if a twin may have missed a hard limit, and `is_best_guess` if the
    participants whose stance is unknown could overturn it.

    The result also has the next question, if any, that each person is asked. It does not include the winning proposal,
    which `adopt` adds when the room closes.

    Args:
        members: The IDs of the people who still have access to the room.
    """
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
        questions=tuple(_keep_one_per_person(asked)),
        llm_failure=_find_llm_failure(debate),
        is_reading=debate.phase is Phase.READING,
        awaits_text=debate.phase is Phase.READING and not is_closing(debate.history),
    )


def adopt(debate: Debate, result: Result) -> Result:
    """Turn a result of `count_debate` into the final result with which the room closes.

    If the proposal has won, this adds its decision, the IDs of the earlier decisions that it cancels, and who is
    excused from its meetings.

    Some rooms decide by twins alone, without waiting for people. Twins alone may neither cancel earlier decisions nor
    adopt the proposal of a planner (an outside program), so in those cases the outcome becomes "incomplete".
    """
    result = replace(result, turnout=None)  # Turnout minus the published agreements would reveal the objections.
    if debate.proposal is None or result.outcome != "decided":
        return result

    resolution = debate.proposal.resolution
    if not debate.config.wait_for_people and (resolution.ends or debate.config.has_planner):
        return replace(result, outcome="incomplete", provisional=False, is_best_guess=False)
    return replace(result, adopted=(resolution,), absent=_list_absent(debate), ends=resolution.ends)


def _list_absent(debate: Debate) -> dict[int, list[str]]:
    """Return, for each of the proposal's meetings, the IDs of the people who cannot attend and are not required to.

    The keys are the meetings' numbers, from 1. A meeting that nobody misses has no key.
    """
    absent: defaultdict[int, list[str]] = defaultdict(list)
    for person, verdict in debate.verdicts.items():
        for number in verdict.misses:
            absent[number].append(person)
    return absent


def _list_pending(debate: Debate) -> Iterator[PendingCheck]:
    """Yield each reason why the proposal may yet prove impossible for somebody, which makes the result provisional.

    There are three kinds: a twin is unsure whether a hard limit is broken, has yet to process some of its person's
    messages or files, or could not judge because of an error.
    """
    for twin_verdicts in debate.list_twin_verdicts():
        yield from list_pending(twin_verdicts, [debate.get_verdict(twin_verdicts.person)])


def _find_llm_failure(debate: Debate) -> LlmFailure | None:
    """Return the kind of LLM failure to report with the debate's result, or None if there is none to report.

    Returns:
        The first of these that applies. "unavailable" if the LLM was down for the mediator or for any twin.
        "over_budget" if the LLM budget ran out and there is no proposal that people could decide on. "failed" if the
        mediator's last attempt to propose failed for another reason.
    """
    if debate.phase is Phase.OUTAGE or any(
        twin_verdicts.llm_failure == "unavailable" for twin_verdicts in debate.list_twin_verdicts()
    ):
        return "unavailable"
    if debate.phase is Phase.OVER_BUDGET and debate.proposal is None:
        return "over_budget"
    return "failed" if debate.phase is Phase.FAILED else None


def _keep_one_per_person(questions: Iterable[Question]) -> list[Question]:
    """Keep only the first question for each person, so that nobody is asked several things at once in a room."""
    first: dict[str, Question] = {}
    for question in questions:
        first.setdefault(question.person, question)
    return list(first.values())


def _present_question(asked: PrivateQuestion) -> Question:
    """Convert the mediator's private question to the form that the person's inbox shows.

    The person can answer in free text, or decline. If the mediator asks for permission to tell the group something
    (`asked.sentence`), the person also gets the buttons "Tell them" and "No".
    """
    answers = (TELL_THEM, NO, DECLINE) if asked.sentence else (DECLINE,)
    return Question(
        id=asked.id, person=asked.person, kind="private", text=asked.text, sentence=asked.sentence, answers=answers
    )


def _ask_about_limits(debate: Debate) -> Iterator[Question]:
    """Yield the question "Is this possible for you?" for each participant whose twin vetoes or doubts the proposal.

    If a veto has kept the proposal from being posted, only the people whose twins veto it are asked, and their question
    quotes it. A question that was already answered is skipped. Nobody is asked about the proposal of a planner (an
    outside program) while only twins are reviewing it.
    """
    proposal = debate.checked
    if proposal is None or debate.config.is_under_review:
        return

    answered = debate.history.get_submissions().answered_questions
    question = debate.config.question
    for person in question.participants:
        verdict = debate.get_verdict(person)
        # A question quotes the proposal. While that is blocked (not posted), a mere doubt is no reason to reveal it.
        if not (verdict.vetoes or (verdict.doubts and debate.proposal)):
            continue

        asked = ask_if_possible(question, proposal.resolution, person, verdict)
        if debate.proposal is None:
            whole = "\n".join(question.list_lines(proposal.resolution))
            text = f"The mediator would propose this, but it seems to break a limit of yours:\n{whole}\nIs it possible?"
            asked = replace(asked, text=text)
        if asked.id not in answered:
            yield asked
