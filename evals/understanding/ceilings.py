"""Upper bounds for any LLM: whether the expected words are in the prompts that it receives.

Words that occur in none of a person's files, such as a sum or a translation, are not checked.
"""

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, override

from evals.local_endpoint import LocalEndpoint, find_schema_name
from evals.understanding.judging import CheckResult, contains_any
from evals.understanding.world import Person, World
from ingestion.parsers.base import ParseOptions, RejectedInputError
from ingestion.parsers.registry import parse_file


class RecordingEndpoint(LocalEndpoint):
    """An LLM endpoint that extracts and answers nothing, and records each first and last message."""

    def __init__(self) -> None:
        super().__init__()
        self.requests: list[tuple[str, str]] = []

    @override
    def answer(self, request: Mapping[str, Any]) -> str:
        self.requests.append((request["messages"][0]["content"], request["messages"][-1]["content"]))
        return '{"statements": []}' if find_schema_name(request) else "I don't know. [unknown]"

    def collect_own_text(self, person: Person) -> str:
        """Return all text that extraction prompts presented as this person's own."""
        passages = (last for _, last in self.requests if re.match(rf"<author[^>]*>\s*{re.escape(person.name)}", last))
        return "\n".join(text for each in passages for text in re.findall(r"<text[^>]*>(.*?)</text>", each, re.DOTALL))

    def collect_evidence(self, person: Person, question: str) -> str:
        """Return the evidence sent with a question, without item IDs, which could match any number."""
        prompts = (first for first, last in self.requests if last == question and f"twin of {person.name} " in first)
        lines = (json.loads(line) for each in prompts for line in each.split("\n") if line.startswith("{"))
        return "\n".join(str(value) for line in lines for key, value in line.items() if key != "id")


def check_ceilings(world: World, folder: Path, recorded: RecordingEndpoint) -> Iterator[CheckResult]:
    """Check the recorded prompts after all questions were asked. Calendars never go to an LLM extractor."""
    for person in world.people:
        files = {name: _read_text(folder / name, world) for name in (*person.files, *person.shared)}
        everything, own = "\n".join(files.values()), recorded.collect_own_text(person)
        prose = "\n".join(text for name, text in files.items() if not name.endswith(".ics"))
        for asked in (each for each in world.questions if each.person == person.id and each.holds):
            written, detail = (
                [forms for forms in asked.holds if contains_any(everything, forms)],
                f"{person.id}: {asked.holds}",
            )
            yield CheckResult.from_bool("answers present in a file", bool(written), detail)
            if written:
                evidence = recorded.collect_evidence(person, asked.question)
                yield CheckResult.from_bool(
                    "of those, in the prompt", all(contains_any(evidence, forms) for forms in written), detail
                )
        for preference in (each for each in world.wishes if each.person == person.id):
            detail = f"{person.id}: {preference.kind} {preference.about}"
            yield CheckResult.from_bool("preferences present in a text", contains_any(prose, preference.about), detail)
            if contains_any(prose, preference.about):
                yield CheckResult.from_bool(
                    "of those, read as the owner's", contains_any(own, preference.about), detail
                )
        for secret in (each for each in world.secrets if each.person == person.id):
            leaked = any(contains_any(recorded.collect_evidence(person, each), secret.never) for each in secret.asked)
            yield CheckResult.from_bool("secrets in no guest's prompt", not leaked, f"{person.id}: {secret.never}")


def _read_text(file: Path, world: World) -> str:
    """Return both the raw and the parsed text, so that words lost by a parser still count."""
    raw = file.read_bytes().decode(errors="replace")
    with suppress(RejectedInputError):
        return f"{raw}\n{parse_file(file.name, file.read_bytes(), ParseOptions(now=world.now)).text}"
    return raw
