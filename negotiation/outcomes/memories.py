"""Give each twin a memory of its room's result, and retract the memory of the result before.

It is the person's own record, as for their export. No search finds it, since only the decision log knows what holds.
"""

from collections.abc import Collection

from negotiation.record import state_result
from negotiation.state import RoomHistory
from parley.events.twin import Retracted, VerdictRemembered
from parley.identity import is_pseudonym, twin_address
from parley.journal import Draft
from parley.results import Result
from parley.text.quotation import quote_text


def build_result_memories(history: RoomHistory, result: Result, members: Collection[str]) -> list[Draft]:
    """Build the events to append with a result that closes the room. Only `members` with access get a memory.

    Reasons are left out, because their owners could not withdraw them from another twin's memory.
    """
    config, earlier = history.get_config(history.current), history.closings
    proposal = config.proposal
    outcome = state_result(history, result, is_open=False)
    text = f"We were asked: {quote_text(proposal.question)} {outcome}"
    event = VerdictRemembered(project=proposal.project, room=proposal.room, text=text)
    item = f"verdict:{proposal.room}"

    def remember(person: str, number: int) -> Draft:
        key, at = f"{item}:{number + 1}" if number else item, proposal.asked_at
        return Draft(stream=twin_address(person), key=key, occurred_at=at, event=event)

    def retract(person: str) -> Draft:
        old = remember(person, len(earlier) - 1)
        retraction = Retracted(ids=(str(old.id),), room=proposal.room)
        return Draft(stream=old.stream, key=f"retracted:{old.key}", occurred_at=old.occurred_at, event=retraction)

    drafts = [remember(person, len(earlier)) for person in proposal.participants if person in members]
    if earlier:
        before = history.get_config(earlier[-1]).proposal.participants
        drafts += [retract(person) for person in before if not is_pseudonym(person)]
    return drafts
