"""Chat throughput: sixteen people, each with a page of notes, ask their twins at once."""

from collections.abc import Iterator
from itertools import cycle, islice

from evals.prose import ProseGenerator
from evals.scale.load import JsonRequest, ServerStopwatch, send_requests, wait_until_idle
from scenarios.temporary_server import TemporaryServer

_PEOPLE = [f"asker{number}" for number in range(16)]
_WARM_UP, _QUESTIONS = 48, 240


def build_chat_request(person: str, message: str) -> JsonRequest:
    """Return the request that sends a person's message to their twin."""
    return "POST", f"/twin/{person}/chat?stream=false", {"session_id": "bench", "message": message}


def generate_questions(prose: ProseGenerator) -> Iterator[str]:
    """Yield questions about tastes and events. None is repeated, so no cache can answer them."""
    seen = set[str]()
    while True:
        if (question := prose.make_question()) not in seen:
            seen.add(question)
            yield question


def measure_chat(server: TemporaryServer, seed: int) -> dict[str, float]:
    """Return the answers per second, and per CPU second including the projections that follow the last answer."""
    prose = ProseGenerator(seed)
    for upload in [server.upload(server.create_person(uid), {"notes.md": _write_notes(prose)}) for uid in _PEOPLE]:
        server.wait_for_upload(upload)
    requests = map(build_chat_request, cycle(_PEOPLE), generate_questions(prose))
    send_requests(server, islice(requests, _WARM_UP), len(_PEOPLE))
    wait_until_idle(server, _PEOPLE)

    with ServerStopwatch(server) as stopwatch:
        send_requests(server, islice(requests, _QUESTIONS), len(_PEOPLE))
        seconds = stopwatch.read().wall
        wait_until_idle(server)
        return {"answers_per_s": _QUESTIONS / seconds, "answers_per_cpu_s": _QUESTIONS / stopwatch.read().cpu}


def _write_notes(prose: ProseGenerator) -> bytes:
    return f"{prose.make_document(1500)}{prose.make_tastes()}\n".encode()
