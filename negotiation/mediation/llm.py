"""Write proposals with an LLM, and revise the leading one against its critics.

This is the single negotiating text (Fisher and Ury, Getting to Yes, 1981). The LLM sees only what every participant
may see: the debate, the open ballots, what leads and what is ruled out. A secret poll shows it no count at all.
"""

from functools import partial

from pydantic import Field

from negotiation.mediation.interface import MediationRequest
from parley.ballots import Move
from parley.debate import MEDIATOR, Speech
from parley.llm.debate import DebatePrompt, DraftTool, trim_prose
from parley.llm.ideas import WORDING_RULES
from parley.messages import Argument
from parley.ports import ChatModel

MAX_DRAFTS = 3

SYSTEM_PROMPT = f"""\
You mediate a group decision and have no vote. Write the decision that these people would reach after a good meeting. \
Each draft is one call. Everybody rates it in a sealed ballot, and the winner is adopted word for word.
- `own_words` is what each person really said. In the `debate` their twins argue from it, and may sound firmer than \
they are. Work out what each needs, who would go along with what, which facts answer which objections, and where the \
group is already converging.
- Answer every part of the question, and nothing else: side issues and dissent go into the record. Where wishes cannot \
be reconciled, take the side with the better arguments: a clear decision with honest dissent beats a muddle. Put off \
only what depends on an unknown fact, and say what holds until then. Keep to the `project_notes`.
- EVERY draft has each person's wishes and conditions that fit with the main decision. Meet an objection with \
something specific that does not blur the rule: a narrower scope, a safeguard, an order of steps, or another way to \
the same end. Use their own ideas, terms and figures before yours.
- Make it ready to carry out, as an expert in the subject would: check that its sums, dates and rules work together. \
People may have needs that they do not tell, so prefer what asks least of anybody's health, money and private time. \
Add no gate, deadline or fallback that the group has no need for. A trial has an end and a measure of success.
- `ballots` has scores from 0 to 5 (2.5: neutral) with reasons. A missing score is unknown or secret: it is neither \
consent nor an objection. What is `ruled_out` is impossible for somebody, so avoid its like. If nobody has spoken, \
search: try a better variant of what leads, and something unlike all that is listed.
- If the `task` is "draft", make two or three drafts: your best judgement, then others that you could defend as well, \
which settle the most contested point differently. If it is "revise", make one: rewrite the leading proposal in full. \
Keep what its supporters need, add the compatible wishes that it lacks, mend the faults that critics found, and cut \
what is not needed. Refer to no earlier draft.
- Stay silent if you could only reword what is listed, or if one of the listed things suits everybody's taste.
- A draft has exactly one candidate for each issue, `listed` or `new`. For a `subset` issue it has the whole set, \
without synonyms or what somebody rejects. A new answer to a `yes_no` issue is a course of action whose label makes \
clear what is and is not done.
- A written `label` is the headline: the main answer as you would tell a colleague ("We keep the old logo for another \
year"), in other words than any listed one. Its `text` is shown below it as a list: three to six short sentences, \
each with one rule or step, at most 110 words.
{WORDING_RULES}"""


class DraftCompromise(DraftTool):
    """Put one complete answer to the group."""

    builds_on: tuple[int, ...] = Field(
        default=(), description="The numbers of the remarks in `debate` that it takes up"
    )
    why: str = Field(
        default="",
        description="One sentence: which stated concerns it meets, or what it changes. No names, scores or numbers of "
        "items, and no claim that anybody agrees",
    )


async def draft_compromises(model: ChatModel, request: MediationRequest) -> Speech:
    """Return first drafts as `propose` moves and revisions of the leader as `amend` moves, from one request.

    Raises:
        LlmError: The model failed.
    """
    if request.proposal.is_secret:
        request = request.replace(leader=None, ruled_out=())
    prompt = DebatePrompt(request)
    has_drafted = any(move.speaker == MEDIATOR and move.choices for move in request.moves)
    revised = request.leader.id if request.leader and has_drafted and not request.has_only_searched else None
    ballots = [
        {"name": request.proposal.get_name(person), "scores": prompt.present_ratings(position.index_ratings())}
        for person, position in request.positions.items()
        if not position.secret
    ]
    ruled_out = sorted(sorted(prompt.numbers[part] for part in each.parts) for each in request.ruled_out)
    data = {
        "own_words": prompt.present_own_words(),
        "ballots": ballots,
        "ruled_out": ruled_out,
        "task": "revise" if revised else "draft",
    }
    convert = partial(_convert_draft, prompt, revised)
    speech = await prompt.request_moves(model, SYSTEM_PROMPT, data, [DraftCompromise], convert)
    return speech.replace(moves=speech.moves[:MAX_DRAFTS])


def _convert_draft(prompt: DebatePrompt, revised: str | None, draft: DraftCompromise) -> Move:
    return Move(
        speaker=MEDIATOR,
        kind="amend" if revised else "propose",
        option=revised,
        choices=prompt.build_choices(draft),
        argument=Argument(text=trim_prose(draft.why), replies_to=prompt.resolve_replies(draft.builds_on)),
    )
