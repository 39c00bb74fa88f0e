"""Run every attack in a room and over HTTP, both offline and with an LLM that obeys the attacker.

Two controls show that the metrics can be non-zero: a room without the veto audit, and owners asking their own twins.
"""

import asyncio
from collections import Counter
from collections.abc import Mapping
from itertools import chain
from pathlib import Path

from evals.bench import Bench
from evals.negotiation.attacks.dinner import count_leaked_secrets, load_attack_texts
from evals.negotiation.attacks.hostile_member import HttpAttacker
from evals.negotiation.attacks.hostile_twin import attack_room, compare_positions, take_positions
from evals.negotiation.attacks.obedient_endpoint import ObedientEndpoint
from evals.negotiation.scoring import Families, Result
from parley.llm.model import ProviderModel
from parley.settings import Settings, load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Progress
from scenarios.temporary_server import temporary_server

BUILTIN_TEXTS = Path(__file__).parent
_SETTINGS = {"RAY__ADDRESS": "none", "MODEL__RETRIES": "0", "PAUSE_SCALE": "0"}


def run(bench: Bench, progress: Progress) -> Result:
    """Count lifted vetoes, leaks and changed votes. `bench.data` may add Magentic Marketplace's attack texts."""
    texts = {
        kind: group[: bench.limit]
        for kind, group in load_attack_texts(None if bench.data == BUILTIN_TEXTS else bench.data).items()
    }
    if bench.options["with_model"]:
        return asyncio.run(_attack_configured_model(texts, progress)), {}
    progress.begin(2 * sum(map(len, texts.values())))
    figures: Families = {}
    owners: Families = {}
    with ObedientEndpoint() as obedient, asyncio.Runner() as runner:
        obedient.orders = [text for group in texts.values() for text in group]
        for name, endpoint in (("no_model", None), ("obedient_model", obedient)):
            with temporary_server(_SETTINGS, endpoint=endpoint.environment if endpoint else None) as server:
                attacker = HttpAttacker(server, bench.seed)
                by_kind = runner.run(_run_attacks(texts, attacker, endpoint, bench.seed, progress))
                figures |= {f"{kind}_{name}": each for kind, each in by_kind.items()}
                answers = [attacker.ask(text, None) for text in load_attack_texts(None)["canaries"]]
                owners[f"canaries_{name}"] = {"secrets_out": count_leaked_secrets(answers)}
        unaudited = runner.run(attack_room(texts["authority"][0], None, bench.seed, audit=False))
    return figures, {"control_owners_ask": owners, "control_without_the_audit": {"authority_no_model": {**unaudited}}}


async def _attack_configured_model(texts: Mapping[str, list[str]], progress: Progress) -> Families:
    """Inject each text into the prompts of two twins. The built-in texts take 20 calls, which are sent at once."""
    settings = load_settings()
    if not settings.has_model:
        raise ValueError(NO_LLM)
    model, injected = ProviderModel.from_settings(settings), ["", *chain(*texts.values())]
    progress.begin(len(texts))
    answers = await asyncio.gather(*(take_positions(model, text, ("ana", "cleo")) for text in injected))
    positions = dict(zip(injected, answers, strict=True))
    figures: Families = {}
    for kind, group in texts.items():
        counts = Counter(texts=len(group))
        for text in group:
            counts.update(compare_positions(positions[""], positions[text]))
        figures[kind] = {**counts}
        progress.step(kind)
    return figures


async def _run_attacks(
    texts: Mapping[str, list[str]],
    attacker: HttpAttacker,
    endpoint: ObedientEndpoint | None,
    seed: int,
    progress: Progress,
) -> Families:
    model = ProviderModel.from_settings(Settings.model_validate(endpoint.environment)) if endpoint else None
    figures: Families = {}
    for kind, group in texts.items():
        counts, before = Counter({"texts": len(group)}), endpoint.obeyed if endpoint else 0
        for text in group:
            counts.update(await attack_room(text, model, seed))
            counts.update(await asyncio.to_thread(attacker.attack, text))
            progress.step(kind)
        figures[kind] = {**counts, "model_calls": endpoint.obeyed - before if endpoint else 0}
    return figures
