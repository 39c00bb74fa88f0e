"""A person's reply to "Who is coming?". No twin gives it: a free calendar is not a promise."""

from negotiation.people.own_input import OwnInput
from parley.ballots import OWN_VOTE_REASON, SealedStance
from parley.options import EVEN_ODDS, NO_OPINION
from parley.public.pictures import Reply
from parley.rooms.submissions import MAX_SCORE

_SCORES: dict[Reply, float] = {"yes": MAX_SCORE, "maybe": 3.0, "no": 0.0}


def find_reply(own: OwnInput, issue: str) -> Reply | None:
    """Return what a person's marks on the issue with this name amount to, or None if they have not answered."""
    if own.favours((issue, "maybe")):
        return "maybe"
    yes = own.marks.get((issue, "yes"))
    if yes and yes.mark.is_rating:
        score = yes.mark.score
        return min(_SCORES, key=lambda reply: abs(_SCORES[reply] - score))
    if own.favours((issue, "no")) or (yes and yes.mark.says == "impossible"):
        return "no"
    return None


def build_reply_stance(reply: Reply | None, resolved: SealedStance) -> SealedStance:
    """Replace a stance on one of the issue's candidates by the reply, which vetoes nothing.

    Args:
        resolved: The twin's stance, less what the person has accepted. If it still has a veto against their yes, that
            becomes a doubt, which they have to settle before they are booked.
    """
    if reply is None or resolved.option != "yes":
        return SealedStance(option=resolved.option, score=NO_OPINION, confidence=EVEN_ODDS)
    stance = SealedStance(option="yes", score=_SCORES[reply], confidence=1, reasons=(OWN_VOTE_REASON,))
    return stance.add_unknown_constraints(resolved.violations) if reply == "yes" else stance
