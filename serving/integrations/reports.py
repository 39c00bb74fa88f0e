"""What tools return: the words that an LLM needs and the fields that a program tests.

Empty and false fields are left out. What has an order is a list, because A2A reorders an object's fields.
"""

from collections.abc import Iterable, Sequence

from actors.profile.releases import SourceRelease
from negotiation.people.ballot_form import IN_DOUBT, PUBLIC_VETO, BallotRow
from negotiation.view import RoomState
from parley.people import Project
from parley.rooms.outcomes import Question
from parley.rooms.public import DatedTask, GridRow, PublicMessage
from serving.api.chat import ChatOut
from serving.api.notifications import Inbox
from serving.api.participants import OwnBallot
from serving.api.planning import Brief, InquiryOut, ReportItem
from serving.api.rooms import RoomOut, SubmissionOut
from serving.integrations.agent_tool import Json

_MAX_MESSAGES = 20


def report_projects(projects: Sequence[Project]) -> Json:
    """Report each project's ID, title and members' IDs."""
    listed = [{"id": project.id, "title": project.title, "members": list(project.members)} for project in projects]
    return {"projects": listed}


def report_brief(brief: Brief) -> Json:
    """Report a brief's sections. A section's note is its last line."""
    sections = []
    for section in brief.sections:
        lines = _join_items(section.items) + ([section.note] if section.note else [])
        if lines:
            sections.append({"title": section.title, "lines": lines})
    return {"sections": sections}


def report_answers(inquiry: InquiryOut) -> Json:
    """Report one line for each twin, with its quotes."""
    return {"answers": _join_items(inquiry.items)}


def report_opened_room(room: RoomOut) -> Json:
    """Report a new room's ID and title, and how its question was understood."""
    return {"room_id": room.room_id, "title": room.title, "understood": room.understanding.text}


def report_room(state: RoomState, ballot: OwnBallot | None = None) -> Json:
    """Report a room's result, record and latest messages. Its `status` is `counting` until all input is counted."""
    report = {
        "room_id": state.room_id,
        "title": state.title,
        "question": state.question,
        "status": "counting" if state.progress.text else state.status,
        "closes_at": state.progress.closes_at and state.progress.closes_at.isoformat(),
        "result": f"{state.record.headline} {state.record.count} {state.follow_up.superseded}".strip(),
        "for_you": state.you.for_you,
        "record": [{"title": section.title, "lines": list(section.lines)} for section in state.record.sections],
        "votes": state.grid and [_describe_votes(row, state) for row in state.grid.rows if row.votes],
        "conversation": [message.describe() for message in state.conversation[-_MAX_MESSAGES:]],
        "earlier_messages": len(state.conversation[:-_MAX_MESSAGES]),
        "ballot": ballot and _report_ballot(ballot),
    }

    if ballot and state.status == "open":
        report["your_response"] = "asked again" if state.you.is_asked_again else state.you.response
        report["winner_id"] = state.result.id if state.result else None
    if state.result:
        report["winner"] = state.winner
        report["provisional"] = state.result.provisional
        report["best_guess"] = state.result.best_guess
        report["timeline"] = list(map(_describe_task, state.result.timeline))
    return _drop_empty(report)


def report_reply(reply: ChatOut) -> Json:
    """Report a twin's answer, with the profile entries that the message added, or else the words that it rests on."""
    recorded = [entry.description for entry in reply.recorded if not entry.ended]
    evidence = [] if recorded else list(dict.fromkeys(cited.quote for cited in reply.evidence))
    receipts = [receipt.model_dump() for receipt in reply.receipts]
    return {"answer": reply.answer} | _drop_empty({"receipts": receipts, "recorded": recorded, "evidence": evidence})


def report_inbox(waiting: Sequence[Question], inbox: Inbox) -> Json:
    """Report the questions with the answers that each takes, and the unread notifications that are no questions."""
    questions = []
    for question in waiting:
        fields = {"question": question.id, "room_id": question.room, "about": question.title, "text": question.text}
        parts = [part.label for part in question.parts]
        questions.append(_drop_empty(fields | {"parts": parts, "answers": list(question.answers)}))

    unread = [notice for notice in inbox.notifications if not notice.read and notice.kind != "question"]
    news = [_drop_empty({"room_id": notice.room_id, "about": notice.title, "text": notice.text}) for notice in unread]
    return {"questions": questions, "news": news}


def report_message(message: PublicMessage) -> Json:
    """Report a message as the room sees it."""
    return {"posted": message.describe()}


def report_response(receipt: SubmissionOut) -> Json:
    """Report whether a room took a person's word that their twin's ballot stands."""
    return {"done": True} if receipt.id else {"notice": "Nothing has changed. See get_room."}


def report_sources(releases: Sequence[SourceRelease]) -> Json:
    """Report each source with examples of what could be said from it, and whether it is released."""
    sources = [release.model_dump(mode="json", exclude={"has_chosen"}) for release in releases]
    return {"sources": list(map(_drop_empty, sources))}


def name_rows(ballot: OwnBallot) -> dict[str, tuple[str, BallotRow]]:
    """Map the label of each ballot row to (issue name, row). With several issues, the labels are "ISSUE: LABEL"."""
    rows = {}
    for section in ballot.sections:
        for row in section.rows:
            is_clear = len(ballot.sections) == 1 or row.option.label == section.issue
            label = row.option.label if is_clear else f"{section.issue}: {row.option.label}"
            rows[label] = (section.issue, row)
    return rows


def _report_ballot(ballot: OwnBallot) -> Json:
    """Report a ballot's options with the person's answers and their twin's suggestions."""
    caution = IN_DOUBT if ballot.secret else f"{IN_DOUBT} {PUBLIC_VETO}"
    options = []
    for label, (_, row) in name_rows(ballot).items():
        fields = {"option": label, "answer": row.answer, "twin_suggests": row.suggested}
        options.append(_drop_empty(fields | {"caution": caution if row.in_doubt else None}))

    return _drop_empty({"options": options, "notice": ballot.notice}) | {"version": ballot.version}


def _describe_votes(row: GridRow, state: RoomState) -> str:
    """Write the votes on one option as a line, such as "Pizza: Ana yes, Ben no"."""
    votes = [f"{state.people.names.get(uid, uid)} {cell.answer or cell.score}" for uid, cell in row.votes.items()]
    return f"{row.label}: {', '.join(votes)}"


def _describe_task(task: DatedTask) -> str:
    """Write a task of the timeline as a line, with its dates, its owner and its hours."""
    hours = f" ({task.hours:g} h)" if task.hours else ""
    return f"{task.start} to {task.end}  {task.name}: {task.task}{hours}"


def _join_items(items: Iterable[ReportItem]) -> list[str]:
    """Write each item as one line, with its details after vertical bars."""
    return [" | ".join([item.text, *item.details]) for item in items]


def _drop_empty(fields: Json) -> Json:
    """Return the fields without those that are None, empty, zero or False."""
    return {name: value for name, value in fields.items() if value}
