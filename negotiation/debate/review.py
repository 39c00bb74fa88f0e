"""The check of the mediator's text, for leaks and for broken limits, before any person sees it.

The mediator reads confidential notes, so what it writes could give a secret away. Each twin therefore gives its verdict
on the text, and *strikes* (rejects) the lines that misstate or expose its person. Code also strikes lines that copy
confidential wording. A struck line of the explanation is simply removed. If a line of the decision itself is struck, or
the decision is vetoed, the mediator gets a `Rejection` that says what to revise.

Start at `review_move`, which `Pass._check` in `negotiation/debate/passes.py` calls. The twin's side is
`Representative.judge` in `actors/representing/representative.py`, and then `actors/representing/judging/judge.py`.
"""

import math
from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import replace
from dataclasses import dataclass

from negotiation.debate.exchange import list_told
from negotiation.debate.mediator import Briefing, Move, Rejection
from negotiation.debate.state import Debate
from negotiation.twins.panel import Panel
from negotiation.twins.turns import run_together
from parley.errors import LlmFailure, LlmOverBudget, LlmUnavailable
from parley.options import split_lines
from parley.rooms.budgets import find_broken_budget
from parley.rooms.debate import Source
from parley.rooms.proposals import PrivateQuestion, Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, ResponseToDraft, TwinVerdicts, Verdict
from parley.text.words import normalise_text, split_words

_COPIED_WORDS = 6
"""A line copies a confidential text if it has this many of its words in a row, or all of a shorter profile entry."""
_SHORT_ANSWER_WORDS = 12
"""The mediator may repeat an answer to its own question, such as a place or a day, of up to this many words."""


class TwinsAbsent(Exception):
    """Raised if the twins of these `people` did not answer when asked to check the mediator's proposal for leaks.

    The mediator had read these people's confidential information. So its proposal and private questions must be
    discarded, and written again without that information.
    """

    def __init__(self, people: Collection[str]) -> None:
        self.people = people


@dataclass(frozen=True)
class CheckedMove:
    """The mediator's proposal and private questions, after twins and code have checked them for leaks and vetoes.

    Attributes:
        proposal: The proposal, without any lines of its explanation that were struck (rejected as a leak or as untrue).
            None if the mediator proposed nothing, or if a line of the decision itself was struck.
        questions: The private questions to people that were neither struck nor asked before.
        responses: Each twin's response, with its verdicts, by person ID.
        rejection: Why the mediator has to revise its output, such as a veto. None if the output was accepted.
    """

    proposal: Proposal | None
    questions: Sequence[PrivateQuestion]
    responses: Mapping[str, ResponseToDraft]
    rejection: Rejection | None


def build_draft(proposal: Proposal | None, questions: Sequence[str] = (), *, may_strike: bool = False) -> DraftToJudge:
    """Package a proposal, if there is one, and the mediator's private questions as a request for a twin to judge.

    Args:
        questions: What the mediator wants to ask people other than this twin's own person.
        may_strike: Let the twin reject lines that misstate or expose its person. Set this only while no person has seen
            the proposal.
    """
    if proposal is None:
        return DraftToJudge(words=tuple(questions), is_proposal=True, may_strike=may_strike)
    words = (*split_lines(proposal.explain()), *questions)
    draft = DraftToJudge(options=(proposal.resolution,), words=words, picks=proposal.picks, diff=proposal.diff)
    return replace(draft, is_proposal=True, may_strike=may_strike)


async def ask_for_verdicts(debate: Debate, twins: Panel, person: str, draft: DraftToJudge) -> ResponseToDraft:
    """Ask one person's twin to judge `draft`, a proposal or private questions, and return its response unstored.

    The twin also gets what its person has told the mediator in private. If `draft.may_strike`, it gets its own
    confidential note to the mediator too, so that it can recognise a leak.

    If the call to the twin ends in an error, the response has `llm_failure` set. It then repeats the twin's earlier
    verdict on the same decision, if there is one, so that no veto is lost.
    """
    heard = debate.list_heard(person) if draft.may_strike else ()
    draft = replace(draft, confided=list_told(debate, person), heard=heard)
    before = debate.recall_verdicts(person, draft.options[0]) if draft.options else None
    unknown = TwinVerdicts(person=person, verdicts=[Verdict(option=option.id) for option in draft.options])
    # Earlier decisions still occupy the person's time, except the lines of the plan that this proposal would end.
    # Keeping a decision restates the disputed lines, so those are freed, or it would clash with its own bookings.
    asked = debate.question
    is_keeping = any(option.keeps_plan for option in draft.options)
    question = asked if is_keeping else asked.with_ends(id for option in draft.options for id in option.ends)
    question = replace(question, cited=debate.list_cited(person))
    return await twins.judge(person, question, draft, before or unknown)


