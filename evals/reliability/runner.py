"""Hold one debate of a large team on a server, and many of six people in this process, all with default settings."""

import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from datetime import datetime
from functools import partial

from evals.bench import Bench, print_progress
from evals.negotiation.scoring import Families, Result
from evals.reliability.script import QUESTION, DebateEndpoint, list_people, write_diary
from evals.temporary_server import NOW, TemporaryServer, temporary_server, wait_until
from negotiation.config import RoomRequest
from parley.client import Client, Timeouts
from parley.errors import LlmError
from parley.profile.extraction import Author
from parley.settings import Settings
from scenarios.library.host import VolatileRoomHost
from scenarios.library.runtime import build_model, load_embedder, run_blocking
from scenarios.reporting import Figures, Progress
from scenarios.volatile_import import GivenFile
from scenarios.volatile_twin import PROJECT, VolatileTwin
from serving.auth.tokens import issue_local_token

PARTS = ("unusable", "large")
_ROOMS = 100
_PATIENCE = Timeouts(request_s=600, wait_s=3_600, pause_s=2)


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures of the chosen parts."""
    options = bench.options
    figures: Families = {}
    with DebateEndpoint(bench.seed) as llm:
        if "unusable" in options["only"]:
            rooms = _hold_small_rooms(llm, bench.limit or _ROOMS, options["unusable"], progress)
            figures["rooms of six"] = run_blocking(rooms)
        if "large" in options["only"]:
            llm.unusable = 0
            with temporary_server({"AUTH__ISSUER": "local"}, endpoint=llm.environment) as server, ExitStack() as stack:
                team = _sign_in(server, options["twins"], stack)
                _build_twins(server, team, options["entries"])
                figures |= _hold_large_room(llm, team)
    return figures, {}


async def _hold_small_rooms(llm: DebateEndpoint, rooms: int, unusable: float, progress: Progress) -> Figures:
    """Count the rooms that have a proposal before anybody tries again. One that fails to open has none."""
    model = {"name": "scripted", "base_url": llm.environment["OPENAI_BASE_URL"]}
    settings = Settings.model_validate({"model": model, "now": datetime.fromisoformat(NOW)})
    people = [Author(uid=uid, name=name) for uid, name in list_people(6).items()]

    async def create_twin(person: Author) -> VolatileTwin:
        return await VolatileTwin(person, load_embedder(settings), settings.clock, build_model(settings)).activate()

    journals = {}
    for person in people:
        reader = await create_twin(person)
        await reader.import_files([GivenFile("diary.md", write_diary(person.uid, 30))])
        journals[person] = await reader.read_events()

    llm.counts.clear()
    llm.unusable = unusable
    request = RoomRequest(
        project=PROJECT.id, question=QUESTION, participants=list(list_people(6)), wait_for_people=True, seed=1
    )
    proposals = []
    progress.begin(rooms)
    for _ in range(rooms):
        twins = [await create_twin(person) for person in people]
        for twin in twins:
            twin.journal.restore(journals[twin.person])
            await twin.twin.memory.observe([])

        with suppress(LlmError):
            debate = (await VolatileRoomHost(twins, settings).open(request, "")).build_state().debate
            if debate and debate.proposal:
                proposals.append(debate.proposal)
        progress.step("rooms of six")

    provisional = sum(proposal.is_provisional for proposal in proposals)
    return {"rooms": rooms, "proposals": len(proposals), "provisional": provisional, **llm.counts}


def _sign_in(server: TemporaryServer, count: int, stack: ExitStack) -> dict[str, Client]:
    """Return a client for each of so many people, by UID. Only those who are signed in have a budget of their own."""
    team = {}
    for uid, name in list_people(count).items():
        team[uid] = stack.enter_context(
            Client(server.url, token=issue_local_token(server.state, uid), timeouts=_PATIENCE)
        )
        team[uid].put_person(uid, name=name)
    return team


def _build_twins(server: TemporaryServer, team: dict[str, Client], entries: int) -> None:
    """Have everybody join a project and release a diary to it. Raises ValueError if its entries never come."""

    def has_entries(uid: str) -> bool:
        return len(team[uid].get_profile(uid).entries) == entries

    owner = next(iter(team))
    team[owner].put_project(PROJECT.id, title=PROJECT.title, members=[owner])
    token = team[owner].create_link(PROJECT.id).url.rpartition("/")[2]
    for uid, client in team.items():
        client.join_project(PROJECT.id, uid, token=token)
        client.change_disclosure(uid, PROJECT.id, mode="speak_for_me")
        client.upload(person=uid, files=[("diary.md", write_diary(uid, entries))], release_to=[PROJECT.id])
        wait_until(partial(has_entries, uid), f"{uid} has {entries} entries", 1)
        print_progress(f"{uid} has a twin")

    server.api.http.headers["Authorization"] = f"Bearer {issue_local_token(server.state, 'bench', operator=True)}"
    server.wait_for_jobs(_PATIENCE.wait_s)


def _hold_large_room(llm: DebateEndpoint, team: dict[str, Client]) -> Families:
    """Measure the first pass of a debate, and the pass that another member's comment causes."""
    organiser, *_, member = team
    client = team[organiser]

    def measure(payer: str, begin: Callable[[], str]) -> Figures:
        """Begin a pass, which returns the room's ID, and wait for its end."""
        llm.counts.clear()
        started = time.monotonic()
        before = team[payer].get_person(payer).usage
        room = begin()
        debate = client.wait_for_result(room).debate
        assert debate is not None
        if debate.notice:
            print_progress(debate.notice)
        return {
            "version": debate.proposal.version if debate.proposal else 0,
            "provisional": int(bool(debate.proposal and debate.proposal.is_provisional)),
            "calls": llm.counts["calls"],
            "tokens": llm.counts["tokens"],
            "charged": before.tokens_left - team[payer].get_person(payer).usage.tokens_left,
            "budget": before.tokens_per_day,
            "seconds": round(time.monotonic() - started),
        }

    def open_room() -> str:
        return client.open_room(
            project=PROJECT.id, question=QUESTION, wait_for_people=True, idempotency_key="1"
        ).room_id

    def comment() -> str:
        room = open_room()
        team[member].post_room_message(room, text="Could we start later?")
        team[member].request_pass(room)
        return room

    return {"first pass": measure(organiser, open_room), "after a comment": measure(member, comment)}
