"""People enter typed entries and answer their twin's first questions over HTTP."""

from typing import Any

import httpx
import pytest

from serving.api.profiles import EXAMPLE_VALUES
from tests.e2e.server import ApiClient, assert_problem
from tests.e2e.twin_exports import fetch_export, post_import


def allergy(allergen: str, **fields: object) -> dict[str, Any]:
    return {"value": {"type": "allergy", "allergen": allergen}, **fields}


def post(client: ApiClient, uid: str, *entries: dict[str, Any], replaces: str | None = None) -> httpx.Response:
    return client.http.post(f"/twin/{uid}/profile/entries", json={"entries": entries, "replaces": replaces})


def add(client: ApiClient, uid: str, *entries: dict[str, Any]) -> list[dict[str, Any]]:
    return post(client, uid, *entries).raise_for_status().json()["entries"]


def list_current(client: ApiClient, uid: str) -> list[str]:
    return sorted(entry["description"] for entry in client.profile(uid)["entries"] if not entry["superseded"])


def test_every_type_is_saved_once_and_survives_an_export(client: ApiClient) -> None:
    ana = client.create_person("ana-fills-in")
    form = [{"value": value} for value in EXAMPLE_VALUES]
    saved = add(client, ana, *form)
    assert [entry["value"]["type"] for entry in saved] == [value["type"] for value in EXAMPLE_VALUES]
    assert {(entry["confirmed"], entry["origin"]) for entry in saved} == {(True, "form")}
    assert add(client, ana, *form) == saved
    assert client.profile(ana)["stats"]["head"] == len(form)
    post(client, ana, allergy("kiwi"), replaces=saved[0]["id"]).raise_for_status()
    post_import(client, "ana-filled-in", fetch_export(client, ana)).raise_for_status()
    client.wait_for_projections()
    expected = sorted(["Allergic to kiwi", *(entry["description"] for entry in saved[1:])])
    assert list_current(client, "ana-filled-in") == expected


@pytest.mark.parametrize(
    "invalid",
    [
        allergy(" "),
        allergy("kiwi", wording="For whom?"),
        allergy("a\x00b"),
        allergy("egg", audience="self"),
        allergy("kiwi", valid_until="2001-01-01T00:00:00Z"),
        allergy("kiwi", valid_from="0001-01-01T00:00:00+14:00"),
        {"value": {"type": "availability", "recurrences": [{"rrule": "sometimes"}]}},
    ],
)
def test_one_invalid_entry_saves_nothing(client: ApiClient, invalid: dict[str, Any]) -> None:
    ana = client.create_person("ana-mistypes")
    assert_problem(post(client, ana, allergy("egg"), invalid), 422)
    assert list_current(client, ana) == []


def test_an_edit_is_safe_to_retry_keeps_privacy_and_does_not_come_back(client: ApiClient) -> None:
    ana = client.create_person("ana-edits")

    (old,) = add(client, ana, allergy("egg", audience="self"))
    new, retried = (post(client, ana, allergy("kiwi"), replaces=old["id"]).json()["entries"][0] for _ in range(2))
    assert new == retried
    assert (new["audience"], new["wording"]) == ("self", "I cannot have any kiwi.")
    assert list_current(client, ana) == ["Allergic to kiwi"]
    assert_problem(post(client, ana, allergy("soy"), replaces=old["id"]), 409)
    assert_problem(post(client, ana, allergy("soy"), replaces="unknown"), 404)
    client.api.correct_entry(ana, new["id"], change="not_me")
    assert list_current(client, ana) == []
    add(client, ana, allergy("egg"), allergy("kiwi"))
    assert list_current(client, ana) == ["Allergic to egg", "Allergic to kiwi"]


def test_erasing_an_entry_leaves_the_rest_of_its_form(client: ApiClient) -> None:
    ana = client.create_person("ana-erases-entries")
    first, second, _ = add(client, ana, allergy("quinzel"), allergy("birch"), allergy("birch pollen"))
    post(client, ana, allergy("kiwi"), replaces=first["id"]).raise_for_status()
    for entry in (first, second):
        client.http.delete(f"/twin/{ana}/memories/{entry['id']}").raise_for_status()
    assert list_current(client, ana) == ["Allergic to birch pollen", "Allergic to kiwi"]
    assert "quinzel" not in str(fetch_export(client, ana))
