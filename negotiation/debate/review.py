"""The check: nothing that the mediator wrote in sight of the notes reaches a person before it has passed this."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from negotiation.debate.exchange import list_told
from negotiation.debate.mediator import Briefing, Move, Setback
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
"""So many words in a row, or a whole shorter entry, count as copied."""
_SHORT_ANSWER_WORDS = 12
"""An answer to the mediator of at most so many words, such as a place or a day, is there to be used."""


class TwinsAbsent(Exception):
    """The twins of these `people` could not check a text that was written in sight of their secrets."""

    def __init__(self, people: Collection[str]) -> None:
        self.people = people


@dataclass(frozen=True)
class CheckedMove:
    """What is left of the mediator's move after the check.

    Attributes:
        proposal: Without the struck lines of its explanation. None if there was none, or its decision was struck.
        questions: Those to people that are new, and that nobody struck.
        responses: By person ID.
        setback: Set if the mediator has to revise.
    """

    proposal: Proposal | None
    questions: Sequence[PrivateQuestion]
    responses: Mapping[str, ResponseToDraft]
    setback: Setback | None


def build_draft(proposal: Proposal | None, questions: Sequence[str] = (), *, may_strike: bool = False) -> DraftToJudge:
    """Return a proposal, if any, and private questions to other members, in the form that a twin judges."""
    if proposal is None:
        return DraftToJudge(words=tuple(questions), is_proposal=True, may_strike=may_strike)
    words = (*split_lines(proposal.explain()), *questions)
    draft = DraftToJudge(options=(proposal.resolution,), words=words, picks=proposal.picks, diff=proposal.diff)
    return draft.replace(is_proposal=True, may_strike=may_strike)


async def ask_for_check(debate: Debate, twins: Panel, person: str, draft: DraftToJudge) -> ResponseToDraft:
    """Have a twin check a draft against the debate. If it fails, its last verdict on that very text stands."""
    heard = debate.list_heard(person) if draft.may_strike else ()
    draft = draft.replace(confided=list_told(debate, person), heard=heard)
    before = debate.recall_check(person, draft.options[0]) if draft.options else None
    unknown = TwinVerdicts(person=person, verdicts=[Verdict(option=option.id) for option in draft.options])
    # A line that the organiser asked to change still holds, with its bookings, unless the resolution ends it.
    # The proposal to keep the lines restates them, so they must not stand in its way.
    asked = debate.question
    is_keeping = any(option.keeps_plan for option in draft.options)
    question = asked if is_keeping else asked.with_ends(id for option in draft.options for id in option.ends)
    question = question.replace(cited=debate.list_cited(person))
    return await twins.judge(person, question, draft, before or unknown)


def require_llm(failures: Iterable[LlmFailure | None]) -> None:
    """Raise LlmUnavailable if a twin has failed because the LLM is down, or because the pass's budget is spent."""
    found = set(failures)
    if "unavailable" in found:
        raise LlmUnavailable("A twin got no answer from the LLM.")
    if "over_budget" in found:
        raise LlmOverBudget("The budget did not last for every twin.")


async def _ask_all(
    debate: Debate, twins: Panel, briefing: Briefing, drafts: Mapping[str, DraftToJudge]
) -> dict[str, ResponseToDraft]:
    """Have each twin check its draft. Raises LlmUnavailable, or TwinsAbsent."""

    async def ask(person: str) -> ResponseToDraft:
        response = await ask_for_check(debate, twins, person, drafts[person])
        if response.check.llm_failure == "failed":  # One more call costs less than a new text and all its checks.
            return await ask_for_check(debate, twins, person, drafts[person])
        return response

    responses = dict(zip(drafts, await run_together(map(ask, drafts)), strict=True))
    require_llm(response.check.llm_failure for response in responses.values())
    failed = [person for person, response in responses.items() if response.check.llm_failure]
    if exposed := list(filter(briefing.has_secret_of, failed)):
        raise TwinsAbsent(exposed)
    return responses


