"""A twin in conversation: what it recalls, and what it says from it, with a model or without."""

import logging
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import Any

from actors.card.card import CardFold
from actors.card.corrections import correction_drafts
from actors.card.golden import Examined, GoldenFact
from actors.card.memories import evidence_of, memories_of
from actors.card.voice import in_voice
from actors.chat.answers.biography import asks_for_trade
from actors.chat.answers.card_sentences import Statements
from actors.chat.answers.portrait import ABOUT_ONESELF, asks_for_portrait
from actors.chat.confiding import confided
from actors.chat.corrected import as_cited
from actors.chat.forgetting import Forgetting, Forgotten, foreseen, unforgotten
from actors.chat.prompt import checked, messages, quotable, usurps
from actors.chat.question_context import Asked, Reply, Showing
from actors.chat.reply import compose, read_and_compose
from actors.chat.retrieval import Hearing, Recalled, Retrieval, as_stored, may_be_told
from actors.chat.validity import as_of_now
from actors.dependencies import Principal, TwinDependencies
from actors.matching.similarity import Meaning
from parley.errors import LlmError, RetrievalError
from parley.identity import chat_key, new_transaction, place_key, planned_by, twin_address
from parley.language.quotation import cut, quoted
from parley.llm.cost import Cost
from parley.ports import ChatMessage, ChatModel
from parley.preferences import Preference, PreferenceCard, PreferenceKind
from parley.records import Draft, Episode, EpisodeKind, Evidence, Value

log = logging.getLogger(__name__)

VETOES_NOTHING = (
    "As you told me this in confidence, it vetoes nothing in a room unless you allow that for the project: "
    "PUT /people/{uid}/confidences."
)


class Answer(Value):
    """What the twin said, and what it rests on. `missing_sources`: what could not be asked. `forgotten`: what goes."""

    text: str
    evidence: tuple[Evidence, ...] = ()
    missing_sources: tuple[str, ...] = ()
    forgotten: Forgotten | None = None
    corrections: tuple[Draft, ...] = ()
    cost: Cost = Cost()

    @classmethod
    def from_turn(cls, turn: Episode) -> "Answer":
        payload = turn.payload
        return cls(
            text=payload["content"],
            evidence=tuple(_cited(each) for each in payload["evidence"]),
            missing_sources=tuple(payload["missing_sources"]),
            cost=Cost(**payload.get("cost", {})),
        )

    def as_turn(self, question: Episode, now: datetime) -> Draft:
        asked = question.payload
        return Draft(
            stream=question.stream,
            kind=EpisodeKind.CHAT_TURN,
            key=chat_key(asked["session_id"], asked["message_id"], "twin"),
            occurred_at=max(now, question.occurred_at),
            payload={
                "session_id": asked["session_id"],
                "message_id": asked["message_id"],
                "sender": question.stream,
                "role": "twin",
                "turn": asked["turn"] + 1,
                "project": asked.get("project"),
                "content": self.text,
                "evidence": [evidence.model_dump(mode="json") for evidence in self.evidence],
                "missing_sources": list(self.missing_sources),
                "cost": self.cost.model_dump(exclude_defaults=True),
            },
        )


def channel(person: str, session_id: str, message_id: str) -> str:
    """Where the pieces of an answer are heard while it is made."""
    return f"tokens/{person}/{place_key(session_id, message_id)}"


