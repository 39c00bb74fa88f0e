"""Zoë connects Open WebUI to Parley with her token. Ben has an account there too. Parley's LLM is scripted."""

import json
import re
import uuid
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, expect

from parley.settings import REPOSITORY
from parley.testing import ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from serving.auth.tokens import issue_local_token
from tests.e2e.open_webui.driver import WebUiAccount, WebUiChat, run_open_webui
from tests.e2e.server import ApiClient

NAME = "Zoë Sousa"
HOW_TO = (REPOSITORY / "docs/how-to/connect-an-agent.md").read_text()
[HEADERS] = map(json.loads, re.findall(r'(?m)^\{"X-OpenWebUI.*', HOW_TO))
WITH_HEADERS = pytest.mark.parametrize("headers", [HEADERS], ids=["headers"])
WITH_AND_WITHOUT_HEADERS = pytest.mark.parametrize("headers", [HEADERS, {}], ids=["headers", "no headers"])


@pytest.fixture(scope="module")
def zoe(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebUiAccount]:
    with run_open_webui(tmp_path_factory.mktemp("open-webui")) as http:
        form = {"name": NAME, "email": "zoe@example.org", "password": uuid.uuid4().hex}
        yield WebUiAccount(http, http.post("/api/v1/auths/signup", json=form).raise_for_status().json()["token"])


@pytest.fixture(scope="module")
def ben(zoe: WebUiAccount) -> WebUiAccount:
    form = {"name": "Ben", "email": "ben@example.org", "password": uuid.uuid4().hex, "role": "admin"}
    return WebUiAccount(zoe.http, zoe.call("POST", "/api/v1/auths/add", json=form)["token"])


@pytest.fixture
def uid(server: RunningServer, client: ApiClient, zoe: WebUiAccount, headers: dict[str, str]) -> str:
    """Give Zoë a new twin, and check that Open WebUI lists it once it is connected."""
    uid = client.create_person(f"zoe-{uuid.uuid4().hex[:8]}", NAME)
    connection = {
        "ENABLE_OPENAI_API": True,
        "OPENAI_API_BASE_URLS": [f"{server.url}/v1"],
        "OPENAI_API_KEYS": [issue_local_token(server.state, uid)],
        "OPENAI_API_CONFIGS": {"0": {"headers": headers}},
    }
    zoe.call("POST", "/openai/config/update", json=connection)

    def list_models() -> dict[str, str]:
        return {model["id"]: model["name"] for model in zoe.call("GET", "/api/models?refresh=true")["data"]}

    expected = {f"{uid}:self": f"{NAME} (this is me)", f"{uid}:guest": f"{NAME} (ask as a guest)"}
    wait_for(lambda: list_models() == expected, "the twin is listed")
    return uid


@WITH_AND_WITHOUT_HEADERS
def test_a_chat_on_the_page_teaches_and_gets_a_title_and_tags(
    client: ApiClient, zoe: WebUiAccount, uid: str, browser: Browser
) -> None:
    zoe.call("POST", "/api/v1/users/user/settings/update", json={"ui": {"showChangelog": False}})
    with browser.new_context(base_url=str(zoe.http.base_url), locale="en-US") as context:
        context.set_default_timeout(120_000)
        context.add_init_script(f"localStorage.token = {json.dumps(zoe.token)}")
        page = context.new_page()
        page.goto(f"/?model={uid}:self")
        page.locator("#chat-input").fill("I am allergic to walnuts.")
        page.locator("#send-message-button").click()
        expect(page.locator("blockquote")).to_contain_text("walnuts")
        path = f"/api/v1/chats/{page.url.rpartition('/')[2]}"
        assert wait_for(lambda: zoe.call("GET", path)["meta"].get("tags"), "the chat has tags") == ["parley"]
        wait_for(lambda: zoe.call("GET", path)["title"] == "I am allergic to walnuts", "the chat has its title")

    assert client.list_preferences(uid) == ["dealbreaker walnuts"]
    assert client.profile(uid)["stats"]["chat_turns"] == 2
    assert "walnuts" in WebUiChat(zoe, f"{uid}:self").say("What am I allergic to?")["content"]


