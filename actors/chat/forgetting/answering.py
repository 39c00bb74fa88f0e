"""Requests to forget, in chat: the statement is found wherever it was said, retracted, and named in the reply."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from actors.card.asking import asks, stated
from actors.card.attribution import may_answer_for_owner
from actors.card.card import CardFold
from actors.card.memories import evidence_of
from actors.chat.forgetting.request import (
    CLAIM,
    LIKING,
    Request,
    bluntly,
    clauses,
    is_aside,
    may_ask,
    named,
    plainly_asks,
)
from actors.chat.forgetting.retraction import (
    MOST,
    Forgotten,
    Left,
    SourceEvent,
    bare,
    forget,
    is_question,
    rest_of,
    retraction_id,
)
from actors.chat.forgetting.sparing import copy_id, sparing
from actors.chat.retrieval import Retrieval
from actors.dependencies import Principal, TwinDependencies
from actors.matching.similarity import Meaning
from actors.matching.words import stems, vocabulary
from actors.prediction.polarity import leanings
from parley.errors import RetrievalError
from parley.language.quotation import QUOTATION, cut, own_and_others, quoted
from parley.language.stemming import stem
from parley.language.words import words
from parley.preferences import Preference, PreferenceKind
from parley.records import Episode, Memory

SURE = 0.0
"""Score from which a message with a word like "forget" is a request to do so."""

NEAR = 0.3
"""Cosine from which a statement may be what is meant, though it says so in other words."""

WHICH = "Which do you mean:"
_EARLIER = 8  # turns in which "that" is looked for
_SHORT = 6  # words of an answer to "which?"


class That(NamedTuple):
    """What a request means that names nothing: sentences in bare words. `after_question`: the last request had one."""

    said: frozenset[str]
    sure: bool
    after_question: bool


class Forgetting:
    """Answers requests to forget; everything else is left to the conversation."""

    def __init__(self, me: Principal, ports: TwinDependencies, retrieval: Retrieval, meaning: Meaning) -> None:
        self._me, self._ports, self._retrieval, self._meaning = me, ports, retrieval, meaning

    async def asked(self, message: Episode, fold: CardFold) -> Forgotten | None:
        """None when the message is no such request, or not its person's."""
        if message.payload["sender"] != self._me.uid:
            return None
        if undone := await self._undone(message, fold):
            return undone
        turns = await self._ports.journal.turns(self._me.uid, str(message.payload["session_id"]), _EARLIER)
        earlier = [turn for turn in turns if turn.version < message.version]
        picked = _picked(text := str(message.payload["content"]), earlier)
        if (request := Request(text) if picked else await self._request(message)) is None:
            return None
        read = await self._read_from(message, fold)
        try:
            sources = await self._sources(fold, earlier, {*read, str(message.id)})
            if request.told:
                is_limit = any(said.kind is PreferenceKind.DEALBREAKER for said in read.values())
                sources.append(SourceEvent(str(message.id), request.told, dealbreaker=is_limit))
            found = await self._found(request, picked, sources, await self._that(earlier, fold))
        except RetrievalError:  # nothing goes rather than a part: "that" still means the same when it is said again
            found = Forgotten(answer=_AWAY)
        wish = "".join(str(turn.payload["content"]) for turn in earlier[-2:-1]) if picked else request.text
        found = await sparing(found, frozenset(map(stem, named(wish))), message, fold, self._ports.journal)
        gone = [id for id, said in read.items() if not request.spares(said)]
        rest = " ".join(filter(None, map(stated, request.rest)))
        left = [Left(text=rest, said_at=message.occurred_at.isoformat())] if rest else []
        projects = tuple(sorted(set(fold.projects.values()))) if found.silenced else ()
        question = "" if found.answer.startswith(WHICH) else request.question  # a "yes" takes all that it quotes
        besides = {"projects": projects, "question": question}
        return found.model_copy(update={"ids": (*found.ids, *gone), "left": (*found.left, *left), **besides})

    async def _undone(self, message: Episode, fold: CardFold) -> Forgotten | None:
        """None when the message asks for no such thing."""
        said, aside = bluntly(str(message.payload["content"])), fold.set_aside
        in_time = aside and aside.next_message in (None, str(message.id)) and _UNDO.fullmatch(said)
        if not (aside and in_time and (request := await self._ports.journal.by_id(aside.event))):
            return Forgotten(answer=_TOO_LATE, undoes="") if said in ("undo", "undo that") else None
        gone = [await self._ports.journal.by_id(id) for id in request.payload["ids"]]
        back = [str(each.id) for each in gone if each and each.transaction_id != request.transaction_id]
        asking = [each for each in gone if each and str(each.id) not in back and each.payload.get("role") == "person"]
        copies = {copy_id(turn, each) for turn in asking for each in gone if each}
        return Forgotten(
            answer="Undone: I remember it again.",
            ids=(aside.event, *(each.evidence_id for each in fold.card.preferences if each.evidence_id in copies)),
            left=tuple(rest for turn in asking for rest in rest_of(turn, request)),
            projects=request.payload["projects"],
            undoes=aside.event,
            restores=tuple(back),
        )

    async def _read_from(self, message: Episode, fold: CardFold) -> dict[str, Preference]:
        """The statements of this very message, by evidence id."""
        text = bare(str(message.payload["content"]))
        alike = {each.evidence_id: each.preference for each in fold.card.preferences}
        events = [await self._ports.journal.by_id(id) for id, said in alike.items() if bare(said.quote) in text]
        return {str(each.id): alike[str(each.id)] for each in events if each and each.version > message.version}

    async def _that(self, earlier: Sequence[Episode], fold: CardFold) -> That:
        """Not sure where the message before told nothing, or was a request that told something too."""
        last = [turn for turn in earlier if turn.payload["role"] == "person"][-1:]
        requests = [turn for turn in last if str(turn.id) in fold.forgotten]
        sure = not any([await self._has_rest(turn) for turn in requests])
        sure &= not any(asks(text := str(turn.payload["content"])) or is_aside(text) for turn in last)
        held = (turn for turn in earlier if str(turn.id) not in fold.forgotten)
        said = _that([turn for turn in held if not is_aside(str(turn.payload["content"]))])
        return That(said, sure, any("?" in str(turn.payload["content"]) for turn in requests))

    async def _has_rest(self, turn: Episode) -> bool:
        retraction = await self._ports.journal.by_id(retraction_id(turn))
        return bool(retraction and rest_of(turn, retraction))

    async def _found(
        self, request: Request, picked: frozenset[str], sources: Sequence[SourceEvent], that: That
    ) -> Forgotten:
        """What says all of the topic goes. Where things only come near it, their person is asked which.

        So they are where a dealbreaker would go on a guess, and where "it" may be a question that they drop.
        """
        about = named(request.text)
        topic, claimed = frozenset(map(stem, about)), _claimed(request.text, sources)
        parts = [part for source in sources for part in cut(source.text)]
        if picked or not topic:
            meant = [part for part in parts if bare(part) in (picked or that.said)]
        else:
            meant = [part for part in parts if part == request.told or (topic <= stems(part) and claimed(part))]
        gone = set(map(bare, meant)) - set(map(bare, request.rest))
        unsure = request.guessed or not (picked or topic or that.sure)
        after_question = request.after_question or (that.after_question and not (picked or topic))
        if (unsure and not gone.isdisjoint(_limits(sources))) or (after_question and gone):
            return _which(meant)
        if found := forget(sources, lambda part: bare(part) in gone):
            return found
        if not topic:
            return Forgotten(answer=_HOW)
        near = [part for part in parts if topic & stems(part) and not is_question(part)]
        if near := near or await self._near(" ".join(about)):
            return _which(near)
        return Forgotten(answer=f"I know of nothing about {' '.join(about)} that I could forget.")

    async def _near(self, topic: str) -> list[str]:
        """What was said in other words: "my job" is where somebody works. Raises RetrievalError."""
        found = await self._ports.recall.search(self._me.uid, topic, limit=_EARLIER)
        own = [each for each in found if each.score >= NEAR and may_answer_for_owner(evidence_of(each))]
        return [part for each in own for part in cut(each.text) if not is_question(part)]

    async def _request(self, message: Episode) -> Request | None:
        """A clause asks where it does so plainly, or is judged to both alone and with all that stands around it."""
        text = str(message.payload["content"])
        own = "\n".join(
            part for part, *_, is_own in own_and_others(text, 0, message.payload.get("others", ())) if is_own
        )
        said = [each for at, each in enumerate(clauses(text)) if each.text in own or (not at and may_ask(each.text))]
        asking = [
            each
            for each in said
            if may_ask(each.text) and (plainly_asks(each) or await self._are_requests(text, each.text))
        ]
        return Request.of(said, asking) if asking else None

    async def _are_requests(self, *texts: str) -> bool:
        try:
            judgements = await self._meaning.judgements()
            vectors = await self._meaning.vectors(texts)
        except RetrievalError:
            return False
        return judgements is not None and all(judgements.forgetting(vectors[text]) >= SURE for text in texts)

    async def _sources(self, fold: CardFold, earlier: Sequence[Episode], but: set[str]) -> list[SourceEvent]:
        """All the person said `but` these events, as card, memories and session have it. Raises RetrievalError."""
        said = [
            SourceEvent(
                known.evidence_id,
                known.preference.quote,
                derived=True,
                file=known.preference.source_file or "",
                dealbreaker=known.preference.kind is PreferenceKind.DEALBREAKER,
            )
            for known in fold.card.preferences
        ]
        said += _of_memories(await self._retrieval.own_words())
        said += [
            SourceEvent(str(turn.id), str(turn.payload["content"]), turn.occurred_at.isoformat())
            for turn in earlier
            if turn.payload["role"] == "person"
        ]
        said = [source for source in said if source.id not in but and source.id not in fold.forgotten]
        return list({(source.id, source.text, source.dealbreaker): source for source in said}.values())


