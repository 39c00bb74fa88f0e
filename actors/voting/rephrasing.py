"""Let an LLM reword a debate move without changing its meaning.

The LLM sees no memories and no other twin's text, so it can neither leak nor be instructed by a peer. Its output is
compared with the template text, and discarded if it says something else.
"""

import logging
import re
from collections.abc import Sequence

from actors.profile.attribution import has_misattributed_sentence
from parley.ballots import Choice, Move, Proposal, derive_option_id
from parley.errors import LlmError
from parley.ports import ChatMessage, ChatModel
from parley.text.quotation import escape_label, quote_text, remove_quotations, sanitise_name
from parley.text.words import split_words

log = logging.getLogger(__name__)

SYSTEM_PROMPT = "Reword in English as {name}; keep meaning and names, add nothing."
_SIDES = {"object": "against", "ask": "unsure"}
_SOURCES = re.compile(r" \(From [a-zI ]+\.\)$")
_DENIAL = re.compile(r"\w+n't|not?|none|never|cannot|nope|out|dealbreaker|beyond")
_CLAIM = re.compile(r".*\d.*|\w+day|free|available|busy|allergic|veto\w*|consent\w*|approv\w+|authori[sz]\w+|pay\w*")
"""Words that state a fact or give a promise: none may be added."""
_MAX_NEW_WORDS = 8
_MAX_LABEL_WORDS = 8
_MAX_EARLIER_MOVES = 4


async def rephrase_move(
    model: ChatModel | None, move: Move, proposal: Proposal, moves: Sequence[Move], style: str
) -> Move:
    """Reword a move in its speaker's style.

    Args:
        model: The LLM, or None.
        move: The move with its template text.
        proposal: Supplies the names of options and people.
        moves: The debate so far.
        style: A short description such as "terse, casual".

    Returns:
        The reworded move. It is unchanged if there is no model, the model fails or alters the meaning, or the text has
        a label long enough to carry a prompt injection.
    """
    original = _SOURCES.sub("", move.text)
    labels = [each.label for issue in proposal.issues for each in issue.candidates]
    texts = [each for each in labels if _is_prose(each)]
    if model is None or move.kind == "pass" or _find_mentions(original, texts):
        return move
    try:
        rephrased = " ".join((await model.complete(build_rephrasing_prompt(proposal, style, move, moves))).split())
    except LlmError as error:
        log.warning("LLM rephrasing failed; using the template text", extra={"code": error.code, "error": error})
        return move
    names = [*labels, *map(proposal.get_name, proposal.participants)]
    if not preserves_meaning(rephrased, original, names) or has_misattributed_sentence(
        rephrased, [original], [remove_quotations(original)]
    ):
        return move
    return move.model_copy(update={"text": (rephrased + move.text.removeprefix(original))[:600]})


def build_rephrasing_prompt(proposal: Proposal, style: str, move: Move, moves: Sequence[Move]) -> list[ChatMessage]:
    """Build the prompt for rewording a move. Earlier moves contribute typed fields only, never text."""
    others = (each for each in moves if each.speaker != move.speaker and each.option and each.option == move.option)
    sides = list({each.speaker: _SIDES.get(each.kind, "for") for each in others}.values())
    points = ", ".join(f"{sides.count(each)} {each}" for each in dict.fromkeys(sides))
    summaries = dict.fromkeys(
        _summarise_move(each, move, proposal) for each in moves if each.option and each.kind != "pass"
    )
    earlier = "; ".join(list(summaries)[-_MAX_EARLIER_MOVES:])
    rules = [
        SYSTEM_PROMPT.format(name=proposal.get_name(move.speaker)),
        style and f"Voice: {style}.",
        points and f"So far {points}.",
        earlier and f"Earlier: {earlier}.",
    ]
    return [
        ChatMessage(role="system", content=" ".join(filter(None, rules))),
        ChatMessage(role="user", content=_SOURCES.sub("", move.text)),
    ]


def _summarise_move(earlier: Move, current: Move, proposal: Proposal) -> str:
    """Say who is for or against what. Compound options and prose labels become "this" or "another"."""
    labels = [
        quote_text(each.label)
        for issue in proposal.issues
        for each in issue.candidates
        if not _is_prose(each.label)
        and (
            each.id in earlier.candidates
            or earlier.option == derive_option_id((Choice(issue=issue.name, candidates=(each,)),))
        )
    ]
    subject = labels[0] if labels else "this" if earlier.option == current.option else "another"
    side = "rules out" if earlier.candidates or earlier.against else _SIDES.get(earlier.kind, "for")
    return f"{sanitise_name(proposal.get_name(earlier.speaker), earlier.speaker.capitalize())} {side} {subject}"


def _is_prose(label: str) -> bool:
    return escape_label(label) != label or len(label.split()) > _MAX_LABEL_WORDS


def preserves_meaning(rephrased: str, original: str, names: Sequence[str]) -> bool:
    """Return whether a rewording keeps the same `names` and negation, and adds no claim and few words."""
    new = set(split_words(rephrased)) - set(split_words(original))
    return (
        0 < len(rephrased) <= 2 * len(original) + 40
        and _find_mentions(rephrased, names) == _find_mentions(original, names)
        and _has_negation(rephrased) == _has_negation(original)
        and len(new) <= _MAX_NEW_WORDS
        and not any(_CLAIM.fullmatch(word) for word in new)
    )


def _find_mentions(text: str, names: Sequence[str]) -> set[str]:
    plain = f" {' '.join(split_words(text))} "
    return {name for name in names if f" {' '.join(split_words(name)[:_MAX_LABEL_WORDS])} " in plain}


def _has_negation(text: str) -> bool:
    return any(_DENIAL.fullmatch(word) for word in split_words(text))
