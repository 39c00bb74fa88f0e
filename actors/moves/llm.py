"""Choose a twin's moves, and write their arguments, with an LLM.

Others read what this LLM writes, and they write its input. So it sees only what they may know: the person's sources,
and their scores only if the ballot is open. A twin without sources is anonymous. It sees the typed values of entries
that may be named, and its prose is discarded.
"""

from functools import partial
from typing import NamedTuple

from actors.matching.llm.context import may_be_repeated, number_items
from actors.moves.interface import MoveRequest
from actors.moves.prompt import (
    ANONYMOUS_TASK,
    ANONYMOUS_TOOLS,
    SYSTEM_PROMPT,
    TASKS,
    TOOLS,
    AskForHelp,
    Call,
    Inform,
    OfferHelp,
    Propose,
    Say,
)
from actors.moves.sources import find_echoed, select_sources
from parley.ballots import Move
from parley.debate import MoveRejected, Speech
from parley.llm.answers import get_numbered
from parley.llm.debate import DebatePrompt, DraftTool, is_readable, trim_prose
from parley.llm.quotes import copy_quote
from parley.messages import Argument, Source
from parley.options import NO_OPINION, Option, make_option
from parley.ports import ChatModel
from parley.profile.conditions import Conditional, Offer
from parley.profile.entries import ProfileEntry
from parley.profile.facts import Knowledge
from parley.terms import Claim, Commitment, Need, Term


class CitableWords(NamedTuple):
    """One numbered item of the prompt: words of the person, and the entry that they state, if any."""

    source: Source
    entry: ProfileEntry | None


async def choose_moves(model: ChatModel, request: MoveRequest) -> Speech:
    """Return the moves of one turn from one request. None rests on an entry outside `select_evidence`.

    Raises:
        LlmError: The model failed.
    """
    turn = _LlmTurn(request)
    tools = TOOLS if request.material.sources else ANONYMOUS_TOOLS
    return await turn.prompt.request_moves(model, SYSTEM_PROMPT, turn.present(), tools, turn.convert)


def select_evidence(request: MoveRequest) -> list[CitableWords]:
    """Return what the LLM sees of the person. Personal facts, times and prices must bear on the question."""
    material, entries = request.material, {each.id: each for each in request.entries}
    if not material.sources:
        proposal = request.turn.proposal
        shown = [each for each in request.entries if may_be_repeated(each, request.nameable)]
        values = [Source(id=each.id, text=each.value.describe(proposal.timezone)) for each in shown]
        essential = {each.id for each in shown if each.value.is_hard or isinstance(each.value, Offer)}
        return [CitableWords(each, entries[each.id]) for each in select_sources(values, proposal, essential)]
    evidence, selected = list[CitableWords](), set(material.selected)
    for source in material.sources:  # each sentence is context for the next
        if source not in selected:
            continue
        entry = entries.get(source.id)
        if entry is None or entry.value.repeatable or source in material.relevant:
            evidence.append(CitableWords(source, entry))
    return evidence


def has_use_for_llm(request: MoveRequest) -> bool:
    """Return whether the LLM would see anything that a move could rest on."""
    turn, evidence = request.turn, select_evidence(request)
    if request.material.sources and turn.ballot.secret:  # no open ballot tells which of them matter
        return bool(evidence)
    if evidence and (request.material.relevant or turn.extendable or turn.open_needs or turn.proposal.comments):
        return True
    return any(each.entry and isinstance(each.entry.value, Knowledge | Conditional) for each in evidence)


