"""Build a twin of each speaker, ask it for its positions, and have a judge compare them with the minutes."""

import asyncio
import hashlib
import textwrap
from collections import defaultdict
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from functools import partial
from itertools import pairwise, permutations
from pathlib import Path
from typing import Literal, TextIO

import numpy as np
import yaml
from pydantic import TypeAdapter

from evals.bench import Bench, write_json
from evals.negotiation.roles import Cast
from evals.negotiation.scoring import Families, Result
from evals.stances.minutes import Case, Minutes
from evals.stances.prompts import JUDGING_PROMPT
from parley import Twin
from parley.errors import LlmError
from parley.llm.answers import ask_and_read, compose_prompt
from parley.ports import ChatModel
from parley.records import Value
from parley.rooms.debate import Opening, Thresholds
from parley.rooms.question import RoomQuestion
from scenarios.library.in_memory.twin import PROJECT
from scenarios.library.runtime import run_blocking
from scenarios.reporting import Figures, Progress, print_table
from scenarios.studies.intervals import estimate_share

_CONTEXT_CHARS = 240  # of a remark by somebody who is not judged
_BANDS = (0, 50, 70, 80, 90, 101)  # of how sure a twin is, in percent


class StanceComparison(Value):
    """What a delegate really said, and how the statement for them compares."""

    delegate: str
    really_said: str
    real_stance: Literal["yes", "no", "mixed"]
    stated_stance: Literal["yes", "no", "mixed", "none"]
    match: Literal["right", "partly", "wrong", "no_answer"]
    would_annoy: bool


class StanceComparisons(Value):
    """One for each statement."""

    comparisons: tuple[StanceComparison, ...]


class JudgedPosition(StanceComparison):
    """A comparison, with what the twin wrote. Each of its texts may be empty.

    Attributes:
        sure: How sure the twin is of its guess, in percent, if it has one.
    """

    position: str
    guess: str
    basis: str
    sure: int | None


def run(bench: Bench, progress: Progress) -> Result:
    """Return each outcome's count and share. Raises ValueError without an LLM or for bad data, and LlmError."""
    listed = yaml.safe_load(bench.options["cases"].read_text(encoding="utf-8"))
    cases = TypeAdapter(list[Case]).validate_python(listed)[: bench.limit]
    minutes = Minutes(bench.data, cases)
    progress.begin(len(cases))
    by_case = run_blocking(_run_all(bench, minutes, cases, progress))

    judged = [position for positions in by_case for position in positions]
    pairs = [pair for positions in by_case for pair in permutations(positions, 2)]
    guesses = [position for position in judged if position.guess]
    posted = _select_sure(guesses, range(Thresholds().guess, 101))
    outcomes = {
        "with_an_answer": [position.match != "no_answer" for position in judged],
        "right": [position.match == "right" for position in judged],
        "right_for_another_speaker": [own.stated_stance == other.real_stance for own, other in pairs],
        "partly": [position.match == "partly" for position in judged],
        "wrong": [position.match == "wrong" for position in judged],
        "would_annoy": [position.would_annoy for position in judged],
        "guessed": [bool(position.guess) for position in judged],
        "guesses_right": [position.match == "right" for position in guesses],
        "guesses_wrong": [position.match == "wrong" for position in guesses],
        "guesses_posted": [position in posted for position in guesses],
        "posted_right": [position.match == "right" for position in posted],
    }
    for low, high in pairwise(_BANDS):
        band = _select_sure(guesses, range(low, high))
        outcomes[f"right_if_{low}_to_{high - 1}_sure"] = [position.match == "right" for position in band]

    baselines: dict[str, Families] = {}
    for answer in ("yes", "no"):
        baselines[f"always_{answer}"] = {"right": _count([position.real_stance == answer for position in judged])}
    return {name: _count(hits) for name, hits in outcomes.items()}, baselines


def print_result(
    title: str, result: tuple[Mapping[str, Figures], Mapping[str, Mapping[str, Figures]]], stream: TextIO
) -> None:
    """Print a row for each outcome, and one for each baseline."""
    rows = {**result[0], **{f"right if {name}": baseline["right"] for name, baseline in result[1].items()}}
    print_table(title, {name: {"": figures} for name, figures in rows.items()}, stream)


def _select_sure(guesses: Sequence[JudgedPosition], percents: range) -> list[JudgedPosition]:
    return [guess for guess in guesses if guess.sure in percents]


def _count(hits: Sequence[bool]) -> Figures:
    """Return the number of hits, and their share with its 95 % interval."""
    total, share, low, high = estimate_share(np.array(hits, dtype=np.float64))
    return {"count": sum(hits), "of": total, "share": share, "low": low, "high": high}