class Conversation:
    """Answers one message at a time. Writes nothing: the twin commits what it returns."""

    def __init__(self, me: Principal, ports: TwinDependencies, retrieval: Retrieval, meaning: Meaning) -> None:
        self._me, self._ports = me, ports
        self._retrieval, self._meaning = retrieval, meaning
        self._forgetting = Forgetting(me, ports, retrieval, meaning)

    async def answer(self, message: Episode, fold: CardFold, unseen: Sequence[Episode] = ()) -> Answer:
        """From what may be told to whoever asks. A model that fails is replaced by the composed answer.

        `unseen`: events that the views do not have yet. What was said a moment ago is known all the same.
        """
        fresh = [each for each in unseen if each.kind is EpisodeKind.CHAT_TURN and each.version < message.version]
        if (promise := _kept_private(message, fold)) is not None:
            await self._publish_all(message, [promise.text])
            return promise
        if (forgotten := await self._forgetting.asked(message, fold)) is None:
            return await self._told(message, fold, fresh)
        await self._publish_all(message, [f"{word} " for word in forgotten.answer.split(" ")])
        done = Answer(text=forgotten.answer, forgotten=forgotten)
        if not forgotten.question:
            return done
        after, events = foreseen(message, done.as_turn(message, self._ports.clock.now()), forgotten, fold)
        question = message.model_copy(update={"payload": message.payload | {"content": forgotten.question}})
        told = await self._told(question, after, [*fresh, *events])
        return told.model_copy(update={"text": f"{done.text} {told.text}", "forgotten": forgotten})

    async def _told(self, message: Episode, fold: CardFold, fresh: Sequence[Episode]) -> Answer:
        hearing = await self._hearing(message)
        recalled = await self._recalled(hearing)
        said = (as_stored(self._me.uid, each) for each in memories_of(self._me.uid, fresh[-_FRESH:]))
        recalled.add(evidence_of(each) for each in said if may_be_told(each, hearing))
        asked = self._asked(message, hearing, recalled, fold)
        hushes = bool(message.payload.get("hushes"))
        reply = await self._spoken(message, asked, recalled, fold)
        if reply is None:
            asked = await as_of_now(asked, self._meaning, fold)
            reply = _voiced(await self._composed(asked, recalled), asked, fold, hushes)
        await self._publish_whole(message, reply)
        caveat = ""
        if _confides_a_limit(asked, fold, hushes):
            caveat = f" {VETOES_NOTHING.format(uid=self._me.uid)}"
            await self._publish_all(message, [caveat if self._ports.model else caveat.lstrip()])
        return Answer(
            text=reply.answer + caveat,
            evidence=as_cited(_verbatim(reply.evidence, recalled, fold.card), reply.evidence, fold, asked.asker),
            missing_sources=tuple(dict.fromkeys(recalled.missing)),
        )

    async def examine(self, fact: GoldenFact, fold: CardFold) -> Examined:
        """Asked as by its person, in a session that nobody hears and nothing keeps."""
        message = _unkept(fact.question, self._me.uid, self._ports.clock.now())
        hearing = await self._hearing(message)
        recalled = await self._recalled(hearing)
        asked = self._asked(message, hearing, recalled, fold)
        spoken = await self._spoken(message, asked, recalled, fold)
        reply = spoken or await self._composed(await as_of_now(asked, self._meaning, fold), recalled)
        raw = [each.quote for each in recalled.evidence if each.source != "preference"][:_RECALLED]
        cited = [each.quote for each in reply.evidence if spoken or each.source == "preference"]  # in other words
        told = reply.known and any(map(fact.stands_in, [reply.answer, *cited]))
        own = reply.known and any(each.whose == "own" for each in reply.evidence)
        return Examined(
            fact=fact, recalled=any(map(fact.stands_in, raw)), told=told, answer=reply.answer, abstained=not own
        )

    async def _hearing(self, message: Episode) -> Hearing:
        """Who asks decides what may be told: the person everything, others what a project of both may see."""
        sender, payload = str(message.payload["sender"]), message.payload
        shared = None
        if sender != self._me.uid:
            ours = {project.id for project in await self._ports.people.projects_of(self._me.uid)}
            theirs = {project.id for project in await self._ports.people.projects_of(sender)}
            shared = frozenset(ours & (theirs | planned_by(sender)))
        return Hearing(
            str(payload["content"]),
            str(payload["session_id"]),
            str(message.id),
            sender,
            shared,
            widely=self._ports.model is not None,
        )

    async def _recalled(self, hearing: Hearing) -> Recalled:
        with suppress(RetrievalError):  # the embedder is away, which retrieval will tell
            asks = [partial(each, hearing.text, self._me.name) for each in (asks_for_portrait, asks_for_trade)]
            if await self._meaning.judge(lambda similarity: any(each(similarity) for each in asks)):
                hearing = replace(hearing, text=f"{hearing.text} {ABOUT_ONESELF}")
        return await self._retrieval.gather(hearing)

    def _asked(self, message: Episode, hearing: Hearing, recalled: Recalled, fold: CardFold) -> Asked:
        return Asked(
            question=hearing.text,
            card=fold.card if hearing.projects is None else fold.card_for(hearing.projects),
            now=self._ports.clock.now(),
            evidence=recalled.evidence,
            facts=recalled.facts,
            asker=str(message.payload["sender"]),
            turns=[_chat_message(turn) for turn in unforgotten(recalled.turns, fold)],
            style=fold.style,
        )

    async def _spoken(self, message: Episode, asked: Asked, recalled: Recalled, fold: CardFold) -> Reply | None:
        """The model's answer with its citations checked; None without a model, when it failed or usurped words."""
        if self._ports.model is None:
            return None
        undated = {**recalled.undated, **fold.undated}
        showing = Showing(self._ports.evidence_tokens, recalled.private, recalled.titles, undated)
        wide = asked._replace(evidence=[*asked.evidence, *recalled.around], showing=showing)
        asked = await as_of_now(wide, self._meaning, fold)
        held = quotable(asked)
        try:
            reply = checked(await self._streamed(self._ports.model, message, asked, held), held)
        except LlmError as error:
            log.warning("the model failed, composing the answer", extra={"code": error.code, "error": error})
            return None
        if usurps(reply.answer, asked, held):
            log.warning("the model gave somebody else's words as its person's, composing the answer")
            return None
        return reply

    async def _streamed(self, model: ChatModel, message: Episode, asked: Asked, held: Sequence[Evidence]) -> str:
        """The whole answer. It is heard sentence by sentence, up to one that gives somebody else's words as own."""
        told = ""
        waiting: list[str] = []
        async for piece in model.stream(messages(asked, held)):
            told += piece
            waiting.append(piece)
            if _SENTENCE_END.search(told) and not usurps(told, asked, held):
                await self._publish_all(message, waiting)
                waiting = []
        if not usurps(told, asked, held):
            await self._publish_all(message, waiting)
        return told

    async def _composed(self, asked: Asked, recalled: Recalled) -> Reply:
        try:
            return await read_and_compose(asked, self._meaning, self._ports.reader)
        except RetrievalError:
            recalled.missing.append("meaning")
            return compose(asked, lambda _, __: 0.0)

    async def _publish_whole(self, message: Episode, reply: Reply) -> None:
        """A composed answer is there at once; it is sent word by word, as a model's would come."""
        if self._ports.model is None:
            await self._publish_all(message, [f"{word} " for word in reply.answer.split(" ")])

    async def _publish_all(self, message: Episode, pieces: Sequence[str]) -> None:
        payload = message.payload
        place = channel(self._me.uid, str(payload["session_id"]), str(payload["message_id"]))
        await self._ports.publish(place, *pieces)


