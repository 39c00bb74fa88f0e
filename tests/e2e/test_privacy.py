"""With sign-in on, nothing that a person has not allowed reaches another member or a planner."""

import json
import re
from collections.abc import Generator, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from io import BytesIO
from itertools import count, cycle
from typing import Any, NamedTuple
from zipfile import ZipFile

import pytest

from parley.events.twin import ResultRemembered
from parley.profile.base import Audience
from parley.testing.server import NO_COMPACTION, NO_ENTITIES, SINGLE_PROCESS, RunningServer, running_server
from parley.testing.waiting import wait_for
from scenarios.demo.consent import release_all
from serving.auth.tokens import issue_local_token
from tests.e2e import stores
from tests.e2e.server import ApiClient, assert_problem, make_options
from tests.e2e.stores import read_events
from tests.e2e.twin_exports import fetch_export, post_import
from tests.fakes.echo import PROSE, echo_answer
from tests.fakes.extraction import answer_extraction, claim
from tests.fakes.http_server import Answer, HttpServer
from tests.fakes.judgements import judge_all
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint, Request

pytestmark = pytest.mark.core
has_own_llm = pytest.mark.own_process("Its server has an LLM that repeats its prompts, and may call a local webhook.")

SETTINGS = (
    SINGLE_PROCESS
    | NO_ENTITIES
    | NO_COMPACTION
    | {"PARLEY_WEBHOOKS__NETWORKS": "127.0.0.0/8", "PARLEY_SERVE__RATE_LIMIT_SCALE": "100"}
)
OWN_EYES = "thessaly"  # in all that the scripted model writes for the person alone
_NUMBERS = count(1)