def require_llm(failures: Iterable[LlmFailure | None]) -> None:
    """Raise if any of the twins' `failures` is an LLM outage or a spent budget, which stops the whole debate.

    Other failures concern only one twin, and are ignored here.

    Raises:
        LlmUnavailable: A twin got no answer because the LLM is down.
        LlmOverBudget: The LLM budget ran out before every twin had answered.
    """
    found = set(failures)
    if "unavailable" in found:
        raise LlmUnavailable("A twin got no answer from the LLM.")
    if "over_budget" in found:
        raise LlmOverBudget("The budget did not last for every twin.")


async def _ask_all(
    debate: Debate, twins: Panel, briefing: Briefing, drafts: Mapping[str, DraftToJudge]
) -> dict[str, ResponseToDraft]:
    """Have each twin judge its draft of the mediator's output, in parallel. Drafts and responses are by person ID.

    Raises:
        LlmUnavailable: The LLM is down, or the LLM budget is spent.
        TwinsAbsent: A twin's call ended in an error twice, so it could not check for leaks, although the mediator's
            input (`briefing`) had confidential information of its person.
    """

    async def ask(person: str) -> ResponseToDraft:
        """Ask one person's twin to judge its draft. Retry once after any error but an LLM outage or a spent budget."""
        response = await ask_for_verdicts(debate, twins, person, drafts[person])
        if response.twin_verdicts.llm_failure == "failed":  # A retry is cheaper than a new text that all must check.
            return await ask_for_verdicts(debate, twins, person, drafts[person])
        return response

    responses = dict(zip(drafts, await run_together(map(ask, drafts)), strict=True))
    require_llm(response.twin_verdicts.llm_failure for response in responses.values())
    failed = [person for person, response in responses.items() if response.twin_verdicts.llm_failure]
    if exposed := list(filter(briefing.has_secret_of, failed)):
        raise TwinsAbsent(exposed)
    return responses


async def review_move(
    debate: Debate, twins: Panel, briefing: Briefing, move: Move, absent: Collection[str]
) -> CheckedMove:
    """Check the mediator's proposal and private questions for leaks and vetoes, and return what may be shown.

    Each twin judges the proposal, and strikes (rejects) lines that misstate or expose its person. Code then strikes
    lines that copy confidential wording. Struck questions and struck lines of the explanation are dropped.

    The result has a `rejection`, which tells the mediator what to revise, in three cases: a line of the decision itself
    is struck, a veto or a budget rules the decision out, or there is neither a proposal nor a question left.

    Args:
        briefing: The input from which the mediator wrote.
        move: The mediator's output.
        absent: The IDs of the people whose twins did not answer an earlier check. The rejection names none of their
            limits.

    Raises:
        LlmUnavailable: The LLM is down, or the LLM budget is spent.
        TwinsAbsent: A twin did not answer, although the mediator had read confidential information of its person.
    """
    question = briefing.question
    drafts = {}
    for person in twins.list_present(debate.config.veto_holders):
        others = [_word_question(asked) for asked in move.to_people if asked.person != person]
        if move.proposal or others:
            drafts[person] = build_draft(move.proposal, others, may_strike=True)
    responses = await _ask_all(debate, twins, briefing, drafts)

    struck: set[str] = set()
    resolution_lines = question.list_lines(move.proposal.resolution) if move.proposal else []
    for person, response in responses.items():
        lines = dict(enumerate([*resolution_lines, *drafts[person].words], 1))
        struck.update(lines[number] for number in response.struck if number in lines)

    if move.proposal:
        prose = split_lines(f"{move.proposal.resolution.text}\n{move.proposal.explain()}")
        struck.update(_find_copied(debate, briefing, prose))
        for text in _find_copied(debate, briefing, move.proposal.resolution.facts.list_texts()):
            struck.update(line for line in resolution_lines if line.startswith(text))
    for asked in move.to_people:  # A person may be reminded of their own confidence.
        struck.update(_find_copied(debate, briefing, [_word_question(asked)], reader=asked.person))

    new = [asked for asked in move.to_people if asked.id not in {*debate.questions, *debate.replies}]
    questions = [asked for asked in new if _word_question(asked) not in struck]
    if move.proposal is None:
        return CheckedMove(None, questions, responses, None if questions else Rejection(struck=sorted(struck)))

    is_struck = not struck.isdisjoint(resolution_lines)
    kept = replace(
        move.proposal,
        explanation=_remove_lines(move.proposal.explanation, struck),
        concessions=_remove_lines(move.proposal.concessions, struck),
        dissent=_remove_lines(move.proposal.dissent, struck),
    )
    rejection = find_rejection(debate, move.proposal, responses.values(), absent)
    if is_struck or rejection:
        shown = move.proposal.list_lines(question)
        rejection = replace(rejection or Rejection(), lines=shown, struck=[line for line in shown if line in struck])
    return CheckedMove(None if is_struck else kept, questions, responses, rejection)


