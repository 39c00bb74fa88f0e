"""`python -m evals first-prompt`: does a chat's first prompt hold the statement that decides a question?

Most of these statements are on another subject. Some reverse an earlier view, and no link joins the two. One twin has
the statements of both splits, at random times among its other entries. Its LLM never searches.
"""

import asyncio
import json
import random
from collections.abc import AsyncGenerator, Sequence
from itertools import batched
from pathlib import Path
from statistics import fmean

from pydantic import TypeAdapter

from evals.bench import Bench
from evals.faithfulness.bench_twin import NOW, BenchEmbedder, BenchTwin
from evals.faithfulness.given_entries import read_own_sentences, write_journal
from evals.faithfulness.prompts import BEARS_ON_PROMPT
from evals.faithfulness.report import Result
from evals.negotiation.roles import Cast
from memory.encoders.tokenizer import count_tokens
from parley.journal import StoredEvent
from parley.llm.answers import ask_and_read, compose_prompt
from parley.ports import ChatMessage, ChatModel
from parley.records import Value
from scenarios.reporting import Figures, Progress

CASES = Path(__file__).with_name("deciding_cases")

_MIN_REPLY_CHARS = 45  # More short ones would fit a prompt than real entries do.
_TEXTS_PER_REQUEST = 200


class Case(Value):
    """A question, the statement that decides it, and any `earlier` view that this has ended."""

    question: str
    deciding: str
    earlier: str | None = None
    kind: str


class TextBearing(Value):
    """What text `n` bears on."""

    n: int
    bears_on: str


class Bearings(Value):
    """The answer."""

    texts: tuple[TextBearing, ...]


class _PromptKeeper:
    """A `ChatModel` that keeps the `prompts` of a chat, and calls no tool."""

    def __init__(self) -> None:
        self.prompts: list[str] = []

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        """Find nothing to record in the question."""
        return '{"statements": []}'

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        self.prompts.append("\n".join(message.content for message in messages))
        yield "I do not know."


def run(bench: Bench, progress: Progress) -> Result:
    """Return the counts for one split. Raises ValueError for missing data or settings, and LlmError."""
    splits = read_splits(bench.data)
    texts = list_texts(bench, [*splits["dev"], *splits["test"]])
    cases = splits[bench.options["split"]][: bench.limit]
    prompts = asyncio.run(_collect_prompts(bench, texts, cases, progress))

    missed = [(case, prompt) for case, prompt in zip(cases, prompts, strict=True) if not shows(prompt, case.deciding)]
    figures: Figures = {
        "questions": len(cases),
        "with what decides": len(cases) - len(missed),
        "with only the ended view": sum(bool(case.earlier and shows(prompt, case.earlier)) for case, prompt in missed),
        "tokens": round(fmean(map(count_tokens, prompts))),
    }
    return {f"first prompts among {len(texts)} entries": figures}, {}


def read_splits(folder: Path) -> dict[str, list[Case]]:
    """Return the cases by split. Raises ValueError if one is missing or malformed."""
    return {split: _read_cases(folder / f"{split}.json") for split in ("dev", "test")}


def _read_cases(file: Path) -> list[Case]:
    """Read one split. Raises ValueError if it is missing or malformed."""
    if not file.is_file():
        raise ValueError(f"There is no {file}.")
    return TypeAdapter(list[Case]).validate_json(file.read_bytes())


def _read_replies(file: Path) -> list[str]:
    """Return the longer of Circa's distinct answers in which people speak of themselves."""
    answers = dict.fromkeys(json.loads(line)["answer"].strip() for line in file.read_bytes().splitlines())
    return [answer for answer in answers if len(answer) >= _MIN_REPLY_CHARS and answer.startswith(("I ", "I'", "My "))]


def list_texts(bench: Bench, cases: Sequence[Case]) -> list[str]:
    """Return all that the person has said, oldest first. Raises ValueError if there are too few other sentences."""
    rng = random.Random(bench.seed)
    others = bench.options["entries"] - len(cases) - sum(bool(case.earlier) for case in cases)
    texts = rng.sample(_read_replies(bench.options["replies"]), others // 2)
    texts += rng.sample(read_own_sentences(bench.options["life"]), others - len(texts))
    rng.shuffle(texts)

    for case in cases:
        place = rng.randint(0, len(texts))
        texts.insert(place, case.deciding)
        if case.earlier:
            texts.insert(rng.randint(0, place), case.earlier)
    return texts


async def _ask_bearings(model: ChatModel, texts: Sequence[str]) -> dict[str, str]:
    """Have the LLM say what each text bears on. It sees no question, and cannot tell which texts decide one."""
    numbered = dict(enumerate(texts, 1))

    def read(answer: Bearings) -> dict[str, str]:
        found = {text.n: text.bears_on for text in answer.texts}
        if missing := numbered.keys() - found.keys():
            raise ValueError(f"these texts are missing: {sorted(missing)}")
        return {text: found[number] for number, text in numbered.items()}

    return await ask_and_read(model, compose_prompt(BEARS_ON_PROMPT, {"texts": numbered}), Bearings, read)


async def write_entries(bench: Bench, texts: Sequence[str], embedder: BenchEmbedder) -> list[StoredEvent]:
    """Return a journal with an entry for each text. With an LLM, each says what it bears on."""
    bears_on = dict.fromkeys(texts, "")
    if bench.options["with_model"]:
        model = Cast([], bench.options["records"]).play("files")
        for found in await asyncio.gather(*(_ask_bearings(model, part) for part in batched(texts, _TEXTS_PER_REQUEST))):
            bears_on |= found
    return await write_journal(bears_on, embedder)


async def _collect_prompts(bench: Bench, texts: Sequence[str], cases: Sequence[Case], progress: Progress) -> list[str]:
    """Make entries of the texts, and return the first prompt for each case's question."""
    embedder = BenchEmbedder()
    journal = await write_entries(bench, texts, embedder)
    progress.begin(len(cases))
    prompts = []
    for case in cases:
        prompts.append(await _ask(case.question, journal, embedder))
        progress.step(case.kind)
    return prompts


async def _ask(question: str, journal: Sequence[StoredEvent], embedder: BenchEmbedder) -> str:
    """Return the first prompt for a question. Each has a twin of its own, since a twin remembers its chats."""
    model = _PromptKeeper()
    person = await BenchTwin(embedder, model=model).activate()
    person.journal.restore(journal)
    await person.twin.memory.observe([])

    message = await person.build_message(question, "chat", NOW)
    await person.append([message])
    await person.twin.replier.reply("chat", message.event.message_id)
    return model.prompts[0]


def shows(prompt: str, statement: str) -> bool:
    """Return whether a prompt has a statement, as an entry or as a passage."""
    return json.dumps(statement.rstrip("."), ensure_ascii=False)[1:-1].casefold() in prompt.casefold()
