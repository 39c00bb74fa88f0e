"""Projects, rooms and the inbox for a twin's chat tools, which call operations as the twin's person."""

from collections.abc import Collection, Mapping, Sequence
from textwrap import shorten

from actors.chat.tool_schemas import Recommend
from actors.chat.workspace import OwnBallotReport, ToolResult
from negotiation.people.own_vote import OwnVote
from negotiation.state import RoomHistory
from parley.answers import PageLink
from parley.ballots import Rating
from parley.errors import RequestError
from parley.events.room import ResultReached
from parley.identity import derive_id, parse_owner, twin_address
from parley.records import Evidence
from serving.auth.access import Access
from serving.auth.tokens import Caller
from serving.composition import Adapters
from serving.replica import Replica
from serving.schemas.conflicts import Conflict
from serving.schemas.notifications import NotificationOut
from serving.schemas.people import ProjectSummary
from serving.schemas.recommendations import Recommendation, RecommendationIn
from serving.services.conflicts import list_conflicts, report_conflicts
from serving.services.notifications import list_notifications
from serving.services.projects import list_projects
from serving.services.recommendations import recommend
from serving.services.room_views import view_own_room, view_person_rooms, view_room
from serving.services.rooms import get_room
from serving.views.room_view import RoomView

_MAX_ROOMS, _MAX_LABELS, _MAX_PARTICIPANTS, _MAX_NOTIFICATIONS = 20, 16, 24, 50


