"""iCal subscriptions, and CalDAV against a real Radicale."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import httpx
import pytest
from icalendar import Calendar

from ingestion.connectors.base import ConnectorSettings
from ingestion.connectors.builtin import CALDAV, CalDavConfig
from ingestion.connectors.caldav import CalDavConnector
from ingestion.parsers.registry import parse_file
from parley.system.processes import find_free_port
from parley.testing import Scenario, ScriptedLlm, entry
from parley.testing.connectors import ConnectorContract, LocalSource
from parley.testing.waiting import PATIENCE_S, wait_for
from tests.e2e.agent_protocols import read_tool
from tests.e2e.conftest import IngestionEnv
from tests.e2e.meetings import EARLY, LATE, NEXT_DAY, Team
from tests.e2e.server import ApiClient, assert_problem
from tests.fakes.connectors import NOW, make_host
from tests.fakes.google_api import REFRESH
from tests.fakes.http_server import Answer
from tests.integration.calendar_feeds import CHOIR, SECRET, make_calendar, make_event
from tests.unit.parsers.builders import make_parse_options

DAYS = {EARLY: "2026-06-16", NEXT_DAY: "2026-06-17"}


needs_radicale = pytest.mark.own_process("CalDAV is tested against a real Radicale, which no other file needs.")


@pytest.fixture(scope="module")
def radicale_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[httpx.Client, Path]]:
    """Ana's client of a Radicale, and the folder of its data."""
    folder = tmp_path_factory.mktemp("radicale")
    host = f"127.0.0.1:{find_free_port()}"
    (folder / "users").write_text(f"ana:{SECRET}")
    (folder / "config").write_text(
        f"[server]\nhosts={host}\n[storage]\nfilesystem_folder={folder}/data\n[logging]\nlevel=error\n"
        f"[auth]\ntype=htpasswd\nhtpasswd_filename={folder}/users\nhtpasswd_encryption=plain\ndelay=0\n"
    )

    def is_up() -> bool:
        with suppress(httpx.TransportError):
            return http.options("/").is_success
        return False

    with (
        httpx.Client(base_url=f"http://{host}", auth=("ana", SECRET), trust_env=False, timeout=PATIENCE_S) as http,
        subprocess.Popen([sys.executable, "-m", "radicale", "--config", folder / "config"]) as process,
    ):
        try:
            wait_for(is_up, "Radicale is up")
            yield http, folder / "data"
        finally:
            process.kill()


@pytest.fixture
def radicale(radicale_server: tuple[httpx.Client, Path]) -> httpx.Client:
    """A client of Ana's account, which has no calendars."""
    http, data = radicale_server
    for calendar in data.glob("collection-root/ana/[!.]*"):
        http.delete(f"/ana/{calendar.name}/").raise_for_status()
    return http


def ask_status(client: ApiClient, person: str, time: str) -> str:
    day = DAYS[time]
    answer = read_tool(client, person, "check_calendar", first_day=day, last_day=day)
    return "busy" if "Choir" in answer else "free" if "calendar has nothing" in answer else "unknown"


def wait_for_status(client: ApiClient, person: str, time: str, status: str) -> None:
    wait_for(lambda: ask_status(client, person, time) == status, f"{time} is {status}")


def assert_fails_discreetly(env: IngestionEnv, person: str, code: str) -> None:
    endpoint = f"/people/{person}/ingestion"
    wait_for(lambda: code in env.client.http.get(endpoint).text, code)
    texts = [env.client.http.get(path).text for path in (endpoint, "/ingestion")]
    texts += [path.read_text(errors="replace") for path in env.server.state.glob("*.log*")]
    assert not any(SECRET in text for text in texts)


def test_subscription_follows_changes_and_is_unknown_while_stale(ingestion_env: IngestionEnv) -> None:
    client = ingestion_env.client
    url = f"{ingestion_env.site.base_url}/{SECRET}"
    person = client.create_person("subscriber")
    endpoint = f"/people/{person}/sources/ical/Work"

    def publish(answer: Answer, time: str, status: str) -> None:
        ingestion_env.pages[f"/{SECRET}"] = answer
        assert SECRET not in client.http.put(endpoint, json={"wanted": {"url": url}}).raise_for_status().text
        wait_for_status(client, person, time, status)

    assert_problem(client.http.put(endpoint, json={"wanted": {"url": "file:///etc/passwd"}}), 422)
    publish(Answer(body=make_calendar(CHOIR)), NEXT_DAY, "busy")
    assert ask_status(client, person, EARLY) == "free"
    publish(Answer(404), EARLY, "unknown")
    assert ask_status(client, person, NEXT_DAY) == "busy"
    assert_fails_discreetly(ingestion_env, person, "not_found")
    publish(Answer(body=make_calendar(CHOIR)), EARLY, "free")
    publish(Answer(body=make_calendar()), NEXT_DAY, "free")
    client.http.delete(endpoint).raise_for_status()
    wait_for_status(client, person, EARLY, "unknown")

    client.upload(person, {"other.ics": make_calendar("X-WR-CALNAME:Other", CHOIR).decode()})
    wait_for_status(client, person, EARLY, "free")
    publish(Answer(404), EARLY, "unknown")
    client.http.delete(endpoint, params={"erase": True}).raise_for_status()
    wait_for_status(client, person, EARLY, "free")


