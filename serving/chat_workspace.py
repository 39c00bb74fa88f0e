"""Projects, rooms and the inbox for a twin's chat tools, built on the same functions as the HTTP routes."""

from collections.abc import Mapping, Sequence
from textwrap import shorten

from actors.chat.tool_schemas import CastVote, OpenRoom, Recommend
from actors.chat.workspace import OwnBallotReport, ToolResult
from actors.twin_actor import OpenFactory
from memory.journal.registry import Project
from negotiation.config import RoomRequest
from negotiation.journal import build_opening
from negotiation.people.mandate import Mandate
from negotiation.publication import Reader
from negotiation.state import RoomHistory
from parley.answers import PageLink
from parley.ballots import SealedStance
from parley.errors import RequestError
from parley.events.room import VerdictReached
from parley.identity import derive_id, new_transaction, parse_owner, room_address
from parley.log import bind_scope
from parley.records import Evidence
from parley.rooms.submissions import Submission
from serving.auth.access import Access
from serving.auth.tokens import Caller
from serving.composition import Adapters
from serving.projection.recounts import read_stream
from serving.replica import Replica
from serving.schemas.notifications import NotificationOut
from serving.schemas.recommendations import Recommendation, RecommendationIn
from serving.services.notifications import list_notifications
from serving.services.recommendations import rank_options
from serving.services.room_setup import configure_room
from serving.services.room_submissions import build_ballot_paper, load_room_to_vote, submit
from serving.services.rooms import load_own_room
from serving.views.room_view import RoomView

_MAX_ROOMS, _MAX_LABELS, _MAX_PARTICIPANTS, _MAX_NOTIFICATIONS = 20, 16, 24, 50


