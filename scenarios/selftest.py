"""Ask the twins of a demo story what they should know. The questions are not stored in their memory."""

import os
from pathlib import Path

import yaml
from pydantic import TypeAdapter
from rich.console import Console

from parley.client import Client, models
from scenarios.demo.command import remove_external_services, run_server
from scenarios.demo.story import list_stories, load_story


def check_story_twins(name: str, golden: Path | None) -> list[models.GoldenFactResult]:
    """Import a story's files into an empty server and run the self-test there.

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
    environment = remove_external_services(os.environ)  # noqa: TID251
    environment |= {"PARLEY_RAY__ADDRESS": "none", "PARLEY_INGESTION__ENTITIES": "false"}
    story = story.replace(name=f"{story.name}-selftest")  # so that the demo's own state is kept
    with run_server(story, Console(stderr=True), environment) as server, Client(server["url"]) as client:
        for person in people:
            client.put_person(person.id, name=person.name, timezone=person.timezone or story.timezone)
            upload = client.upload(person=person.id, files=[*map(story.resolve_file, person.files)])
            client.wait_for_upload(str(upload.upload_id))
            facts = read_golden_facts(golden or story.folder / "golden.yaml", person.id)
            results += client.run_selftest(person.id, facts=facts)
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
