"""Others see totals and what is ruled out; taking a permission back changes what earlier rooms show."""

import asyncio

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from parley.questions.request import IssueRequest
from tests.unit.privacy.group import Group, find_scores, list_ruled_out

ANA = "I love sushi.\n\nI am allergic to peanuts.\n"
BEN = "I love peanut curry.\n\nI like pizza.\n"
DINNERS = ("Sushi", "Pizza", "Peanut curry")


async def test_a_room_of_two_shows_the_winner_and_what_is_ruled_out_but_no_scores() -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    state = await group.read(await group.decide(*DINNERS), "ben")
    assert {each.person for each in state.ballots} == {"ben"} and not state.debate
    assert list_ruled_out(state) == ["Peanut curry"] and {each.mean_score for each in state.totals} == {None}
    assert state.verdict.certificate.vetoes == ()
    assert "Not possible for somebody: Peanut curry." in state.verdict.explanation
    assert "Ana" not in state.verdict.explanation


async def test_larger_rooms_show_coarse_means_unless_the_opener_singles_somebody_out() -> None:
    group = await Group.create(ana=ANA, ben=BEN, cleo="I love sushi.", dev="I love sushi.")
    state = await group.read(await group.decide(*DINNERS), "ben")
    totals = {state.labels[each.option]: (each.mean_score, each.step) for each in state.totals}
    assert totals == {"Sushi": (4.5, 1), "Pizza": (2.5, 1), "Peanut curry": (None, 0)}
    for_two = IssueRequest(name="dinner", options=[{"label": each} for each in DINNERS], attendees=("ana", "ben"))
    singled_out = await group.read(await group.decide(issues=(for_two,)), "ben")
    assert [each.mean_score for each in singled_out.totals] == [None] * 3


async def test_an_open_ballot_gives_way_to_a_secret_veto_without_naming_its_owner() -> None:
    group = await Group.create(ana=ANA, ben=BEN, cleo="I like sushi.")
    for person in ("ben", "cleo"):
        await group.allow_everything(person)
    room = await group.decide(*DINNERS)
    state = await group.read(room, "cleo")
    assert "ana" not in {each.speaker for each in state.debate} and list_ruled_out(state) == ["Peanut curry"]
    scores = find_scores(state, "ben")
    assert max(scores, key=scores.__getitem__) == "Peanut curry" != state.winner
    assert await group.find_entry("ana", "peanuts") not in await group.read_everything(room, "cleo")


async def test_a_provisional_verdict_does_not_say_whose_constraint_is_unknown() -> None:
    group = await Group.create(ana="I am allergic to peanuts.", ben="I love kwarkoo stew.")
    room = await group.decide("Kwarkoo stew", "Peanut curry")
    for_ben, for_ana = [(await group.read(room, person)).verdict for person in ("ben", "ana")]
    assert for_ben.explanation.startswith("Provisional: Kwarkoo stew. It may not be possible for somebody.")
    assert [each.person for each in for_ben.pending] == [None] and "ana" not in [q.person for q in for_ben.questions]
    assert [each.person for each in for_ana.questions] == ["ana"]


async def test_a_provisional_verdict_names_its_reader_before_somebody_else() -> None:
    group = await Group.create(ana="I am allergic to peanuts.", tom="I am allergic to peanuts.")
    verdict = (await group.read(await group.decide("Kwarkoo stew", "Peanut curry"), "tom")).verdict
    assert "It may not be possible for Tom and somebody else." in verdict.explanation


@pytest.mark.parametrize(("terms", "scores", "reasons"), [({}, 1, 1), ({"secret": True}, 0, 0)])
async def test_the_opener_can_only_narrow_what_a_person_allows(terms: dict, scores: int, reasons: int) -> None:
    group = await Group.create(ana=ANA, ben=BEN, cleo="")
    await group.allow_everything("ana")
    room = await group.decide(*DINNERS, **terms)
    state, text = await group.read(room, "cleo"), await group.read_everything(room, "cleo")
    assert (bool(find_scores(state, "ana")), "likes sushi" in text) == (scores, reasons)
    assert not find_scores(state, "ben") and "likes pizza" not in text


