"""Put lines into a project's plan, by a planner's proposal."""

from tests.e2e.server import ApiClient


def adopt(client: ApiClient, project: str, title: str, text: str) -> str:
    """Submit a proposal, have everybody agree to it, and return its room's ID."""
    room = client.api.submit_plan(project=project, title=title, text=text).room_id
    client.api.wait_for_result(room)
    client.api.put_plan_to_people(room)
    agree_all(client, room)
    return room


def agree_all(client: ApiClient, room: str) -> None:
    """Have everybody agree to a room's proposal, and wait until that is counted."""
    state = client.api.wait_for_result(room)
    for person in state.people.participants:
        client.api.agree(room, person, proposal=state.debate.proposal.id)
    client.api.wait_for_result(room)
