"""People with unshared diaries, their real twins and rooms in this process, and what each of them can read."""

from collections.abc import Mapping, Sequence
from copy import replace
from itertools import count
from typing import Any, Self

from pydantic_core import to_json

from actors.hosting.jobs import LlmTwinJobs
from actors.knowing.profile.forms import Form
from actors.representing.judging.llm import LlmMatcher
from actors.twin import Twin
from negotiation.commands import CastVote
from negotiation.config import RoomEnvironment, RoomRequest
from negotiation.debate.mediator_llm import LlmMediator
from negotiation.poll.state import Poll
from negotiation.room import Room
from negotiation.room_state.journal import RoomJournal, build_submission_events
from negotiation.room_state.reader import Reader
from negotiation.room_state.state import RoomHistory
from negotiation.twins.turns import PlainTeam
from negotiation.view import RoomState, RoomView
from parley.events.twin import ReleaseChanged
from parley.identity import room_address
from parley.profile.entries import ProfileEntry, Statement
from parley.profile.sources import identify_source
from parley.profile.values import ProfileValue
from parley.rooms.config import RoomConfig
from parley.rooms.debate import DisclosureChange
from parley.rooms.requests import ListRequest, OptionRequest
from parley.rooms.results import Result
from parley.rooms.submissions import Submission
from parley.testing import ScriptedLlm
from tests.profiles import make_entry
from tests.room_configs import configure_room
from tests.unit.actors.world import PROJECT, TwinWorld

type Knowledge = str | Sequence[ProfileValue | ProfileEntry]

DIARY = identify_source("diary.md")


