"""Requests to forget, in chat: the statement is found wherever it was said, retracted, and named in the reply."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from typing import Any

from actors.card.attribution import may_answer_for_owner
from actors.card.card import CardFold
from actors.card.memories import evidence_of
from actors.chat.forgetting.retraction import MOST, Forgotten, SourceEvent, bare, forget, is_question
from actors.chat.retrieval import Retrieval
from actors.dependencies import Principal, TwinDependencies
from actors.matching.similarity import Meaning
from actors.matching.words import content_words, stems, vocabulary
from actors.prediction.polarity import leanings
from parley.errors import RetrievalError
from parley.language.quotation import QUOTATION, cut, quoted
from parley.language.stemming import stem
from parley.language.words import words
from parley.preferences import PreferenceKind
from parley.records import Episode, Memory

SURE = 0.0
"""Score from which a message with a word like "forget" is a request to do so."""

NEAR = 0.3
"""Cosine from which a statement may be what is meant, though it says so in other words."""

WHICH = "Which do you mean:"
_EARLIER = 8  # turns in which "that" is looked for
_SHORT = 6  # words of an answer to "which?"
_FRAME = vocabulary("forgetting words") | vocabulary("forgetting verbs") | vocabulary("asking words")


class Forgetting:
    """Answers requests to forget; everything else is left to the conversation."""

    def __init__(self, me: Principal, ports: TwinDependencies, retrieval: Retrieval, meaning: Meaning) -> None:
        self._me, self._ports, self._retrieval, self._meaning = me, ports, retrieval, meaning

    async def asked(self, message: Episode, fold: CardFold) -> Forgotten | None:
        """None when the message is no such request, or not its person's."""
        if message.payload["sender"] != self._me.uid:
            return None
        text, session = str(message.payload["content"]), str(message.payload["session_id"])
        if undone := await self._undone(message, fold):
            return undone
        turns = await self._ports.journal.turns(self._me.uid, session, _EARLIER)
        earlier = [turn for turn in turns if turn.version < message.version]
        picked = _picked(text, earlier)
        if not picked and not await self._is_request(text):
            return None
        request = {bare(part) for part in cut(text)}
        known = [source for source in await self._sources(fold, earlier) if source.id not in fold.forgotten]
        read = [source.id for source in known if source.derived and bare(source.text) in request]
        sources = [source for source in known if source.id not in read]
        found = await self._found(
            text, picked, sources, [turn for turn in earlier if str(turn.id) not in fold.forgotten]
        )
        projects = tuple(sorted(set(fold.projects.values()))) if found.silenced else ()
        return found.model_copy(update={"ids": (*found.ids, *read), "projects": projects})

    async def _undone(self, message: Episode, fold: CardFold) -> Forgotten | None:
        """None when the message asks for no such thing."""
        said, aside = bare(str(message.payload["content"])), fold.set_aside
        in_time = aside and aside.next_message in (None, str(message.id)) and _UNDO.fullmatch(said)
        if not (aside and in_time and (request := await self._ports.journal.by_id(aside.event))):
            return Forgotten(answer=_TOO_LATE, undoes="") if said in ("undo", "undo that") else None
        gone = [await self._ports.journal.by_id(id) for id in request.payload["ids"]]
        back = [str(each.id) for each in gone if each and each.transaction_id != request.transaction_id]
        return Forgotten(
            answer="Undone: I remember it again.",
            ids=(aside.event,),
            projects=request.payload["projects"],
            undoes=aside.event,
            restores=tuple(back),
        )

    async def _found(
        self, text: str, picked: frozenset[str], sources: Sequence[SourceEvent], earlier: Sequence[Episode]
    ) -> Forgotten:
        """What says all of the topic goes. Where things only come near it, their person is asked which."""
        named = _named(text)
        topic = frozenset(map(stem, named))
        if not picked and not topic:
            picked = _that(earlier)
        claimed = _claimed(text, sources)
        if found := forget(
            sources,
            lambda part: bare(part) in picked if picked else bool(topic) and topic <= stems(part) and claimed(part),
        ):
            return found
        if not topic:
            return Forgotten(answer=_HOW)
        near = [
            part for source in sources for part in cut(source.text) if topic & stems(part) and not is_question(part)
        ]
        near = list(dict.fromkeys(near or await self._near(" ".join(named))))[:MOST]
        if not near:
            return Forgotten(answer=f"I know of nothing about {' '.join(named)} that I could forget.")
        return Forgotten(answer=f"{WHICH} {' or '.join(quoted(each) for each in near)}?")

    async def _near(self, topic: str) -> list[str]:
        """What was said in other words: "my job" is where somebody works."""
        try:
            found = await self._ports.recall.search(self._me.uid, topic, limit=_EARLIER)
        except RetrievalError:
            return []
        own = [each for each in found if each.score >= NEAR and may_answer_for_owner(evidence_of(each))]
        return [part for each in own for part in cut(each.text) if not is_question(part)]

    async def _is_request(self, text: str) -> bool:
        said = [word for word in words(text) if word not in vocabulary("polite words")]
        if _PLAINLY.match(" ".join(said)):
            return True
        if not (vocabulary("forgetting verbs") - _KEEPING) & set(said) and not _NOT_KEEPING.search(text):
            return False
        try:
            judgements = await self._meaning.judgements()
            vector = (await self._meaning.vectors([text]))[text]
        except RetrievalError:
            return False
        return judgements is not None and judgements.forgetting(vector) >= SURE

    async def _sources(self, fold: CardFold, earlier: Sequence[Episode]) -> list[SourceEvent]:
        """Everything the person said, as the card, the memories and this session have it."""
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
        with suppress(RetrievalError):  # what the card and the session have is forgotten all the same
            said += _of_memories(await self._retrieval.own_words())
        said += [
            SourceEvent(str(turn.id), str(turn.payload["content"]), turn.occurred_at.isoformat())
            for turn in earlier
            if turn.payload["role"] == "person"
        ]
        return list({(source.id, source.text, source.dealbreaker): source for source in said}.values())