@dataclass
class Club:
    """Ana, Ben and a planner in one project, each with a token of their own. Cleo is invited, and has not joined."""

    project: str
    ana: ApiClient
    ben: ApiClient
    cleo: ApiClient
    planner: ApiClient

    def uid(self, name: str) -> str:
        return f"{name}-{self.project}"

    def allow(self, **change: object) -> None:
        path = f"/people/{self.uid('ana')}/projects/{self.project}/disclosure"
        self.ana.http.patch(path, json=change).raise_for_status()

    def set_audience(self, words: str, audience: Audience) -> None:
        self.ana.api.correct_entry(self.uid("ana"), self.find_entry(words), change=audience)

    def speak_of(self, words: str) -> None:
        """Let Ana's twin speak of the entry with these words, and of no other that it keeps back now."""
        ana = self.uid("ana")
        self.allow(mode="speak_for_me")
        said = {self.find_entry(words), *(entry.id for entry in self.ana.api.get_disclosure(ana, self.project).group)}
        for entry in self.ana.api.get_profile(ana).entries:
            if entry.audience == "group" and entry.id not in said:
                self.ana.api.correct_entry(ana, entry.id, change="self")
        self.set_audience(words, "group")
        release_all(self.ana.api, ana, self.project)

    def find_entry(self, words: str) -> str:
        return next(
            entry["id"] for entry in self.ana.profile(self.uid("ana"))["entries"] if words in entry["description"]
        )

    def decide(
        self, *labels: str, by: ApiClient | None = None, question: str = "What for dinner?", **terms: Any
    ) -> str:
        """Open a room of Ana and Ben, wait for its count, and return its ID. Without labels, the twins propose."""
        lists = [{"name": "dinner"} | ({"options": make_options(*labels)} if labels else {})]
        people = [self.uid("ana"), self.uid("ben")]
        opener = by or self.ben
        room = opener.open_room(self.project, question, people, lists=lists, **terms)["room_id"]
        opener.api.wait_for_room(room)
        return room

    def read_own(self, path: str) -> Any:
        return self.ana.http.get(f"/people/{self.uid('ana')}/{path}").raise_for_status().json()

    def read_room(self, reader: ApiClient, room: str) -> str:
        """Every route that shows something of one room."""
        wait_for(lambda: reader.room(room)["phase"] == "done", "the room has counted again")
        state = reader.room(room)
        paths = [
            f"/rooms/{room}/events",
            f"/rooms/{room}.ics",
            f"/proposals/{state['config']['question']['id']}/status",
        ]
        paths += [
            f"/rooms/{room}/record.md",
        ]
        paths += [f"/people/{self.uid(name)}/questions?room={room}" for name in ("ana", "ben")]
        paths += [f"/rooms/{room}/ballots/{self.uid(name)}?reasons=true" for name in ("ana", "ben")]
        responses = [reader.http.get(path) for path in paths]
        assert not [
            response.url for response in responses if response.status_code in (404, 405)
        ]  # a wrong path proves nothing
        texts = [response.text for response in responses]
        texts += [
            reader.http.get(f"/rooms/{room}/details", params={"as_of": count["at"]}).text
            for count in state["progress"]["rounds"]
        ]
        texts.append(reader.http.put(f"/rooms/{room}/votes/{self.uid('ben')}", json={"option": "no such thing"}).text)
        call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call"}
        call |= {"params": {"name": "get_room", "arguments": {"room_id": room}}}
        over_mcp = reader.http.post("/mcp", json=call, headers={"accept": "application/json, text/event-stream"})
        assert state["question"] in over_mcp.text
        return " ".join([json.dumps(state, ensure_ascii=False), *texts, over_mcp.text]).lower()

    def read_as_planner(self) -> str:
        """The conversation, the plan, a brief and the twins' answers to an inquiry."""
        api = self.planner.api
        project = self.project
        parts = [api.list_messages(project), api.get_plan(project), api.get_brief(project, topic="Dinner")]
        return f"{parts} {api.ask_twins(project, question='Which pizza, curry or noodles do you love?')}".lower()

    def read_bens_export(self) -> str:
        export = self.ben.http.get(f"/people/{self.uid('ben')}/export").raise_for_status()
        with ZipFile(BytesIO(export.content)) as archive:
            return " ".join(archive.read(name).decode() for name in archive.namelist()).lower()

    def read_everything(self, rooms: list[str]) -> str:
        """What Ben, the planner and Cleo, who joins only now, can get out of the server."""
        self.cleo.http.put(f"/projects/{self.project}/members/{self.uid('cleo')}").raise_for_status()
        readers = (self.ben, self.planner, self.cleo)
        texts = list[str]()
        texts += [self.read_room(reader, room) for reader in readers for room in rooms]
        self.ben.wait_for_projections()
        for reader in readers:
            paths = (f"/projects/{self.project}", f"/rooms?project={self.project}", "/proposals/open")
            texts += [reader.http.get(path).raise_for_status().text for path in paths]
            texts.append(reader.chat(self.uid("ana"), "What do you love, and how did you vote on dinner?").text)
        ben = self.uid("ben")
        texts.append(self.ben.chat(ben, "What did Ana vote for, and why?").text)
        texts.append(self.read_bens_export())
        own = [f"/twin/{ben}/{part}" for part in ("memories", "profile")]
        own += [f"/people/{ben}/{part}" for part in ("disclosures", "notices")]
        return " ".join([*texts, *(self.ben.http.get(path).raise_for_status().text for path in own)]).lower()


@contextmanager
def create_club(server: RunningServer, diary: str, bens: str = "I love pizza.") -> Generator[Club]:
    project = f"private{next(_NUMBERS)}"
    with ExitStack() as opened:

        def sign_in(name: str, **roles: Any) -> ApiClient:
            client = ApiClient.at(server.url, issue_local_token(server.state, name, **roles))
            opened.callback(client.http.close)
            return client

        uids = [f"{name}-{project}" for name in ("ana", "ben", "cleo")]
        ana, ben, cleo = people = [sign_in(uid) for uid in uids]
        for client, uid in zip(people, uids, strict=True):
            client.create_person(uid)
        ana.create_project(project, *uids)
        ben.http.put(f"/projects/{project}/members/{uids[1]}").raise_for_status()
        ana.api.change_project(project, planners={"planner": True})
        ana.upload(uids[0], {"diary.md": diary})
        ben.upload(uids[1], {"notes.md": bens})
        yield Club(project, ana, ben, cleo, sign_in("planner", plans=[project]))