async def test_an_open_ballot_stays_secret_where_it_would_show_an_opinion_of_somebody() -> None:
    group = await Group.create(ana="I can't stand Ben.\n\nI love sushi.\n", ben="")
    await group.allow("ana", mode="speak_for_me")
    guests = await group.decide("Ben", "Theo", question="Who should we invite?")
    assert not find_scores(await group.read(guests, "ben"), "ana")
    assert find_scores(await group.read(await group.decide(*DINNERS), "ben"), "ana")


async def test_outsider_sees_decision_but_no_ballots() -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    for person in group.twins:
        await group.allow_everything(person)
    room = await group.decide(*DINNERS)
    assert "likes sushi" in await group.read_everything(room, "ben")
    state = await group.read(room, "later", insider=False)
    assert state.winner and not state.ballots and not state.debate
    assert "likes" not in await group.read_everything(room, "later", insider=False)


async def test_opening_a_ballot_later_does_not_open_earlier_ones() -> None:
    group = await Group.create(ana=ANA, ben=BEN)
    room = await group.decide(*DINNERS)
    await group.allow_everything("ana")
    assert not find_scores(await group.read(room, "ben"), "ana")


@pytest.mark.parametrize("how", ["counts", "do_not_use", "private", "not_me", "secret"])
async def test_withdrawal_applies_to_earlier_rounds_and_events(how: str) -> None:
    group = await Group.create(ana="I love sushi with wasabi.\n\nI like pizza.\n", ben="I like pizza.")
    for person in group.twins:
        await group.allow_everything(person)
    room, entry = await group.decide("Sushi", "Pizza"), await group.find_entry("ana", "wasabi")
    assert "wasabi" in await group.read_everything(room, "ben")
    if how in ("do_not_use", "private", "not_me"):
        await group.twins["ana"].correct(entry, how, "t")
    else:
        await group.allow("ana", **({"mode": "show_me_first"} if how == "secret" else {"entries": {entry: how}}))
    text = await group.read_everything(room, "ben")
    assert "wasabi" not in text and entry not in text
    assert bool(find_scores(await group.read(room, "ben"), "ana")) == (how == "counts")


async def test_a_withdrawn_proposal_disappears_unless_the_room_chose_it() -> None:
    group = await Group.create(ana="I like sushi.\n\nI love pizza.\n", ben="")
    await group.allow_everything("ana")
    room = await group.decide()
    assert "sushi" in await group.read_everything(room, "later", insider=False)
    await group.allow("ana", entries={await group.find_entry("ana", each): "counts" for each in ("sushi", "pizza")})
    for insider in (True, False):
        assert "sushi" not in await group.read_everything(room, "ben", insider=insider)
    state = await group.read(room, "ben")
    assert (state.winner, sorted(state.labels.values())) == ("Pizza", ["Pizza", "Withdrawn proposal 1"])


_DISHES = ("sushi", "pizza", "peanut curry", "prawn salad", "steak")
_SENTENCES = [f"I {verb} {dish}." for verb in ("love", "like", "hate") for dish in _DISHES]
_SENTENCES += ["I am allergic to peanuts.", "I am allergic to shellfish.", "I am vegetarian."]
_DIARIES = st.lists(st.sampled_from(_SENTENCES), min_size=1, max_size=4, unique=True).map("\n\n".join)


@settings(max_examples=25, deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(
    diaries=st.lists(_DIARIES, min_size=2, max_size=4),
    opting_in=st.sets(st.integers(0, 3)),
    rule=st.sampled_from(["star", "schulze", "approval"]),
)
def test_hiding_reasons_and_ballots_does_not_change_the_winner_of_a_closed_list(
    diaries: list[str], opting_in: set[int], rule: str
) -> None:
    async def decide(open_people: set[int]) -> tuple[object, ...]:
        group = await Group.create(**{f"p{number}": text for number, text in enumerate(diaries)})
        for number in open_people & set(range(len(diaries))):
            await group.allow_everything(f"p{number}")
        verdict = (
            await group.read(await group.decide(*_DISHES, rule=rule, rules={"options_closed": True}), "p0")
        ).verdict
        return verdict.outcome, verdict.winner, verdict.provisional

    loop = asyncio.new_event_loop()
    try:
        assert loop.run_until_complete(decide(opting_in)) == loop.run_until_complete(decide({0, 1, 2, 3}))
    finally:
        loop.close()