_PLAINLY = re.compile(
    r"(forget that|vergiss dass|forget (what|everything|all) i.{0,5} (said|told|wrote)|vergiss (alles )?was ich)\b"
)
"""Begins a request whatever follows: an unusual topic must not talk the classifier out of it."""
_KEEPING = frozenset({"keep", "save", "remember"})
_NOT_KEEPING = re.compile(
    r"(\b(do|did|should|need|must)n.?t|\b(not|never|no))( \w+){0,4} (keep|save|remember)\b|\bkeep\b.* out of your\b",
    re.I,
)
"""Verbs of keeping ask to forget only where they are denied: "keep this confidential" does not."""
_CLAIM = re.compile(
    r"\b(?:that|dass|forget|said|told you) ((?:i|we|ich|wir)\b(?!.*\b(?:said|told|mentioned|about)\b).*)", re.I
)
_LIKING = re.compile(r"\b(?:like[ds]?|love[ds]?|enjoy\w*|adore|prefer\w*|want\w*|favou?rite|mag|liebe)\b", re.I)
_TOO_LATE = "There is nothing to undo: what I forget can be brought back only with your very next message."
_UNDO = re.compile(
    r"((no|wait|oh|oops|sorry|actually|please|can you|could you|nein|halt|doch|bitte) )*"
    r"(undo|revert|restore|cancel|never ?mind|keep|remember|do(n.?t| not) forget|(i )?(bring|take|put) \w+ back"
    r"|i changed my mind|i did(n.?t| not) mean|that was a mistake|(mach )?(das |es )?(bitte )?r.ckg.ngig|doch nicht)"
    r"( (undo|keep|that|it|this|them|the|last|forgetting|again|after all|please|i changed my mind|machen|bitte))*"
)
"""A whole message, in bare words, right after something was forgotten."""
_HOW = 'I\'m not sure what to forget. Say it like "forget what I said about the party".'


def _named(request: str) -> list[str]:
    """The words of a request that say what is to be forgotten; none where it is "that"."""
    return [word for word in content_words(request) if word not in _FRAME]


def _claimed(request: str, sources: Sequence[SourceEvent]) -> Callable[[str], bool]:
    """Which sentences on its topic a request means: all, unless it names a claim ("that I love peanuts").

    Then only those that lean the same way, and a taste never takes a dealbreaker with it unless that is all it says.
    """
    if not (claim := _CLAIM.search(request)):
        return lambda _: True
    limits = {bare(part) for source in sources if source.dealbreaker for part in cut(source.text)}
    spared = limits - {bare(claim[1])} if _LIKING.search(claim[1]) else set[str]()
    return lambda part: _leaning(part) == _leaning(claim[1]) and bare(part) not in spared


def _leaning(sentence: str) -> tuple[bool, bool]:
    """Whether it speaks of liking, and whether it is against something."""
    return bool(_LIKING.search(sentence)), bool(leanings(sentence).unwanted)


def _picked(text: str, earlier: Sequence[Episode]) -> frozenset[str]:
    """The statements that an answer to "Which do you mean?" chooses."""
    asked = str(earlier[-1].payload["content"]) if earlier and earlier[-1].payload["role"] == "twin" else ""
    if not asked.startswith(WHICH) or is_question(text):
        return frozenset()
    offered = [bare(each) for each in QUOTATION.findall(asked)]
    said = set(words(text))
    if said and said <= vocabulary("all of it"):
        return frozenset(offered)
    topic = frozenset(map(stem, _named(text)))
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