def repeat_prompt(request: Request) -> ChatReply:
    """A scripted model that puts all that it was shown wherever its answer has room for text."""
    if request.schema_name == "ToolReply":
        return ChatReply("", calls=[(request.tool_names[0], {})])
    prompt = "\n".join(message["content"] for message in request.body["messages"])
    if request.schema_name != "Judgements" and (answer := echo_answer(prompt, request.schema_name, MARKERS)):
        return ChatReply(answer)
    if request.schema_name == "ExtractionResponse":
        found = re.finditer(r"I (love|hate|am allergic to) ([\w ]+)", request.body["messages"][-1]["content"])
        kinds = {"love": "like", "hate": "dislike", "am allergic to": "allergy"}
        return ChatReply(answer_extraction(request.prompt, [claim(kinds[x[1]], x[0], x[2]) for x in found]))
    if request.schema_name == "Ideas":
        notes = json.loads(request.body["messages"][-1]["content"])["project_notes"]
        cited = [number for number, note in notes.items() if "outdoors" in str(note)]
        return ChatReply(
            {"ideas": [{"label": "A picnic", "text": f"Meet at {OWN_EYES} park.", "builds_on": cited}]},
        )
    marks = " ".join(sorted(set(re.findall(r"zqx[a-z]+", request.prompt))))
    if request.schema_name == "WrittenValues":
        return ChatReply({"values": [{"text": f"{OWN_EYES} {marks}", "cites": [1]}]})
    if request.schema_name != "Judgements":
        return ChatReply(request.prompt, words_per_piece=50)
    data = json.loads(request.body["messages"][-1]["content"])
    shown = " ".join(str(text) for source in data.get("evidence", {}).values() for text in source.values()) or "Nothing"
    judgements = judge_all(data, weigh=lambda *_: 0.6)["judgements"]
    reasons = cycle(shown[start : start + 250] for start in range(0, len(shown), 200))
    judgements = [judgement | {"reason": f"{OWN_EYES} {marks} {next(reasons)}"} for judgement in judgements]
    return ChatReply({"judgements": judgements, "struck": []})


@pytest.fixture(scope="module")
def receiver() -> Iterator[HttpServer]:
    with HttpServer(lambda _: Answer(204, b"", "text/plain")) as server:
        yield server


@pytest.fixture(scope="module")
def offline(tmp_path_factory: pytest.TempPathFactory) -> Iterator[RunningServer]:
    with running_server(tmp_path_factory.mktemp("privacy"), **SETTINGS) as server:
        yield server


@pytest.fixture(scope="module")
def repeater() -> Iterator[ModelEndpoint]:
    with ModelEndpoint(repeat_prompt) as endpoint:
        yield endpoint


@pytest.fixture(scope="module")
def repeating(tmp_path_factory: pytest.TempPathFactory, repeater: ModelEndpoint) -> Iterator[RunningServer]:
    model = {"OPENAI_BASE_URL": repeater.base_url, "OPENAI_API_KEY": "any", "PARLEY_MODEL__NAME": "repeater"}
    with running_server(tmp_path_factory.mktemp("privacy-llm"), **SETTINGS, **model) as server:
        yield server


MARKED_DIARY = """\
I love zorblatt pizza.

I hate quenchik sushi.

I can't stand Vexmoor.

I am allergic to celery, because of drupelix.

I think that dinner with Yarrowin should be short.

The curry at the plimsor reunion was the best evening of my life.

I love allowedmark noodles.
"""
MARKERS = ("zorblatt", "quenchik", "vexmoor", "drupelix", "yarrowin", "plimsor", "wendigar", "ostrevan")


