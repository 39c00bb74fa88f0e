"""The plain English forms of commands: "Forget ...", "Keep ... private", "Do not use ..." and "Undo"."""

import re

from parley.chat import Action
from parley.commands import Command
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
    ("keep_private", rf"(?:do not|don.?t|never) tell (?!me\b)\w+ about {_OBJECT}"),
    ("keep_private", r"(?:this|that|it)(?: is|.s| stays) (?:a )?(?:private|secret|confidential|between us)"),
    ("do_not_use", rf"(?:do not|don.?t) use (?=this|that|what|my){_OBJECT}{_IN_ROOMS}"),
    ("undo", r"(?:undo(?: that| it)?|bring (?:it|that) back)"),
)
_COMMANDS = [(action, re.compile(_START + form + _END, re.IGNORECASE)) for action, form in _FORMS]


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


def _mask_punctuation(quotation: re.Match[str]) -> str:
    """Replace a quotation's punctuation with spaces, so that no sentence seems to start or end inside it."""
    return quotation[0].translate(str.maketrans(".!?,;", "     "))
