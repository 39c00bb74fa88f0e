"""A debate over HTTP, with the scripted LLM."""

from threading import Event
from uuid import uuid4

import pytest

from parley.client import Problem, models
from parley.testing import Call, Move, Scenario, ScriptedEndpoint
from parley.testing.server import RunningServer
from parley.testing.waiting import PATIENCE_S
from serving.auth.tokens import issue_local_token
from tests.e2e.forms import create_group, like
from tests.e2e.server import ApiClient

QUESTION = "Bowling or karaoke?"
FILES = {"ana": {"a.md": "I love karaoke."}, "ben": {"b.md": "I secretly hate karaoke."}, "cleo": {}}


@pytest.fixture
def project(client: ApiClient) -> str:
    project = f"club{uuid4().hex[:8]}"
    create_group(client, project, {"ana": [like("karaoke")], "ben": [like("karaoke", -1)], "cleo": []}, opted_in=True)
    return project


def read(client: ApiClient, room: str, person: str | None = None) -> models.RoomReport:
    client.api.wait_for_room(room)
    return client.api.get_room(room, person=person)


def test_an_objection_leads_to_a_revision_to_which_all_agree(
    server: RunningServer, client: ApiClient, llm: ScriptedEndpoint
) -> None:
    project = "revising"
    ana, ben, cleo = client.create_group(project, FILES, opted_in=True)
    first = Move("Karaoke", picks=["karaoke"], ask_people={"Cleo": "Could you book it?"})
    llm.play(Scenario(moves=[first, Move("Bowling", when="stage fright")]))
    assert client.api.preview_room(project=project, question=QUESTION).mode == "debate"
    room = client.api.open_room(project=project, question=QUESTION, wait_for_people=True, max_proposals=1).room_id

    own = read(client, room, ben)
    assert (own.proposal.headline, own.proposal.picks, own.you.twin) == ("Karaoke", ["karaoke"], "against")
    assert "karaoke" in own.you.reasons[0]
    assert own.you.reasons[0] in own.you.objection
    [question] = read(client, room, cleo).you.questions
    client.api.answer_question(cleo, question=question.id, answer="Only by telephone.")
    client.api.object_to_proposal(room, ben, text="I have stage fright.", private=True, veto=True)
    assert not read(client, room).proposal.is_vetoed

    with ApiClient.at(server.url, issue_local_token(server.state, ana)).http as http:
        paths = [f"/rooms/{room}{view}" for view in ("", "/details", "/events", "/record.md")]
        seen = [http.get(path).raise_for_status().text for path in (*paths, f"/rooms?project={project}")]
    for secret in ("book it", "telephone", "stage fright", "hate"):
        assert secret not in "".join(seen)
    assert [uid for uid in (ben, cleo) if uid in seen[0] + seen[2]] == []

    client.api.request_pass(room)
    revised = read(client, room, ben).proposal
    assert (revised.version, revised.headline) == (2, "Bowling")
    assert read(client, room).changes == ["New: Bowling", "Dropped: Karaoke"]
    with pytest.raises(Problem, match="has changed"):
        client.api.agree(room, ana, proposal=own.proposal.id)
    for person in (ana, ben, cleo):
        assert read(client, room).status == "open"
        client.api.agree(room, person, proposal=revised.id)
    closed = read(client, room)
    assert (closed.status, closed.outcome, closed.winner) == ("closed", "decided", "Bowling")


def test_positions_are_shown_before_the_mediator_has_answered(
    client: ApiClient, llm: ScriptedEndpoint, project: str
) -> None:
    may_propose = Event()
    llm.play(Scenario(answers={"MediatorText": lambda _: may_propose.wait(PATIENCE_S) and None}))
    room = client.api.open_room(project=project, question=QUESTION).room_id
    try:
        frame = next(event.json for event in client.events(room) if event.kind == "message")
        early = client.api.get_room(room, wait_s=50, seen=0)
    finally:
        may_propose.set()
    assert frame["text"] == "I love karaoke."
    assert (early.status, early.conversation[0].text, early.proposal) == ("counting", "I love karaoke.", None)
    assert read(client, room).status == "closed"


def test_a_report_names_whom_a_twin_answers_and_a_step_that_hides_a_failed_check(
    client: ApiClient, llm: ScriptedEndpoint
) -> None:
    files = {"ana": {"a.md": "I love karaoke."}, "ben": {"b.md": "I like karaoke."}}
    client.create_group("duet", files, opted_in=True)
    steps = []

    def note_step(_: Call) -> None:
        [listed] = client.api.list_rooms(project="duet")
        steps.append(client.api.get_room(listed.room_id).step)

    moves = [Move("Karaoke")]
    llm.play(Scenario(repliers=["Ben"], moves=moves, strikes=["Karaoke"], answers={"MediatorText": note_step}))
    report = read(client, client.api.open_room(project="duet", question=QUESTION, max_proposals=1).room_id)
    assert [(said.speaker, said.to) for said in report.conversation if said.kind == "reply"] == [("Ben's twin", "Ana")]
    assert (steps, report.step) == (["proposal", "proposal"], None)


def test_a_newcomer_agrees_in_the_step_in_which_they_join(client: ApiClient, project: str) -> None:
    asked = {"question": QUESTION, "mode": "debate", "admits_guests": True, "expected": 4}
    room = client.api.open_room(project=project, **asked).room_id
    token = client.api.create_link(project, room=room).url.rpartition("/")[2]
    proposal = read(client, room).proposal
    assert client.api.preview_invitation(token=token).proposal == proposal

    guest = client.create_person(f"gus-{project}")
    with pytest.raises(Problem, match="has changed"):
        client.api.join_project(project, guest, token=token, agree="another")
    assert read(client, room, guest).you is None
    assert client.api.join_project(project, guest, token=token, agree=proposal.id).vote_counts
    assert read(client, room).agreed == 1
    assert client.api.preview_invitation(token=token, person=guest).rooms[0].progress == "answered"


def test_a_debate_is_followed_by_a_poll(client: ApiClient, llm: ScriptedEndpoint, project: str) -> None:
    llm.play(Scenario(moves=[Move("First one and then the other")]))
    ana, *others = (f"{name}-{project}" for name in FILES)
    room = client.api.open_room(project=project, question=QUESTION, wait_for_people=True).room_id
    read(client, room)

    poll = client.api.follow_with_poll(room).room_id
    listed = [row.option for row in read(client, poll, ana).you.ballot.options]
    assert listed[:3] == ["Bowling", "karaoke", "The proposal: First one and then the other"]

    for person in (ana, *others):
        assert read(client, poll).status == "open"
        client.api.cast_vote(poll, person, option="Bowling")
    closed = read(client, poll)
    assert (closed.mode, closed.status, closed.winner) == ("poll", "closed", "Bowling")