_FRESH = 40  # turns
_RECALLED = 5  # passages and messages, among which a self-test looks
_TELLING = re.compile(
    r"(?:(?:actually|sorry|also|correction)\W+)?(?:(?:i|we|it's|ich|wir)\b|"
    r"(?:my|our|meine?|unsere?)\b.*(?:[.!]$| (?:is|are|ist|sind) )|the .* (?:is|are) .*\.$)",
    re.IGNORECASE,
)
_HUSH = re.compile(
    r"^(?:please )?(?:tell no[ -]?(?:one|body)|(?:do not|don.?t) tell any(?:one|body))\W+(?:but )?", re.I
)
_ASKING = re.compile(
    r"\?|\b(?:wh(?:at|en|ere|ich|o|y|ether)s?|how|wonder|know|forg[eo]t|(?<!don.t )tell|remind|"
    r"need|wann|wo|wie|ob|wissen)\b",
    re.IGNORECASE,
)
_SENTENCE_END = re.compile(r"[.!?\n]\s*$")


def _unkept(text: str, person: str, at: datetime) -> Episode:
    key = new_transaction()
    payload = {"sender": person, "content": text, "session_id": key, "message_id": key}
    draft = Draft(stream=twin_address(person), kind=EpisodeKind.CHAT_TURN, key=key, occurred_at=at, payload=payload)
    return Episode(**dict(draft), version=0, recorded_at=at, transaction_id=key)


