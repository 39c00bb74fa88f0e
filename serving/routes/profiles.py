"""What a twin knows its person by, each entry with its evidence; and journal ids told as evidence."""

from collections import Counter
from collections.abc import Iterable
from typing import Annotated

from fastapi import APIRouter, Query

from actors.card.supersession import claim, family
from actors.card.voice import manner_of
from actors.prediction.faithfulness import tendencies
from actors.voting.recommendation import Advice
from parley.identity import twin_address
from parley.preferences import Busy, Decision, KnownPreference, Preference, PreferenceCard
from parley.records import Episode, EpisodeKind, Evidence
from parley.style import describe, voice
from serving.api.dependencies import Replica
from serving.api.shapes import Moment, Recommendation
from serving.learning.metrics import watched
from serving.learning.routines import routines
from serving.learning.shapes import ProfileEntry, ProfileOut, ProfileStats
from serving.routes.people import TheReplica, Uid

router = APIRouter(tags=["twins"])

_MISREAD = 0.14  # of what the reader finds: docs/decisions/reading-preferences.md


@router.get("/twin/{uid}/profile", responses={404: {}})
async def profile(
    uid: Uid,
    replica: TheReplica,
    as_of: Annotated[Moment | None, Query(description="only the entries that held then")] = None,
) -> ProfileOut:
    """What the twin believes of its person, since when, how surely and from which words; and how right it has been."""
    person = await replica.adapters.registry.person(uid)
    card = await replica.twin(uid).card()
    entries, stream = [*entries_of(card), *routines(card, replica.adapters.clock.now())], twin_address(uid)
    counts = await replica.adapters.journal.counts(stream)
    stats = ProfileStats(
        entries=len(entries),
        superseded=sum(each.superseded for each in entries),
        documents=counts.get(EpisodeKind.DOCUMENT, 0),
        chat_turns=counts.get(EpisodeKind.CHAT_TURN, 0),
        busy_times=len(card.busy),
        position=await replica.adapters.leases.position(stream),
        head=await replica.adapters.journal.head(stream),
    )
    style = await replica.twin(uid).voice()
    return ProfileOut(
        person=uid,
        name=person.name,
        voice=describe(style, person.name),
        style=dict(voice(style)),
        entries=[each for each in entries if as_of is None or each.held_at(as_of)],
        manner=manner_of(style, card.tuning),
        tendencies=list(tendencies([each for each in card.decisions.values() if each.valid_until is None])),
        faithfulness=(await watched(replica.feedback, uid))[uid],
        stats=stats,
    )


def entries_of(card: PreferenceCard) -> list[ProfileEntry]:
    """What was said, then what was decided; superseded entries too."""
    claims = [(family(known.preference), claim(known.preference)) for known in card.preferences]
    times = Counter(claims)
    said = [
        _entry(known, times[each], known.evidence_id in card.corrected)
        for known, each in zip(card.preferences, claims, strict=True)
    ]
    return said + [_choice(id, each, id in card.corrected) for id, each in card.decisions.items()]


def _choice(id: str, decision: Decision, confirmed: bool) -> ProfileEntry:
    return ProfileEntry(
        id=id,
        kind="choice",
        object=decision.best.label,
        polarity=decision.polarity,
        strength=decision.strength,
        confidence=1.0,
        confirmed=confirmed,
        private=decision.private,
        valid_from=decision.at,
        dated_by="message",
        superseded=decision.valid_until is not None,
        superseded_at=decision.valid_until,
        evidence=_of_decision(id, decision),
    )


def _entry(known: KnownPreference, times: int, confirmed: bool) -> ProfileEntry:
    preference = known.preference
    return ProfileEntry(
        id=known.evidence_id,
        confidence=1.0 if confirmed else round(1 - _MISREAD / times, 3),
        confirmed=confirmed,
        private=preference.private,
        private_about=(preference.private_about or "other") if preference.private else None,
        ranked=preference.ranked,
        kind=preference.kind,
        object=preference.object,
        polarity=preference.polarity,
        strength=preference.strength,
        valid_from=preference.valid_from,
        dated_by=preference.dated_by,
        superseded=known.superseded_at is not None,
        superseded_at=known.superseded_at,
        evidence=_of_preference(known.evidence_id, preference),
    )


async def recommendations_of(replica: Replica, uid: str, advice: Iterable[Advice]) -> list[Recommendation]:
    return [
        Recommendation(
            option=one.label,
            evidence=await cited(replica, twin_address(uid), one.stance.evidence),
            **one.stance.model_dump(include={"score", "confidence", "reasons", "unknowns", "predicted"}),
        )
        for one in advice
    ]


async def cited(replica: Replica, stream: str, ids: Iterable[str]) -> list[Evidence]:
    """Journal ids as evidence; ids of other streams than this one are not this person's to show."""
    found: list[Evidence] = []
    for id in ids:
        episode = await replica.adapters.journal.by_id(id.split(":", 1)[0])
        if episode is not None and episode.stream == stream:
            found.append(_evidence(episode))
    return found


def _evidence(episode: Episode) -> Evidence:
    payload = {key: value for key, value in episode.payload.items() if key != "project"}
    identity = str(episode.id)
    match episode.kind:
        case EpisodeKind.PREFERENCE:
            known = {key: value for key, value in payload.items() if key in Preference.model_fields}
            return _of_preference(identity, Preference.model_validate(known))
        case EpisodeKind.CHOICE:
            return _of_decision(identity, Decision.model_validate(payload))
        case EpisodeKind.BUSY:
            busy = Busy.model_validate({key: value for key, value in payload.items() if key in Busy.model_fields})
            return Evidence(
                id=identity,
                source="calendar",
                whose="record",
                quote=f"{busy.title}: {busy.start:%Y-%m-%d %H:%M} to {busy.end:%Y-%m-%d %H:%M} {busy.start:%Z}",
                source_file=busy.source_file,
                valid_from=busy.start,
                span=busy.span,
            )
        case EpisodeKind.CALENDAR:
            quote = f"calendar from {payload['start']} to {payload['end']}"
            return Evidence(
                id=identity, source="calendar", whose="record", quote=quote, source_file=payload.get("name")
            )
        case _:
            quote = str(payload.get("content") or payload.get("text") or "")
            source = "chat" if episode.kind is EpisodeKind.CHAT_TURN else "document"
            return Evidence(
                id=identity,
                source=source,
                quote=quote,
                whose="unknown",
                source_file=payload.get("name"),
                valid_from=episode.occurred_at,
            )


def _of_preference(identity: str, preference: Preference) -> Evidence:
    return Evidence(
        id=identity,
        source="preference",
        whose="own",
        quote=preference.quote,
        source_file=preference.source_file,
        valid_from=preference.valid_from,
        span=preference.span,
    )


def _of_decision(identity: str, decision: Decision) -> Evidence:
    return Evidence(id=identity, source="preference", whose="own", quote=decision.told, valid_from=decision.at)
