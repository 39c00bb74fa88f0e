"""What goes when sentences are forgotten, and the events that say so."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from actors.card.card import CardFold
from actors.card.corrections import fingerprint, without
from actors.dependencies import Conversations
from parley.identity import owner_of, project_address
from parley.language.quotation import cut, quoted
from parley.language.words import words
from parley.records import Draft, Episode, EpisodeKind, Value

MOST = 4  # statements that are quoted in an answer
CAN_BE_UNDONE = 'Say "undo" next to bring it back.'


class Left(Value):
    """What a message says besides what was forgotten of it."""

    text: str
    said_at: str  # ISO


class Forgotten(Value):
    """`answer` tells what was forgotten, or asks which is meant. `ids`: events that are taken back whole.

    `silenced`: fingerprints of sentences in files, which stay there and are told no more. `withheld`: those of all
    that go, which `projects` may have been given. `undoes`: an earlier retraction, of whose ids it `restores` these.
    `spared`: statements that go with their sentence though they were not meant, written anew. `question`: what the
    message asks besides.
    """

    answer: str
    ids: tuple[str, ...] = ()
    left: tuple[Left, ...] = ()
    silenced: tuple[str, ...] = ()
    withheld: tuple[str, ...] = ()
    projects: tuple[str, ...] = ()
    undoes: str | None = None
    restores: tuple[str, ...] = ()
    spared: tuple[Draft, ...] = ()
    question: str = ""


class SourceEvent(NamedTuple):
    """One event that holds words of the person. `file`: where it still stands afterwards."""

    id: str
    text: str
    said_at: str = ""
    file: str = ""
    derived: bool = False  # a statement or a summary: it goes with what it was made of
    dealbreaker: bool = False


def is_question(text: str) -> bool:
    return text.rstrip().endswith("?")


def forget(sources: Sequence[SourceEvent], is_meant: Callable[[str], bool]) -> Forgotten | None:
    """Take back every sentence that is meant; None when none that tells something is."""
    ids, told, silenced, files = dict[str, None](), dict[str, str](), dict[str, None](), dict[str, None]()
    left: list[Left] = []
    for source in sources:
        parts = [part for part in cut(source.text) if part.strip()]
        gone = [part for part in parts if is_meant(part)]
        if not gone:
            continue
        told |= {bare(part): part.strip() for part in gone if not is_question(part) and bare(part) not in told}
        some = not source.derived and len(gone) < len(parts)
        if source.file:
            files[source.file] = None
            silenced |= dict.fromkeys(map(fingerprint, gone))
        if some and source.file:
            continue
        ids[source.id] = None
        if some:
            rest = " ".join(part for part in parts if part not in gone)
            left.append(Left(text=rest, said_at=source.said_at))
    if not told:
        return None
    return Forgotten(
        answer=f"{_told(list(told.values()), files)} {CAN_BE_UNDONE}",
        withheld=tuple(map(fingerprint, told)),
        ids=tuple(ids),
        left=tuple(left),
        silenced=tuple(silenced),
    )


def _told(sentences: Sequence[str], files: Iterable[str]) -> str:
    more = f" and {len(sentences) - MOST} more" if len(sentences) > MOST else ""
    answer = f"I've forgotten this: {' '.join(quoted(each) for each in sentences[:MOST])}{more}"
    still = " and ".join(files)
    return f"{answer} It still stands in {still}, but I won't tell it from there." if still else answer


def taken_back(request: Episode, answer: Draft, forgotten: Forgotten) -> Iterator[Draft]:
    """The event that the card and the views follow, and a word to each project that was given the sentences.

    The request and its answer name what is forgotten: they go too. What is `undoable` is erased once it is so no more.
    """
    item = f"forgotten:{request.id}"
    payload = forgotten.model_dump(mode="json", exclude={"answer", "withheld", "spared", "question"})
    payload |= {"item": item, "asked": True, "ids": [*forgotten.ids, str(request.id), str(answer.id)]}
    if forgotten.undoes is None:
        payload["undoable"] = bool(forgotten.withheld)
    own = answer.model_copy(update={"kind": EpisodeKind.RETRACTED, "key": f"retracted:{item}", "payload": payload})
    yield own
    yield from forgotten.spared
    told = {"person": owner_of(own.stream), "entry": forgotten.undoes or str(own.id), "withheld": forgotten.withheld}
    for stream in map(project_address, forgotten.projects):
        yield Draft(stream=stream, kind=EpisodeKind.CORRECTION, key=item, occurred_at=own.occurred_at, payload=told)


def foreseen(request: Episode, answer: Draft, forgotten: Forgotten, fold: CardFold) -> tuple[CardFold, list[Episode]]:
    """Another fold, as it will be once `taken_back` is written; and those events."""
    own = (each for each in taken_back(request, answer, forgotten) if each.stream == request.stream)
    events = [
        Episode(**dict(each), version=version, recorded_at=answer.occurred_at, transaction_id=request.transaction_id)
        for version, each in enumerate(own, fold.position + 1)
    ]
    after = CardFold(fold.person, fold.name, fold.timezone)
    after.restore(fold.state)
    after.read(events)
    return after, events


def retraction_id(request: Episode) -> str:
    """Of the event that `taken_back` makes."""
    key, at = f"retracted:forgotten:{request.id}", request.occurred_at
    return str(Draft(stream=request.stream, kind=EpisodeKind.RETRACTED, key=key, occurred_at=at, payload={}).id)


def rest_of(request: Episode, retraction: Episode) -> list[Left]:
    """What the message told besides its request."""
    return [Left(**each) for each in retraction.payload["left"] if each["said_at"] == request.occurred_at.isoformat()]


async def restored(episodes: Sequence[Episode], journal: Conversations) -> list[Episode]:
    """The earlier events of their stream that these bring back."""
    found = [await journal.by_id(id) for each in episodes for id in each.payload.get("restores", ())]
    return [each for each in found if each is not None and each.stream == episodes[0].stream]


def unforgotten(turns: Sequence[Episode], fold: CardFold) -> list[Episode]:
    """Without the twin's answers that may repeat what is forgotten: they cite it, or reply to it.

    One that cites nothing may have it from anywhere, and goes once something after it has gone.
    """
    gone = [turn for turn in turns if str(turn.id) in fold.forgotten]

    def repeats(answer: Episode) -> bool:
        cited = answer.payload["evidence"]
        return any(
            turn.payload["message_id"] == answer.payload["message_id"] or (not cited and turn.version > answer.version)
            for turn in gone
        ) or any(
            each["id"].split(":")[0] in fold.forgotten or without(each["quote"], fold.silenced) != each["quote"]
            for each in cited
        )

    return [turn for turn in turns if turn not in gone and not (turn.payload["role"] == "twin" and repeats(turn))]


def bare(text: str) -> str:
    return " ".join(words(text))
