"""Why a twin is for or against something, in the first person, and what that rests on (pure)."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from actors.matching.preference_match import named
from parley.ballots import Stance
from parley.preferences import PreferenceCard

_LIKES = ("likes ", "is interested in ")
_WELCOME, _FREE = "likes that time", "is free then"
_FOR = {
    _WELCOME: "{day} suits me well",
    _FREE: "I'm free {then}",
    "has enough time left": "I have some time {then}",
    "finds it within the limit": "it's within my limit",
    "brings a skill for it: ": "I know {thing}",
    "has done such work": "it's my kind of work",
    "sees a condition met: ": "it has what I need, {thing}",
    "would rather leave this to somebody else: ": "I'd rather leave {thing} to somebody else",
}
_AGAINST = {
    "is not free then": "I'm not free then",
    "has something else on": "I'm taken for a part of it",
    "would rather have another time": "I'd prefer another time",
    "cannot have it": "I can't have that",
    "cannot accept it": "I can't accept that",
    "finds it beyond the limit": "that's beyond my limit",
    "is beyond what is comfortable": "it's more than I'd like",
    "would have more than a fair share": "it's more than my share",
    "does not like ": "I don't like {thing}",
}
_TIME_IN_DOUBT = ("is not free then", "has something else on", "has enough time left", "would rather have another time")
_MOST_CITED = 4


class Grounds(NamedTuple):
    """Clauses, "" where there is nothing to say; `evidence` are ids."""

    because: str
    although: str
    evidence: tuple[str, ...]


def grounds(card: PreferenceCard, stance: Stance, day: str, *, declining: bool = False) -> Grounds:
    """Two reasons for the option and one against. A guess has none. `day`: "that Saturday", or "".

    `declining`: the option is a no, so what speaks against the thing speaks for the option.
    """
    if stance.predicted:
        return Grounds("", "", ())
    reasons = _sayable(stance)
    liked = [
        each.removeprefix(lead) for each in reasons for lead in _LIKES if each.startswith(lead) and each != _WELCOME
    ]
    pro = ([f"I like {' and '.join(liked[:2])}"] if liked else []) + _clauses(reasons, _FOR, day)
    contra = _clauses(reasons, _AGAINST, day)
    if declining:
        pro, contra = contra, pro
    because, although = " and ".join(pro[:2]), "".join(contra[:1])
    things = {known.evidence_id: named(known.preference) for known in card.preferences}
    spoken_of = {each for each in stance.evidence if things.get(each) and things[each] in f"{because} {although}"}
    cited = sorted(stance.evidence, key=lambda each: (each not in spoken_of, each in things))
    return Grounds(because, although, tuple(cited[:_MOST_CITED]))


def _sayable(stance: Stance) -> list[str]:
    """A time suits only who is known to be free then, and is called free only if all of the option's times are."""
    unsure = any(each.endswith(" is possible") for each in stance.unknowns)
    if unsure or any(each.startswith(_TIME_IN_DOUBT) for each in stance.reasons):
        left_out = {_WELCOME, _FREE}
    else:
        left_out = {_FREE} if {_WELCOME, _FREE} <= set(stance.reasons) else {_WELCOME}
    return [each for each in stance.reasons if each not in left_out]


def _clauses(reasons: list[str], lines: Mapping[str, str], day: str) -> list[str]:
    spoken = (
        line.format(then=day or "then", day=day or "the time", thing=reason.removeprefix(lead))
        for lead, line in lines.items()
        for reason in reasons
        if reason.startswith(lead)
    )
    return list(dict.fromkeys(spoken))


def sources(card: PreferenceCard, evidence: Iterable[str]) -> str:
    """ " (From my notes and my calendar.)", or "". Only the kind of source: a file's name or date may be private."""
    kinds = {each.evidence_id: "my calendar" for each in (*card.busy, *card.calendars)}
    for known in card.preferences:
        kinds[known.evidence_id] = "my notes" if known.preference.source_file else "what I told my twin"
    told = dict.fromkeys(kinds[each] for each in evidence if each in kinds)
    return f" (From {' and '.join(told)}.)" if told else ""
