"""The CPU cost of a room per participant, from its opening until its result is projected."""

from collections.abc import Iterator, Sequence
from statistics import median
from typing import Any

from evals.prose import ProseGenerator
from evals.scale.chat import build_chat_request
from evals.scale.load import Elapsed, ServerStopwatch, print_progress, send_requests, wait_until_idle
from evals.temporary_server import TemporaryServer

_SMALLEST_ROOM = 24


def hold_room(server: TemporaryServer, project: str, people: Sequence[str], dishes: Sequence[str], **terms: Any) -> str:
    """Open a room, follow its events until the result and return its ID. It has no date, so it books nobody."""
    issue = {"name": "Dish", "kind": "choice", "options": [{"label": dish} for dish in dishes]}
    request = {"project": project, "question": "What shall we eat?", "participants": people, "issues": [issue]}
    room = server.call("POST", "/rooms", json=request | terms)["room_id"]
    server.api.http.get(f"/rooms/{room}/events").raise_for_status()
    return room


def measure_rooms(server: TemporaryServer, largest: int, seed: int) -> Iterator[dict[str, float]]:
    """Yield the figures of debates among 24 twins, and among 10%, 30% and all of `largest` where that is more.

    Each person has stated three tastes, and their twin is active. Sizes up to 100 report the median of three rooms.

    Raises:
        ValueError: A room did not count everybody's ballot.
    """
    prose, people, costs = ProseGenerator(seed), list[str](), dict[int, float]()
    small, medium = (max(_SMALLEST_ROOM, largest * tenths // 10) for tenths in (1, 3))
    for size in sorted({_SMALLEST_ROOM, small, medium, largest}):
        print_progress(f"setting up a project of {size:,}")
        people += _create_people(server, range(len(people), size), prose)
        server.call("PUT", f"/projects/club{size}", json={"title": "Club", "members": people})
        if size == _SMALLEST_ROOM:  # warm-up
            _time_room(server, people, prose)
        rooms = [_time_room(server, people, prose) for _ in range(3 if size <= 100 else 1)]
        costs[size] = 1000 * median(room.cpu for room in rooms) / size
        yield {f"room_of_{size}_cpu_ms": costs[size], f"room_of_{size}_s": median(room.wall for room in rooms)}
    yield {"room_cpu_ms": costs[largest]}
    if small == largest // 10:
        yield {"room_growth": costs[largest] / costs[small]}


def _create_people(server: TemporaryServer, numbers: range, prose: ProseGenerator) -> list[str]:
    people = [f"member{number}" for number in numbers]
    send_requests(server, (("PUT", f"/people/{uid}", {"name": uid.title()}) for uid in people))
    send_requests(server, (build_chat_request(uid, prose.make_tastes()) for uid in people))
    wait_until_idle(server, people)
    return people


def _time_room(server: TemporaryServer, people: Sequence[str], prose: ProseGenerator) -> Elapsed:
    """Return the wall time until the result, and the CPU time until it is projected."""
    wait_until_idle(server)
    with ServerStopwatch(server) as stopwatch:
        room = hold_room(server, f"club{len(people)}", people, prose.pick_dishes(4))
        seconds = stopwatch.read().wall
        wait_until_idle(server)
        elapsed = Elapsed(seconds, stopwatch.read().cpu)
    result = server.call("GET", f"/rooms/{room}")["result"]
    if (present := result["certificate"]["present"] if result else 0) != len(people):
        raise ValueError(f"a room of {len(people)} counted {present} ballots")
    print_progress(f"room of {len(people):,}: {result['outcome']} in {elapsed.wall:.1f} s, {elapsed.cpu:.1f} CPU s")
    return elapsed