class ChatWorkspace:
    """Implements `Workspace`."""

    def __init__(self, adapters: Adapters) -> None:
        self._postgres, self._journal, self._decisions = adapters.postgres, adapters.journal, adapters.decisions
        self._replica = Replica(adapters, listens=False)

    async def list_targets(self, person: str) -> Sequence[Mapping[str, object]]:
        """Describe the person's projects and their latest 20 rooms."""
        projects = [
            {"project": each.id, "title": each.title, "with": _name_others(person, each)}
            for each in await list_projects(self._replica, self._act_as(person), person)
        ]
        return [*projects, *(_describe_target(view) for view in await self._load_rooms(person))]

    async def report_room(self, person: str, room: str | None) -> OwnBallotReport:
        """Report on a room, by default the newest with a verdict."""
        view = await self._load_room(person, room)
        state = await get_room(self._replica, self._act_as(person), view.history.get_config().proposal.room)
        shown, outcome = view.get_latest_round(), state.headline
        record = shown.record
        if state.verdict and record.verdict:
            lines = shown.list_lasting_lines(record.verdict)
            outcome = " ".join(lines)
            if lines != state.verdict.summary.lines:
                outcome += " The room's record has the rest, in people's own words."
        if state.phase == "recount":
            outcome += " It is being counted again."
        ballot = record.counted.get(person) if record.is_unsealed else None
        options = {state.labels[each.option]: each for each in ballot.ratings} if ballot else {}
        return OwnBallotReport(
            _cite_room(f"“{state.question}”\n{await self._warn_if_superseded(view)}{outcome}", view),
            _split_by_issue(options, view.history, person),
            voted_in_person=person in state.voted or (ballot is not None and ballot.own),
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

    async def report_conflicts(self, person: str, entries: Collection[str]) -> Sequence[ToolResult]:
        """List the conflicts that the entries with these IDs cause, newest room first. They then count as told."""
        reports = []
        for conflict in await report_conflicts(self._replica, self._act_as(person), person, entries):
            view = await view_room(self._replica, self._act_as(person), conflict.room)
            reports.append(_cite_room(conflict.text + _describe_remedy(conflict), view, *conflict.evidence))
        return reports

    async def recommend(self, person: str, tool: Recommend) -> Sequence[ToolResult]:
        """Say what the twin recommends, then describe each option, best first."""
        project = (await self._find_project(person, tool.project)).id if tool.project else None
        body = RecommendationIn.model_construct(
            person=person, project=project, context=tool.question, options=list(tool.options) or None
        )
        ranking = await recommend(self._replica, self._act_as(person), body)
        # Each line cites the stored recommendation, so that the answer is erased with it.
        event_id = derive_id("episode", twin_address(person), f"recommendation:{ranking.id}")
        stored = Evidence(id=str(event_id), source="profile", quote=f"Advice: {tool.question}", whose="record")
        link = PageLink(label="Rate or choose", fragment=f"#/advice/{ranking.id}") if ranking.recommendations else None
        summary = ToolResult(f"{ranking.summary} {ranking.assumption}".strip(), (stored,), link)
        return [summary, *(_describe_advice(each, stored) for each in ranking.recommendations)]

    def _act_as(self, person: str) -> Access:
        """A twin has its person's rights and no others, also on a server without sign-in."""
        return Access(Caller(person, person), self._postgres, self._journal, self._replica.limiter)

    async def _find_project(self, person: str, id: str) -> ProjectSummary:
        for project in await list_projects(self._replica, self._act_as(person), person):
            if project.id == id:
                return project
        raise RequestError("You are in no such project. Create or join one first.", 404, "See your projects.")

    async def _load_rooms(self, person: str) -> list[RoomView]:
        return await view_person_rooms(self._replica, self._act_as(person), person, _MAX_ROOMS)

    async def _load_room(self, person: str, room: str | None) -> RoomView:
        if room is None:
            if not (views := await self._load_rooms(person)):
                raise RequestError("You have not been part of a decision yet.", 404, "Open a room.")
            latest = next((each for each in views if each.history.completed_rounds), views[0])
            room = latest.history.get_config().proposal.room
        try:
            return await view_own_room(self._replica, self._act_as(person), room, person)
        except RequestError:
            raise RequestError("You take part in no such room.", 404, "See your projects.") from None

    async def _describe_notification(self, person: str, notification: NotificationOut) -> ToolResult:
        text = f"{notification.heading if _needs_reply(notification) else 'Unread'}: “{notification.title}”"
        if notification.room_id is None:
            link = PageLink(label=notification.title, fragment=notification.link)
            return ToolResult(f"{text} {notification.text}", link=link)
        view = await view_room(self._replica, self._act_as(person), notification.room_id)
        if notification.kind == "conflict":  # its words must be erased with their evidence
            for each in await list_conflicts(self._replica, self._act_as(person), person, notification.room_id):
                return _cite_room(each.text, view, *each.evidence)
            return _cite_room(text, view)
        questions = (each.text.partition("\n")[0] for each in view.history.list_open_questions(person))
        news = await self._warn_if_superseded(view) + notification.text
        return _cite_room(" ".join([text, *questions, news]), view)

    async def _warn_if_superseded(self, view: RoomView) -> str:
        """Return what to say before a room's result. It names no successor, which a guest may not know."""
        sequel = await self._decisions.describe_sequel(view.history)
        return f"{sequel} At the time: " if sequel else ""


def _name_others(person: str, project: ProjectSummary) -> list[str]:
    listed = sorted(project.members[:_MAX_PARTICIPANTS])
    return [project.names[uid] for uid in listed if uid != person]


def _describe_remedy(conflict: Conflict) -> str:
    if conflict.may_reopen:
        return " You can reopen it on the room's page."
    return " On the room's page, you can ask the organiser to reopen it." if conflict.may_ask else ""


def _split_by_issue(options: Mapping[str, Rating], history: RoomHistory, person: str) -> Mapping[str, Rating]:
    """Replace the ratings on combinations with those on their parts, which is what people mark.

    Combinations stay if the person scored them, or if they are ruled out for a reason that no part has. An open secret
    poll shows no `options`, so it always gives the parts.
    """
    if not history.completed_rounds:
        return options
    record = history.last_count
    proposal, submissions = history.build_proposal(record), history.get_submissions(record)
    position = record.positions.get(person)
    has_scores = any(each.scores for each in submissions.list_votes(person))
    if position is None or (options and (has_scores or len(proposal.issues) < 2)):
        return options
    position = OwnVote(person, history.get_config(record), submissions).apply_to_position(position, proposal)
    labels = {(issue.name, x.id): f"{issue.name}: {x.label}" for issue in proposal.issues for x in issue.candidates}
    ratings = position.index_ratings()
    parts = {label: ratings[key] for key, label in labels.items() if key in ratings}
    explained = {each.veto.evidence_id for each in parts.values() if each.veto}
    return parts | {label: x for label, x in options.items() if x.veto and x.veto.evidence_id not in explained}


def _needs_reply(notification: NotificationOut) -> bool:
    is_invitation = notification.kind == "invited" and notification.room_id is None
    return notification.kind in ("seat", "question", "deadline", "conflict", "reopen_request") or is_invitation


def _describe_target(view: RoomView) -> dict[str, object]:
    state = view.build_state()
    return {
        "room": state.room_id,
        "in project": state.project,
        "asked": f"{view.episodes[0].occurred_at:%Y-%m-%d}",
        "question": shorten(state.question, 300),
        "options": [each.label for issue in state.issues for each in issue.candidates[:_MAX_LABELS]],
        "status": state.status,
    }


def _cite_room(text: str, view: RoomView, *more: Evidence) -> ToolResult:
    """Cite the latest verdict, or else the opening, so that erasing or redacting the room erases the answer."""
    event = next((each for each in reversed(view.episodes) if isinstance(each.event, ResultReached)), view.episodes[0])
    question = view.history.get_config().proposal.question
    evidence = Evidence(
        id=str(event.id), source="verdict", quote=f"Room: {question}", whose="record", valid_from=event.occurred_at
    )
    link = PageLink(label=shorten(question, 60, placeholder="…"), fragment=f"#/rooms/{parse_owner(event.stream)}")
    return ToolResult(text, (evidence, *more), link)


def _describe_advice(advice: Recommendation, stored: Evidence) -> ToolResult:
    verdict = "ruled out" if advice.status == "violated" else f"{advice.score:.2g} of 5"
    parts = [f"\n{advice.option}: {verdict}.", advice.proposal, advice.explanation, advice.certainty]
    if advice.status == "unknown":
        parts += ["To check:", *advice.unknowns]
    return ToolResult(" ".join(filter(None, parts)), (*advice.evidence, stored))
