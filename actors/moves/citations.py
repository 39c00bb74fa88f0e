"""Check an argument against the words that it cites. Whether its prose follows from them is the LLM's judgement."""

from itertools import groupby

from actors.moves.interface import MoveRequest
from parley.ballots import Move
from parley.debate import MoveRejected, Turn
from parley.messages import Argument
from parley.text.quotation import QUOTATION
from parley.text.words import split_words


def add_argument(move: Move, argument: Argument | None, request: MoveRequest) -> Move:
    """Return a grounded move with as much of its argument as holds. Prose that fails leaves only the quotes.

    Raises:
        MoveRejected: It cites something that is not, or no longer, a source of the speaker.
    """
    if argument is None:
        return move
    sources = request.material.sources
    if not set(sources).issuperset(argument.citations):
        raise MoveRejected("move_without_evidence")
    # Entries that share a sentence are cited together, so that they are also withdrawn together.
    same = (each for cited in argument.citations for each in sources if each.text == cited.text)
    if not request.turn.restate:  # what it answered may not be restated yet
        argument = argument.replace(citations=tuple(dict.fromkeys(same)))
        if not (argument.citations and is_supported(argument.text, _list_support(move, argument, request.turn))):
            argument = argument.replace(text="")
    return move.replace(argument=argument, evidence=tuple(dict.fromkeys([*move.evidence, *argument.source_ids])))


def _list_support(move: Move, argument: Argument, turn: Turn) -> list[str]:
    """Return what the argument cites and answers, and the wording of the question and of its candidates."""
    proposal = turn.proposal
    texts = [proposal.question, *proposal.background, *proposal.names.values()]
    texts += [each.text for each in argument.citations]
    for part in (*proposal.issues, *move.choices):
        texts += [each.description for each in part.candidates]
    texts += [each.text for each in proposal.comments if each.id in argument.replies_to]
    for answered in turn.moves:
        if answered.id in argument.replies_to:
            texts += [answered.text, answered.argument.words if answered.argument else ""]
            texts += [each.description for choice in answered.choices for each in choice.candidates]
    return texts


def is_supported(prose: str, texts: list[str]) -> bool:
    """Return whether every quotation and figure in the prose is in one of the texts."""
    known = "\n".join(map(_normalise, texts))
    if not all(_normalise(quoted) in known for quoted in QUOTATION.findall(prose)):
        return False
    return _collect_figures(prose) <= _collect_figures(known)


def _normalise(text: str) -> str:
    return " ".join(split_words(text))


def _collect_figures(text: str) -> set[str]:
    return {"".join(run).lstrip("0") for is_digit, run in groupby(text, str.isdecimal) if is_digit}