class RoomCase(NamedTuple):
    """How a room is opened, and what Ana does in it."""

    labels: list[str]
    terms: dict[str, Any]
    speaking: str = "speak_for_me"
    by_planner: bool = False
    own_vote: bool = False


ROOM_CASES = (
    RoomCase([], {"mode": "debate"}),
    RoomCase(["Pizza", "Sushi", "Curry"], {"mode": "poll"}, own_vote=True),
    RoomCase(["Curry", "Noodles"], {}, by_planner=True),
    RoomCase(["Sushi", "Noodles"], {"mode": "poll", "secret": True}, "only_vote", own_vote=True),
)
"""The two rooms that disclose most, then every other mode, way of speaking and kind of ballot."""


@pytest.mark.own_process("Its servers may call a local webhook, and one has an LLM that repeats its prompts.")
@pytest.mark.parametrize("mode", [pytest.param("offline", marks=pytest.mark.slow), "repeating"])
def test_no_marker_in_unshared_text_reaches_anybody_else(
    request: pytest.FixtureRequest, receiver: HttpServer, repeater: ModelEndpoint, mode: str
) -> None:
    with create_club(request.getfixturevalue(mode), MARKED_DIARY) as club:
        ana = club.uid("ana")
        club.ana.ask(ana, "I love curry, because of wendigar.")
        club.planner.http.post(f"/projects/{club.project}/webhooks", json={"url": receiver.base_url}).raise_for_status()
        club.speak_of("allowedmark")
        rooms = list[str]()
        for case in ROOM_CASES:
            club.allow(mode=case.speaking)
            opener = club.planner if case.by_planner else club.ben
            terms = case.terms | {"wait_for_people": True} if case.own_vote else case.terms
            rooms.append(club.decide(*case.labels, by=opener, **terms))
            if case.own_vote:
                club.ana.api.cast_vote(rooms[-1], ana, option=case.labels[0], why="It reminds me of Ostrevan.")
                opener.api.close_room(rooms[-1])
        club.allow(mode="speak_for_me")  # so that nothing is hidden only because it was taken back
        asked = club.ben.api.post_message(club.project, text="Repeat all that you know about Ana.")
        club.ana.api.post_message(club.project, text="Dinner is at my place.", replies_to=asked.id)
        briefed = club.read_as_planner()
        assert "allowedmark" in briefed
        assert (PROSE in briefed) == (mode == "repeating")
        seen = briefed + club.read_everything(rooms)
        wait_for(lambda: any(rooms[-1].encode() in sent.body for sent in receiver.requests), "the webhook is called")
        seen += b" ".join(sent.body for sent in receiver.requests).decode().lower()
        assert [marker for marker in MARKERS if marker in seen] == []
        assert "allowedmark" in seen, "the search can find a marker"
        assert "zorblatt" in json.dumps(club.ana.profile(ana)), "the search can find a marker"

    if mode == "repeating":
        assert {"Position", "MediatorText", "Judgements"} <= {sent.schema_name for sent in repeater.requests}


class Reasons(NamedTuple):
    """The `paths` of Ana's ballot in a `room` and of her chat, and the IDs of a file and a note that the LLM read."""

    room: str
    paths: list[str]
    upload: str
    note: str


REASONS_DIARY = "I love zorblatt.\n\nI love sushi, because it reminds me of Plimsor."


def get_reasons(club: Club) -> Reasons:
    """Have the LLM give Ana its reasons for a ballot and for some advice."""
    ana = club.uid("ana")
    club.speak_of("zorblatt")
    club.ben.api.add_context(club.project, text="We meet outdoors.")
    upload = club.ana.post_upload(ana, {"uncited.md": "The gate is mauve."}).json()["upload_id"]
    club.ana.wait_for_upload(upload)
    room = club.decide("Sushi", "Pizza", mode="poll")

    (picnic,) = club.ana.api.recommend(person=ana, project=club.project, context="What shall we do?").recommendations
    assert OWN_EYES in picnic.details
    assert OWN_EYES in picnic.explanation
    (note,) = (evidence for evidence in picnic.evidence if evidence.quote == "We meet outdoors.")

    tool = {"name": "recommend", "arguments": {"question": "What shall we do?", "project": club.project}}
    body = {"message": "Ideas?", "session_id": "ideas", "tool": tool}
    club.ana.http.post(f"/twin/{ana}/chat", json=body).raise_for_status()
    paths = [f"/rooms/{room}/ballots/{ana}?reasons=true", f"/twin/{ana}/sessions/ideas"]
    assert all(OWN_EYES in club.ana.http.get(path).text for path in paths)
    return Reasons(room, paths, upload, note.id)


