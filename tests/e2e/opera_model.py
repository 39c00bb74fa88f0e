"""A scripted LLM that finds a love of opera in a German sentence, and its key."""

from tests.fakes.extraction import answer_extraction, claim
from tests.fakes.model_endpoint import ChatReply, Request

KEY = "sk-never-shown-again"
OPERA = "Für die Oper würde ich meilenweit laufen."


def reply(request: Request) -> ChatReply:
    return ChatReply(answer_extraction(request.prompt, [claim("like", OPERA, "opera")]))
