"""Ask the twins of a demo story what they should know. The questions are not stored in their memory."""

from pathlib import Path

import yaml
from pydantic import TypeAdapter
from rich.console import Console

from parley.client import models
from scenarios.demo.story import list_stories, load_story
from scenarios.temporary_server import temporary_server


def check_story_twins(name: str, golden: Path | None) -> list[models.GoldenFactResult]:
    """Import a story's files into a temporary server and run the self-test there.

    Args:
        name: A story, to test all of its people, or the ID of one of them.
        golden: The questions to ask. None uses the story's `golden.yaml`.

    Raises:
        ValueError: No story or person has that name.
    """
    for story in map(load_story, list_stories()):
        if people := [person for person in story.people if name in (story.name, person.id)]:
            break
    else:
        raise ValueError(f"No server is running and no story has {name!r}. Run `parley serve`, or pass --url.")
    results: list[models.GoldenFactResult] = []
    settings = {"NOW": story.now.isoformat(), "RAY__ADDRESS": "none", "INGESTION__ENTITIES": "false"}
    with Console(stderr=True).status("Importing the story's files ..."), temporary_server(settings) as server:
        for person in people:
            server.create_person(person.id, name=person.name, timezone=person.timezone or story.timezone)
            files = {Path(file).name: story.resolve_file(file).read_bytes() for file in person.files}
            server.wait_for_upload(server.upload(person.id, files))
            facts = read_golden_facts(golden or story.folder / "golden.yaml", person.id)
            results += server.api.run_selftest(person.id, facts=facts)
    return results


def read_golden_facts(file: Path, person: str) -> list[models.GoldenFact]:
    """Read one person's questions from a YAML file of the form `person: {question: expected quote}`.

    Raises:
        ValueError: The file does not have that form.
    """
    try:
        people = TypeAdapter(dict[str, dict[str, str]]).validate_python(yaml.safe_load(file.read_bytes()))
    except yaml.YAMLError as error:
        raise ValueError(f"{file} is not valid YAML: {error}") from error
    return [models.GoldenFact(question=question, said=quote) for question, quote in people.get(person, {}).items()]