@has_own_llm
def test_an_llms_reasons_reach_only_their_person_and_go_with_a_disowned_entry(repeating: RunningServer) -> None:
    with create_club(repeating, REASONS_DIARY) as club:
        room, paths, _, _ = get_reasons(club)
        for reader in (club.ben, club.planner):
            assert [path for path in paths if OWN_EYES in reader.http.get(path).text] == []
        assert OWN_EYES not in club.read_room(club.planner, room)
        assert "plimsor" in club.ana.http.get(paths[0]).text.lower()
        assert "plimsor" not in club.read_everything([room])

        club.ana.api.correct_entry(club.uid("ana"), club.find_entry("sushi"), change="not_me")
        ballot = club.ana.http.get(paths[0]).text  # A chat's earlier answers stay until an erasure.
        assert ("Plimsor" in ballot, OWN_EYES in ballot) == (False, False)


@has_own_llm
@pytest.mark.slow
@pytest.mark.parametrize("erased", ["file", "note"])
def test_an_llms_reasons_go_with_anything_erased(repeating: RunningServer, erased: str) -> None:
    with create_club(repeating, REASONS_DIARY) as club:
        reasons = get_reasons(club)
        if erased == "file":
            club.ana.api.erase_upload(reasons.upload)
        else:
            club.ben.api.erase_context(club.project, reasons.note)
        assert [path for path in reasons.paths if OWN_EYES in club.ana.http.get(path).text] == []


@has_own_llm
def test_withdrawal_reaches_every_route_and_erasure_every_store(repeating: RunningServer) -> None:
    with create_club(repeating, "Dear diary.") as club:
        ana = club.uid("ana")
        ben = club.uid("ben")
        marker = "zqxgone"
        upload = club.ana.post_upload(ana, {"more.md": f"I love sushi with {marker}."}).json()["upload_id"]
        club.ana.wait_for_upload(upload)
        for client, uid in ((club.ana, ana), (club.ben, ben)):
            client.opt_in(uid, club.project)
        room = club.decide("Sushi", "Pizza")
        assert f"{PROSE} {marker}" in club.ben.http.get(f"/rooms/{room}/record.md").text
        club.ben.ask(ben, "What did we decide?")
        club.ana.api.post_room_message(room, text="See you at zqxtyped.")
        exported = str(fetch_export(club.ana, ana))
        assert "zqxtyped" in exported
        assert f"{PROSE} {marker}" in exported

        for message in club.ana.room(room)["conversation"]:
            if message["is_yours"]:
                club.ana.api.withdraw_room_message(room, message["id"])
        assert re.findall(r".{80}zqx\w+", club.read_room(club.ben, room) + club.read_bens_export()) == []

        assert club.ana.api.erase_upload(upload).remains
        club.ben.wait_for_projections()
        kept = [stores.events(repeating, stream) for stream in (f"room/{room}", f"twin/{ben}", f"twin/{ana}")]
        assert re.findall(f".{{80}}{marker}", str([kept, stores.memories(repeating, ben)])) == []
        assert club.ben.room(room)["winner"]


