"""Comments and posts on a server: who has them as unread, the offer to reopen, and erasure."""

from typing import NamedTuple
from uuid import uuid4

import pytest

from parley.client import Client
from tests.e2e.forms import create_group, like
from tests.e2e.server import ApiClient
from tests.e2e.twin_exports import fetch_export


class Dinner(NamedTuple):
    """Ana's and Ben's twins have decided on satay. Cleo is only in their project."""

    api: Client
    project: str
    room: str
    ana: str
    ben: str
    cleo: str

    def list_unread(self, person: str) -> list[str]:
        notices = self.api.list_notifications(person).notifications
        return [notice.link for notice in notices if notice.kind == "message" and not notice.read]


@pytest.fixture
def dinner(client: ApiClient) -> Dinner:
    project = uuid4().hex[:8]
    people = create_group(client, project, {"ana": [like("satay")], "ben": [like("satay")], "cleo": []})
    room = client.open_room(project, "Dinner: satay or pizza?", people[:2])["room_id"]
    client.api.wait_for_room(room)
    return Dinner(client.api, project, room, *people)


def test_a_message_is_unread_for_the_others_in_its_place(dinner: Dinner) -> None:
    api = dinner.api
    in_room = f"#/rooms/{dinner.room}"
    in_project = f"#/projects/{dinner.project}/conversation"
    api.post_room_message(dinner.room, person=dinner.ana, text="I like rice.")
    api.post_message(dinner.project, person=dinner.ana, text="@Ben, will you book?")
    assert dinner.list_unread(dinner.ana) == []
    assert dinner.list_unread(dinner.ben) == [in_project, in_room]
    assert dinner.list_unread(dinner.cleo) == [in_project]

    api.mark_notifications_read(dinner.ben, project=dinner.project)
    assert dinner.list_unread(dinner.ben) == [in_room]
    assert api.list_rooms(project=dinner.project, reader=dinner.ben)[0].has_unread

    api.mark_notifications_read(dinner.ben, room_id=dinner.room)
    api.post_room_message(dinner.room, person=dinner.ana, text="I like rice.")  # a retry
    assert not api.list_rooms(person=dinner.ben)[0].has_unread

    api.post_room_message(dinner.room, person=dinner.ana, text="I like tea.")
    assert dinner.list_unread(dinner.ben) == [in_room]


def test_a_notification_quotes_a_comment_only_while_its_person_may_read_it(dinner: Dinner) -> None:
    api = dinner.api
    comment = api.post_room_message(dinner.room, person=dinner.ana, text="I like rice.")
    assert "“I like rice.”" in str(api.list_notifications(dinner.ben))
    assert "I like rice" not in str(api.list_notifications(dinner.cleo))

    api.withdraw_room_message(dinner.room, comment.id)
    assert "I like rice" not in str(api.list_notifications(dinner.ben))

    api.post_room_message(dinner.room, person=dinner.ana, text="I like tea.")
    assert "I like tea" in str(api.list_notifications(dinner.ben))
    api.leave_project(dinner.project, dinner.ben)
    assert "I like tea" not in str(api.list_notifications(dinner.ben))


def test_an_erased_comment_leaves_its_room_and_its_twin(dinner: Dinner, client: ApiClient) -> None:
    comment = dinner.api.post_room_message(dinner.room, person=dinner.ana, text="I love zqxfigs.")
    client.wait_for_projections()
    assert "zqxfigs" in str(fetch_export(client, dinner.ana))

    client.http.delete(f"/twin/{dinner.ana}/memories/{comment.id}").raise_for_status()
    assert "zqxfigs" not in str(fetch_export(client, dinner.ana))
    assert "zqxfigs" not in str(client.room(dinner.room))
