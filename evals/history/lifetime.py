"""`python -m evals lifetime`: one twin grows in stages, on a server with a scripted LLM. It needs Linux.

While a stage is imported, another person chats. After it, the twin is asked awake, after a pause, and just woken.
Its host keeps only two twins, so that chats with two others put it to sleep. The stores' caches stay warm.
"""

import random
import time
from collections.abc import Iterator, Sequence
from itertools import cycle, islice
from pathlib import Path
from statistics import median

from evals.bench import Bench, compute_ratio, print_progress
from evals.history.data import Chats, list_choices, load_realtalk, splice_messages, summarise_times
from evals.history.imports import OWNER_ID, spread_over_years, upload_chats
from evals.history.server import ScriptedServer, scripted_server, summarise_chats
from evals.history.stopwatch import ServerStopwatch
from evals.prose import ProseGenerator
from scenarios.reporting import Figures, Progress

STAGES = (3_000, 30_000, 50_000, 100_000)
_QUESTIONS = 60
_LOOK_UPS_PER_CHOICE = 3
_WAKINGS = 5
_CHATS_FOR_CPU = 30
_SLOW_CHATS = 10
_SLOW_LLM_S = 0.6
_IDLE_S = 10  # Stands for an hour.
_USUAL_CHATS = 15
_PAUSE_S = 2
_OTHERS = ("sam", "kim")
_SIZE_FILE = "imported-messages.txt"


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the figures of each stage for this checkout and for any baseline, and their ratios."""
    own = _measure(bench, "parley", None)
    report: dict[str, Figures] = {f"parley {size}": {**figures} for size, figures in own.items()}
    if checkout := bench.options["baseline"]:
        for size, figures in _measure(bench, "baseline", checkout).items():
            report[f"baseline {size}"] = {**figures}
            shared = figures.keys() & own.get(size, {}).keys()
            report[f"ratio {size}"] = {name: compute_ratio(own[size][name], figures[name]) for name in shared}
    return report, {}


def _measure(bench: Bench, name: str, checkout: Path | None) -> dict[int, dict[str, float]]:
    """Import and measure each stage. A kept state skips those that it has outgrown."""
    rng = random.Random(bench.seed)
    chats, questions = load_realtalk(bench.data)
    rng.shuffle(questions)
    asked = _mix_questions([question.text for question in questions], list_choices(rng))
    small_talk = _generate_questions(ProseGenerator(bench.seed))
    count = bench.limit or _QUESTIONS

    report: dict[int, dict[str, float]] = {}
    kept_state = bench.options["state"] and bench.options["state"] / name
    with scripted_server(checkout, kept_state, RAY__TWINS_PER_ACTOR=str(len(_OTHERS))) as scripted:
        for person in _OTHERS:
            scripted.server.call("PUT", f"/people/{person}", json={"name": person.title()})
            scripted.chat(person, next(small_talk))

        size_file = scripted.server.state / _SIZE_FILE
        for size in sorted(bench.options["stages"]):
            imported = int(size_file.read_text()) if size_file.exists() else 0
            if size < imported:
                continue

            figures: dict[str, float] = {}
            if size > imported:
                figures |= _measure_others("other_chat_before", scripted, small_talk, count)
                figures |= _measure_import(scripted, _write_history(chats, imported, size), imported, small_talk)
                size_file.write_text(str(size))
                # Their chats meanwhile have become a history of their own, which takes longer to search.
                figures |= _measure_others("other_chat_afterwards", scripted, small_talk, count)

            figures |= _measure_waking(scripted, list(islice(asked, min(count, _WAKINGS))), small_talk)
            figures |= _measure_awake(scripted, asked, count)
            figures |= _measure_pauses(scripted, asked, min(count, _WAKINGS))
            report[size] = figures | {"entries": scripted.count_entries()}
            print_progress(f"{name} {size}: {report[size]}")
    return report


def _mix_questions(look_ups: Sequence[str], choices: Sequence[str]) -> Iterator[str]:
    """Yield a choice and then some look-ups, in turns. Each measurement takes new ones, which no cache has."""
    remaining = cycle(look_ups)
    for choice in cycle(choices):
        yield choice
        yield from islice(remaining, _LOOK_UPS_PER_CHOICE)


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


def _measure_others(name: str, scripted: ScriptedServer, small_talk: Iterator[str], count: int) -> dict[str, float]:
    """Time another person's chats while the server has nothing else to do."""
    scripted.wait_until_idle()
    return summarise_times(name, [_chat_and_pause(scripted, small_talk) for _ in range(min(count, _USUAL_CHATS))])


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
    """Put the twin to sleep before each question, and return the median time."""
    answers = []
    for question in questions:
        scripted.wait_until_idle()  # A late projection would wake it.
        for person in _OTHERS:
            scripted.chat(person, next(small_talk))
        answers.append(scripted.chat_when_idle(question))
    return {"woken_chat_ms": round(median(answer.request_ms for answer in answers))}


def _measure_awake(scripted: ScriptedServer, asked: Iterator[str], count: int) -> dict[str, float]:
    """Put questions to the twin: for its own times, for its CPU time, and for the first word of a slow LLM."""
    answers = [scripted.chat_when_idle(question) for question in islice(asked, count)]

    questions = list(islice(asked, min(count, _CHATS_FOR_CPU)))
    scripted.wait_until_idle()
    with ServerStopwatch(scripted.server.pid, scripted.server.state) as stopwatch:
        for question in questions:  # Polling between these would count as their CPU time.
            scripted.chat(OWNER_ID, question)
        scripted.wait_until_idle()
        used = stopwatch.read()

    with scripted.llm.slow_down(_SLOW_LLM_S):
        slow = [scripted.chat_when_idle(question) for question in islice(asked, min(count, _SLOW_CHATS))]
    return {
        **summarise_chats(answers),
        "chat_CPU_ms": round(1000 * used.cpu / len(questions)),
        "first_word_of_slow_LLM_ms": round(median(answer.first_word_ms for answer in slow)),
    }


def _measure_pauses(scripted: ScriptedServer, asked: Iterator[str], count: int) -> dict[str, float]:
    """Ask after a pause and then again at once, and compare the median times."""
    paused_ms = []
    warm_ms = []
    for _ in range(count):
        scripted.wait_until_idle()
        time.sleep(_IDLE_S)
        paused_ms.append(scripted.chat(OWNER_ID, next(asked)).request_ms)
        warm_ms.append(scripted.chat_when_idle(next(asked)).request_ms)
    return {"chat_after_pause_ms": round(median(paused_ms)), "after_pause_to_warm": median(paused_ms) / median(warm_ms)}


def _generate_questions(prose: ProseGenerator) -> Iterator[str]:
    """Yield questions about tastes and events. None is repeated, so no cache can answer them."""
    seen: set[str] = set()
    while True:
        question = prose.make_question()
        if question not in seen:
            seen.add(question)
            yield question