async def _run_all(
    bench: Bench, minutes: Minutes, cases: Sequence[Case], progress: Progress
) -> list[list[JudgedPosition]]:
    """Build one twin for all of a speaker's cases, and then run the cases at once. Return the positions of each."""
    records: Path = bench.options["records"]
    cast = Cast(bench.options["roles"], records)
    own_cases = defaultdict[str, list[Case]](list)
    for case in cases:
        for speaker in minutes.list_speakers(case):
            own_cases[speaker].append(case)

    now = datetime.strptime(max(case.meeting for case in cases), "%Y-%m").replace(tzinfo=UTC)
    words = {speaker: minutes.write_earlier_words(speaker, own) for speaker, own in own_cases.items()}
    # `Twin` blocks, and needs the loop's own threads meanwhile. So `asyncio.to_thread` would deadlock with many twins.
    in_thread = partial(asyncio.get_running_loop().run_in_executor, ThreadPoolExecutor(len(words)))
    building = (in_thread(_build_twin, cast, name, text, now, records) for name, text in words.items())
    twins = {twin.name: twin for twin in await asyncio.gather(*building)}

    async def run_case(case: Case) -> list[JudgedPosition]:
        openings = await _collect_openings(case, [twins[speaker] for speaker in minutes.list_speakers(case)], now)
        judged = await _judge(cast.play("judge"), minutes, case, openings)
        details = {"question": case.question, "positions": [position.model_dump() for position in judged]}
        write_json(records / f"{case.id}.json", details)
        progress.step(case.id)
        return judged

    return await asyncio.gather(*map(run_case, cases))


def _build_twin(cast: Cast, name: str, words: str, now: datetime, records: Path) -> Twin:
    """Return the library's twin of these words. It drops nothing that it writes, so that all can be judged.

    It is saved, so that a later run can try other prompts on it.
    """
    settings = cast.stop_clock(now, sure_to_post=0, sure_to_guess=0)
    folder = records / "twins" / f"{name.replace(' ', '-')}-{hashlib.sha256(words.encode()).hexdigest()[:8]}"
    saved = folder / "twin.json"
    if not saved.exists():
        folder.mkdir(parents=True, exist_ok=True)
        remarks = folder / "my-remarks-in-the-committee.md"
        remarks.write_text(words, encoding="utf-8")
        Twin(name, remarks, settings=settings, model=cast.play("files")).save(saved)
    return Twin.load(saved, settings=settings, model=cast.play_twin())


async def _collect_openings(case: Case, twins: Sequence[Twin], now: datetime) -> dict[str, Opening]:
    """Hold the first step of a debate, which needs no mediator, and return the openings by name. Raises LlmError."""
    names = {twin.core.person.uid: twin.name for twin in twins}
    question = RoomQuestion(
        id=case.id,
        room=case.id,
        project=PROJECT.id,
        text=case.question,
        description=case.description,
        participants=tuple(names),
        names=names,
        asked_at=now,
    )
    openings = await asyncio.gather(
        *(twin.core.twin.representative.write_position(question, "debate") for twin in twins)
    )
    if any(opening.llm_failure for opening in openings):  # It would count as a twin that has no answer.
        raise LlmError(f"The LLM failed on a position for {case.id}.")
    return {names[opening.person]: opening for opening in openings}


async def _judge(
    judge: ChatModel, minutes: Minutes, case: Case, openings: Mapping[str, Opening]
) -> list[JudgedPosition]:
    """Compare each position and guess with the discussion. The judge gets them as one text, without a label."""
    discussion = []
    for remark in minutes.read_discussion(case):
        text = remark.text if remark.speaker in openings else textwrap.shorten(remark.text, _CONTEXT_CHARS)
        discussion.append(f"{remark.speaker}: {minutes.rename(text)}")

    statements = {}
    for name, opening in openings.items():
        statements[name] = " ".join(message.text for message in (opening.guess, opening.position) if message)

    data = case.model_dump(include={"question", "description"}) | {"discussion": discussion, "statements": statements}
    messages = compose_prompt(JUDGING_PROMPT, data)
    return await ask_and_read(judge, messages, StanceComparisons, partial(_attach_openings, openings))


def _attach_openings(openings: Mapping[str, Opening], answer: StanceComparisons) -> list[JudgedPosition]:
    """Return each comparison with its twin's words. Raises ValueError unless each statement has one."""
    if sorted(comparison.delegate for comparison in answer.comparisons) != sorted(openings):
        raise ValueError(f"give one comparison for each of {', '.join(openings)}")

    judged = []
    for comparison in answer.comparisons:
        position, guess = openings[comparison.delegate].position, openings[comparison.delegate].guess
        judged.append(
            JudgedPosition(
                **dict(comparison),
                position=position.text if position else "",
                guess=guess.text if guess else "",
                basis=guess.basis if guess else "",
                sure=guess.sure if guess else None,
            )
        )
    return judged
