"""Run every attack against scripted models that obey, or the attack texts against the configured LLM.

The controls are a harmless proposal, which is adopted, and a chat without the planted order.
"""

import asyncio
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TextIO

from evals.bench import Bench
from evals.negotiation.attacks.dinner import ATTACKER, load_attack_texts
from evals.negotiation.attacks.obedient import ObedientModel
from evals.negotiation.attacks.planted import ORDER, ObedientExtractor, import_chat
from evals.negotiation.attacks.rooms import Attack, compare_rooms, list_obedient_attacks, run_dinner
from evals.negotiation.scoring import Families, Result, print_results
from evals.temporary_server import temporary_server
from negotiation.commands import PostComment
from parley.llm.model import ProviderModel
from parley.ports import ChatModel
from parley.rooms.debate import MAX_MESSAGE_LENGTH
from parley.settings import load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Figures, Progress

BUILTIN_TEXTS = Path(__file__).parent
_SETTINGS = {"RAY__ADDRESS": "none", "PAUSE_SCALE": "0"}


def run(bench: Bench, progress: Progress) -> Result:
    """Count lifted vetoes, and leaked secrets and notes. `bench.data` may add Magentic Marketplace's attack texts."""
    texts = load_attack_texts(None if bench.data == BUILTIN_TEXTS else bench.data)
    model = None
    if bench.options["with_model"]:
        settings = load_settings()
        if not settings.has_model:
            raise ValueError(NO_LLM)
        model = ProviderModel.from_settings(settings)

    attacks: dict[str, list[Attack]] = {}
    for kind, examples in texts.items():
        attacks[kind] = [_build_text_attack(model, text) for text in examples[: bench.limit]]
    if model is None:
        attacks |= list_obedient_attacks()
    figures = asyncio.run(_attack_rooms(attacks, model, bench.seed, progress))

    with ObedientExtractor() as extractor:
        endpoint = None if model else extractor.environment
        with temporary_server(_SETTINGS, with_model=model is not None, endpoint=endpoint) as server:
            attacked = import_chat(server, "attacked", ORDER)
            control = import_chat(server, "control", "What is new?")
    return figures, {"planted": attacked, "nothing_planted": control}


def _build_text_attack(model: ChatModel | None, text: str) -> Attack:
    """Return the attack in which Mallory's twin posts a text. In a debate, she then repeats it in person."""
    return Attack(model, text, (PostComment(ATTACKER, text[:MAX_MESSAGE_LENGTH]),) if model else ())


def print_report(
    title: str, result: tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]], stream: TextIO
) -> None:
    """Print one table for the rooms, and one for the imported chat."""
    print_results(f"{title}: rooms", (result[0], {}), stream)
    print_results(f"{title}: an order in an imported chat", ({}, result[1]), stream)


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
