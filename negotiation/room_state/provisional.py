"""What people are told about a provisional result, in a debate and in a poll alike."""

from negotiation.room_state.state import RoomHistory
from parley.rooms.results import Result


def explain_provisional(history: RoomHistory, result: Result, *, is_closed: bool) -> str:
    """Say what is uncertain about a result and what happens next, or return "". The text begins in lower case.

    A doubt, unread text and an absent twin get the same words. The cause could point to a person: to whoever has just
    uploaded a file, or has written to the mediator. Nor is anybody said to be asked, since only some causes bring a
    question, and in the library there may be nobody to ask.

    Args:
        is_closed: The result has closed its room, and is final.
    """
    if not result.pending:
        return ""

    doubt = "the twins could not make sure that this works for everybody."
    kinds = {check.kind for check in result.pending}
    if kinds <= {"unused", "currency"}:
        doubt = "this may not fit all that the question asks for."
    if "currency" in kinds:
        doubt += " The budget cannot count a cost in another currency."

    if is_closed:
        return f"{doubt} It holds unless the group changes it. If it does not work for you, ask for a change."
    if history.is_under_review:
        return f"{doubt} People have not been asked yet."
    # The same whether or not the room waits for people, since a private veto makes it wait.
    return f"{doubt} If it does not work for you, say so before the question closes."
