"""What other people do in a room never lifts somebody's veto. The twins and the room are real."""

from actors.voting.probing import MAX_USES
from negotiation.people.submissions import Submission
from parley.ballots import MAX_SMALL_ROOM, Verdict
from tests.unit.privacy.group import Group

ALLERGY = "I am allergic to peanuts."


def summarise(verdict: Verdict) -> tuple[str | None, bool]:
    return verdict.winner.label if verdict.winner else None, verdict.provisional


async def test_a_veto_holds_however_many_friends_join() -> None:
    friends = [f"friend{number}" for number in range(MAX_SMALL_ROOM + 1)]
    group = await Group.create(vera=ALLERGY, omar="I love rice.", **dict.fromkeys(friends, ""))
    room = await group.decide("Peanut stew", "Rice", participants=("vera", "omar"), mode="poll")
    for friend in friends:
        join = Submission(kind="join", person=friend, name=friend)
        vote = (await group.get_paper(room)).parse_vote(friend, None, {"Peanut stew": 5, "Rice": 3})
        assert summarise(await group.submit(room, join, vote)) == ("Rice", False), friend


async def test_the_guard_against_probing_never_withdraws_a_veto() -> None:
    group = await Group.create(vera=ALLERGY, omar="I love peanut stew.")
    for number in range(MAX_USES + 1):
        state = await group.read(await group.decide("Peanut stew", f"Rice {number}"), "omar")
        assert state.verdict.ruled_out == ("Peanut stew",)
