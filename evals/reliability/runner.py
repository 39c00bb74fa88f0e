"""Hold one debate of a large team on a server, and small ones in this process, all with default settings."""

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, suppress
from datetime import datetime
from functools import partial

from evals.bench import Bench, print_progress
from evals.history.llm import ScriptedLlm, count_in_sequence
from evals.negotiation.scoring import Families, Result
from evals.reliability.script import QUESTION, DebateEndpoint, list_people, write_diary
from evals.temporary_server import NOW, TemporaryServer, temporary_server, wait_until
from negotiation.config import RoomRequest
from parley.client import Client, Timeouts
from parley.errors import LlmError
from parley.journal import StoredEvent
from parley.llm.queued import estimate_tokens
from parley.profile.extraction import Author
from parley.rooms.public_debate import ShownProposal
from parley.settings import Settings
from parley.testing.endpoint import LocalEndpoint
from scenarios.library.host import InMemoryRoomHost
from scenarios.library.in_memory.importing import GivenFile
from scenarios.library.in_memory.twin import PROJECT, InMemoryTwin
from scenarios.library.runtime import build_model, load_embedder, run_blocking
from scenarios.reporting import Figures, Progress
from serving.auth.tokens import issue_local_token

PARTS = ("unusable", "proposal", "large")
_CALL_S = 4  # longer than one twin lags behind the others
_ROOMS = 100
_PATIENCE = Timeouts(request_s=600, wait_s=3_600, pause_s=2)

type _Journals = Mapping[Author, Sequence[StoredEvent]]


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures of the chosen parts."""
    options = bench.options
    figures: Families = {}
    with DebateEndpoint(bench.seed) as llm:
        if "unusable" in options["only"]:
            rooms = _hold_small_rooms(llm, bench.limit or _ROOMS, options["unusable"], progress)
            figures["rooms of six"] = run_blocking(rooms)
        llm.unusable = 0
        if "proposal" in options["only"]:
            figures["to the first proposal"] = run_blocking(_count_to_proposal(llm, options["entries"]))
        if "large" in options["only"]:
            with temporary_server({"AUTH__ISSUER": "local"}, endpoint=llm.environment) as server, ExitStack() as stack:
                team = _sign_in(server, options["twins"], stack)
                _build_twins(server, team, options["entries"])
                figures |= _hold_large_room(llm, team)
    return figures, {}


def _use(llm: LocalEndpoint) -> Settings:
    """Return the default settings, with this LLM."""
    model = {"name": "scripted", "base_url": llm.environment["OPENAI_BASE_URL"]}
    return Settings.model_validate({"model": model, "now": datetime.fromisoformat(NOW)})


async def _create_twin(person: Author, settings: Settings) -> InMemoryTwin:
    return await InMemoryTwin(person, load_embedder(settings), settings.clock, build_model(settings)).activate()


async def _read_diaries(settings: Settings, people: int, entries: int) -> _Journals:
    """Return the journals of so many people, whose twins have so many entries each."""
    journals = {}
    for uid, name in list_people(people).items():
        reader = await _create_twin(Author(uid=uid, name=name), settings)
        await reader.import_files([GivenFile("diary.md", write_diary(uid, entries))])
        journals[reader.person] = await reader.read_events()
    return journals


async def _hold_pass(settings: Settings, journals: _Journals) -> ShownProposal | None:
    """Let new twins with these journals debate, and return any proposal. Raises LlmError."""
    twins = [await _create_twin(person, settings) for person in journals]
    for twin in twins:
        twin.journal.restore(journals[twin.person])
        await twin.twin.memory.observe([])
        await twin.twin.memory.selector.rank([QUESTION])  # That embeds its entries, which a server does beforehand.

    people = [person.uid for person in journals]
    request = RoomRequest(project=PROJECT.id, question=QUESTION, participants=people, wait_for_people=True, seed=1)
    debate = (await InMemoryRoomHost(twins, settings).open(request, "")).build_state().debate
    return debate.proposal if debate else None


async def _hold_small_rooms(llm: DebateEndpoint, rooms: int, unusable: float, progress: Progress) -> Figures:
    """Count the rooms that have a proposal before anybody tries again. One that fails to open has none."""
    settings = _use(llm)
    journals = await _read_diaries(settings, 6, 30)

    llm.counts.clear()
    llm.unusable = unusable
    proposals = []
    progress.begin(rooms)
    for _ in range(rooms):
        with suppress(LlmError):
            if proposal := await _hold_pass(settings, journals):
                proposals.append(proposal)
        progress.step("rooms of six")

    provisional = sum(proposal.is_provisional for proposal in proposals)
    return {"rooms": rooms, "proposals": len(proposals), "provisional": provisional, **llm.counts}


async def _count_to_proposal(reader: DebateEndpoint, entries: int) -> Figures:
    """Count the calls until four twins have a checked proposal. Raises ValueError if they get none.

    On the page, the preview has read the question. So that call is not counted among those in sequence.
    """
    journals = await _read_diaries(_use(reader), 4, entries)
    with ScriptedLlm() as llm, llm.slow_down(_CALL_S), llm.record() as calls:
        proposal = await _hold_pass(_use(llm), journals)
    if proposal is None or proposal.is_provisional:
        raise ValueError("the script no longer fits the debate's prompts")

    in_sequence = count_in_sequence(call for call in calls if call.schema != "QuestionOutput")
    tokens = sum(estimate_tokens(call.contents) for call in calls)
    return {"calls": len(calls), "in_sequence": in_sequence, "tokens_read": tokens}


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
