"""A date that only names something is not a time that the group chooses."""

import pytest

from negotiation.questions.interface import ParseRequest
from offline.questions.parser import parse_question
from tests.unit.parsers.builders import NOW


@pytest.mark.parametrize(
    ("question", "day"),
    [
        ("Shall we approve the minutes of 3 May?", None),
        ("Shall we approve the minutes of 2026-05-03?", None),
        ("Should we accept the offer of May 3rd, 2026?", None),
        ("Which do we print: the design of 3 May 2026 or the design of 20 May 2026?", None),
        ("Shall we discuss the minutes of 3 May on 12 June?", 12),
        ("Shall we approve the agenda for 3 May?", None),
        ("Shall we pay the 20 May invoice?", None),
        ("Shall we go to the concert of 12 June?", 12),
        ("Shall we go to the concert of 12 January?", 12),
        ("Shall we go to the concert of 3 May 2027?", 3),
        ("Shall we meet on the evening of 12 June?", 12),
        ("Shall we go camping on the weekend of 13 June?", 13),
        ("Shall we meet on the 12th of June 2026?", 12),
        ("Shall we meet on 28 May 2026?", 28),
    ],
)
def test_only_a_date_on_which_something_happens_is_its_time(question: str, day: int | None) -> None:
    [listed] = parse_question(ParseRequest(question=question, asked_at=NOW, timezone="UTC")).lists
    assert {meeting.start.day for option in listed.options for meeting in option.facts.meetings} == {day} - {None}
