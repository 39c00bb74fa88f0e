"""The shipped network doubts vetoes that their sentence does not bear out."""

from collections.abc import Callable, Sequence
from datetime import timedelta
from pathlib import Path
from typing import Any, cast

import pytest

from actors.voting.cues import verification
from memory.encoders import relations
from memory.encoders.relations import Pair, rules_out
from memory.encoders.transformer import Transformer
from parley.ballots import Stance
from parley.records import Draft
from scenarios.simulation.card_twin import CardTwin, read_files
from scenarios.simulation.sitting import NOW, Sitting, sit
from serving.api.own_certificate import for_its_owner
from tests.fakes.room_people import issue
from tests.unit.actors.test_cues import Model

type Believing = Callable[[float], list[Pair]]

DEAR = "Whatever we do that evening, I can't spend more than 30 euros."
BOAT = "After that week in Wales I will never get on a boat again."


def twin(person: str, notes: str, **more: str) -> CardTwin:
    files = {"notes.md": notes} | {f"{person}.{kind}": text for kind, text in more.items()}
    return CardTwin(person, read_files(person, {name: text.encode() for name, text in files.items()}, NOW), NOW)


async def held(ana: CardTwin, name: str, *options: str, ben: str = "Nothing to tell.") -> Sitting:
    return await sit([ana, twin("ben", ben)], issues=[issue(name, *options)])


async def stances(ana: CardTwin, name: str, *options: str) -> Sequence[Stance]:
    return (await ana.take_position((await held(ana, name, *options)).proposal)).stances[0].stances


async def doubt(ana: CardTwin, name: str, *options: str) -> float:
    """Of the veto against the first option."""
    veto = (await stances(ana, name, *options))[0].veto
    assert veto is not None
    return veto.doubt


@pytest.fixture
def believing(monkeypatch: pytest.MonkeyPatch) -> Believing:
    """In the network's place, one that gives every pair this chance to rule out. Returns what it is shown."""

    def believe(chance: float) -> list[Pair]:
        shown: list[Pair] = []

        def read(pair: Pair) -> float | None:
            shown.append(pair)
            return chance if len(pair.note.split()) < 88 else None

        monkeypatch.setattr(verification, "rules_out", read)
        return shown

    return believe


@pytest.mark.parametrize(
    ("notes", "name", "option"),
    [
        ("No boats for me, ever.", "travel", "Ferry"),
        ("I'm allergic to peanuts, and it is really very bad.", "dish", "Peanut stew"),
        ("I'm coeliac, and I have been for years.", "dish", "Spaghetti"),
        ("I never eat prawns, they put me in hospital.", "dish", "Prawn curry"),
        ("Since the accident in May I use a wheelchair.", "venue", "Attic room, stairs only"),
        ("I can't be around dogs at all these days. They put me in hospital.", "outing", "Dog cafe"),
        ("No strobes for me under any circumstances, because of my epilepsy.", "outing", "Club with strobes"),
        ("I have asthma. So I really cannot be anywhere near smoke.", "outing", "Smoke lounge"),
        ("I really cannot manage any stairs with my crutches at the moment.", "venue", "Attic, stairs only"),
        ("My doctor says I must never go in a sauna again.", "outing", "Sauna"),
        ("I never drink alcohol, it reacts badly with my medication.", "outing", "Wine tasting"),
        ("I can't do Fridays at all, I have dialysis on that day.", "day", "Friday 14 August 2026"),
        ("Ich schlafe auf keinen Fall in einem Zelt, niemals wieder.", "Unterkunft", "Zelt"),
        (f"{BOAT} {'It rained and it rained and ' * 20}so on.", "travel", "Ferry"),
    ],
)
async def test_no_network_doubts_what_is_plain_keeps_from_harm_or_cannot_be_read(
    believing: Believing, monkeypatch: pytest.MonkeyPatch, notes: str, name: str, option: str
) -> None:
    believing(0)
    monkeypatch.setattr(verification, "overlap", lambda *_: 0)  # as if each option were called otherwise
    assert await doubt(twin("ana", notes), name, option, "Other") == 0


async def test_what_has_the_very_words_of_a_limit_is_beyond_doubt(believing: Believing) -> None:
    believing(0)
    assert [await doubt(twin("ana", BOAT), "travel", each, "Train") for each in ("Boat", "Ferry")] == [0, 0.9]


async def test_a_calendars_veto_is_cast_before_one_in_doubt(believing: Believing) -> None:
    believing(0.4)
    notes, days = (
        "Told them all that I am away on 14 August 2026, seeing my aunt.",
        ("14 August 2026", "15 August 2026"),
    )
    event = (
        "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nDTSTART;VALUE=DATE:20260814\nSUMMARY:Away\nEND:VEVENT\nEND:VCALENDAR\n"
    )
    assert await doubt(twin("ana", notes), "day", *days) == 0.6
    assert await doubt(twin("ana", notes, ics=event), "day", *days) == 0


async def test_a_veto_in_doubt_holds_while_anything_else_is_possible(believing: Believing) -> None:
    believing(0.1)
    sitting = await held(twin("ana", BOAT), "travel", "Ferry", "Train", ben="I love ferries. I hate trains.")
    assert sitting.picks == {"travel": "Train"}
    assert [each.person for each in sitting.verdict.certificate.vetoes] == ["ana"]


