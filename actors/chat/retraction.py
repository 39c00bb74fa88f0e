"""The journal events that make a twin forget.

A background job erases their targets once undo is no longer possible.
"""

from collections.abc import Iterable, Sequence

from actors.dependencies import ChatJournal
from actors.profile.fold import ProfileFold
from parley.identity import derive_id, make_chat_key, parse_owner, project_address
from parley.journal import Draft, Episode, EpisodeKind
from parley.records import Value


class Remainder(Value):
    """What is left of a message after part of it was forgotten. `said_at` is in ISO 8601."""

    text: str
    said_at: str


class Retraction(Value):
    """What one message takes back.

    Attributes:
        ids: Events that go entirely.
        left: The parts of those events that stay.
        silenced: Fingerprints of sentences that stay in a file but are no longer used.
        projects: The projects that may hold copies of those sentences.
        restorable: The `ids` that an undo brings back.
        copies: Entries that were written again without the forgotten words. An undo removes them.
        undoes: The ID of the retraction that this one undoes.
        restores: The events that this one brings back.
    """

    ids: tuple[str, ...] = ()
    left: tuple[Remainder, ...] = ()
    silenced: tuple[str, ...] = ()
    projects: tuple[str, ...] = ()
    restorable: tuple[str, ...] = ()
    copies: tuple[str, ...] = ()
    undoes: str | None = None
    restores: tuple[str, ...] = ()

    def build_drafts(self, message: Episode) -> list[Draft]:
        """Build the `retracted` event and a correction for each project.

        The message and its answer name what is forgotten, so they are retracted too.
        """
        item, at = f"forgotten:{message.id}", message.occurred_at
        answer_key = make_chat_key(message.payload["session_id"], message.payload["message_id"], "twin")
        ids = [*self.ids, str(message.id), str(derive_id("episode", message.stream, answer_key))]
        payload = self.model_dump(mode="json") | {"item": item, "asked": True, "ids": list(dict.fromkeys(ids))}
        if self.undoes is None:
            payload["undoable"] = bool(self.restorable or self.silenced)
        own = Draft(
            stream=message.stream, kind=EpisodeKind.RETRACTED, key=f"retracted:{item}", occurred_at=at, payload=payload
        )
        notice = {"person": parse_owner(own.stream), "entry": self.undoes or str(own.id), "withheld": self.silenced}
        notices = (
            Draft(stream=stream, kind=EpisodeKind.CORRECTION, key=item, occurred_at=at, payload=notice)
            for stream in map(project_address, self.projects)
        )
        return [own, *notices]


def build_edit_drafts(message: Draft, replaced: Sequence[str]) -> list[Draft]:
    """Mark a message as edited, and retract the events of its earlier versions for good."""
    item = f"edited:{message.id}"
    payload = Retraction(ids=tuple(replaced)).model_dump(mode="json") | {"item": item, "asked": True, "undoable": False}
    return [
        message.model_copy(update={"payload": message.payload | {"edited": True}}),
        message.model_copy(update={"kind": EpisodeKind.RETRACTED, "key": f"retracted:{item}", "payload": payload}),
    ]


def preview_drafts(fold: ProfileFold, message: Episode, drafts: Iterable[Draft]) -> tuple[ProfileFold, list[Episode]]:
    """Return a copy of the fold as it will be once `drafts` are committed, and their events."""
    own = (draft for draft in drafts if draft.stream == message.stream)
    events = [
        Episode(**dict(draft), version=version, recorded_at=message.recorded_at, transaction_id=message.transaction_id)
        for version, draft in enumerate(own, fold.position + 1)
    ]
    after = ProfileFold(fold.person, fold.name, fold.timezone)
    after.restore(fold.state.model_copy(deep=True))
    after.read(events)
    return after, events


async def load_restored(episodes: Sequence[Episode], journal: ChatJournal) -> list[Episode]:
    """Load the earlier events of the same stream that these events bring back."""
    found = [await journal.find_by_id(event_id) for each in episodes for event_id in each.payload.get("restores", ())]
    return [each for each in found if each is not None and each.stream == episodes[0].stream]
