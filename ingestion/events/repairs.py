"""Self-repair in a chat: "Sorry, I meant shellfish" says what the message before it said, of another thing (pure)."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from ingestion.events.fault_isolation import heard
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.statement import Said, Statement
from parley.language.words import words
from parley.preferences import PreferenceKind

_WORD = r"(?!(?:i|it|to|that|this|what|well|no|not|ich|es|das|dass|nicht)\b)[^\s,;!?]+?"
_THING = rf"{_WORD}(?: {_WORD}){{0,4}}"
_REPAIR = re.compile(
    r"(?:(?:sorry|oops|no|wait|actually|entschuldigung|nein|ups)\W+)*(?:i meant|make that|ich meinte) "
    rf"(?P<right>{_THING})(?:,? (?:not|nicht) (?P<wrong>{_THING}))?(?:, sorry)?[.!]*",
    re.IGNORECASE,
)
_LONGEST = 80  # chars


class Before(NamedTuple):
    """The message that is put right."""

    text: str
    said: Said


class Repair(NamedTuple):
    """`meant`: statements of the repairing message. `slips`: those of the message before that it ends."""

    meant: Sequence[Statement] = ()
    slips: Sequence[Statement] = ()


def is_repair(message: str) -> bool:
    return len(message) <= _LONGEST and _REPAIR.fullmatch(message.strip()) is not None


def repaired(message: str, before: Before, person: Speaker, said: Said) -> Repair:
    """Where nothing `before` is put right by it, the message still counts for the limits that it states by itself."""
    told = _REPAIR.fullmatch(message.strip())
    if told and (repair := _substituted(told, before, person, said)).meant:
        return repair
    return Repair([each for each in heard(message, person, said) if each.kind is PreferenceKind.DEALBREAKER])


def _substituted(told: re.Match[str], earlier: Before, person: Speaker, said: Said) -> Repair:
    """What is not named is what was said last. A refusal ends only where it is named."""
    message, before = told[0], heard(earlier.text, person, earlier.said)
    if told["wrong"]:
        slips = [each for each in before if told["wrong"].lower() in each.object.lower()]
    else:
        slips = [each for each in before if not words(earlier.text.encode()[each.end :].decode())]
    if len({(each.kind, each.polarity) for each in slips}) != 1:
        return Repair()
    slip = slips[-1]
    is_certain = len(slips) == 1 and (told["wrong"] or slip.kind is not PreferenceKind.DEALBREAKER)
    wrong = told["wrong"] or re.sub("^(?:more|less) than ", "", slip.object.partition(" (")[0])
    whole = re.sub(re.escape(wrong), lambda _: told["right"], slip.quote, count=1, flags=re.IGNORECASE)
    as_said = {"quote": message, "start": 0, "end": len(message.encode())}
    as_said |= {"private": True, "confided": slip.confided} if slip.private else {}
    meant = [
        each.model_copy(update=as_said)
        for each in heard(whole, person, said)
        if each.kind is slip.kind and each.object not in {old.object for old in before}
    ]
    return Repair(meant, slips if meant and is_certain else ())