def find_rejection(
    debate: Debate, proposal: Proposal, responses: Collection[ResponseToDraft], absent: Collection[str]
) -> Rejection | None:
    """Return feedback for the mediator on why a proposal is impossible, or None if no veto or budget rules it out.

    The feedback lists the proposal's vetoed lines, and any budget that it exceeds. The limit behind a veto is named
    only if the twin has passed that limit to the mediator. Otherwise the mediator learns neither why a line is
    impossible, nor for whom.

    Args:
        responses: The twins' judgements of the proposal.
        absent: The IDs of the people whose limits must not be named in any case.
    """
    lines = dict(enumerate(debate.config.question.list_lines(proposal.resolution), 1))
    numbers: set[int] = set()
    broken = list(filter(None, [find_broken_budget(debate.config.question, proposal.resolution)]))
    for response in responses:
        vetoes = debate.correct(response.twin_verdicts, proposal.resolution.id).vetoes
        for veto in vetoes:
            numbers.update(lines.keys() & veto.lines or [1])
        if response.twin_verdicts.person in absent:
            continue
        cited = {veto.evidence_id for veto in vetoes}
        known = {source.id: source for source in (*debate.get_note(response.twin_verdicts.person), *response.entries)}
        broken += [source.text for source in debate.drop_refused(known.values()) if source.id in cited]

    if not (numbers or broken):
        return None
    return Rejection(impossible=[lines[number] for number in sorted(numbers)], broken=broken)


def _word_question(asked: PrivateQuestion) -> str:
    """Return the text of the mediator's private question to a person as one line.

    If the question asks for permission to tell the group a sentence, that sentence is appended.
    """
    return " ".join(f"{asked.text} {asked.sentence}".split())


def _remove_lines(markdown: str, struck: Collection[str]) -> str:
    """Return Markdown without the lines in `struck`, and without any heading whose section is then empty."""
    kept: list[str] = []
    next_level = 0.0  # of the following line: 1 for "#", 2 for "##", infinite for text, and 0 at the end
    for line in reversed(markdown.splitlines()):
        level = len(line) - len(line.lstrip("#"))
        is_empty_section = level > 0 and next_level <= level
        if line in struck or is_empty_section:
            continue
        kept.append(line)
        if line.strip():
            next_level = level or math.inf
    return "\n".join(reversed(kept)).strip()


def _find_copied(debate: Debate, briefing: Briefing, lines: Sequence[str], reader: str | None = None) -> list[str]:
    """Return those of the mediator's `lines` that copy wording from a confidential note or a private message.

    A line is a copy if it shares six consecutive words with such a text, or contains the whole of a profile entry of
    two to five words. These do not count:

    - Words that are public anyway, such as those of the room's question, the debate or an earlier proposal.
    - An answer of up to twelve words to the mediator's own question, and anything under six words that a person typed.
    - A hard limit on food or access, unless the line names its person. With "No peanuts" in Ana's note, "No peanuts in
      any dish" passes, but "No peanuts, for Ana" does not.
    - The note and messages of `reader`. Pass this person ID if the lines will be shown to that person alone.
    """
    question = briefing.question
    project = briefing.project
    known = [question.text, *question.list_labels(), *project.notes, *project.conversation]
    known += [*(decision.describe() for decision in project.decisions), *project.done_tasks, *project.concessions]
    known += [message.text for message in debate.history.conversation.list_messages()]
    known += [line for version in debate.versions for line in version.list_lines(question)]

    secrets: list[tuple[str, Source]] = []
    for person in question.participants:
        written = debate.list_own_note(person)
        sources = [source for source in briefing.notes.get(person, ()) if source not in written]
        for said in debate.list_confided(person):
            if debate.find_asked(said) and len(split_words(said.text)) <= _SHORT_ANSWER_WORDS:
                known.append(said.text)
            else:
                written.append(Source(id=said.id, text=said.text))
        sources += [source for source in written if len(split_words(source.text)) >= _COPIED_WORDS]
        for source in sources:
            if source.is_open:
                known.append(source.text)
            elif person != reader:
                secrets.append((person, source))

    public = normalise_text(" ".join(known))
    copied = []
    for line in lines:
        texts = [
            source.text for who, source in secrets if not source.is_safety_rule or _mentions_person(line, question, who)
        ]
        phrases = [phrase for text in texts for phrase in _list_phrases(text) if phrase not in public]
        words = normalise_text(line)
        if any(phrase in words for phrase in phrases):
            copied.append(line)
    return copied


def _mentions_person(line: str, question: RoomQuestion, person: str) -> bool:
    """Return whether a word in `line` starts with a part of the person's name, as "Ana's" does for Ana Silva.

    `person` is an ID, and `question` supplies the name.
    """
    parts = tuple(split_words(question.get_name(person)))
    return any(word.startswith(parts) for word in split_words(line))


def _list_phrases(text: str) -> list[str]:
    """Return every run of six consecutive words in a text, or the whole text if it has two to five words.

    Each phrase is normalised, and has a space at both ends so that `in` matches whole words only. A text of one word
    gives no phrase, since too many harmless lines would contain it.
    """
    words = split_words(text)
    starts = range(max(1, len(words) - _COPIED_WORDS + 1))
    return [f" {' '.join(words[start : start + _COPIED_WORDS])} " for start in starts if len(words) > 1]
