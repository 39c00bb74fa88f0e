"""Recognise a greeting or a request for help, and say what the chat can do without an LLM."""

import re

from actors.chat.interface import AnswerRequest

HELP = (
    "Hello! I'm your twin, a program that learns your tastes and limits to represent you in group decisions. "
    "Without an LLM, I understand only plain sentences:\n"
    "- Tell me something: “I love Thai food.” “I am allergic to nuts.”\n"
    "- Ask me: “What do you know about me?” “Am I free on Friday?”\n"
    "- Let me rank options: “Should I get Thai or pizza?”\n"
    "- Take something back: “Forget that.” “Keep that private.”"
)

_GREETING = re.compile(
    r"(?:hi+|hiya|h[ae]llo+|hey+|howdy|yo(?!-)|good (?:morning|afternoon|evening))\b"
    r"(?: there| again| twin| parley)*\W*",
    re.IGNORECASE,
)
_ASKS_FOR_HELP = re.compile(
    r"(?:(?:(?:(?:how |what )?can you |i need )?help(?: me)?(?: with)?|please|so|and"
    r"|what (?:else )?(?:can|do) (?:you|u|i) do(?: here| for me)?|what are you(?: for| able to do)?"
    r"|what (?:can|should|do) i (?:ask|tell|say)(?: you)?|what(?: is|'?s) (?:this|up)"
    r"|(?:who|how) are you|are you an? (?:ai|bot)"
    r"|how (?:does (?:this|it)|do you) work|(?:how|where) do i (?:start|get started|use (?:this|you))) )+"
)


def strip_greeting(message: str) -> str:
    """Return a message without an opening such as "Hi there!"."""
    message = message.strip()
    greeting = _GREETING.match(message)
    return message[greeting.end() :] if greeting else message


def offer_help(request: AnswerRequest) -> str | None:
    """Return what the sender can do here if their message only greets or asks for that, or else None."""
    words = re.findall(r"[\w']+", strip_greeting(request.message).lower().replace("\u2019", "'"))
    name = request.profile.name
    only_gives_name = [word for word in words if word not in name.lower().split()] in ([], ["i'm"], ["i", "am"])
    if not (only_gives_name or _ASKS_FOR_HELP.fullmatch(" ".join(words) + " ")):
        return None
    if request.is_owner:
        return HELP
    return f"Hello! I'm {name}'s twin. I answer plain questions, such as “What do you like?”, from what {name} shares."