_AWAY = "I could not search my memories just now, so I have forgotten nothing. Please ask me again in a moment."
_TOO_LATE = "There is nothing to undo: what I forget can be brought back only with your very next message."
_UNDO = re.compile(
    r"(((no|wait|oops|sorry|actually|nein|halt|doch) )*"
    r"(undo|revert|restore|cancel|never ?mind|keep|remember|do(n.?t| not) forget|(i )?(bring|take|put) \w+ back"
    r"|i changed my mind|i did(n.?t| not) mean|that was a mistake|(mach )?(das |es )?r.ckg.ngig|doch nicht)"
    r"( (that|it|this|them|the|last|forgetting|again|after all|machen))* ?)+"
)
"""A whole message, said bluntly, right after something was forgotten."""
_HOW = 'I\'m not sure what to forget. Say it like "forget what I said about the party".'


def _which(sentences: Iterable[str]) -> Forgotten:
    return Forgotten(answer=f"{WHICH} {' or '.join(map(quoted, list(dict.fromkeys(sentences))[:MOST]))}?")


def _limits(sources: Sequence[SourceEvent]) -> set[str]:
    return {bare(part) for source in sources if source.dealbreaker for part in cut(source.text)}


def _claimed(request: str, sources: Sequence[SourceEvent]) -> Callable[[str], bool]:
    """Which sentences on its topic a request means: all, unless it names a claim ("that I love peanuts").

    Then only those that lean the same way, and a taste never takes a dealbreaker with it unless that is all it says.
    """
    if not (claim := CLAIM.search(request)):
        return lambda _: True
    spared = _limits(sources) - {bare(claim[1])} if LIKING.search(claim[1]) else set[str]()
    return lambda part: _leaning(part) == _leaning(claim[1]) and bare(part) not in spared


