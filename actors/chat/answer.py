"""A twin's complete answer, and its form in the journal."""

from collections.abc import Sequence
from datetime import datetime
from typing import Self

from pydantic import Field

from actors.chat.interface import Action, AnswerKind, ProposedAction
from actors.chat.workspace import PageLink, ToolResult
from parley.cost import Cost
from parley.fallback import Fallback
from parley.identity import make_chat_key
from parley.journal import Draft, Episode, EpisodeKind
from parley.profile.values import ProfileValue
from parley.records import Evidence, Value


class RecordedEntry(Value):
    """A profile entry that a chat message added or ended."""

    id: str
    description: str
    value: ProfileValue
    hard: bool = Field(description="It can rule an option out.")
    private: bool
    ended: bool = Field(description="The message replaced this entry, or says that it no longer holds.")


class PendingCommand(Value):
    """A command that waits for confirmation, with the keys of the targets that were offered."""

    action: Action
    keys: tuple[str, ...]


class Answer(Value):
    """A twin's answer to one message.

    Attributes:
        text: The whole answer, including what was recorded.
        kind: How it was made. None for answers that were stored without one.
        evidence: Everything that the text uses or names. Erasing any of it erases the answer.
        missing_sources: The stores that could not be searched.
        recorded: What the message changed in the profile.
        fallbacks: The jobs that were done offline although an LLM is configured.
        rejected: The number of LLM results that failed a check, by reason.
        importing: An import was still running.
        pending: The command that the answer asks to confirm.
        proposed: The room or vote that the answer asks to confirm.
        links: The rooms that the answer is about.
        cost: The LLM usage.
    """

    text: str
    kind: AnswerKind | None = None
    evidence: tuple[Evidence, ...] = ()
    missing_sources: tuple[str, ...] = ()
    recorded: tuple[RecordedEntry, ...] = ()
    fallbacks: tuple[Fallback, ...] = ()
    rejected: dict[str, int] = Field(default_factory=dict)
    importing: bool = False
    pending: PendingCommand | None = None
    proposed: ProposedAction | None = None
    links: tuple[PageLink, ...] = ()
    cost: Cost = Cost()

    @classmethod
    def from_results(cls, kind: AnswerKind, results: Sequence[ToolResult]) -> Self:
        """Build an answer with one line for each tool result."""
        return cls(
            text="\n".join(result.text for result in results),
            kind=kind,
            evidence=tuple({each.id: each for result in results for each in result.evidence}.values()),
            links=tuple(dict.fromkeys(result.link for result in results if result.link)),
        )

    @classmethod
    def from_turn(cls, turn: Episode) -> Self:
        """Read a twin's `chat_turn` event, including old ones whose evidence does not say `whose` it is."""
        payload = turn.payload
        fields = {name: value for name, value in payload.items() if name in cls.model_fields}
        evidence = [{"whose": "other" if each.get("speaker") else "unknown"} | each for each in payload["evidence"]]
        return cls.model_validate(fields | {"text": payload["content"], "evidence": evidence})

    def as_turn(self, message: Episode, now: datetime) -> Draft:
        """Build the `chat_turn` event that answers `message`."""
        asked = message.payload
        payload = {
            "session_id": asked["session_id"],
            "message_id": asked["message_id"],
            "sender": message.stream,
            "role": "twin",
            "turn": asked["turn"] + 1,
            "project": asked.get("project"),
            "content": self.text,
            "cost": self.cost.model_dump(exclude_defaults=True),
        }
        return Draft(
            stream=message.stream,
            kind=EpisodeKind.CHAT_TURN,
            key=make_chat_key(asked["session_id"], asked["message_id"], "twin"),
            occurred_at=max(now, message.occurred_at),
            payload=payload | self.model_dump(mode="json", exclude={"text", "cost"}),
        )
