"""A room's events as outsiders may see them: what is sealed stays sealed, what a twin weighed stays with the room."""

from collections.abc import Sequence
from typing import Any

from negotiation.charter import Charter
from negotiation.framing.understanding import understanding_of
from negotiation.history import History, Sheet, Waiting, carried
from parley.ballots import Ballot, Move, Verdict
from parley.labels import spoken_label
from parley.records import Episode, EpisodeKind
from serving.api.room_shapes import Counted, RoomState

_PHASES = {
    EpisodeKind.CHARTER: "positions",
    EpisodeKind.POSITION: "positions",
    EpisodeKind.POOL: "ballots",
    EpisodeKind.BALLOT: "ballots",
    EpisodeKind.UNSEALED: "talk",
    EpisodeKind.MOVE: "talk",
    EpisodeKind.REVISED: "tally",
    EpisodeKind.TALLY: "ratify",
    EpisodeKind.VERDICT: "done",
}
"""The phase a room is in after an event of this kind."""


def public_event(episode: Episode, sheet: Sheet) -> dict[str, Any]:
    """What the stream shows of an event of this count. A sealed ballot says that it is in; `unsealed` brings them."""
    payload = episode.payload
    match episode.kind:
        case EpisodeKind.BALLOT if payload["round"] == "sealed":
            shown: dict[str, Any] = {"person": payload["person"], "round": "sealed", "sealed": True}
        case EpisodeKind.POSITION:
            shown = {"person": payload["person"], "candidates": payload.get("candidates", {})}
        case EpisodeKind.UNSEALED:
            ballots = sheet.read(Ballot, "ballot:sealed:").values()
            shown = {**payload, "ballots": [each.model_dump(mode="json") for each in ballots]}
        case EpisodeKind.SUBMISSION:
            shown = {"person": payload["person"], "kind": payload["kind"]}
        case EpisodeKind.WAITING:  # its questions hold each twin's advice
            shown = carried(Waiting, payload).model_dump(mode="json")
        case _:
            shown = dict(payload)
    return {**shown, "at": episode.occurred_at.isoformat()}


def read_room(charter: Charter, episodes: Sequence[Episode]) -> RoomState:
    """The room as it stands after these events, from its charter on."""
    history = History(episodes)
    sheet = (history.ratified or history.sheets)[-1]
    charter, latest = history.charter(sheet) if history.submissions else charter, history.charter()
    proposal, options, waiting = charter.proposal, sheet.options, history.current.waiting
    filled = {issue.name: issue for issue in history.proposal(sheet).issues} if "pool" in sheet.events else {}
    counted = [_counted(each, history) for each in history.ratified]
    return RoomState(
        room_id=proposal.room,
        proposal_id=proposal.id,
        project=proposal.project,
        phase=_phase(history),
        question=proposal.question,
        participants=list(proposal.participants),
        issues=[filled.get(issue.name, issue) for issue in proposal.issues],
        charter=charter.model_dump(mode="json"),
        charter_hash=charter.hash,
        options=options,
        ballots=list(sheet.read(Ballot, "ballot:").values()) if "unsealed" in sheet.events else [],
        absences=[event.payload for event in sheet.events.values() if event.kind is EpisodeKind.ABSENCE],
        talk=list(sheet.read(Move, "move:").values()),
        verdict=sheet.verdict,
        winner=counted[-1].winner if counted else None,
        labels={option.id: spoken_label(option, proposal.issues) for option in options},
        times={episode.key: episode.occurred_at for episode in episodes},
        understanding=understanding_of(latest.proposal, latest.read_by),
        count=sheet.number,
        waiting=carried(Waiting, waiting.payload) if waiting and not history.has_news else None,
        history=counted,
    )


def _counted(sheet: Sheet, history: History) -> Counted:
    event = sheet.events["verdict"]
    verdict = carried(Verdict, event.payload)
    winner = spoken_label(verdict.winner, history.charter(sheet).proposal.issues) if verdict.winner else None
    return Counted(
        count=sheet.number, at=event.occurred_at, outcome=verdict.outcome, winner=winner, changed=verdict.changed
    )


def _phase(history: History) -> str:
    """After the last event; an absence does not move the room on."""
    if history.ratified and not history.is_settled:
        return "recount"
    if history.has_news:
        return "positions"
    if (waiting := history.current.waiting) is not None:
        return "understanding" if waiting.payload["what"] == "understanding" else "waiting"
    last = next((event for event in reversed(history.current.events.values()) if event.kind in _PHASES), None)
    if last is None:
        return "positions"
    return "revision" if last.kind is EpisodeKind.BALLOT and last.payload["round"] == "revision" else _PHASES[last.kind]
