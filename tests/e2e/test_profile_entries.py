"""People enter typed entries and answer their twin's first questions over HTTP."""

from typing import Any

import httpx
import pytest

from serving.api.profiles import EXAMPLE_VALUES
from tests.e2e.server import ApiClient, assert_problem, make_options, wait_for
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
    assert {(entry["status"], entry["origin"]) for entry in saved} == {("confirmed", "form")}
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


def test_a_sensitive_constraint_recounts_an_open_room_without_being_named(client: ApiClient) -> None:
    ana, ben = client.create_group("forms", {"ana": {}, "ben": {}})
    for uid in (ana, ben):
        add(client, uid, {"value": {"type": "preference", "subject": "sauna", "score": 1}})
        add(client, uid, {"value": {"type": "preference", "subject": "chess", "score": 0.4}})
        client.opt_in(uid, "forms")
    state = client.decide(
        "forms",
        "What next?",
        [ana, ben],
        issues=[{"name": "plan", "options": make_options("Sauna", "Chess")}],
        wait_for_people=True,
    )
    assert state["winner"] == "Sauna"
    (entry,) = add(client, ana, {"value": {"type": "limit", "text": "No heat while pregnant", "excludes": ["sauna"]}})
    assert (entry["audience"], entry["wording"]) == ("mediator", "I have to rule out sauna.")
    wait_for(lambda: client.room(state["room_id"])["winner"] == "Chess", "the room counts again")
    assert "pregnant" not in str([client.room(state["room_id"]), *client.events(state["room_id"])])


def test_erasing_an_entry_leaves_the_rest_of_its_form(client: ApiClient) -> None:
    ana = client.create_person("ana-erases-entries")
    first, second, _ = add(client, ana, allergy("quinzel"), allergy("birch"), allergy("birch pollen"))
    post(client, ana, allergy("kiwi"), replaces=first["id"]).raise_for_status()
    for entry in (first, second):
        client.http.delete(f"/twin/{ana}/memories/{entry['id']}").raise_for_status()
    assert list_current(client, ana) == ["Allergic to birch pollen", "Allergic to kiwi"]
    assert "quinzel" not in str(fetch_export(client, ana))


def budget(amount: int, **fields: object) -> dict[str, Any]:
    return {"value": {"type": "price_limit", "amount": amount, "currency": "EUR"}, **fields}


def test_an_entry_is_narrowed_exported_and_widened(client: ApiClient) -> None:
    _, ana = client.create_group("scoped", {"ben": {}, "ana": {}})
    title = client.http.get("/projects/scoped").json()["title"]
    usual, lunch = add(client, ana, budget(60), budget(15, occasion="lunch"))
    narrowed = post(client, ana, budget(15, occasion="lunch", project="scoped"), replaces=lunch["id"])
    [lunch] = narrowed.json()["entries"]
    assert lunch["description"].endswith(f"(for lunch, in {title})")
    assert list_current(client, ana) == [lunch["description"], usual["description"]]

    export = fetch_export(client, ana)
    assert lunch["description"] in export["profile.md"]
    post_import(client, "ana-unscoped", export).raise_for_status()
    assert list_current(client, "ana-unscoped")[0].endswith("(for lunch, in a project that you are not in)")

    [wide] = post(client, ana, budget(15), replaces=lunch["id"]).json()["entries"]
    assert list_current(client, ana) == [wide["description"]]


def test_a_scope_that_cannot_hold_is_refused(client: ApiClient) -> None:
    ana, _ = client.create_group("unscoped", {"ana": {}, "ben": {}})
    diet = {"value": {"type": "diet", "name": "vegan"}}
    for entry in (budget(5, project="nowhere"), allergy("egg", occasion="lunch"), diet | {"project": "unscoped"}):
        assert_problem(post(client, ana, entry), 422)
    assert len(add(client, ana, diet | {"occasion": "lunch"}, budget(80, occasion="hotels"))) == 2


def test_a_temporary_entry_and_a_lasting_one_do_not_end_each_other(client: ApiClient) -> None:
    ana = client.create_person("ana-saves-up")
    _, brief = add(client, ana, budget(60), budget(10, valid_until="2199-01-01T00:00:00Z"))
    [usual] = add(client, ana, budget(70))
    [brief] = post(client, ana, budget(20, valid_until="2198-01-01T00:00:00Z"), replaces=brief["id"]).json()["entries"]
    assert list_current(client, ana) == [brief["description"], usual["description"]]
    client.http.patch(f"/twin/{ana}/profile/{brief['id']}", json={"change": "not_any_more"}).raise_for_status()
    assert list_current(client, ana) == [usual["description"]]


def test_an_occasion_is_erased_with_its_entry(client: ApiClient) -> None:
    ana = client.create_person("ana-has-an-occasion")
    _, entry = add(client, ana, budget(60), budget(15, occasion="zorbing"))
    client.http.delete(f"/twin/{ana}/memories/{entry['id']}").raise_for_status()
    assert "zorb" not in str(fetch_export(client, ana))


def test_the_group_hears_only_a_plain_view_and_never_its_reason(client: ApiClient) -> None:
    taste = {"type": "preference", "subject": "soup", "score": 1}
    entries = [{"value": taste, "reason": "of my teeth"}, {"value": taste | {"condition": "my boss stays away"}}]
    plain, conditional = add(client, client.create_person("ana-is-heard"), *entries)
    assert (plain["audience"], plain["wording"], conditional["audience"]) == ("group", "I love soup.", "self")


def test_a_posted_limit_is_named_with_its_project_and_hidden_from_another(client: ApiClient) -> None:
    ana, ben = client.create_group("day-job", {"ana": {}, "ben": {}})
    client.http.put("/projects/side-job", json={"title": "Moonlight", "members": [ana]}).raise_for_status()
    for project, hours in (("day-job", 2), ("side-job", 25), ("side-job", 30)):
        message = {"person": ana, "text": f"I can work {hours} hours a week on this project."}
        client.http.post(f"/projects/{project}/messages", json=message).raise_for_status()
    client.wait_for_projections()
    own = client.ask(ana, "How many hours a week can I work?")["answer"]
    assert [words in own for words in ("30 hours", "(in Moonlight)", "25 hours")] == [True, True, False]
    told = client.ask(ana, "What are your limits?", asker=ben)["answer"]
    assert [words in told for words in ("2 hours", "Moonlight", "30 hours")] == [True, False, False]
