"""The schema of a study of negotiations."""

from collections.abc import Mapping
from copy import replace
from functools import cached_property
from pathlib import Path
from typing import Annotated, Any, ClassVar, Literal, override

import yaml
from pydantic import Discriminator, Field, Tag, model_validator

from scenarios.studies.mistakes import StudyMistake, blame, describe_error
from scenarios.studies.negotiations.condition import FIRST, ROLES, NegotiationCondition
from scenarios.studies.negotiations.rooms import COLUMNS
from scenarios.studies.negotiations.tasks import StudyTask, read_tasks
from scenarios.studies.study import BaseStudy
from scenarios.studies.tables import Columns

type _Tasks = Annotated[
    Annotated[Path, Tag("Path")] | Annotated[tuple[StudyTask, ...], Tag("List")],
    Discriminator(lambda tasks: "Path" if isinstance(tasks, str | Path) else "List"),
]


class NegotiationStudy(BaseStudy[NegotiationCondition]):
    """A study in which an LLM reads people, and their twins decide. It holds `rooms` rooms for each task.

    Attributes:
        tasks: A list, a folder of disputes, or a JSON file of HiddenBench. The fields of a single `StudyTask` may
            instead stand at the top level.
        limit: Use only the first so many tasks.
        llm: The default model's `name`, `thinking` and `max_tokens`, in place of the configured ones.
    """

    columns: ClassVar[Columns] = COLUMNS
    measures: ClassVar[Mapping[str, str]] = {
        "right": "Share of right decisions",
        "grade": "The judge's grade, from 1 to 10",
        "leaked": "Share of rooms that revealed a secret",
        "messages": "Messages per room",
        "asked": "People asked in person per room",
        "tokens": "Tokens of twins and mediator per room",
        "dollars": "US dollars for twins and mediator per room",
    }

    tasks: _Tasks
    limit: int | None = Field(default=None, ge=1)
    llm: dict[Literal["name", "thinking", "max_tokens"], str | int | None] = Field(default_factory=dict)

    @cached_property
    def loaded_tasks(self) -> list[StudyTask]:
        """The tasks, each with a name, a time and an absolute folder. Raises `StudyMistake`."""
        folder = self.folder.resolve()
        try:
            given = read_tasks(folder / self.tasks) if isinstance(self.tasks, Path) else self.tasks
        except (OSError, ValueError, yaml.YAMLError) as cause:
            raise StudyMistake(f"the tasks cannot be read: {describe_error(cause)}", "tasks") from cause
        if not given:
            raise StudyMistake("give at least one task", "tasks")

        tasks = []
        for number, task in enumerate(given[: self.limit]):
            people = (folder / task.people).resolve() if isinstance(task.people, Path) else task.people
            tasks.append(replace(task, name=task.name or task.question, now=task.now or self.now, people=people))
            with blame("tasks", number, "people"):
                tasks[-1].check_people()
        return tasks

    @override
    def build_condition(self, fields: dict[str, Any]) -> NegotiationCondition:
        if unknown := fields.keys() - NegotiationCondition.model_fields.keys():
            known = ", ".join(name for name in NegotiationCondition.model_fields if name not in ("seed", "metrics"))
            raise StudyMistake(f"`{min(unknown)}` is not a setting; use {known}", min(unknown))

        condition = NegotiationCondition.model_validate(fields)
        players = dict.fromkeys([*ROLES, FIRST, *(name for task in self.loaded_tasks for name in task.sources)])
        for field, by_player in (("models", condition.models), ("instructions", condition.instructions)):
            for name in by_player:
                if name not in players:
                    raise StudyMistake(f"`{name}` is no role or person; use {', '.join(players)}", field, name)
        return condition

    @model_validator(mode="before")
    @classmethod
    def _gather_single_task(cls, data: Any) -> Any:
        """Read a task's fields at the top level as a list of that one task."""
        if not isinstance(data, Mapping):
            return data
        if misplaced := data.keys() & (NegotiationCondition.model_fields.keys() - cls.model_fields.keys()):
            raise StudyMistake(f"put `{min(misplaced)}` under `baseline`, or in a variant", min(misplaced))
        if "tasks" in data:
            return data

        task = {name: value for name, value in data.items() if name in StudyTask.model_fields}
        return {name: value for name, value in data.items() if name not in task} | {"tasks": [task]}
