"""`python -m evals lifetime`: one twin grows in stages, on a server with a scripted LLM. It needs Linux.

While a stage is imported, another person chats. After it, the twin is searched awake, and just woken.
Its host keeps only two twins, so that chats with two others put it to sleep. The stores' caches stay warm.
"""

import random
import time
from collections.abc import Iterator, Sequence
from itertools import cycle, islice
from pathlib import Path
from statistics import median

from evals.bench import Bench, print_progress
from evals.history.data import Chats, list_choices, load_realtalk, splice_messages, summarise_times
from evals.history.imports import spread_over_years, upload_chats
from evals.history.server import ScriptedServer, scripted_server
from evals.history.stopwatch import ServerStopwatch
from evals.prose import ProseGenerator
from scenarios.reporting import Figures, Progress

PARTS = ("parley", "baseline")
STAGES = (3_000, 30_000, 50_000, 100_000)
_QUESTIONS = 60
_QUESTIONS_PER_CHOICE = 4
_WAKINGS = 5
_USUAL_CHATS = 15
_PAUSE_S = 2
_OTHERS = ("sam", "kim")
_SIZE_FILE = "imported-messages.txt"


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the figures of each stage, for this checkout and for any baseline."""
    options = bench.options
    stages = sorted(options["stages"])
    report: dict[str, Figures] = {}
    if "parley" in options["only"]:
        report |= _measure(bench, "parley", None, stages)
    if "baseline" in options["only"] and options["baseline"]:
        stages = [size for size in stages if size <= options["baseline_up_to"]]
        report |= _measure(bench, "baseline", options["baseline"], stages)
    return report, {}


def _measure(bench: Bench, name: str, checkout: Path | None, stages: Sequence[int]) -> dict[str, Figures]:
    """Import and measure each stage. A kept state skips those that it has outgrown."""
    rng = random.Random(bench.seed)
    chats, questions = load_realtalk(bench.data)
    rng.shuffle(questions)
    look_ups = cycle(question.text for question in questions)  # Each stage gets new ones, which no cache has.
    choices = cycle(list_choices(rng))
    small_talk = _generate_questions(ProseGenerator(bench.seed))
    count = bench.limit or _QUESTIONS

    report: dict[str, Figures] = {}
    kept_state = bench.options["state"] and bench.options["state"] / name
    with scripted_server(checkout, kept_state, RAY__TWINS_PER_ACTOR=str(len(_OTHERS))) as scripted:
        for person in _OTHERS:
            scripted.server.call("PUT", f"/people/{person}", json={"name": person.title()})
            scripted.chat(person, next(small_talk))
        scripted.wait_until_idle()
        usual_ms = [_chat_and_pause(scripted, small_talk) for _ in range(min(count, _USUAL_CHATS))]

        size_file = scripted.server.state / _SIZE_FILE
        for size in stages:
            imported = int(size_file.read_text()) if size_file.exists() else 0
            if size < imported:
                continue

            figures = summarise_times("other_chat_usual", usual_ms)
            if size > imported:
                figures |= _measure_import(scripted, _write_history(chats, imported, size), imported, small_talk)
                size_file.write_text(str(size))
                # Their chats meanwhile have become a history of their own, which takes longer to search.
                afterwards_ms = [_chat_and_pause(scripted, small_talk) for _ in usual_ms]
                figures |= summarise_times("other_chat_afterwards", afterwards_ms)
                print_progress(f"{name} {size}: {figures}")

            asked = [next(look_ups if number % _QUESTIONS_PER_CHOICE else choices) for number in range(count)]
            searches = _measure_waking(scripted, list(islice(look_ups, min(count, _WAKINGS))), small_talk)
            searches |= _measure_searches(scripted, asked)
            print_progress(f"{name} {size}: {searches}")
            report[f"{name} {size}"] = {**figures, **searches}
    return report


def _write_history(chats: Chats, start: int, end: int) -> Chats:
    """Return the messages from number `start` to `end` of a history that is the same in every run, by chat."""
    rng = random.Random(0)
    seen: set[str] = set()
    sources = [splice_messages(chat, seen, rng) for chat in chats]
    turns = [number for number, chat in enumerate(chats) for _ in chat]  # Each chat keeps its share.
    rng.shuffle(turns)

    history = [(turn, next(sources[turn])) for turn in islice(cycle(turns), end)]
    return [[message for turn, message in history[start:] if turn == number] for number in range(len(chats))]


def _chat_and_pause(scripted: ScriptedServer, small_talk: Iterator[str]) -> float:
    """Return the milliseconds that another person's chat takes, after a pause."""
    chat = scripted.chat(_OTHERS[0], next(small_talk))
    time.sleep(_PAUSE_S)
    return chat.request_ms


def _measure_import(
    scripted: ScriptedServer, chats: Chats, first_number: int, small_talk: Iterator[str]
) -> dict[str, float]:
    """Import chats to the end while another person chats. The CPU time includes that person's."""
    server = scripted.server
    with ServerStopwatch(server.pid, server.state) as stopwatch:
        upload = upload_chats(server, map(spread_over_years, chats), first_number)
        times_ms = [_chat_and_pause(scripted, small_talk)]
        while not scripted.has_finished(upload):
            times_ms.append(_chat_and_pause(scripted, small_talk))
        used = stopwatch.read()
    return {
        **summarise_times("other_chat_meanwhile", times_ms),
        "import_s": round(used.wall),
        "import_CPU_s": round(used.cpu),
    }


def _measure_waking(scripted: ScriptedServer, questions: Sequence[str], small_talk: Iterator[str]) -> dict[str, float]:
    """Put the twin to sleep before each question, and return the median times."""
    answers = []
    for question in questions:
        scripted.wait_until_idle()  # A late projection would wake it.
        for person in _OTHERS:
            scripted.chat(person, next(small_talk))
        answers.append(scripted.chat_when_idle(question))
    return {
        "woken_search_ms": round(median(answer.search_ms for answer in answers)),
        "woken_retrieval_ms": round(median(answer.retrieval_ms for answer in answers)),
        "woken_chat_ms": round(median(answer.request_ms for answer in answers)),
    }


def _measure_searches(scripted: ScriptedServer, questions: Sequence[str]) -> dict[str, float]:
    """Put questions to the twin while it is awake."""
    answers = [scripted.chat_when_idle(question) for question in questions]
    return {
        **summarise_times("search", [answer.search_ms for answer in answers]),
        **summarise_times("retrieval", [answer.retrieval_ms for answer in answers]),
        **summarise_times("chat", [answer.request_ms for answer in answers]),
        "entries": scripted.count_entries(),
    }


def _generate_questions(prose: ProseGenerator) -> Iterator[str]:
    """Yield questions about tastes and events. None is repeated, so no cache can answer them."""
    seen: set[str] = set()
    while True:
        question = prose.make_question()
        if question not in seen:
            seen.add(question)
            yield question