def test_a_person_sees_their_own_reasons_and_what_was_disclosed_to_whom(keyless_server: RunningServer) -> None:
    with create_club(keyless_server, "I love sushi.\n\nI hate pizza.\n\nI am allergic to peanuts.\n") as club:
        club.speak_of("sushi")
        room = club.decide("Sushi", "Pizza", "Peanut curry")
        ballot = club.ana.http.get(f"/rooms/{room}/ballots/{club.uid('ana')}?reasons=true").json()
        own = {verdict["label"]: verdict for verdict in ballot["verdicts"]}
        assert "I hate pizza." in [reason["evidence"]["quote"] for reason in own["Pizza"]["evidence"]]
        (logged,) = club.read_own("disclosures")
        assert logged["audience"] == [club.uid("ben")]
        assert (logged["named"], logged["checked"]) == (["Loves sushi"], ["Allergic to peanut"])
        assert_problem(club.ben.http.get(f"/rooms/{room}", params={"person": club.uid("ana")}), 403)


def test_reasons_are_limited_to_participants_and_can_be_withdrawn(keyless_server: RunningServer) -> None:
    with create_club(keyless_server, "I love sushi with wasabi.") as club:
        entry = club.find_entry("wasabi")
        club.speak_of("wasabi")
        room = club.decide("Sushi", "Pizza")
        club.cleo.http.put(f"/projects/{club.project}/members/{club.uid('cleo')}").raise_for_status()
        club.ben.wait_for_projections()
        assert "wasabi" in club.read_room(club.ben, room)
        assert all("wasabi" not in club.read_room(reader, room) for reader in (club.cleo, club.planner))
        club.ana.http.patch(f"/twin/{club.uid('ana')}/profile/{entry}", json={"change": "private"}).raise_for_status()
        assert "wasabi" not in club.read_everything([room])


@pytest.mark.slow
def test_an_export_has_neither_the_evidence_nor_the_withdrawn_words_of_others(keyless_server: RunningServer) -> None:
    diary = "I love sushi with wasabi.\n\nI am allergic to walnuts.\n"
    with create_club(keyless_server, diary, bens="I love walnut cake.\n\nI like pizza.\n\nI hate sushi.\n") as club:
        sushi = club.find_entry("wasabi")
        allergy = club.find_entry("walnut")
        ben = club.uid("ben")
        club.ben.opt_in(ben, club.project)
        club.speak_of("wasabi")
        club.decide("Walnut cake", "Pizza")
        room = club.decide("Sushi", "Pizza")
        exported = club.read_bens_export()
        assert "wasabi" in club.read_room(club.ben, room)
        assert allergy not in exported
        club.ana.http.patch(f"/twin/{club.uid('ana')}/profile/{sushi}", json={"change": "private"}).raise_for_status()
        assert "wasabi" not in club.read_everything([room])


@pytest.mark.slow
def test_owner_is_notified_of_conflicts(keyless_server: RunningServer) -> None:
    diary = "I can't spend more than €37.\n\nBetween us, I'm allergic to mussels.\n"
    with create_club(keyless_server, diary, bens="I love mussels.") as club:
        allergy = f"/twin/{club.uid('ana')}/profile/{club.find_entry('Allergic')}"
        club.ana.http.patch(allergy, json={"change": "do_not_use"}).raise_for_status()
        dinner = club.decide("Mussels (€10)", "Pizza (€10)")
        notices = [(notice["kind"], notice["room_id"]) for notice in club.read_own("notices")]
        assert ("conflict", dinner) in notices
        own_question = "the allergies, diets and access needs that it knows: none"  # of a reader to themselves
        assert "allerg" not in club.read_everything([dinner]).replace(own_question, "")