async def test_where_nothing_else_is_left_it_gives_way_and_its_person_is_asked(believing: Believing) -> None:
    believing(0.4)
    sitting = await held(twin("ana", BOAT), "travel", "Ferry", "Cat cafe", ben="I'm allergic to cats.")
    assert (sitting.picks, sitting.verdict.questions[0].person) == ({"travel": "Ferry"}, "ana")
    assert "Still to be asked: Ana" in sitting.verdict.explanation


async def test_one_that_is_borne_out_leaves_the_room_undecided(believing: Believing) -> None:
    believing(0.95)
    sitting = await held(twin("ana", BOAT), "travel", "Ferry", "Cat cafe", ben="I'm allergic to cats.")
    assert sitting.verdict.outcome == "all_vetoed"


async def test_it_is_shown_that_a_price_is_above_the_limit_and_not_the_price(believing: Believing) -> None:
    shown = believing(1)
    await stances(twin("ana", DEAR), "dinner", "Da Enzo for €45 a head", "Pub, €20")
    assert Pair(DEAR, "dinner: Da Enzo $$") in shown
    assert not any(each.option.startswith("dinner: Pub $") for each in shown)


async def test_beyond_a_number_of_vetoes_they_stand_unread(believing: Believing) -> None:
    believing(0)
    found = await stances(twin("ana", BOAT), "travel", *(f"Ferry number {number}" for number in range(50)))
    assert [each.veto and each.veto.doubt for each in found] == [0.9] * 48 + [0] * 2


async def test_a_twin_with_a_model_doubts_nothing(believing: Believing) -> None:
    believing(0)
    ana = CardTwin("ana", read_files("ana", {"notes.md": BOAT.encode()}, NOW), NOW, cast(Any, Model("nothing")))
    proposal = (await held(twin("ana", BOAT), "travel", "Ferry", "Train")).proposal
    veto = (await ana.take_position(proposal)).stances[0].stances[0].veto
    assert (veto and veto.doubt) == 0


@pytest.mark.parametrize(
    ("notes", "name", "option"),
    [
        ("Sorry all, I am away the whole of June, back on the first.", "day", "13 June 2026"),
        ("For this one I really can't spend more than 30 euros, sorry.", "option", "The second one, 45 euros"),
        ("I am vegetarian, and have been since school.", "dish", "Roast pork"),
        ("Sorry, I can't do Mondays, I have the kids.", "day", "Monday"),
    ],
)
async def test_the_shipped_network_bears_out_a_true_limit(notes: str, name: str, option: str) -> None:
    assert await doubt(twin("ana", notes), name, option, "Friday") == 0


async def test_the_shipped_network_sees_that_a_limit_is_for_something_else() -> None:
    ana = twin("ana", "For the password manager I won't pay more than 5 euros a user.")
    assert (await held(ana, "venue", "Old mill, 14 euros", "Town hall, 12 euros")).picks


def test_what_is_too_long_is_not_read() -> None:
    assert rules_out(Pair(BOAT, "travel: ferry")) is not None
    assert rules_out(Pair(BOAT, "travel: ferry" + ", lovely" * 40)) is None


async def test_it_is_shown_no_private_neighbour(believing: Believing) -> None:
    shown = believing(0)
    await stances(twin("ana", f"My salary is 900 euros. {BOAT}"), "travel", "Ferry", "Train")
    assert not any("salary" in each.note for each in shown)


async def test_saying_it_again_puts_no_plain_limit_in_doubt(believing: Believing) -> None:
    believing(0)
    before = read_files("ana", {"old.md": b"No boats for me, ever."}, NOW - timedelta(days=30))
    ana = CardTwin("ana", [*before, *read_files("ana", {"new.md": BOAT.encode()}, NOW)], NOW)
    assert await doubt(ana, "travel", "Ferry", "Train") == 0


async def test_with_damaged_weights_the_words_vote_alone(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(relations, "network", lambda: Transformer(tmp_path))
    monkeypatch.setattr(relations, "_is_whole", vars(relations)["_is_whole"].__wrapped__)
    monkeypatch.setattr(verification, "rules_out", rules_out.__wrapped__)
    assert await doubt(twin("ana", BOAT), "travel", "Ferry", "Train") == 0


async def test_a_twin_does_not_warm_to_what_its_veto_gave_way_to(believing: Believing) -> None:
    believing(0.4)
    sitting = await held(twin("ana", BOAT), "travel", "Ferry", "Cat cafe", ben="I'm allergic to cats.")
    assert "Ana (0 of 5)" in sitting.verdict.explanation
    assert not [move for move in sitting.talk if move.speaker == "ana" and "Ferry" in move.text]


async def test_in_a_bargain_it_promises_nothing(believing: Believing) -> None:
    believing(0.4)
    twins = [twin("ana", BOAT), twin("ben", "I'm allergic to cats.")]
    sitting = await sit(twins, mode="bargain", issues=[issue("travel", "Ferry", "Cat cafe")])
    assert ["can't promise" in move.text for move in sitting.talk if move.speaker == "ana"] == [True]
    assert sitting.verdict.provisional


async def test_its_person_alone_is_shown_the_sentence(believing: Believing) -> None:
    believing(0.4)
    sitting = await held(twin("ana", BOAT), "travel", "Ferry", "Cat cafe", ben="I'm allergic to cats.")
    events = {str(each.id): each for each in read_files("ana", {"notes.md": BOAT.encode()}, NOW)}

    async def look_up(id: str) -> Draft | None:
        return events.get(id)

    own = await for_its_owner(sitting.verdict.certificate, "ana", look_up)
    assert [each.evidence and "Wales" in each.evidence.quote for each in own.own_vetoes] == [True]
    assert "Wales" not in sitting.verdict.model_dump_json()
