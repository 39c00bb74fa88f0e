"""What else a forgotten sentence states: it is written anew, without the words that were to go."""

import re
from collections.abc import Iterator, Sequence

from actors.card.card import CardFold
from actors.chat.forgetting.retraction import Forgotten
from actors.dependencies import Conversations
from actors.matching.words import stems
from parley.language.quotation import quoted
from parley.preferences import KnownPreference, PreferenceKind
from parley.records import Draft, Episode

_BORDER = re.compile(r"[,;:]? (?:and|but|so|because|und|aber|denn|weil) |[,;] ")
_CONDITION = re.compile(r"allerg|intoler|vertrag|^(?:diet|eat|esse?n?|drink|trink\w*|limit|budget|dealbreak\w*)$")
_STANDS_ALONE = re.compile(r"(?:i|we|ich|wir)\b", re.IGNORECASE)


async def sparing(
    found: Forgotten, topic: frozenset[str], request: Episode, fold: CardFold, journal: Conversations
) -> Forgotten:
    """Who takes back the olives of "I'm allergic to peanuts and I like olives" is still allergic."""
    spared = dict(_spared([each for each in fold.card.preferences if each.evidence_id in found.ids], topic))
    kept = [
        Draft(
            stream=event.stream,
            kind=event.kind,
            key=_key(request, event),
            occurred_at=event.occurred_at,
            payload=event.payload | _anew(each, spared[each.evidence_id]),
        )
        for each in fold.card.current
        if each.evidence_id in spared and (event := await journal.by_id(each.evidence_id))
    ]
    still = f" I still know: {', '.join(map(quoted, dict.fromkeys(spared.values())))}." if kept else ""
    return found.model_copy(update={"answer": found.answer + still, "spared": tuple(kept)})


def copy_id(request: Episode, original: Episode) -> str:
    """Of what `sparing` wrote, if it did."""
    return str(original.model_copy(update={"key": _key(request, original)}).id)


def _key(request: Episode, original: Episode) -> str:
    return f"spared:{request.id}:{original.id}"


def _anew(known: KnownPreference, quote: str) -> dict[str, object]:
    """A file keeps its sentence, and the two are erased together. A message is erased now, and the copy outlives it."""
    tie = {"spared_from": known.evidence_id} if known.preference.source_file else {}
    return known.preference.model_dump(mode="json") | {"quote": quote, **tie}


def _spared(going: Sequence[KnownPreference], topic: frozenset[str]) -> Iterator[tuple[str, str]]:
    """Evidence id and new quote of each that has a clause of its own, or stands beside the thing that is named.

    And of each dealbreaker, unless the topic is the thing or the condition.
    """
    named = {each.preference.quote for each in going if topic & stems(each.preference.object)}
    for each in (each for each in going if each.superseded_at is None and topic & stems(each.preference.quote)):
        said, about = each.preference, stems(each.preference.object.partition(" (")[0])
        clauses = (part for part in _BORDER.split(said.quote) if about <= stems(part) and not topic & stems(part))
        own = next(filter(_STANDS_ALONE.match, clauses), None)
        is_limit = said.kind is PreferenceKind.DEALBREAKER and not any(map(_CONDITION.search, topic))
        if not topic & stems(said.object) and (own or is_limit or said.quote in named):
            yield each.evidence_id, own or said.object