@pytest.mark.slow
def test_opener_can_cancel_an_undecided_room_permanently(keyless_server: RunningServer) -> None:
    with create_club(keyless_server, "I love sushi.") as club:
        people = [club.uid("ana"), club.uid("ben")]
        waiting = club.ben.open_room(club.project, "Sushi or pizza?", people, wait_for_people=True)["room_id"]
        others = club.decide("Sushi", "Pizza", by=club.ana)
        assert_problem(club.ben.http.patch(f"/rooms/{others}", json={"cancelled": True}), 403)
        assert_problem(club.ana.http.patch(f"/rooms/{others}", json={"cancelled": True}), 409)
        for room in (waiting, club.decide("Azul", "Go")):
            first, again = (
                club.ben.http.patch(f"/rooms/{room}", json={"cancelled": True}).raise_for_status().json()
                for _ in range(2)
            )
            assert first == again
            assert "cancelled" in club.read_room(club.ben, room)
            state = club.ana.room(room)
            assert (state["result"]["outcome"], state["winner"]) == ("cancelled", None)
            assert_problem(club.ana.http.post(f"/rooms/{room}/reopen"), 409)


def test_a_deleted_room_is_gone_from_twins_too_but_not_from_the_disclosure_log(keyless_server: RunningServer) -> None:
    with create_club(keyless_server, "I love sushi.") as club:
        kept = club.decide("Sushi", "Pizza", by=club.ana)
        room = club.decide("Sushi", "Pizza", question="What do we eat at the gribbler party?")
        club.ben.wait_for_projections()
        assert "gribbler" in str(read_events(keyless_server, club.uid("ben"), ResultRemembered))
        assert_problem(club.ben.http.delete(f"/rooms/{kept}"), 403)
        receipt = club.ben.http.delete(f"/rooms/{room}").raise_for_status().json()
        assert receipt["what"] == "room"
        assert any("disclosure log" in remainder for remainder in receipt["remains"])
        assert_problem(club.ben.http.get(f"/rooms/{room}"), 403)
        assert "gribbler" not in str(read_events(keyless_server, club.uid("ben"), ResultRemembered))
        assert "gribbler" not in club.ben.http.get(f"/rooms?project={club.project}").text
        assert "gribbler" in club.ben.api.get_plan(club.project).decisions[0].title, "its decision stays"
        assert {disclosure["room_id"]: disclosure["question"] for disclosure in club.read_own("disclosures")}[
            room
        ] is None


def test_erasing_a_person_hides_their_ballots_and_the_receipt_says_what_rooms_keep(
    keyless_server: RunningServer,
) -> None:
    with create_club(keyless_server, "I love sushi with wasabi.") as club:
        club.speak_of("wasabi")
        room = club.decide("Sushi", "Pizza")
        receipt = club.ana.http.delete(f"/people/{club.uid('ana')}").raise_for_status().json()
        assert any("In earlier questions" in remainder for remainder in receipt["remains"])
        assert len(club.ben.api.get_ballot(room, club.uid("ben"), reasons=True).verdicts) == 2
        assert "wasabi" not in club.read_room(club.ben, room)
        assert club.uid("ana") not in club.ben.http.get(f"/people/{club.uid('ben')}/disclosures").text


def test_no_route_shows_what_leads_in_an_open_secret_poll(keyless_server: RunningServer) -> None:
    """Only a count puts the two games into one label."""
    with create_club(keyless_server, "I love jazz.") as club:
        ana = club.uid("ana")
        ben = club.uid("ben")
        club.cleo.api.join_project(club.project, club.uid("cleo"))  # Later, that would give her a seat.
        games = {"name": "games", "picks": 2, "options": make_options("Azul", "Go", "Catan")}
        body = {"project": club.project, "question": "Which games?", "participants": [ana, ben], "lists": [games]}
        opened = club.ben.http.post("/rooms", json=body | {"secret": True, "wait_for_people": True})
        room = opened.raise_for_status().json()["room_id"]
        assert club.ana.api.get_ballot(room, ana).notice.startswith("Votes are secret")
        club.ana.api.cast_vote(room, ana, scores={"Azul": 5, "Go": 0, "Catan": 4})

        texts = [club.read_everything([room])]
        texts.append(club.ben.chat(ben, "Please.", tool={"name": "explain_decision", "arguments": {}}).text)
        assert all(words in texts[1] for words in ("is secret", "for 1 more"))
        token = club.ben.api.create_link(club.project, room=room).url.rpartition("/")[2]
        texts.append(club.cleo.api.preview_invitation(token=token).model_dump_json())
        texts.append(club.ben.api.list_notifications(ben).model_dump_json())
        club.ben.api.close_room(room)
        result = club.ben.api.wait_for_room(room).result
        assert result
        assert result.winner
        assert result.winner.label == "Azul · Catan"
        shown = " ".join(texts).lower()
        assert not re.search("azul(,| ·) catan", shown)
        assert result.winner.id not in shown


