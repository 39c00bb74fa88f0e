"""Commands to a twin, and their plain English forms: "Forget ...", "Keep ... private", "Do not use ..." and "Undo"."""

import re

from pydantic import Field

from parley.chat import Action
from parley.records import Value
from parley.text.quotation import QUOTATION
from parley.text.words import collect_stems

_POLITE = r"(?:(?:please|pls|ok|okay|oh|oops|no|wait|sorry|actually|also|and|(?:can|could) you)\W+){0,4}"
_START = rf"(?:^|(?<=[.!?] )){_POLITE}"
_END = r"(?:,? (?:please|thanks))?(?:[.!?]+(?!\S)|$|(?:[,;]| -| and)(?= (?:i|my|what)\b))"
_THAT = r"that|this|it|what i just (?:said|told you)"
_ABOUT = r"(?:what|everything|all)(?: (?:i|you)\S*(?: \w+){1,3})? about|the fact that|that|about my|my"
_OBJECT = rf"(?:{_THAT}|(?:(?P<explicit>{_ABOUT}) )?(?P<topic>[^.!?\n]{{1,200}}?))"
_IN_ROOMS = r"(?: (?:in|for) (?:\w+ ){0,2}(?:decision|room|poll|vote)s?)?"
_FORMS: tuple[tuple[Action, str], ...] = (
    ("forget", rf"(?:forget|delete|erase|scratch|(?:do not|don.?t) (?:save|store)) {_OBJECT}"),
    (
        "keep_private",
        rf"(?:keep|make|mark) {_OBJECT} (?:as |a )?(?:private|secret|confidential|between us|to yourself)",
    ),
    ("keep_private", rf"(?:do not|don.?t|never) tell (?:any(?:one|body)|the others)(?: (?:about )?{_OBJECT})?"),
    ("do_not_use", rf"(?:do not|don.?t) use (?=this|that|what|my){_OBJECT}{_IN_ROOMS}"),
    ("undo", r"(?:undo(?: that| it)?|bring (?:it|that) back)"),
)
_COMMANDS = [(action, re.compile(_START + form + _END, re.IGNORECASE)) for action, form in _FORMS]


class Command(Value):
    """A request to change what the twin remembers or shares."""

    action: Action
    quote: str = Field(description="The words of the message that make the request, verbatim, and no other words.")
    topic: str = Field(
        default="", description='Search words for what is meant, with synonyms, also in English. Empty for "that".'
    )
    question: str = Field(default="", description="A separate question in the same message, verbatim. Usually empty.")

    @property
    def is_bare_forget(self) -> bool:
        """Whether it asks to forget, but names nothing: "Forget it"."""
        return self.action == "forget" and not self.topic


def parse_command(text: str) -> Command | None:
    """Return the request to forget, keep private, not use or undo that a message makes in English, or None.

    It must start a sentence in the first line, outside quotation marks. Its `question` is left empty.
    """
    masked = QUOTATION.sub(_mask_punctuation, text.partition("\n")[0].rstrip())
    for action, pattern in _COMMANDS:
        match = pattern.search(masked)
        if match is None or ": " in masked[: match.start()]:
            continue

        quote = text[match.start() : match.end()]
        topic = match.groupdict().get("topic") or ""
        if topic and not match["explicit"] and quote != text:
            continue  # "Forget the pub, I can't come."
        if action == "keep_private" and not topic and text[match.end() :].strip():
            continue  # "Don't tell anyone, I'm pregnant": extraction marks what follows as private
        return Command(action=action, quote=quote, topic=topic if collect_stems(topic) else "")
    return None


def find_named_secret(text: str) -> Command | None:
    """Return the request for secrecy with which a message opens, if it says what to keep private."""
    command = parse_command(text)
    if command and command.action == "keep_private" and command.topic and text.startswith(command.quote):
        return command
    return None


def _mask_punctuation(quotation: re.Match[str]) -> str:
    """Replace a quotation's punctuation with spaces, so that no sentence seems to start or end inside it."""
    return quotation[0].translate(str.maketrans(".!?,;", "     "))