def test_google_calendar_is_unknown_while_access_is_revoked(client: ApiClient) -> None:
    person = client.create_person("revoking")
    endpoint = f"/people/{person}/sources/google_calendar/primary"
    for token, status in ((REFRESH, "free"), ("1//revoked", "unknown"), (REFRESH, "free")):
        client.http.put(endpoint, json={"wanted": {"refresh_token": token}}).raise_for_status()
        wait_for_status(client, person, EARLY, status)
    client.http.delete(endpoint).raise_for_status()
    wait_for_status(client, person, EARLY, "unknown")


def sign_in_to(radicale: httpx.Client) -> dict[str, str]:
    return {"name": "Home", "url": str(radicale.base_url), "username": "ana", "password": SECRET}


@needs_radicale
class TestCalDav(ConnectorContract):
    @pytest.fixture
    def source(self, radicale: httpx.Client) -> LocalSource:
        radicale.request("MKCALENDAR", "/ana/home/").raise_for_status()
        values = sign_in_to(radicale)

        def publish(words: str) -> None:
            radicale.put(f"/ana/home/{len(words)}.ics", content=make_calendar(make_event(words))).raise_for_status()

        return LocalSource(
            kind=CALDAV,
            values=values,
            secrets=[SECRET, "an-old-password"],
            publish=publish,
            revoke=lambda: values.update(password="an-old-password"),
            disrupt=lambda: values.update(url="http://127.0.0.1:1/"),
            now=NOW,
        )


@needs_radicale
async def test_caldav_brings_the_tasks_of_an_accounts_lists(radicale: httpx.Client) -> None:
    only_tasks = (
        '<mkcalendar xmlns="urn:ietf:params:xml:ns:caldav" xmlns:D="DAV:"><D:set><D:prop>'
        '<supported-calendar-component-set><comp name="VTODO"/></supported-calendar-component-set>'
        "</D:prop></D:set></mkcalendar>"
    )
    radicale.request("MKCALENDAR", "/ana/home/").raise_for_status()
    radicale.request("MKCALENDAR", "/ana/tasks/", content=only_tasks).raise_for_status()
    reopened = "UID:t\nSUMMARY:Thesis\nDUE;VALUE=DATE:20260612\nSTATUS:NEEDS-ACTION\nCOMPLETED:20260530T100000Z"
    task = f"BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VTODO\n{reopened}\nEND:VTODO\nEND:VCALENDAR\n"
    radicale.put("/ana/tasks/thesis.ics", content=task).raise_for_status()

    options = make_parse_options()
    connector = CalDavConnector(ConnectorSettings(), make_host("caldav", options.now))
    config = CalDavConfig.model_validate(sign_in_to(radicale))
    [file] = (await connector.fetch(config, {})).files
    assert [due.title for due in parse_file(file.name, file.data, options).deadlines] == ["Thesis"]
    await connector.write(config, "ana", {})  # The list is no second calendar.


@needs_radicale
def test_caldav_is_read_and_decisions_are_written_on_request(
    ingestion_env: IngestionEnv, radicale: httpx.Client, llm: ScriptedLlm
) -> None:
    mornings = entry("preferred", repeats=[{"rrule": "FREQ=DAILY", "hours": "08:00-12:00"}])
    llm.play(Scenario(sentences={"I prefer mornings.": mornings}))
    client = ingestion_env.client
    team = Team(client, "caldav", *client.create_group("caldav", {"ana": {}, "ben": {}, "cleo": {}}))
    client.ask(team.ana, "I prefer mornings.")
    room = team.decide()
    for name in ("home", "work"):
        radicale.request("MKCALENDAR", f"/ana/{name}/").raise_for_status()
    radicale.put("/ana/home/choir.ics", content=make_calendar(CHOIR)).raise_for_status()

    def connect(path: str = "/", **fields: object) -> None:
        wanted = {"url": str(radicale.base_url.join(path)), "username": "ana", "password": SECRET, **fields}
        client.http.put(f"/people/{team.ana}/sources/caldav/Home", json={"wanted": wanted}).raise_for_status()

    def read(http: httpx.Client = radicale, path: str = "/ana/home/") -> dict[str, object]:
        return {str(event["UID"]): event["DTSTART"] for event in Calendar.from_ical(http.get(path).text).walk("VEVENT")}

    own = read()
    export = f"/rooms/{room['room_id']}.ics"
    connect()
    wait_for_status(client, team.ana, NEXT_DAY, "busy")
    connect(write_back=True)
    assert_fails_discreetly(ingestion_env, team.ana, "single calendar")
    assert read() == own

    connect(calendar="ana/home", write_back=True)
    first = read(client.http, export)
    wait_for(lambda: read() == own | first, "the decision is written")
    second = team.move(room, LATE)
    moved = read(client.http, f"/rooms/{second['room_id']}.ics")
    connect("/ana/home/", write_back=True)
    wait_for(lambda: read() == own | moved, "the new time replaces the old one")

    connect(password=f"wrong-{SECRET}")
    assert_fails_discreetly(ingestion_env, team.ana, "access_denied")