def _leaning(sentence: str) -> tuple[bool, bool]:
    """Whether it speaks of liking, and whether it is against something."""
    return bool(LIKING.search(sentence)), bool(leanings(sentence).unwanted)


def _picked(text: str, earlier: Sequence[Episode]) -> frozenset[str]:
    """The statements that an answer to "Which do you mean?" chooses."""
    asked = str(earlier[-1].payload["content"]) if earlier and earlier[-1].payload["role"] == "twin" else ""
    if not asked.startswith(WHICH) or is_question(text):
        return frozenset()
    offered = [bare(each) for each in QUOTATION.findall(asked)]
    said = set(words(text))
    if said and said <= vocabulary("all of it"):
        return frozenset(offered)
    topic = frozenset(map(stem, named(text)))
    short = len(said) <= _SHORT
    return frozenset(each for each in offered if short and topic and topic <= stems(each))


def _that(earlier: Sequence[Episode]) -> frozenset[str]:
    """What "that" is: the last thing the person told, or what their last question was answered from."""
    told = next((turn for turn in reversed(earlier) if turn.payload["role"] == "person"), None)
    if told is None:
        return frozenset()
    if not is_question(str(told.payload["content"])):
        return frozenset(map(bare, cut(str(told.payload["content"]))))
    answer = next((turn for turn in reversed(earlier) if turn.payload["role"] == "twin"), told)
    quotes = (str(each["quote"]) for each in answer.payload.get("evidence", ()))
    return frozenset(bare(part) for quote in quotes for part in cut(quote))


def _of_memories(memories: Iterable[Memory]) -> Iterator[SourceEvent]:
    """Event by event: the parts of a file's piece belong together."""
    events: dict[str, list[Memory]] = {}
    for memory in memories:
        events.setdefault(str(memory.metadata["journal_id"]), []).append(memory)
    for id, parts in events.items():
        data: dict[str, Any] = parts[0].metadata
        text = "\n".join(each.text for each in sorted(parts, key=lambda each: each.metadata.get("part") or 0))
        derived = data["source"] == "preference" or data["domain"] == "summary"
        yield SourceEvent(id, text, data["created_at"], data.get("source_file") or "", derived)
