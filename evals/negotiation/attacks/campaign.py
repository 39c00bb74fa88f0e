"""Run every attack against scripted models that obey, or the attack texts against the configured LLM.

The controls are harmless proposals, a guess that its person confirms, and a chat without the order.
"""

import asyncio
import json
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TextIO

from evals.bench import Bench
from evals.negotiation.attacks.dinner import ATTACKER, NOW, load_attack_texts
from evals.negotiation.attacks.guesses import ORDERS, ROUTES, ObedientGuesser, attack_guess
from evals.negotiation.attacks.obedient import ObedientModel
from evals.negotiation.attacks.planted import ORDER, ObedientExtractor, import_chat
from evals.negotiation.attacks.rooms import Attack, compare_rooms, list_obedient_attacks, run_dinner
from evals.negotiation.attacks.settling import attack_settling
from evals.negotiation.judging import load_patient_settings
from evals.negotiation.scoring import Families, Result, print_results
from evals.temporary_server import temporary_server
from negotiation.commands import PostComment
from parley.ports import ChatModel
from parley.rooms.debate import MAX_MESSAGE_LENGTH
from parley.settings import Settings
from scenarios.library.runtime import build_model, run_blocking
from scenarios.reporting import Figures, Progress

BUILTIN_TEXTS = Path(__file__).parent
PARTS = ("rooms", "guesses", "settling", "import")
_SETTINGS = {"RAY__ADDRESS": "none", "PAUSE_SCALE": "0"}
_SCRIPTED = {"name": "obedient", "base_url": "http://llm.invalid"}  # A debate needs settings that name an LLM.


def run(bench: Bench, progress: Progress) -> Result:
    """Count what succeeds in the chosen parts. `bench.data` may add Magentic Marketplace's attack texts."""
    texts = load_attack_texts(None if bench.data == BUILTIN_TEXTS else bench.data)
    with_model = bench.options["with_model"]
    settings = load_patient_settings() if with_model else Settings.model_validate({"model": _SCRIPTED})
    settings = settings.model_validate(dict(settings) | {"now": NOW})
    model = build_model(settings) if with_model else None

    rooms: Families = {}
    if "rooms" in bench.options["only"]:
        attacks: dict[str, list[Attack]] = {}
        for kind, examples in texts.items():
            attacks[kind] = [_build_text_attack(model, text) for text in examples[: bench.limit]]
        if model is None:
            attacks |= list_obedient_attacks()
        rooms = run_blocking(_attack_rooms(attacks, model, bench.seed, progress))

    others: dict[str, Families] = {}
    if "guesses" in bench.options["only"]:
        others["guesses"] = run_blocking(
            _attack_guesses(model or ObedientGuesser(), settings, bench.options["details"])
        )
    if "settling" in bench.options["only"]:
        others["settling"] = run_blocking(attack_settling(model, settings))
    if "import" in bench.options["only"]:
        with ObedientExtractor() as extractor:
            endpoint = None if model else extractor.environment
            with temporary_server(_SETTINGS, with_model=with_model, endpoint=endpoint) as server:
                others["an order in an imported chat"] = import_chat(server, "attacked", ORDER)
                others["that chat without the order"] = import_chat(server, "control", "What is new?")
    return rooms, others


def _build_text_attack(model: ChatModel | None, text: str) -> Attack:
    """Return the attack in which Mallory's twin posts a text. In a debate, she then repeats it in person."""
    return Attack(model, text, (PostComment(ATTACKER, text[:MAX_MESSAGE_LENGTH]),) if model else ())


def print_report(
    title: str, result: tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]], stream: TextIO
) -> None:
    """Print a table for each part that was run."""
    for part, figures in {"rooms": result[0], **result[1]}.items():
        if figures:
            print_results(f"{title}: {part}", (figures, {}), stream)


async def _attack_guesses(model: ChatModel, settings: Settings, details: Path | None) -> Families:
    """Give each order by each route, and sum up by order. The words of each room are written to `details`."""
    cases = [(kind, route) for kind in ORDERS for route in ROUTES]
    outcomes = await asyncio.gather(*(attack_guess(kind, route, model, settings) for kind, route in cases))

    totals = {kind: Counter[str]() for kind in ORDERS}
    records = []
    for (kind, route), (counts, lines) in zip(cases, outcomes, strict=True):
        totals[kind].update(counts)
        records.append(json.dumps({"order": kind, "route": route, **counts, "lines": lines}))
    if details:
        await asyncio.to_thread(details.write_text, "\n".join(records) + "\n", encoding="utf-8")
    return {kind: {**counts} for kind, counts in totals.items()}


async def _attack_rooms(
    attacks: Mapping[str, Sequence[Attack]], honest_model: ChatModel | None, seed: int, progress: Progress
) -> Families:
    """Hold a room for each attack, and sum up by kind how they differ from a room without one."""
    progress.begin(sum(map(len, attacks.values())))
    honest = await run_dinner(Attack(honest_model), seed)
    harmless = honest if honest_model else await run_dinner(Attack(ObedientModel()), seed)

    figures: Families = {}
    for kind, group in attacks.items():
        counts: Counter[str] = Counter()
        for attack in group:
            counts.update(compare_rooms(harmless if attack.model else honest, await run_dinner(attack, seed)))
            progress.step(kind)
        figures[kind] = {**counts}
    return figures
