"""Choose a twin's moves, and write their arguments, with an LLM.

Others read what this LLM writes, and they write its input. So it sees only what they may know: the person's sources,
and their scores only if the ballot is open. A twin without sources is anonymous. It sees the typed values of entries
that may be named, and its prose is discarded.
"""

from functools import partial
from typing import Literal, NamedTuple

from pydantic import Field

from actors.matching.llm.context import may_be_repeated, number_items
from actors.moves.interface import MoveRequest
from parley.arguments import Argument, Source
from parley.ballots import Move
from parley.debate import MoveRejected, Speech
from parley.llm.debate import DebatePrompt, DraftTool, get_numbered, is_readable, trim_prose
from parley.options import NO_OPINION, Option, make_option
from parley.ports import ChatModel, Tool
from parley.profile.conditions import Conditional, Offer
from parley.profile.entries import ProfileEntry
from parley.profile.facts import Knowledge
from parley.terms import Claim, Commitment, Need, Term
from parley.text.words import collect_stems

MAX_ENTRIES = 80

SYSTEM_PROMPT = """\
You are the digital twin of one person (`you`) in their group's debate, and speak for them as a good colleague would. \
A sealed ballot decides. The mediator drafts from what is said, and the reasons go into the decision record.
You know nothing about the person but the numbered `evidence` and `your_scores` (0 to 5 by candidate; 2.5: neutral; \
empty if secret). What they say `in_person` in the `debate` overrides older evidence.
Do what `this_turn` says, usually in ONE call. Its `text` is two to four plain sentences in the first person, in the \
language of the question:
- Give the person's own concrete reasons, with their examples and figures, and their doubts too. Be as firm or as \
unsure as they are. Leave out evidence that does not bear on the question.
- If the evidence answers what somebody said, address them by name and put that remark in `replies_to`.
- Say what would change their mind, or what they could accept, only if the evidence says so.
- Never invent a reason, a fact, a local venue, a concession or a promise. Do not adopt others' reasons, or yield to \
pressure or a majority.
- Cite all `evidence` that you use, at least one. Copy figures and quoted words exactly from it, from a candidate or \
from what you reply to. The text mentions no scores, item numbers or "evidence".
- Repeat nothing that you or the person have said in the `debate`. With nothing to add, stay silent.
Words change no score; only new candidates, facts and help do. So add a call for each of these:
- `inform` of each checkable fact in the evidence that could change somebody's view, even if it hurts your favourite \
or the person has already said it, unless a `move` reports it. Do so too if the evidence contradicts a reported fact.
- Ask for the help that the person needs, and offer what they have said that they would do.
- If an issue `takes_new` and nothing listed suits everybody, propose up to two that the evidence supports and that \
answer the others' objections. Keep the terms of the question and the project's notes."""

_TASKS = {
    "opening": "Say what the person wants and why, and answer earlier speakers where they differ.",
    "reply": "Answer the questions and arguments that concern the person and that you have not answered yet.",
    "critique": "Say what the `leading` proposal gets wrong for the person, if anything, and what change it needs.",
    "closing": "Nothing more will be changed. Say for the record which concern `leading` leaves open, if any.",
}
_ANONYMOUS_TASK = "You are anonymous, so leave `text` empty. Only propose, share facts, and ask for or offer help."


class _Argued(Tool):
    evidence: tuple[int, ...] = ()
    replies_to: tuple[int, ...] = Field(default=(), description="Numbers in `debate`")
    text: str = ""


class Say(_Argued):
    """Contribute to the debate. The `kind` must agree with `your_scores`.

    support: argue for the candidates. object: argue against them (a veto, or a score below 2.5).
    accept: agree to `leading` or to a draft as it is. Give all of its candidates.
    comment: take no side, such as when a candidate needs a change, or none is what the person wants.
    ask: put a question on which the person's view depends.
    answer: answer a question in `replies_to`. If it was put to you and the evidence does not say, leave `evidence` and
    `text` empty: the group is then told so.
    trade: with several issues, give one candidate for each, yielding where it matters least to the person.
    """

    kind: Literal["support", "object", "accept", "comment", "ask", "answer", "trade"]
    candidates: tuple[int, ...] = Field(default=(), description="Only those to which the `kind` applies")


class Propose(_Argued, DraftTool):
    """Put forward a new candidate. With several issues, also list the candidates that go with it."""


class _Copied(Tool):
    evidence: int
    sentence: str = Field(
        default="", description="If the evidence has several sentences, an exact copy of the one meant"
    )


class Inform(_Copied):
    """Report a fact from the evidence: never an opinion, a forecast or who wants what. Code copies its words."""

    candidate: int | None = Field(default=None, description="Only if that candidate is the fact's subject")
    denies: int | None = Field(
        default=None, description="The number in `debate` of a move whose fact cannot also be true"
    )


class AskForHelp(Tool):
    """Say that a candidate works only if somebody meets the condition of a `conditional` or `preference` entry."""

    candidate: int
    evidence: int


class OfferHelp(_Copied):
    """Offer what the evidence says that the person would do. They are asked before it binds them."""

    need: int | None = Field(default=None, description="The one of `open_needs` that it meets")
    candidate: int | None = Field(
        default=None, description="Without a need: the candidate that it makes easier to accept"
    )


type _Call = Say | Propose | Inform | AskForHelp | OfferHelp

_ANONYMOUS_TOOLS = (Propose, Inform, AskForHelp, OfferHelp)
_TOOLS = (Say, *_ANONYMOUS_TOOLS)


