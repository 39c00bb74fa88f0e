"""A project's conversation, and a shared chat, on a full server."""

import json
from contextlib import closing
from hashlib import sha256
from io import BytesIO
from zipfile import ZipFile

import pytest

from parley.client import Problem
from parley.testing.server import RunningServer
from tests.e2e import stores
from tests.e2e.server import ApiClient, get_winner

CHAT = """\
13/03/2026, 10:00 - Bo: I love hiking.
13/03/2026, 10:01 - Cy: I hate karaoke.
13/03/2026, 10:02 - Bo: Do you like bowling?
13/03/2026, 10:03 - Cy: Yes!
13/03/2026, 10:04 - Skipper: I love sailing.
"""


def test_a_message_teaches_informs_becomes_a_question_and_is_taken_back(client: ApiClient) -> None:
    api = client.api
    (ida, jon) = client.create_group("choir", {"ida": {}, "jon": {}})
    asked = api.post_message("choir", person=jon, text="Which music: jazz or opera?")
    said = api.post_message("choir", person=ida, text="I love jazz. I hate opera.", replies_to=asked.id)
    assert api.post_message("choir", person=ida, text=said.text, replies_to=asked.id) == said
    client.wait_for_jobs()
    assert (client.list_preferences(ida), client.list_preferences(jon)) == (["dislike opera", "like jazz"], [])
    answer = client.ask(jon, "What did Ida say about jazz?", project="choir")
    assert (said.id, "Ida") in [(evidence["id"], evidence["speaker"]) for evidence in answer["evidence"]]

    room = api.open_room(project="choir", question=asked.text, from_message=asked.id).room_id
    state = client.wait_for_result(room)
    assert (get_winner(state), state["config"]["from_message"]) == ("jazz", asked.id)
    assert "hate opera" in state["conversation"][0]["text"]
    page = api.list_messages("choir", limit=1)
    earlier = api.list_messages("choir", limit=1, offset=page.older)
    assert (page.messages, earlier.messages[0].rooms, earlier.older) == ([said], [room], None)

    api.post_message("choir", replaces=said.id, text="I love gospel. I love tango.")
    with closing(api.stream_messages("choir", last_event_id=page.last_event_id)) as events:
        assert [json.loads(next(events).data)["text"] for _ in range(2)] == ["", "I love gospel. I love tango."]
    client.wait_for_jobs()
    assert client.list_preferences(ida) == ["like gospel", "like tango"]
    client.wait_for_projections()
    assert "I hate opera" not in str(api.list_memories(ida))
    assert "hate opera" not in str(client.room(room))

    [tango] = [entry["id"] for entry in client.profile(ida)["entries"] if "tango" in entry["description"]]
    api.erase_memory(ida, tango)
    assert api.list_messages("choir").messages[-1].text.strip() == "I love gospel."
    export = client.http.get(f"/people/{ida}/export").content
    assert b"gospel" in ZipFile(BytesIO(export)).read("elsewhere.jsonl")
    client.http.post("/people/choir-copy/import", files={"file": export}).raise_for_status()
    assert client.list_preferences("choir-copy") == ["like gospel"]
    api.delete_room(room)
    assert api.list_messages("choir").messages[0].rooms == []
    api.erase_person(jon)
    assert {message.author for message in api.list_messages("choir").messages} == {ida}
    assert client.list_preferences(ida) == ["like gospel"]


def test_a_withdrawn_message_can_be_erased(server: RunningServer, client: ApiClient) -> None:
    api = client.api
    (eve, fay) = client.create_group("plot", {"eve": {}, "fay": {}})
    asked = api.post_message("plot", person=eve, text="Which crop: leeks or kale?")
    said = api.post_message("plot", person=fay, text="I love kale.\n\nThe leeks rotted in the zqxbed.")
    client.wait_for_jobs()
    client.create_project("other-plot", eve, fay)
    with pytest.raises(Problem, match="no such message"):
        api.open_room(project="other-plot", question=asked.text, from_message=asked.id)
    room = api.open_room(project="plot", question=asked.text, from_message=asked.id).room_id
    state = client.wait_for_result(room)
    assert get_winner(state) == "kale"
    assert "I love kale" in str(state)
    assert "zqxbed" in str(client.ask(eve, "What did Fay say about leeks?", project="plot"))

    api.withdraw_message("plot", said.id)
    with pytest.raises(Problem, match="no such memory"):
        api.erase_memory(eve, said.id)
    api.erase_memory(fay, said.id)
    for stream in ("project/plot", f"room/{room}", f"twin/{eve}", f"twin/{fay}"):
        assert [
            stored for stored in stores.events(server, stream) if "zqxbed" in str(stored) or "love kale" in str(stored)
        ] == []


def test_each_member_imports_a_shared_chat_under_their_own_name(client: ApiClient) -> None:
    bo, cy, di = client.create_group("crew", {"bo": {}, "cy": {}, "di": {}})
    client.upload(bo, {"chat.txt": CHAT}, "crew")
    assert client.list_preferences(cy) == []
    client.upload(cy, {"chat.txt": CHAT})
    assert "dislike karaoke" in client.list_preferences(cy)

    client.upload(di, {"chat.txt": CHAT}, "crew")
    with pytest.raises(Problem, match="Another member has this name"):
        client.api.change_document(di, sha256(CHAT.encode()).hexdigest(), speakers=["Cy"])