def _kept_private(message: Episode, fold: CardFold) -> Answer | None:
    """None unless its person asks for silence about something on their card."""
    said = message.payload
    if said["sender"] != fold.person or not (meant := confided(said["content"], message.occurred_at, fold)):
        return None
    drafts = (
        correction_drafts(fold, each.evidence_id, "private", f"{message.id}:{number}", message.occurred_at)
        for number, each in enumerate(meant)
    )
    text = f"I'll keep this private: {', '.join(dict.fromkeys(quoted(each.preference.object) for each in meant))}."
    if any(each.preference.kind is PreferenceKind.DEALBREAKER for each in meant):
        text += f" {VETOES_NOTHING.format(uid=fold.person)}"
    evidence = Statements(fold.card).evidence(each.evidence_id for each in meant)
    return Answer(text=text, evidence=evidence, corrections=tuple(draft for some in drafts for draft in some))


def _only_tells(message: str) -> bool:
    """ "I live in Leipzig." wants no answer; "my locker number" and "I wonder where I parked." do."""
    message = _HUSH.sub("", message.strip())
    return _TELLING.match(message) is not None and _ASKING.search(message) is None


def _stated(message: str, card: PreferenceCard) -> list[Preference]:
    """The statements that were read from these words."""
    said = (known.preference for known in card.current)
    return [each for each in said if not each.source_file and each.quote and each.quote in message]


def _only_states(asked: Asked, reply: Reply) -> bool:
    """Statements were read and nothing is asked. An answer that was found stays if a sentence may have wanted it."""
    quotes = [each.quote for each in _stated(asked.question, asked.card)]
    if not quotes or _ASKING.search(asked.question):
        return False
    return not reply.known or all(any(quote in part for quote in quotes) for part in cut(asked.question.strip()))


def _confides_a_limit(asked: Asked, fold: CardFold, hushes: bool) -> bool:
    """Whether its owner keeps a dealbreaker out of rooms. `hushes`: they ask for silence about the message before."""
    before = [turn.content for turn in asked.turns if turn.role == "user" and turn.content != asked.question]
    stated = _stated("\n".join([asked.question, *(before[-1:] if hushes else ())]), asked.card)
    return asked.asker == asked.card.person and any(
        each.kind is PreferenceKind.DEALBREAKER
        and each.private
        and each not in (known.preference for known in fold.open_card.preferences)
        for each in stated
    )


def _voiced(reply: Reply, asked: Asked, fold: CardFold, hushes: bool) -> Reply:
    only_hushes = hushes and "?" not in asked.question and len(list(cut(asked.question.strip()))) == 1
    if asked.asker == asked.card.person and (only_hushes or _only_tells(asked.question) or _only_states(asked, reply)):
        return reply.model_copy(update={"answer": "Noted.", "evidence": ()})
    told = in_voice(reply.answer, reply.evidence, asked.card, fold.style, opening=not asked.turns)
    return reply.model_copy(update={"answer": told}) if reply.known else reply


def _cited(stored: dict[str, Any]) -> Evidence:
    """Evidence as the journal has it. Before it said whose words it holds, it named at most a speaker."""
    return Evidence.model_validate({"whose": "other" if stored.get("speaker") else "unknown"} | stored)


def _chat_message(turn: Episode) -> ChatMessage:
    role = "assistant" if turn.payload["role"] == "twin" else "user"
    return ChatMessage(role=role, content=str(turn.payload["content"]))


def _verbatim(used: Sequence[Evidence], recalled: Recalled, card: PreferenceCard) -> tuple[Evidence, ...]:
    """Evidence as it was said, with its file and place: an answer tells it as of today."""
    known = {
        each.id: each
        for each in (*Statements(card).evidence(each.id for each in used), *recalled.around, *recalled.evidence)
    }
    return tuple(known.get(each.id, each) for each in used)
