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
_SORRY = r"(?:(?:sorry|oops|no|wait|actually|entschuldigung|nein|ups)\W+)*"
_RESTATED = re.compile(
    rf"{_SORRY}(?:i meant(?: that)?|ich meinte)[,:]? (?P<whole>(?:i|ich)\b[^,;.!?]+), (?:not|nicht) "
    rf"(?!(?:just|only|nur)\b)(?P<wrong>{_THING})[.!]*",
    re.IGNORECASE,
)
_REPAIR = re.compile(
    rf"{_SORRY}(?:i meant|make that|ich meinte) "
    rf"(?P<right>{_THING})(?:,? (?:not|nicht) (?P<wrong>{_THING}))?(?:, sorry)?[.!]*",
    re.IGNORECASE,
)
_TURNED = re.compile(
    rf"(?:(?:sorry|oops|correction|entschuldigung|ups)\W+)+(?:not|nicht) (?P<wrong>{_THING})"
    rf"(?:,? (?:but|sondern) |, (?:i meant )?)(?P<right>{_THING})[.!]*",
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
    return len(message) <= _LONGEST and any(each.fullmatch(message.strip()) for each in (_REPAIR, _TURNED, _RESTATED))


def repaired(message: str, before: Before, person: Speaker, said: Said) -> Repair:
    """Where nothing `before` is put right by it, the message still counts for the limits that it states by itself."""
    told = _REPAIR.fullmatch(message.strip()) or _TURNED.fullmatch(message.strip())
    if told and (repair := _substituted(told, before, person, said)).meant:
        return repair
    restated = _RESTATED.fullmatch(message.strip())
    if restated and (repair := _restated(restated, before, person, said)).meant:
        return repair
    return Repair([each for each in heard(message, person, said) if each.kind is PreferenceKind.DEALBREAKER])


def _restated(told: re.Match[str], earlier: Before, person: Speaker, said: Said) -> Repair:
    """ "I meant I hate sushi, not karaoke" says it all again, and needs no message before it."""
    meant = heard(told["whole"], person, said)
    sorts = {(each.kind, each.polarity) for each in meant}
    named = (each for each in heard(earlier.text, person, earlier.said) if told["wrong"].lower() in each.object.lower())
    slips = [each for each in named if (each.kind, each.polarity) in sorts]
    return Repair([_as_said(each, told[0], slips) for each in meant], slips if len(slips) == 1 else ())


def _as_said(meant: Statement, message: str, slips: Sequence[Statement]) -> Statement:
    """Quoting the repair, and as private as what it puts right."""
    secret = next(({"private": True, "confided": each.confided} for each in slips if each.private), None)
    return meant.model_copy(update={"quote": message, "start": 0, "end": len(message.encode()), **(secret or {})})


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
    meant = [
        _as_said(each, message, [slip])
        for each in heard(whole, person, said)
        if each.kind is slip.kind and each.object not in {old.object for old in before}
    ]
    return Repair(meant, slips if meant and is_certain else ())