class ChatWorkspace:
    """Implements `Workspace`."""

    def __init__(self, adapters: Adapters, open_twins: OpenFactory) -> None:
        self._journal, self._registry = adapters.journal, adapters.registry
        self._replica = Replica(adapters, open_twins, listens=False)

    async def list_targets(self, person: str) -> Sequence[Mapping[str, object]]:
        """Describe the person's projects and their latest 20 rooms."""
        projects = [
            {"project": each.id, "title": each.title, "with": await self._name_others(person, each)}
            for each in await self._registry.list_person_projects(person)
        ]
        return [*projects, *map(_describe_target, await self._load_rooms(person))]

    async def report_room(self, person: str, room: str | None) -> OwnBallotReport:
        """Report on a room, by default the newest with a verdict."""
        if room is None:
            if not (views := await self._load_rooms(person)):
                raise RequestError("You have not been part of a decision yet.", 404, "Open a room.")
            latest = next((each for each in views if each.history.completed_rounds), views[0])
            room = latest.history.get_config().proposal.room
        view = await self._load_room(person, room)
        state = view.build_state()
        summary = state.verdict and state.verdict.summary
        outcome = " ".join([summary.decision, *summary.why]) if summary else "There is no result yet."
        if state.phase == "recount":
            outcome += " It is being counted again."
        ballots = [each for each in state.ballots if each.person == person][-1:]
        options = {state.labels[each.option]: each for ballot in ballots for each in ballot.stances}
        return OwnBallotReport(
            _cite_room(f"“{state.question}”\n{outcome}", view),
            _split_by_issue(options, view.history, person),
            voted_in_person=any(each.own for each in ballots),
        )

    async def list_waiting(self, person: str) -> Sequence[ToolResult]:
        """List one notification per room or invitation: what needs a reply, and then what is unread."""
        inbox = (
            await list_notifications(self._replica, self._act_as(person), person, _MAX_NOTIFICATIONS)
        ).notifications
        waiting: dict[str, NotificationOut] = {}
        for each in [*filter(_needs_reply, inbox), *(each for each in inbox if not each.read)]:
            waiting.setdefault(each.room_id or each.project, each)
        return [await self._describe_notification(person, each) for each in waiting.values()]

    async def recommend(self, person: str, tool: Recommend) -> Sequence[ToolResult]:
        """Rank options, best first, without storing the ranking."""
        project = (await self._find_project(person, tool.project)).id if tool.project else None
        body = RecommendationIn.model_construct(
            person=person, project=project, context=tool.question, options=list(tool.options) or None
        )
        ranking = await rank_options(body, self._replica, is_preview=True)
        return [_describe_advice(each) for each in ranking.recommendations]

    async def preview(self, person: str, action: OpenRoom | CastVote) -> ToolResult:
        """Check an action, and return the question that asks to confirm exactly that."""
        if isinstance(action, OpenRoom):
            project = await self._find_group(person, action.project)
            return ToolResult(f"Shall I open a room and ask everybody in “{project.title}”: “{action.question}”")
        view = await self._load_room(person, action.room)
        await self._parse_vote(person, action)
        text = f"Shall I cast your vote {_describe_vote(action, view)}\nIt replaces any earlier vote of yours there."
        return _cite_room(text, view)

    async def execute(self, person: str, action: OpenRoom | CastVote, key: str) -> ToolResult:
        """Carry out a confirmed action, at most once per `key`."""
        name = derive_id("chat action", person, key).hex
        if isinstance(action, OpenRoom):
            await self._open_room(person, action, room := name[:16])
            return _cite_room(f"I've opened the room: “{action.question}”", await self._load_room(person, room))
        view = await self._load_room(person, action.room)
        await submit(await self._parse_vote(person, action), view.history, self._replica, name=name)
        return _cite_room(f"I've cast your vote {_describe_vote(action, view)}", view)

    def _act_as(self, person: str) -> Access:
        """A twin has its person's rights and no others, also on a server without sign-in."""
        return Access(Caller(person, person), self._replica.adapters.postgres, self._replica.limiter)

    async def _open_room(self, person: str, action: OpenRoom, room: str) -> None:
        with bind_scope(room=room):
            if not await self._journal.head(room_address(room)):
                project = await self._find_group(person, action.project)
                await self._replica.limiter.spend(person, "rooms")
                request = RoomRequest(
                    project=project.id,
                    question=action.question,
                    participants=project.members,
                    expected=len(project.members),
                )
                config = (await configure_room(room, request, self._replica)).model_copy(update={"opened_by": person})
                await self._journal.append([build_opening(config)], new_transaction())
            await self._replica.hosts.start_room(room)

    async def _parse_vote(self, person: str, action: CastVote) -> Submission:
        paper = build_ballot_paper(await load_room_to_vote(person, action.room, self._replica))
        if action.against:
            return paper.parse_vote(person, None, {action.option: 0})
        return paper.parse_vote(person, action.option, {})

    async def _find_project(self, person: str, id: str) -> Project:
        for project in await self._registry.list_person_projects(person):
            if project.id == id:
                return project
        raise RequestError("You are in no such project. Create or join one first.", 404, "See your projects.")

    async def _find_group(self, person: str, id: str) -> Project:
        project = await self._find_project(person, id)
        if not 1 < len(project.members) <= _MAX_PARTICIPANTS:
            problem = f"I can ask a project of 2 to {_MAX_PARTICIPANTS} members. Please ask on the project's page."
            raise RequestError(problem, 422, "Invite people, or choose the participants.")
        return project

    async def _name_others(self, person: str, project: Project) -> list[str]:
        people = await self._registry.list_people([*project.members[:_MAX_PARTICIPANTS]])
        return [each.name for each in people if each.uid != person]

    async def _load_rooms(self, person: str) -> list[RoomView]:
        streams = await self._journal.list_person_rooms(person, _MAX_ROOMS)
        return [RoomView(events) for each in streams if (events := await read_stream(self._journal, each))]

    async def _load_room(self, person: str, room: str) -> RoomView:
        """Hide even the open ballots of others: an answer is stored, and they may withdraw their consent later."""
        try:
            view = await load_own_room(person, room, self._replica)
            await self._find_project(person, view.history.get_config().proposal.project)
        except RequestError:
            raise RequestError("You take part in no such room.", 404, "See your projects.") from None
        return RoomView(view.episodes, Reader(person, insider=True))

    async def _describe_notification(self, person: str, notification: NotificationOut) -> ToolResult:
        text = f"{notification.heading if _needs_reply(notification) else 'Unread'}: “{notification.title}”"
        if notification.room_id is None:
            link = PageLink(label=notification.title, fragment=notification.link)
            return ToolResult(f"{text} {notification.text}", link=link)
        view = RoomView(await read_stream(self._journal, room_address(notification.room_id)))
        questions = (each.text for each in view.history.list_open_questions(person))
        return _cite_room(" ".join([text, *questions, notification.text]), view)


