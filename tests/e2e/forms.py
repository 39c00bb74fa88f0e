"""Fill in profiles by their form, which costs a server far less than reading a file or a chat message."""

from collections.abc import Mapping, Sequence

from tests.e2e.server import ApiClient

type Value = Mapping[str, object]

PEANUT_ALLERGY = {"type": "allergy", "allergen": "peanut"}


def like(subject: str, score: float = 1) -> Value:
    return {"type": "preference", "subject": subject, "score": score}


def enter(client: ApiClient, person: str, *values: Value) -> None:
    entries = [{"value": value} for value in values]
    client.http.post(f"/twin/{person}/profile/entries", json={"entries": entries}).raise_for_status()


def create_group(
    client: ApiClient, project: str, known: Mapping[str, Sequence[Value]], *, opted_in: bool = False
) -> list[str]:
    """Like `ApiClient.create_group`, with typed entries in place of files."""
    people = client.create_group(project, {name: {} for name in known})
    for person, values in zip(people, known.values(), strict=True):
        if values:
            enter(client, person, *values)
        if opted_in:
            client.opt_in(person, project)
    return people