@WITH_AND_WITHOUT_HEADERS
def test_tasks_do_not_reach_the_twin(client: ApiClient, zoe: WebUiAccount, uid: str) -> None:
    text = "I love eels."
    body = {"model": f"{uid}:self", "messages": [{"role": "user", "content": text}], "prompt": text}
    body |= {"responses": [text], "type": "retrieval"}
    for task in ("title", "tags", "follow_up", "queries", "auto", "image_prompt", "emoji", "moa"):
        completion = zoe.call("POST", f"/api/v1/tasks/{task}/completions", json=body)
        assert json.loads(completion["choices"][0]["message"]["content"])["follow_ups"] == [], task
    assert client.profile(uid)["stats"]["chat_turns"] == 0


@WITH_HEADERS
def test_a_reworded_task_does_not_reach_the_twin(client: ApiClient, zoe: WebUiAccount, uid: str) -> None:
    standard = zoe.call("GET", "/api/v1/tasks/config")
    reworded = standard | {"TITLE_GENERATION_PROMPT_TEMPLATE": "I love short titles. Find one."}
    body = {"model": f"{uid}:self", "messages": [{"role": "user", "content": "Hello"}]}
    zoe.call("POST", "/api/v1/tasks/config/update", json=reworded)
    try:
        completion = zoe.call("POST", "/api/v1/tasks/title/completions", json=body)
    finally:
        zoe.call("POST", "/api/v1/tasks/config/update", json=standard)
    assert "Chat with a twin" in completion["choices"][0]["message"]["content"]
    assert client.profile(uid)["stats"]["chat_turns"] == 0


@WITH_AND_WITHOUT_HEADERS
@pytest.mark.parametrize("template", ["Use these documents:\n{{CONTEXT}}", ""], ids=["reworded", "standard"])
def test_an_attachment_teaches_nothing(
    client: ApiClient, llm: ScriptedEndpoint, zoe: WebUiAccount, uid: str, template: str
) -> None:
    zoe.call("POST", "/api/v1/retrieval/config/update", json={"RAG_TEMPLATE": template})
    letter = zoe.attach("tripe.txt", "Dear all.\n\nI love tripe.\n")
    reply = WebUiChat(zoe, f"{uid}:self", (letter,)).say("I love jazz.")
    assert "I love tripe." in str(reply["sources"])
    assert client.list_preferences(uid) == ["like jazz"]
    assert "jazz" in str(llm.calls)
    assert "tripe" not in str(llm.calls)


@WITH_HEADERS
@pytest.mark.parametrize("has_attachment", [False, True])
def test_an_edit_withdraws_what_was_learned(
    client: ApiClient, zoe: WebUiAccount, uid: str, has_attachment: bool
) -> None:
    files = (zoe.attach("menu.txt", "Soup of the day"),) if has_attachment else ()
    chat = WebUiChat(zoe, f"{uid}:self", files)
    greeting = chat.say("Hello")
    for food in ("kiwi", "celery"):
        chat.say(f"I am allergic to {food}.", after=greeting["id"])
        assert client.list_preferences(uid) == [f"dealbreaker {food}"]


@WITH_HEADERS
def test_another_account_is_a_guest(client: ApiClient, ben: WebUiAccount, uid: str) -> None:
    client.ask(uid, "I am allergic to walnuts.")
    assert "nothing was recorded" in WebUiChat(ben, f"{uid}:self").say("I love eels.")["content"]
    assert "walnuts" not in WebUiChat(ben, f"{uid}:self").say("What am I allergic to?")["content"]
    assert client.list_preferences(uid) == ["dealbreaker walnuts"]


@WITH_AND_WITHOUT_HEADERS
def test_everybody_in_a_channel_is_a_guest(client: ApiClient, zoe: WebUiAccount, ben: WebUiAccount, uid: str) -> None:
    client.ask(uid, "I am allergic to walnuts.")
    channel = zoe.call("POST", "/api/v1/channels/create", json={"name": uid})
    path = f"/api/v1/channels/{channel['id']}/messages"

    def mention_twin(author: WebUiAccount, text: str) -> str:
        post = author.call("POST", f"{path}/post", json={"content": f"<@M:{uid}:self|Twin>. {text}"})

        def read_reply() -> str:
            thread = author.call("GET", f"{path}/{post['id']}/thread")
            return "".join(message["content"] for message in thread if (message["meta"] or {}).get("done"))

        return wait_for(read_reply, "the twin replies")

    assert "nothing was recorded" in mention_twin(ben, "I love eels.")
    assert "walnuts" not in mention_twin(zoe, "What am I allergic to?")
    assert client.list_preferences(uid) == ["dealbreaker walnuts"]
