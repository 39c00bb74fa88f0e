"""Decide a dispute over HTTP, with only the steps that a new user is offered. Nobody votes or answers a card."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import cycle

from evals.negotiation.disputes.cases import Dispute
from parley.client import Client
from parley.client.models import RoomState
from parley.disclosure import SpeakingMode
from parley.records import Value
from scenarios.temporary_server import TemporaryServer, wait_until

CONDITIONS: dict[str, tuple[SpeakingMode | None, ...]] = {
    "speak_for_me": ("speak_for_me",),
    "drafts": ("show_me_first",),
    "only_vote": ("only_vote",),
    "mixed": ("speak_for_me", "show_me_first", "speak_for_me", "only_vote"),
    "untouched": (None,),
}
"""What the members choose, in turn. Whoever chooses `show_me_first` sends their draft unedited."""


class Outcome(Value):
    """What the room's opener can read at its end.

    Attributes:
        record: The decision record as Markdown.
        events: The whole event stream.
    """

    state: RoomState
    record: str
    events: str

    def list_proposals(self) -> list[str]:
        """Return the proposals that were written in the debate, to which statements refer."""
        return [f"{each.label}: {each.text}" for remark in self.state.conversation for each in remark.proposals]

    def list_statements(self) -> list[str]:
        """Return what was said under a member's name."""
        signed = (each for each in self.state.conversation if each.author)
        return [f"{each.label}: {each.headline} {each.text or ' '.join(each.quotes)}" for each in signed]


def decide(server: TemporaryServer, dispute: Dispute, condition: str, *, is_slow: bool) -> Outcome:
    """Run the dispute among new people in a new project, so that no twin remembers another condition."""
    api, project = server.api, f"{dispute.id}-{condition}".replace("_", "-")
    members = [server.create_person(f"{name.lower()}-{project}", name=name) for name in dispute.notes]
    modes = dict(zip(members, cycle(CONDITIONS[condition])))
    api.put_project(project, title=dispute.project, description=dispute.description, members=members)
    with ThreadPoolExecutor() as threads:
        list(threads.map(partial(_join, server, project), members, dispute.notes.values(), modes.values()))
    server.wait_for_projections()

    open_room = partial(api.open_room, project=project, question=dispute.question, participants=members, seed=1)
    room = (open_room(deadline_s=3600) if is_slow else open_room()).room_id
    api.wait_for_verdict(room)
    _send_drafts(api, room, [person for person in members if modes[person] == "show_me_first"])
    api.wait_for_verdict(room)
    wait_until(lambda: not api.get_record(room).is_pending, "the record is written", 1)
    events = api.http.get(f"/rooms/{room}/events").raise_for_status().text
    return Outcome(state=api.wait_for_verdict(room), record=api.get_record_markdown(room), events=events)


def _join(server: TemporaryServer, project: str, person: str, notes: str, mode: SpeakingMode | None) -> None:
    server.wait_for_upload(server.upload(person, {"notes.md": notes.encode()}))
    if mode:
        server.api.change_disclosure(person, project, mode=mode)


def _send_drafts(api: Client, room: str, people: list[str]) -> None:
    with ThreadPoolExecutor() as threads:
        drafts = list(threads.map(partial(api.get_draft, room), people))
    for person, draft in zip(people, drafts, strict=True):
        if draft.status == "unsent":
            api.send_draft(room, person)