def _split_by_issue(
    options: Mapping[str, SealedStance], history: RoomHistory, person: str
) -> Mapping[str, SealedStance]:
    """Replace the stances on combinations with those on their parts, which is what people mark.

    Combinations stay if the person scored them, or if they are ruled out for a reason that no part has.
    """
    if not (options and history.completed_rounds):
        return options
    record = history.completed_rounds[-1]
    proposal, submissions = history.build_proposal(record), history.get_submissions(record)
    position = record.positions.get(person)
    has_scores = any(each.scores for each in submissions.list_votes(person))
    if position is None or has_scores or len(proposal.issues) < 2:
        return options
    position = Mandate(person, history.get_config(record), submissions).apply_to_position(position, proposal)
    labels = {(issue.name, x.id): f"{issue.name}: {x.label}" for issue in proposal.issues for x in issue.candidates}
    stances = {(each.issue, stance.option): stance for each in position.stances for stance in each.stances}
    parts = {label: stances[key] for key, label in labels.items() if key in stances}
    explained = {each.veto.evidence_id for each in parts.values() if each.veto}
    return parts | {label: x for label, x in options.items() if x.veto and x.veto.evidence_id not in explained}


def _needs_reply(notification: NotificationOut) -> bool:
    return notification.kind in ("question", "deadline") or notification.room_id is None


def _describe_target(view: RoomView) -> dict[str, object]:
    state = view.build_state()
    return {
        "room": state.room_id,
        "in project": state.project,
        "asked": f"{view.episodes[0].occurred_at:%Y-%m-%d}",
        "question": shorten(state.question, 300),
        "options": [each.label for issue in state.issues for each in issue.candidates[:_MAX_LABELS]],
        "result": state.winner,
    }


def _cite_room(text: str, view: RoomView) -> ToolResult:
    """Cite the latest verdict, or else the opening, so that erasing or redacting the room erases the answer."""
    event = next((each for each in reversed(view.episodes) if isinstance(each.event, VerdictReached)), view.episodes[0])
    question = view.history.get_config().proposal.question
    evidence = Evidence(
        id=str(event.id), source="verdict", quote=f"Room: {question}", whose="record", valid_from=event.occurred_at
    )
    link = PageLink(label=shorten(question, 60, placeholder="…"), fragment=f"#/rooms/{parse_owner(event.stream)}")
    return ToolResult(text, (evidence,), link)


def _describe_vote(action: CastVote, view: RoomView) -> str:
    state = view.build_state()
    labels = state.labels | {each.id: each.label for issue in state.issues for each in issue.candidates}
    return (
        f"{'against' if action.against else 'for'} “{labels.get(action.option, action.option)}” in “{state.question}”"
    )


def _describe_advice(advice: Recommendation) -> ToolResult:
    verdict = "ruled out" if advice.status == "violated" else f"{advice.score:.2g} of 5"
    reasons = f" ({'; '.join(advice.reasons)})" if advice.reasons else ""
    doubts = f" To check: {' '.join(advice.unknowns)}" if advice.status == "unknown" else ""
    context = (Evidence(id=each.source, source="context", quote=each.quote, whose="record") for each in advice.context)
    return ToolResult(f"{advice.option}: {verdict}{reasons}.{doubts}", (*advice.evidence, *context))
