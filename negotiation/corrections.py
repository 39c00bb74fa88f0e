"""Read an organiser's correction of a room's lists.

An edited option is a new one, so no vote reaches an option that its person has not seen.
"""

from collections.abc import Sequence
from copy import replace

from negotiation.questions.checks import prepare_lists
from negotiation.questions.interface import ParseRequest, QuestionParser
from parley.options import Facts, OptionList
from parley.rooms.config import RoomConfig
from parley.rooms.requests import ListRequest, restate_list


async def read_correction(
    config: RoomConfig, lists: Sequence[ListRequest], parser: QuestionParser, timezone: str | None = None
) -> tuple[OptionList, ...]:
    """Return the lists that an organiser puts in place of a room's. Raises RequestError if they are invalid (400).

    Args:
        timezone: The IANA zone of whoever wrote them, if it is not the room's.
    """
    if not lists:
        return ()

    question = config.question
    request = ParseRequest(
        question=question.text,
        lists=tuple(_keep_unchanged(given, question.lists) for given in lists),
        participants={person: question.get_name(person) for person in question.participants},
        asked_at=question.asked_at,
        timezone=timezone or question.timezone,
        description="" if question.admits_guests else question.description,
    )
    parsed = (await parser.parse(request)).move_days(question.zone)
    has_days = any(task.days for option in question.options for task in option.facts.tasks)
    return prepare_lists(parsed.lists, question.period if has_days else None, request)


def _keep_unchanged(given: ListRequest, current: Sequence[OptionList]) -> ListRequest:
    """Fill in what a correction leaves out of a list or an option that stays.

    A parser may read the same words differently a second time, and an option would then lose its ID and its votes.
    """
    listed = next((listed for listed in current if listed.name == given.name), None)
    known = {option.text: option.facts for other in current for option in other.options}

    options = []
    for option in given.list_options():
        if option.text in known:
            facts = option.to_option(known[option.text]).facts
            option = replace(option, facts=Facts(**dict(facts)))
        options.append(option)

    kept = restate_list(listed).model_dump(exclude={"options"}) if listed else {}
    if listed and listed.changes:
        kept["changes"] = [option.to_option().label for option in options if option.to_option().label in listed.changes]
    return ListRequest(options=tuple(options), **kept | given.model_dump(exclude={"options"}, exclude_none=True))
