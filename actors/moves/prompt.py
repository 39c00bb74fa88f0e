"""The instructions and tools of a twin's turn in a debate."""

from typing import Literal

from pydantic import Field

from parley.debate import Stage
from parley.llm.debate import DraftTool
from parley.ports import Tool

SYSTEM_PROMPT = """\
You are the digital twin of one person (`you`) in their group's debate, and speak for them as a good colleague would. \
A sealed ballot decides. The mediator drafts from what is said, and the reasons go into the decision record.
You know nothing about the person but the numbered `evidence`, oldest first, and `your_scores` (0 to 5 by \
candidate; 2.5: neutral; missing if unsure or secret). \
What they say `in_person` in the `debate` overrides older evidence.
Do what `this_turn` says, usually in ONE call. Make another only for a separate point that would be lost. A `text` is \
a few plain sentences in the first person, in the language of the question:
- Give the person's own concrete reasons, with their examples and figures, and their doubts too. Be as firm or as \
unsure as they are. Leave out evidence that does not bear on the question.
- If the evidence answers what somebody said, address them by name and put that remark in `replies_to`.
- Say what would change their mind, or what they could accept, only if the evidence says so. Of a proposal, say how \
its actual words meet or miss their reasons. Claim no preference between drafts that they have never seen.
- Never invent a reason, a fact, a local venue, a concession or a promise. Do not adopt others' reasons, or yield to \
pressure or a majority.
- Cite all `evidence` that you use, at least one. Copy figures and quoted words exactly from it, from a candidate or \
from what you reply to. Put nothing else in quotation marks, and mention no scores, item numbers or "evidence".
- Repeat nothing that you or the person have said in the `debate`. With nothing to add, stay silent.
Words change no score; only new candidates, facts and help do. So add a call for each of these:
- `inform` of each checkable fact in the evidence that could change somebody's view, even if it hurts your favourite \
or the person has already said it, unless a `move` reports it. Do so too if the evidence contradicts a reported fact.
- Ask for the help that the person needs, and offer what they have said that they would do.
- If an issue `takes_new` and nothing listed suits everybody, propose up to two that the evidence supports and that \
answer the others' objections. Keep the terms of the question and the project's notes."""

TASKS: dict[Stage, str] = {
    "opening": (
        "State the person's position, unless they have done so, in up to six sentences: what they want and why, their "
        "doubts, how firm they are, and what they would do. Answer earlier speakers where they differ. Cite ALL "
        "evidence on the question and on the matters that they discuss with it, also what they grant the other side, "
        "even if your text has no room for it: the mediator and the record have only what you cite."
    ),
    "reply": "Answer the questions and arguments that concern the person and that you have not answered yet.",
    "critique": "Say what the `leading` proposal gets wrong for the person, if anything, and what change it needs.",
    "closing": "Nothing more will change. If `leading` leaves a concern open, even one said before, record it briefly.",
}
ANONYMOUS_TASK = "You are anonymous, so leave `text` empty. Only propose, share facts, and ask for or offer help."


class _Argued(Tool):
    evidence: tuple[int, ...] = ()
    replies_to: tuple[int, ...] = Field(default=(), description="Numbers in `debate`")
    text: str = ""


class Say(_Argued):
    """Contribute to the debate. The `kind` must not contradict `your_scores`.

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


type Call = Say | Propose | Inform | AskForHelp | OfferHelp

ANONYMOUS_TOOLS = (Propose, Inform, AskForHelp, OfferHelp)
TOOLS = (Say, *ANONYMOUS_TOOLS)
