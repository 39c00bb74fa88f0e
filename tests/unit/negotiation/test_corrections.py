"""An organiser's correction keeps the ID of what stays, and gives any edited option a new one."""

from copy import replace

from negotiation.corrections import read_correction
from negotiation.questions.job import LlmParser
from offline.questions.parser import OfflineQuestionParser
from parley.rooms.requests import ListRequest, OptionRequest, restate_list
from tests.unit.negotiation.scripted_parsing import ScriptedModel, choice
from tests.unit.parley.questions import configure


async def test_an_option_that_stays_keeps_its_id_however_it_is_read_again() -> None:
    config = configure("Dinner on Friday at 19:00: Roma (€30) or Lotus?")
    (listed,) = config.question.lists
    given = ListRequest(name=listed.name, options=["Lotus", "Roma\n€30", "Oslo"])
    parser = LlmParser(ScriptedModel(choice(*({"label": label} for label in ("Lotus", "Roma", "Oslo")), picks=2)))
    (corrected,) = await read_correction(config, [given], parser)
    assert (corrected.options[:2], corrected.picks) == (listed.options[::-1], 1)


async def test_an_edited_text_or_fact_makes_a_new_option() -> None:
    config = configure("Roma (€30) or Lotus (€45)?")
    edited = ["Roma\n€35", OptionRequest(text="Lotus\n€45", facts={"costs": []})]
    (corrected,) = await read_correction(config, [ListRequest(name="choice", options=edited)], OfflineQuestionParser())
    assert {option.id for option in corrected.options}.isdisjoint(option.id for option in config.question.options)
    assert [[cost.price.amount for cost in option.facts.costs] for option in corrected.options] == [[35], []]


async def test_a_restated_list_is_unchanged_and_a_new_task_gets_the_period() -> None:
    config = configure("Who does what next month: mow (2 h), then paint (3 h)?")
    given = restate_list(config.question.lists[0])
    (corrected,) = await read_correction(
        config, [replace(given, options=[*given.options, "rake"])], OfflineQuestionParser()
    )
    assert list(corrected.options[:2]) == config.question.options
    assert config.question.period
    assert corrected.options[2].facts.tasks[0].days == config.question.period


async def test_a_new_time_widens_the_period() -> None:
    config = configure("12 June 2027 or 13 June 2027?")
    given = ListRequest(name="day", options=["12 June 2027", "20 July 2027"])
    period = config.apply_review(await read_correction(config, [given], OfflineQuestionParser())).question.period
    assert period
    assert period.describe() == "12 Jun to 20 Jul 2027"
