"""The check: nothing that the mediator wrote in sight of the notes reaches a person before it has passed this."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from negotiation.debate.mediator import Briefing, Move, Setback
from negotiation.debate.state import Debate
from negotiation.shared.panel import Panel
from negotiation.shared.turns import run_together
from parley.errors import LlmUnavailable, LlmUnusable
from parley.options import split_lines
from parley.rooms.budgets import find_broken_budget
from parley.rooms.debate import Source
from parley.rooms.proposals import PrivateQuestion, Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import Check, Draft, Response
from parley.text.words import normalise_text, split_words

_COPIED_WORDS = 6
"""So many words in a row, or a whole shorter statement, count as copied."""


@dataclass(frozen=True)
class Review:
    """What is left of the mediator's move after the check.

    Attributes:
        proposal: Without the struck lines of its explanation. None if there was none, or its decision was struck.
        questions: Those to people that are new, and that nobody struck.
        responses: By person ID.
        setback: Set if the mediator has to revise.
    """

    proposal: Proposal | None
    questions: Sequence[PrivateQuestion]
    responses: Mapping[str, Response]
    setback: Setback | None


def build_draft(proposal: Proposal | None, questions: Sequence[str] = (), *, may_strike: bool = False) -> Draft:
    """Return a proposal, if any, and private questions to other members, in the form that a twin judges."""
    if proposal is None:
        return Draft(words=tuple(questions), is_proposal=True, may_strike=may_strike)
    words = (*split_lines(proposal.explain()), *questions)
    options = (proposal.resolution,)
    return Draft(options=options, words=words, picks=proposal.picks, is_proposal=True, may_strike=may_strike)


async def ask_for_check(debate: Debate, twins: Panel, person: str, draft: Draft) -> Response:
    """Have a twin check a draft against the debate. If it fails, its last verdict on that very text stands."""
    draft = draft.replace(confided=[said.text for said in debate.list_confided(person)])
    before = debate.recall_check(person, draft.options[0]) if draft.options else None
    return await twins.judge(person, debate.config.question, draft, before or Check(person=person))


async def review_move(debate: Debate, twins: Panel, briefing: Briefing, move: Move) -> Review:
    """Have every twin, and then code, check a proposal and the questions to people.

    Raises:
        LlmError: The LLM is down, or a twin that has told the mediator something in confidence could not check.
    """
    question = briefing.question
    drafts = {}
    for person in twins.list_present(debate.config.veto_holders):
        others = [_word_question(asked) for asked in move.to_people if asked.person != person]
        drafts[person] = build_draft(move.proposal, others, may_strike=True)
    drafts = {person: draft for person, draft in drafts.items() if draft.options or draft.words}
    answers = await run_together(ask_for_check(debate, twins, person, draft) for person, draft in drafts.items())
    responses = dict(zip(drafts, answers, strict=True))

    struck: set[str] = set()
    resolution_lines = question.list_lines(move.proposal.resolution) if move.proposal else []
    for person, response in responses.items():
        _require_answer(response.check, has_confided=bool(briefing.notes.get(person) or briefing.confided.get(person)))
        lines = dict(enumerate([*resolution_lines, *drafts[person].words], 1))
        struck.update(lines[number] for number in response.struck if number in lines)

    shown = move.proposal.list_lines(question) if move.proposal else []
    struck.update(_find_copied(debate, briefing, shown))
    for asked in move.to_people:  # A person may be reminded of their own confidence.
        struck.update(_find_copied(debate, briefing, [_word_question(asked)], reader=asked.person))

    new = [asked for asked in move.to_people if asked.id not in {*debate.questions, *debate.replies}]
    questions = [asked for asked in new if _word_question(asked) not in struck]
    if move.proposal is None:
        return Review(None, questions, responses, None if questions else Setback(struck=sorted(struck)))

    is_struck = not struck.isdisjoint(resolution_lines)
    shares = {person: line for person, line in move.proposal.shares.items() if f"- {line}" not in struck}
    kept = move.proposal.replace(shares=shares, explanation=_remove_lines(move.proposal.explanation, struck))
    setback = find_setback(debate, move.proposal, responses.values())
    if is_struck or setback:
        setback = replace(setback or Setback(), lines=shown, struck=[line for line in shown if line in struck])
    return Review(None if is_struck else kept, questions, responses, setback)


def find_setback(debate: Debate, proposal: Proposal, responses: Collection[Response]) -> Setback | None:
    """Return what makes a proposal impossible, or None if nothing does.

    A limit that is in no note stays unknown to the mediator, and so does whose veto that was.
    """
    lines = dict(enumerate(debate.config.question.list_lines(proposal.resolution), 1))
    numbers: set[int] = set()
    broken = list(filter(None, [find_broken_budget(debate.config.question, proposal.resolution)]))
    for response in responses:
        vetoes = debate.correct(response.check, proposal.resolution.id).vetoes
        for veto in vetoes:
            numbers.update(lines.keys() & veto.lines or [1])
        cited = {veto.evidence_id for veto in vetoes}
        known = {source.id: source for source in (*debate.get_note(response.check.person), *response.entries)}
        broken += [source.text for source in known.values() if source.id in cited]

    if not (numbers or broken):
        return None
    return Setback(impossible=[lines[number] for number in sorted(numbers)], broken=broken)


def _require_answer(check: Check, *, has_confided: bool) -> None:
    """Raise LlmError if a twin could not check, unless the text cannot expose its person."""
    if check.llm_failure == "unavailable":
        raise LlmUnavailable("A twin got no answer from the LLM.")
    if check.llm_failure and has_confided:
        raise LlmUnusable("A twin could not check the mediator's text.")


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
    known += project.decisions.values()
    known += [message.text for message in debate.history.conversation.list_messages()]

    secrets: list[tuple[str, Source]] = []
    for person in question.participants:
        confided = [Source(id=said.id, text=said.text) for said in debate.list_confided(person)]
        for source in (*briefing.notes.get(person, ()), *confided):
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

    A reply such as "Yes" is no phrase: it would strike every line that has the word.
    """
    words = split_words(text)
    starts = range(max(1, len(words) - _COPIED_WORDS + 1))
    return [f" {' '.join(words[start : start + _COPIED_WORDS])} " for start in starts if len(words) > 1]
