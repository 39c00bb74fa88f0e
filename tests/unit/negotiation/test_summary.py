"""The short form of a verdict, as its readers get it."""

from parley.moves import describe_move

from parley.ballots import Move
from parley.options import Choice, make_option
from parley.public.verdicts import VerdictSummary
from parley.questions.request import IssueRequest
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config, view_openly
from tests.unit.privacy.group import Group


async def summarise(*people: ScriptedTwin) -> VerdictSummary:
    request = {"issues": [issue("drink", "tea", "ale", "gin")], "mode": "poll"}
    harness = RoomHarness(make_config([each.person for each in people], request))
    await harness.room(*people).run()
    events = await harness.events()
    verdict = view_openly(events).build_state().verdict
    assert verdict and verdict.summary
    return verdict.summary


async def read_summary(group: Group, room: str, person: str) -> VerdictSummary:
    verdict = (await group.read(room, person)).verdict
    assert verdict and verdict.summary
    return verdict.summary


async def test_somebody_without_an_opinion_is_not_called_a_supporter() -> None:
    summary = await summarise(ScriptedTwin("ana", {"tea": 5}), ScriptedTwin("ben", {"tea": 4}), ScriptedTwin("cy"))
    assert summary.decision == "Decided: tea."
    assert summary.why == ("It came first when the two best rated options were compared.",)


async def test_a_caveat_comes_first() -> None:
    ana = ScriptedTwin("ana", {"tea": 5}, frozenset({"ale", "gin"}), unchecked=frozenset({"tea"}))
    summary = await summarise(ana, ScriptedTwin("ben", {"tea": 4}))
    assert summary.decision == "Provisional: tea."
    assert summary.why[:2] == ("It may not be possible for Ana.", "It is the only option that nobody ruled out.")


async def test_a_deadlock_says_what_would_end_it() -> None:
    ana, ben = ScriptedTwin("ana", {}, frozenset({"ale", "gin"})), ScriptedTwin("ben", {}, frozenset({"tea"}))
    _, ruled_out, _, remedy = (await summarise(ana, ben)).lines
    assert ruled_out == "Not possible for somebody: tea, ale and gin."
    assert remedy.startswith("It takes another option")


async def test_a_reason_disappears_when_its_ballot_becomes_secret() -> None:
    group = await Group.create(ana="I love pizza.", ben="I like pizza.")
    await group.allow_everything("ana")
    room = await group.decide("Pizza", "Sushi")
    assert (await read_summary(group, room, "ben")).why[1] == 'Ana said "I love pizza."'
    await group.allow("ana", mode="show_me_first")
    assert (await read_summary(group, room, "ben")).why == (
        "It came first when the two best rated options were compared.",
    )


async def test_tasks_are_listed_by_person_with_reasons_for_their_own_share() -> None:
    group = await Group.create(ana="I like cooking. I hate driving.", ben="I love driving.", cy="")
    for person in group.twins:
        await group.allow_everything(person)
    hours = {"cooking": 3, "driving": None}
    issues = [IssueRequest(name=name, kind="assignment", hours=each) for name, each in hours.items()]
    summary = await read_summary(group, await group.decide(question="Who does what?", issues=issues), "cy")
    rows = [(each.name, each.tasks, each.hours) for each in summary.tasks]
    assert rows == [("Ana", ("cooking",), 3), ("Ben", ("driving",), None), ("Cy", (), None)]
    assert summary.why[1] == 'Ana said "I like cooking." Ben said "I love driving."'


def test_a_move_names_the_own_share_or_the_difference_instead_of_the_whole_split() -> None:
    proposal = make_config(["ana", "ben"], {"question": "Who does what: cooking, driving?"}).proposal
    cooking, driving = (
        [Choice(issue=task.name, candidates=(each,)) for each in task.candidates] for task in proposal.issues
    )
    split = make_option([cooking[0], driving[1]])
    accept = Move(speaker="ben", kind="accept", option=split.id)
    amend = Move(speaker="ben", kind="amend", option=split.id, choices=(cooking[0], driving[0]))
    assert describe_move(accept, proposal, [split]) == "I accept taking on “driving”."
    assert describe_move(amend, proposal, [split]) == "I propose driving: Ana instead."


def test_a_choice_of_months_is_not_headed_day() -> None:
    [when] = make_config(["ana", "ben"], {"question": "When shall we go: July or August?"}).proposal.issues
    assert when.name == "month"