class Group:
    """Everybody is in one project."""

    def __init__(self, world: TwinWorld, twins: dict[str, Twin]) -> None:
        self.world = world
        self.twins = twins
        self._numbers = count(1)

    @classmethod
    async def create(cls, **people: Knowledge) -> Self:
        """Give each person typed entries that they told their twin, or a diary that the scripted LLM reads."""
        return await cls._fill(TwinWorld({uid: uid.title() for uid in people}), people)

    @classmethod
    async def create_keyless(cls, **people: Knowledge) -> Self:
        """Create a group without an LLM, for a test of `offline/`."""
        return await cls._fill(TwinWorld({uid: uid.title() for uid in people}, keyless=True), people)

    @classmethod
    async def _fill(cls, world: TwinWorld, people: Mapping[str, Knowledge]) -> Self:
        for uid, known in people.items():
            if not isinstance(known, str):
                await world.add_entries(uid, known)
            elif known:
                await world.upload(uid, "diary.md", known, shared=False)
        return cls(world, {uid: await world.twin(uid) for uid in people})

    async def connect_llm(self, llm: ScriptedLlm | None = None) -> ScriptedLlm:
        """Restart the twins with the scripted LLM as their speaker and judge, and return it."""
        llm = llm or ScriptedLlm()
        world = self.world
        world.dependencies = replace(world.dependencies, jobs=LlmTwinJobs(llm), matcher=LlmMatcher(llm))
        self.twins = {uid: await world.twin(uid) for uid in self.twins}
        return llm

    async def find_entry(self, person: str, words: str) -> str:
        (entry,) = (known for known in (await self.twins[person].memory.profile()).current if words in known.quote)
        return entry.id

    async def list_quotes(self, person: str) -> list[str]:
        """Let a twin read its waiting messages, as its queue would, and return the quotes of its entries."""
        memory = self.twins[person].memory
        await memory.read_ahead_of_queue()
        return [entry.quote for entry in (await memory.profile()).current]

    async def allow(self, person: str, **change: Any) -> None:
        await self.twins[person].editor.change_disclosure(
            DisclosureChange(project=PROJECT, **change), f"t{next(self._numbers)}"
        )

    async def release(self, person: str, source: str = DIARY, room: str | None = None, **projects: bool) -> None:
        """Release a source to the group's project, unless other choices are given."""
        change = ReleaseChanged(source=source, projects=projects or {PROJECT: True}, room=room)
        await self.twins[person].editor.change_release(change, f"t{next(self._numbers)}")

    async def allow_everything(self, person: str) -> None:
        """Choose `speak_for_me`, and let the group hear every entry."""
        await self.allow(person, mode="speak_for_me")
        await self.release(person)
        for entry in (await self.twins[person].memory.profile()).current:
            await self.twins[person].editor.correct(entry.id, "group", f"t{next(self._numbers)}")

    async def decide(
        self, *options: str | OptionRequest, question: str = "What shall we have for dinner?", **terms: Any
    ) -> str:
        """Run a room of everybody to its result, and return its ID. Without options, the twins propose.

        It is a poll, unless `terms` ask for a debate. The scripted LLM leads that.
        """
        world = self.world
        room = f"r{next(self._numbers)}"
        listed = ListRequest(name="dinner", options=options)
        request = RoomRequest(
            project=PROJECT,
            question=question,
            **{"participants": tuple(self.twins), "lists": (listed,), "seed": 1} | terms,
        )
        model = "scripted" if request.mode == "debate" else None
        environment = RoomEnvironment(room=room, names=world.names, asked_at=world.clock.now(), model=model)
        await self.run(configure_room(request, environment, keyless=world.keyless))
        return room

    async def run(self, config: RoomConfig, **parts: Any) -> Result:
        """Run a room until it has counted everything. `parts` are further arguments of `Room`."""
        world = self.world
        journal = RoomJournal(config.question.room, world.journal, world.leases, world.clock, "test")
        if config.has_debate:
            parts.setdefault("mediator", LlmMediator(world.llm))
        twins = {uid: twin.representative for uid, twin in self.twins.items()}
        return await Room(config, twins, journal, PlainTeam, **parts).run()

    async def get_history(self, room: str) -> RoomHistory:
        return RoomHistory(await self.world.journal.read(room_address(room), limit=10_000))

    async def submit(self, room: str, *submissions: Submission, reopen: bool = True, **parts: Any) -> Result:
        """Store the submissions and count again. A closed room may refuse or ignore them."""
        world = self.world
        for submission in submissions:
            history = await self.get_history(room)
            events = build_submission_events(history, submission, str(history.version), world.clock)
            await world.journal.append(events, "test")
        history = await self.get_history(room)
        return await self.run(history.opening, **parts)

    async def vote(self, room: str, person: str, **body: Any) -> Result:
        """Cast a vote with the fields of `CastVote`."""
        vote = CastVote(person, **body).parse(await self.get_history(room)).submission
        return await self.submit(room, vote)

    async def view(self, room: str, person: str, *, insider: bool = True) -> RoomView:
        events = await self.world.journal.read(room_address(room))
        return RoomView(events, Reader(person, insider))

    async def read(self, room: str, person: str, *, insider: bool = True) -> RoomState:
        return (await self.view(room, person, insider=insider)).build_state()

    async def find_scores(self, room: str, person: str) -> dict[str, float | None]:
        """The person's ratings in a poll as they count, by label. An unknown one is None."""
        history = await self.get_history(room)
        poll = Poll(history, history.last_count)
        return {option.label: poll.get_verdict(person, option).rating for option in poll.question.options}

    async def read_everything(self, room: str, person: str, *, insider: bool = True) -> str:
        """The room's state and its whole event stream, in lower case."""
        view = await self.view(room, person, insider=insider)
        events = [view.publish_event(event) for event in view._events]
        return f"{view.build_state().model_dump_json()} {to_json(events).decode()}".lower()


def list_ruled_out(state: RoomState) -> list[str]:
    return sorted(row.option.label for listed in state.poll.lists for row in listed.rows if row.set_aside == "vetoed")


async def add_entry(group: Group, person: str, value: ProfileValue, *, disclosed: bool = True) -> None:
    statement = Statement.model_validate(
        make_entry(value).model_dump(include=set(Statement.model_fields)) | {"status": "confirmed"}
    )
    await group.twins[person].editor.save_form(Form(statements=(statement,), transaction=value.key))
    if disclosed:
        await group.allow_everything(person)
