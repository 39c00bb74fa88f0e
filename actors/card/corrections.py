"""A person corrects an entry of their card: the events that make it so wherever its words stand (pure)."""

import re
from collections.abc import Iterable, Iterator, Set
from datetime import datetime
from hashlib import sha256

from actors.card.card import CardFold
from actors.card.supersession import claim, family
from parley.errors import RequestError
from parley.identity import project_address, twin_address
from parley.language.quotation import cut
from parley.language.words import words
from parley.preferences import Change, Correction, Decision, Preference, PreferenceCard
from parley.records import Draft, EpisodeKind

_STEP = 0.2


def correction_drafts(fold: CardFold, entry: str, change: Change, key: str, at: datetime) -> list[Draft]:
    """For the person's stream, and for each project that was given the words. Raises RequestError (404)."""
    said, decided = _repetitions(fold.card, entry), fold.card.decisions.get(entry)
    if any(each.evidence_id == entry for each in fold.card.busy):
        raise RequestError("An appointment is not corrected here.", 404, "Change your calendar, and upload it again.")
    if not said and decided is None:
        raise RequestError(
            f"The profile has no entry {entry!r}.", 404, f"Take an id of GET /twin/{fold.person}/profile."
        )
    stream, ids = twin_address(fold.person), tuple(said) or (entry,)
    correction = Correction(evidence=ids, change=change)
    if change != "not_me":
        said = {id: _changed(each, change, at) for id, each in said.items()}
        decided = decided and _changed(decided, change, at)
        correction = Correction(evidence=ids, change=change, preferences=said, decision=decided)
    payload = correction.model_dump(mode="json")
    own = Draft(stream=stream, kind=EpisodeKind.CORRECTION, key=f"correction:{key}", occurred_at=at, payload=payload)
    drafts = [own, *_for_projects(own, fold, said, change)]
    if change == "not_me":
        gone = {"item": own.key, "asked": True, "ids": list(ids), "silenced": sorted(fingerprints(said.values()))}
        drafts.append(
            own.model_copy(update={"kind": EpisodeKind.RETRACTED, "key": f"retracted:{key}", "payload": gone})
        )
    return drafts


def _repetitions(card: PreferenceCard, entry: str) -> dict[str, Preference]:
    """The entry, and every other time the same was said: those would take its place."""
    held = {known.evidence_id: known.preference for known in card.preferences}
    if (meant := held.get(entry)) is None:
        return {}
    return {id: each for id, each in held.items() if (family(each), claim(each)) == (family(meant), claim(meant))}


def _changed[Belief: (Preference, Decision)](belief: Belief, change: Change, at: datetime) -> Belief:
    fields: dict[Change, dict[str, object]] = {
        "confirm": {"valid_until": None},
        "not_any_more": {"valid_until": min(at, belief.valid_until or at)},
        "stronger": {"strength": round(min(1.0, belief.strength + _STEP), 3)},
        "weaker": {"strength": round(max(belief.strength / 2, belief.strength - _STEP), 3)},
        "private": {"private": True, "confided": True},
        "not_private": {"private": False},
    }
    return belief.model_copy(update={name: new for name, new in fields[change].items() if hasattr(belief, name)})


def _for_projects(own: Draft, fold: CardFold, said: dict[str, Preference], change: Change) -> Iterator[Draft]:
    """Other people's twins read what was shared from the project's stream: it learns what is to be told no more."""
    for id, each in said.items():
        if id in fold.projects:
            hidden = change == "not_me" or each.private or each.valid_until is not None
            payload = {"person": fold.person, "entry": id, "withheld": sorted(fingerprints([each] if hidden else []))}
            stream = project_address(fold.projects[id])
            yield own.model_copy(update={"stream": stream, "key": f"{own.key}:{id}", "payload": payload})


def fingerprint(sentence: str) -> str:
    """Knows a sentence again without keeping it."""
    return sha256(" ".join(words(sentence)).encode()).hexdigest()[:32]


def fingerprints(said: Iterable[Preference]) -> frozenset[str]:
    return frozenset(fingerprint(part) for each in said for part in cut(each.quote) if words(part))


def without(text: str, withheld: Set[str]) -> str:
    """The text without the sentences that have these fingerprints, or a clause that has."""
    for sentence in cut(text) if withheld else ():
        if any(
            fingerprint(part) in withheld
            for part in (sentence, *re.split(r"[,;:|]", sentence), sentence.partition(": ")[2])
        ):
            text = text.replace(sentence, "", 1).strip()
    return text