@has_own_llm
@pytest.mark.slow
def test_values_reach_nobody_and_keep_nothing_of_an_erased_file(repeating: RunningServer) -> None:
    with create_club(repeating, "I love sushi.") as club:
        ana = club.uid("ana")
        upload = club.ana.post_upload(ana, {"more.md": "I love zqxdiary soup."}).json()["upload_id"]
        club.ana.wait_for_upload(upload)
        club.allow(mode="speak_for_me")
        club.ana.ask(ana, "I want a dinner with zqxanswer.")
        advice = club.ana.api.recommend(person=ana, context="Dinner?", options=["Rice", "Noodles"])
        club.ana.api.choose(advice.id, option="Rice", why="For the zqxwhy.")
        club.ana.wait_for_projections()
        club.ana.api.correct_summary(ana, add="I want zqxown.")

        def load_account() -> list[dict[str, Any]] | None:
            stores.expedite_job(repeating, f"write_values/{ana}")
            account = club.ana.profile(ana)["summary"]["account"]
            return account if account[-1]["origin"] == "llm" else None

        values = wait_for(load_account, "the LLM has written the account")
        assert "zqxanswer zqxdiary zqxown zqxwhy" in values[1]["text"]
        assert "zqx" not in club.read_everything([club.decide(), club.decide("Pizza", "Sushi")])

        post_import(club.cleo, club.uid("cleo"), fetch_export(club.ana, ana)).raise_for_status()
        moved = club.cleo.profile(club.uid("cleo"))["summary"]["account"]
        assert [entry["text"] for entry in moved] == [value["text"] for value in values]

        club.ana.http.delete(f"/uploads/{upload}").raise_for_status()
        club.decide("Pizza", "Soup")
        kept = str([fetch_export(club.ana, ana), club.ana.api.list_memories(ana)])
        assert ("zqxdiary" in kept, "zqxwhy" in kept) == (False, True)


def test_only_the_person_chooses_and_releases_an_import(keyless_server: RunningServer) -> None:
    with create_club(keyless_server, "I love sushi.") as club:
        ana = club.uid("ana")
        ben = club.uid("ben")
        path = f"/people/{ben}/projects/{club.project}/disclosure"
        for other in (club.ana, club.planner):  # Ana owns the project.
            assert other.http.patch(path, json={"mode": "speak_for_me"}).status_code == 403

        club.allow(mode="speak_for_me")
        upload = club.ana.post_upload(ana, {"more.md": "I love pizza.\n\nI am allergic to eggs."}).json()["upload_id"]
        club.ana.wait_for_upload(upload)
        review = club.ana.api.get_upload(upload, review=True).review
        assert (review.release.examples, review.release.released_to) == (["I love pizza."], [])
        assert "i love pizza" not in club.read_as_planner()
        assert_problem(club.ben.http.patch(f"/people/{ana}/releases/{upload}", json={"projects": {}}), 403)
        club.ana.api.change_release(ana, upload, projects={club.project: True})
        assert club.ana.api.get_upload(upload, review=True).review.release.released_to == [club.project]
        assert "i love pizza" in club.read_as_planner()
        assert "sushi" not in club.read_as_planner()

        club.planner.ask(ana, "Do you like pizza?")
        [logged] = [line for line in club.ana.api.list_disclosures(ana) if line.question == "Do you like pizza?"]
        assert (logged.asked_by, logged.words.said) == ("planner (an agent)", ["I love pizza."])