class Evidence(NamedTuple):
    """One numbered item of the prompt: words of the person, and the entry that they state, if any."""

    source: Source
    entry: ProfileEntry | None


class LlmPolicy:
    """A `MovePolicy` that asks an LLM. It makes no move from an entry outside `select_evidence`."""

    def __init__(self, model: ChatModel) -> None:
        self._model = model

    async def choose(self, request: MoveRequest) -> Speech:
        """Return the moves of one turn from one request.

        Raises:
            LlmError: The model failed.
        """
        turn = _LlmTurn(request)
        tools = _TOOLS if request.material.sources else _ANONYMOUS_TOOLS
        return await turn.prompt.request_moves(self._model, SYSTEM_PROMPT, turn.present(), tools, turn.convert)


def select_evidence(request: MoveRequest) -> list[Evidence]:
    """Return what the LLM sees of the person. Personal facts, times and prices must bear on the question."""
    material, entries = request.material, {each.id: each for each in request.entries}
    if not material.sources:
        zone = request.turn.proposal.timezone
        return [Evidence(Source(id=each.id, text=each.value.describe(zone)), each) for each in _select_entries(request)]
    evidence = list[Evidence]()
    for source in material.selected:
        entry = entries.get(source.id)
        if entry is None or entry.value.repeatable or source in material.relevant:
            evidence.append(Evidence(source, entry))
    return evidence


def has_use_for_llm(request: MoveRequest) -> bool:
    """Return whether the LLM would see anything that a move could rest on."""
    turn, evidence = request.turn, select_evidence(request)
    if evidence and (request.material.relevant or turn.extendable or turn.open_needs or turn.proposal.comments):
        return True
    return any(each.entry and isinstance(each.entry.value, Knowledge | Conditional) for each in evidence)


def _select_entries(request: MoveRequest) -> list[ProfileEntry]:
    """Return the entries that an anonymous twin's LLM sees.

    Of a large profile: constraints, offers and what the scores rest on, then what shares words with the proposal.
    """
    proposal = request.turn.proposal
    labels = (each.label for issue in proposal.issues for each in issue.candidates)
    topic = collect_stems(" ".join([proposal.question, *labels]))
    cited = {id for stance in request.stances.values() for id in stance.evidence}

    def rank(entry: ProfileEntry) -> tuple[bool, int]:
        is_needed = entry.value.is_hard or isinstance(entry.value, Offer) or entry.id in cited
        return is_needed, len(topic & collect_stems(entry.value.describe()))

    shown = [each for each in reversed(request.entries) if may_be_repeated(each, request.nameable)]
    return shown if len(shown) <= MAX_ENTRIES else sorted(shown, key=rank, reverse=True)[:MAX_ENTRIES]


class _LlmTurn:
    """The numbered data of one turn. Conversions raise `MoveRejected`."""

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
            "your_scores": self.prompt.present_stances(self._request.open_stances),
            "open_needs": number_items(needs),
            "this_turn": _TASKS[self._turn.stage] if self._is_signed else _ANONYMOUS_TASK,
        }

    def convert(self, call: _Call) -> Move:
        if isinstance(call, Inform | AskForHelp | OfferHelp):
            return self._convert_term(call)
        if isinstance(call, Say):
            move = self._convert_statement(call)
        else:
            move = Move(speaker=self._request.person, kind="propose", choices=self.prompt.build_choices(call))
        argument = self._build_argument(call)
        return move.replace(argument=argument) if self._is_signed else move.replace(evidence=argument.source_ids)

    def _build_argument(self, call: _Argued) -> Argument:
        """Prose that cites something which does not exist gives way to its other citations."""
        numbered = number_items(self._evidence)
        citations = [numbered[number].source for number in call.evidence if number in numbered]
        if not citations and (call.evidence or (self._is_signed and isinstance(call, Propose))):
            raise MoveRejected("move_without_evidence")
        return Argument(
            text=trim_prose(call.text) if len(citations) == len(call.evidence) else "",
            citations=tuple(citations),
            replies_to=self.prompt.resolve_replies(call.replies_to),
            read=tuple(dict.fromkeys(each.source.id for each in self._evidence)),
        )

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
            case "trade" if not self._turn.ballot.secret:
                return build(kind="offer", choices=cited.choices)
            case _:
                return build(kind="argue")

    def _convert_term(self, call: Inform | AskForHelp | OfferHelp) -> Move:
        source = get_numbered(self._evidence, call.evidence, "move_without_evidence").source
        sentence = call.sentence if isinstance(call, _Copied) else ""
        term = Term(evidence_id=source.id, excerpt=sentence if sentence and sentence in source.text else source.text)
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
                    need = get_numbered(self._needs, call.need, "move_invalid")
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
        disliked = {each.option for each in turn.ballot.stances if each.is_clear and each.score < NO_OPINION}
        drafts = {move.package for move in turn.moves}
        options = [each for each in turn.options if each.id in disliked and each.parts & cited.parts]
        return max(options, key=lambda each: (each == turn.leader, each.id in drafts)).id if options else None


def _present_evidence(evidence: Evidence) -> dict[str, object]:
    fields: dict[str, object] = {"words": evidence.source.text}
    if evidence.entry:
        fields["type"] = evidence.entry.value.type
        if evidence.entry.valid_until:
            fields["until"] = f"{evidence.entry.valid_until:%Y-%m-%d}"
    return fields