class _LlmTurn:
    """The numbered data of one turn. Conversions raise as `DebatePrompt.request_moves` expects."""

    def __init__(self, request: MoveRequest) -> None:
        self.prompt, self._request, self._turn = DebatePrompt(request.turn), request, request.turn
        self._evidence, self._is_signed = select_evidence(request), bool(request.material.sources)
        shown = [move.need for move in request.turn.moves if is_readable(move) or not self._is_signed]
        needs = (each for each in request.turn.open_needs if each.person != request.person and each in shown)
        self._needs = [each for each in needs if each.target in self.prompt.numbers]

    def present(self) -> dict[str, object]:
        needs = [{"candidate": self.prompt.numbers[each.target], "if": each.condition} for each in self._needs]
        return {
            "you": self._turn.proposal.get_name(self._request.person) if self._is_signed else "Somebody",
            "evidence": number_items(list(map(_present_evidence, self._evidence))),
            "your_scores": self.prompt.present_ratings(self._request.open_ratings),
            "open_needs": number_items(needs),
            "this_turn": TASKS[self._turn.stage] if self._is_signed else ANONYMOUS_TASK,
        }

    def convert(self, call: Call) -> Move:
        if isinstance(call, Inform | AskForHelp | OfferHelp):
            return self._convert_term(call)
        if isinstance(call, Say):
            move = self._convert_statement(call)
        elif self._is_signed and not (call.new and self._turn.extendable):  # its reasons are still worth hearing
            move = self._convert_statement(Say(kind="comment", candidates=call.listed))
        else:
            move = Move(speaker=self._request.person, kind="propose", choices=self.prompt.build_choices(call))
        argument = self._build_argument(call)
        if self._is_signed:
            return move.replace(argument=argument, echoed=self._find_echoed(move, argument))
        return move.replace(evidence=argument.source_ids or argument.read, echoed=self._find_echoed(move, Argument()))

    def _find_echoed(self, move: Move, argument: Argument) -> tuple[Source, ...]:
        written = [argument.text]
        for choice in move.choices:
            written += (each.words for each in choice.candidates)
        return find_echoed(self._list_read(), written, [self._turn.proposal.question, *argument.quotes])

    def _build_argument(self, call: Say | Propose) -> Argument:
        citations = [get_numbered(self._evidence, number, "evidence").source for number in call.evidence]
        if not citations and self._is_signed and isinstance(call, Propose):
            raise MoveRejected("move_without_evidence")
        return Argument(
            text=trim_prose(call.text),
            citations=tuple(citations),
            replies_to=self.prompt.resolve_replies(call.replies_to),
            read=tuple(dict.fromkeys(each.id for each in self._list_read())),
        )

    def _list_read(self) -> list[Source]:
        """A sentence that states several entries is taken back with any of them."""
        shown = [each.source for each in self._evidence]
        texts = {each.text for each in shown}
        shown += (each for each in self._request.material.sources if each.text in texts)
        return list(dict.fromkeys(shown))

    def _convert_statement(self, call: Say) -> Move:
        cited = make_option(self.prompt.build_choices(DraftTool(listed=call.candidates)) if call.candidates else ())
        build = partial(Move, speaker=self._request.person, candidates=tuple(sorted(id for _, id in cited.parts)))
        match call.kind:
            case "ask" | "answer":
                return build(kind=call.kind)
            case "support" if cited.choices:
                return build(kind="argue", side="for")
            case "object" if cited.choices:
                return build(kind="object", option=self._find_objectionable(cited))
            case "accept" if cited.choices:
                return build(kind="accept", option=cited.id)
            case "trade" if len(cited.choices) > 1 and not self._turn.ballot.secret:
                return build(kind="offer", choices=cited.choices)
            case _:
                return build(kind="argue")

    def _convert_term(self, call: Inform | AskForHelp | OfferHelp) -> Move:
        source = get_numbered(self._evidence, call.evidence, "evidence").source
        sentence = call.sentence if isinstance(call, Inform | OfferHelp) else ""
        term = Term(evidence_id=source.id, excerpt=copy_quote(sentence, source.text) if sentence else source.text)
        if call.candidate:
            issue, candidate = self.prompt.get_candidate(call.candidate)
            term = term.replace(issue=issue.name, candidate=candidate.id)
        denied = self.prompt.resolve_replies([call.denies]) if isinstance(call, Inform) and call.denies else ()
        argument = Argument(citations=(source,), replies_to=denied) if self._is_signed else None
        build = partial(Move, speaker=self._request.person, argument=argument)
        match call:
            case Inform():
                return build(kind="inform", claim=Claim(**dict(term), denies=self._find_claim(denied)))
            case AskForHelp():
                return build(kind="ask", need=Need(**dict(term)))
            case OfferHelp():
                promise = Commitment(**dict(term))
                if call.need:
                    need = get_numbered(self._needs, call.need, "open need")
                    promise = promise.replace(issue=need.issue, candidate=need.candidate, need=need.key)
                return build(kind="offer", commitment=promise)

    def _find_claim(self, remarks: tuple[str, ...]) -> str:
        """Return the key of the claim that one of these remarks makes, or that was copied from it, or else ""."""
        cited = {id for move in self._turn.moves if move.id in remarks and not move.claim for id in move.evidence}
        for move in self._turn.moves:
            if move.claim and (move.id in remarks or move.claim.evidence_id in cited.union(remarks)):
                return move.claim.key
        return ""

    def _find_objectionable(self, cited: Option) -> str | None:
        """Return the ID of a disliked option with a cited candidate, if any: at best the leader, or else a draft."""
        turn = self._turn
        disliked = {each.option for each in turn.ballot.ratings if each.is_clear and each.score < NO_OPINION}
        drafts = {move.package for move in turn.moves}
        options = [each for each in turn.options if each.id in disliked and each.parts & cited.parts]
        return max(options, key=lambda each: (each == turn.leader, each.id in drafts)).id if options else None


def _present_evidence(evidence: CitableWords) -> dict[str, object]:
    fields: dict[str, object] = {"words": evidence.source.text}
    if evidence.entry:
        fields["type"] = evidence.entry.value.type
        if evidence.entry.valid_until:
            fields["until"] = f"{evidence.entry.valid_until:%Y-%m-%d}"
    return fields
