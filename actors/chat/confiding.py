""" "Keep my allergy private": what was said on any earlier day becomes a confidence (pure)."""

import re
from datetime import datetime

from actors.card.card import CardFold
from actors.matching.words import stems
from parley.preferences import KnownPreference, Preference

_MY = r"(?:my|our|the fact that|what i (?:said|told you|wrote) about)"
_REQUESTS = (
    rf"(?:keep|treat|mark|make) {_MY} (.+?) (?:as |a )*(?:private|secret|confidential|to yourself|between us)",
    rf"(?:do not|don.?t|never) tell (?!me\b)(?:the )?\w+(?: else)? (?:about {_MY}|that) (.+?)",
    rf"(?:do not|don.?t|never) (?:mention|share|reveal) {_MY} (.+?) (?:to|with) (?!me\b)[\w ]+",
    rf"{_MY} (.+?) (?:is|are|stays?|(?:should|must) (?:stay|be)) (?:private|confidential|a secret|between us)",
    r"(?:be)?halte? (?:bitte )?meine?n? (.+?) (?:bitte )?(?:geheim|privat|für dich)",
)
_POLITELY = r"(?:(?:please|bitte|and|also|oh|can you|could you)\W+)*"
_LONGEST = 200  # chars


def confided(message: str, at: datetime, fold: CardFold) -> list[KnownPreference]:
    """The entries whose words, or whose kind ("allergy", "diet", "budget"), a request for silence names."""
    for request in _REQUESTS if len(message) <= _LONGEST else ():
        whole = rf"{_POLITELY}{request}(?:\W+(?:please|thanks|from now on|ok))*\W*"
        if (found := re.fullmatch(whole, message.strip(), re.IGNORECASE)) and (topic := stems(found[1])):
            return [known for known in fold.card.preferences if _is_meant(known.preference, topic, message, at)]
    return []


def _is_meant(said: Preference, topic: frozenset[str], request: str, at: datetime) -> bool:
    """What the request itself tells is in confidence already; the same words of an earlier day are not."""
    kind = said.slot.partition(":")[0].replace("allergy", "allergy allergie")
    if said.quote in request and said.valid_from >= at:
        return False
    return topic <= stems(f"{said.quote} {said.object} {kind} {said.private_about or ''}")