async def review_move(
    debate: Debate, twins: Panel, briefing: Briefing, move: Move, absent: Collection[str]
) -> CheckedMove:
    """Have every twin, and then code, check a proposal and the questions to people.

    Args:
        absent: The people of whose limits the mediator is to learn nothing.

    Raises:
        LlmUnavailable: The LLM is down, or the budget is spent.
        TwinsAbsent: A twin that has told the mediator something in confidence could not check.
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
        return CheckedMove(None, questions, responses, None if questions else Setback(struck=sorted(struck)))

    is_struck = not struck.isdisjoint(resolution_lines)
    kept = move.proposal.replace(
        explanation=_remove_lines(move.proposal.explanation, struck),
        concessions=_remove_lines(move.proposal.concessions, struck),
        dissent=_remove_lines(move.proposal.dissent, struck),
    )
    setback = find_setback(debate, move.proposal, responses.values(), absent)
    if is_struck or setback:
        shown = move.proposal.list_lines(question)
        setback = replace(setback or Setback(), lines=shown, struck=[line for line in shown if line in struck])
    return CheckedMove(None if is_struck else kept, questions, responses, setback)


def find_setback(
    debate: Debate, proposal: Proposal, responses: Collection[ResponseToDraft], absent: Collection[str]
) -> Setback | None:
    """Return what makes a proposal impossible, or None if nothing does.

    The mediator learns nothing of a limit that is in no note or belongs to somebody `absent`, nor whose veto that was.
    """
    lines = dict(enumerate(debate.config.question.list_lines(proposal.resolution), 1))
    numbers: set[int] = set()
    broken = list(filter(None, [find_broken_budget(debate.config.question, proposal.resolution)]))
    for response in responses:
        vetoes = debate.correct(response.check, proposal.resolution.id).vetoes
        for veto in vetoes:
            numbers.update(lines.keys() & veto.lines or [1])
        if response.check.person in absent:
            continue
        cited = {veto.evidence_id for veto in vetoes}
        known = {source.id: source for source in (*debate.get_note(response.check.person), *response.entries)}
        broken += [source.text for source in debate.drop_refused(known.values()) if source.id in cited]

    if not (numbers or broken):
        return None
    return Setback(impossible=[lines[number] for number in sorted(numbers)], broken=broken)


def _word_question(asked: PrivateQuestion) -> str:
    """Return all that a person would read of a question, as one line."""
    return " ".join(f"{asked.text} {asked.sentence}".split())


def _remove_lines(markdown: str, struck: Collection[str]) -> str:
    """Return a text without the struck lines, and without the headings that this leaves empty."""
    kept: list[str] = []
    has_content = False
    for line in reversed(markdown.splitlines()):
        is_heading = line.startswith("#")
        if line in struck or (is_heading and not has_content):
            continue
        kept.append(line)
        has_content = not is_heading and (has_content or bool(line.strip()))
    return "\n".join(reversed(kept)).strip()


def _find_copied(debate: Debate, briefing: Briefing, lines: Sequence[str], reader: str | None = None) -> list[str]:
    """Return the lines that copy words which are confidential, and which nothing public has.

    The words of a safety rule count only in a line that names its person. Those of the `reader` do not count.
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
        texts = [source.text for who, source in secrets if not source.is_safety_rule or _names(line, question, who)]
        phrases = [phrase for text in texts for phrase in _list_phrases(text) if phrase not in public]
        words = normalise_text(line)
        if any(phrase in words for phrase in phrases):
            copied.append(line)
    return copied


def _names(line: str, question: RoomQuestion, person: str) -> bool:
    """Return whether a word of the line begins with a part of a person's name, as "Ana's" and "Anas" do."""
    parts = tuple(split_words(question.get_name(person)))
    return any(word.startswith(parts) for word in split_words(line))


def _list_phrases(text: str) -> list[str]:
    """Return every run of `_COPIED_WORDS` words in a text, or all of a shorter text, with a space at each end.

    A single word is no phrase: it would strike every line that has it.
    """
    words = split_words(text)
    starts = range(max(1, len(words) - _COPIED_WORDS + 1))
    return [f" {' '.join(words[start : start + _COPIED_WORDS])} " for start in starts if len(words) > 1]
