"""The listing routes and the web page's static files."""

import re

from evals.temporary_server import wait_until
from tests.e2e.server import ApiClient, assert_problem


def test_excerpt_is_available_only_from_own_files(client: ApiClient) -> None:
    owner = client.create_person("quoted")
    other = client.create_person("nosy")
    client.upload(owner, {"notes.md": "€ " * 401 + "\n\nI love crème brûlée.\n\nThe end."})
    [evidence] = [entry["evidence"] for entry in client.profile(owner)["entries"]]
    document = evidence["span"]["document"]
    span = {key: evidence["span"][key] for key in ("start", "end")}
    excerpt = client.api.get_excerpt(owner, document, **span)
    assert (excerpt.name, excerpt.quote) == ("notes.md", evidence["quote"])
    assert set(excerpt.before) == set("…€ \n")
    assert excerpt.after.endswith("The end.")
    assert_problem(client.http.get(f"/people/{other}/documents/{document}", params=span), 404)
    assert_problem(client.http.get(f"/people/{owner}/documents/{document}", params={"start": 9, "end": 3}), 422)


def test_sessions_are_listed_newest_first_without_guests(client: ApiClient) -> None:
    host, guest = client.create_group("sessions-listed", {"host": {}, "guest": {}})
    answer = client.ask(host, "First?", session_id="a/b")["answer"]
    client.ask(host, "Second?", session_id="c")
    for session in ("a/b", "theirs"):
        client.ask(host, "A surprise party?", session_id=session, asker=guest)
    assert [listed.opening for listed in client.api.list_sessions(host)] == ["Second?", "First?"]
    assert [listed.session_id for listed in client.api.list_sessions(host, limit=1, offset=1)] == ["a/b"]
    assert [turn.content for turn in client.api.list_turns(host, "a/b")] == ["First?", answer]
    client.ask(host, "The kayak leaks.", session_id="a/b")
    assert [listed.opening for listed in client.api.list_sessions(host)] == ["First?", "Second?"]
    [latest] = wait_until(lambda: [x for x in client.api.list_memories(host) if "kayak" in x.quote], "projected", 0.2)
    client.api.erase_memory(host, latest.id)
    assert [listed.opening for listed in client.api.list_sessions(host)] == ["Second?", "First?"]


def test_page_sets_a_content_policy_and_rejects_path_traversal(client: ApiClient) -> None:
    policy = client.http.get("/").headers["content-security-policy"]
    assert policy.startswith("default-src 'none'; script-src 'self';")
    assert "require-trusted-types-for" in policy
    known = {"if-none-match": client.http.get("/page/main.js").headers["etag"]}
    assert client.http.get("/page/main.js", headers=known).status_code == 304
    for name in ("..%2Fapp.py", "%2Fetc%2Fpasswd", "lib", "%00"):
        assert_problem(client.http.get(f"/page/{name}"), 404)


def test_browsers_keep_only_the_files_of_the_current_version(client: ApiClient) -> None:
    index = client.http.get("/")
    [version] = set(re.findall(r'"page/(\w+)/', index.text))
    assert index.headers["cache-control"] == "no-cache"
    assert "immutable" in client.http.get(f"/page/{version}/lib/api.js").headers["cache-control"]
    assert client.http.get("/page/service-worker.js").headers["cache-control"] == "no-cache"
    assert_problem(client.http.get(f"/page/{version[::-1]}/main.js"), 404)
    assert_problem(client.http.get(f"/page/{version}/..%2Fapp.py"), 404)
