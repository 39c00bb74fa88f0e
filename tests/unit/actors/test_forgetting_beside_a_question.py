"""A request to forget that shares its message with a question."""

from tests.unit.actors.village import Village


async def test_a_request_that_begins_with_also_is_one() -> None:
    said = ("I love olives.", "When is the barbecue? Also forget what I said about olives.")
    _, answer = await Village({"ana": "Ana"}).talk("ana", *said)
    assert answer.startswith("I've forgotten")


async def test_that_takes_nothing_unasked_after_a_request_with_a_question() -> None:
    told = ("The barbecue is on Saturday.", "My PIN is 9911.", "My passport is in the blue drawer.")
    *_, answer = await Village({"ana": "Ana"}).talk(
        "ana", *told, "Forget my PIN. When is the barbecue?", "Forget that."
    )
    assert not answer.startswith("I've forgotten")
