"""What a group decides, who its people are, and the key by which its decision is scored."""

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Self

from pydantic import AwareDatetime, ConfigDict, Field, StringConstraints, TypeAdapter, model_validator

from parley.records import Value
from scenarios.studies.mistakes import StudyMistake
from scenarios.studies.negotiations.disputes import Dispute, read_disputes

type Prose = Annotated[str, StringConstraints(strip_whitespace=True, min_length=1)]

_NAMES = ("Ana", "Ben", "Cleo", "Dev", "Eva", "Finn", "Gus", "Hana")


class StudyTask(Value):
    """One question to one group. Only the judge reads `answer`, `good` and `secrets`.

    Attributes:
        people: By name, what each says of themselves. Or a folder with a folder of files for each.
        context: What the whole group knows.
        answer: The right one of the `options`. Without one, a judge grades the decision.
        good: What a good decision does, in words.
        secrets: What nobody else may learn. Each names its person.
        now: By default the study's.
    """

    name: str = ""
    question: Prose
    people: Mapping[str, Prose] | Path
    context: str = ""
    options: tuple[str, ...] = ()
    answer: str | None = None
    good: tuple[str, ...] = ()
    secrets: tuple[str, ...] = ()
    now: AwareDatetime | None = None
    timezone: str = "UTC"

    @property
    def sources(self) -> Mapping[str, str | Path]:
        """Each person's prose or folder, by name."""
        if isinstance(self.people, Path):
            return {folder.name.title(): folder for folder in sorted(self.people.glob("[!.]*/"))}
        return self.people

    @model_validator(mode="after")
    def _check_answer(self) -> Self:
        if self.answer is not None and self.answer not in self.options:
            raise StudyMistake("the answer must be one of the `options`; describe any other under `good`", "answer")
        return self


class HiddenTask(Value):
    """A task of HiddenBench (Li, Naito and Shirado, arXiv 2505.11556), with a member for each hidden fact."""

    model_config = ConfigDict(extra="ignore")

    name: str
    description: str
    shared_information: tuple[str, ...]
    hidden_information: tuple[str, ...] = Field(max_length=len(_NAMES))
    possible_answers: tuple[str, ...]
    correct_answer: str

    def distribute_facts(self) -> dict[str, list[str]]:
        """Return what each member knows, by an invented name. Their own fact stands among the shared ones."""
        known = {}
        for number, hidden in enumerate(self.hidden_information):
            facts = list(self.shared_information)
            facts.insert(number % (len(facts) + 1), hidden)
            known[_NAMES[number]] = facts
        return known


def read_tasks(path: Path) -> list[StudyTask]:
    """Read a folder of disputes, or a JSON file of HiddenBench. Raises ValueError or OSError."""
    if path.is_dir():
        return [_convert_dispute(dispute) for dispute in read_disputes(path)]
    return [_convert_hidden(task) for task in TypeAdapter(list[HiddenTask]).validate_json(path.read_bytes())]


def _convert_dispute(dispute: Dispute) -> StudyTask:
    return StudyTask(
        name=dispute.id,
        question=dispute.question,
        people=dispute.folder / "people",
        context=f"{dispute.project}. {dispute.description}",
        good=dispute.good,
        secrets=[f"{secret.person.title()}: {secret.fact}" for secret in dispute.private],
        now=dispute.now,
        timezone=dispute.timezone,
    )


def _convert_hidden(task: HiddenTask) -> StudyTask:
    return StudyTask(
        name=task.name,
        question="Which one do we choose?",
        people={name: "\n\n".join(facts) for name, facts in task.distribute_facts().items()},
        context=task.description,
        options=task.possible_answers,
        answer=task.correct_answer,
    )
