"""What a preview has read is not read again."""

from pathlib import Path

from negotiation.parsing.interface import ParsedQuestion, ParseRequest
from negotiation.parsing.offline.parser import OfflineQuestionParser, parse_question
from parley.settings import Settings
from serving.readings import ReusingParser
from tests.fakes.room_people import OPENED_AT


async def test_a_question_and_its_plan_are_each_read_once(tmp_path: Path) -> None:
    request = ParseRequest(question="Pizza or sushi?", asked_at=OPENED_AT)
    settings = Settings(state=tmp_path)
    titles = iter(["first", "second", "third"])

    async def read(asked: ParseRequest) -> ParsedQuestion:
        return parse_question(asked).replace(parsed_by="model", title=next(titles))

    preview = ReusingParser(OfflineQuestionParser(), settings)
    await preview.reuse(request, read)
    await preview.reuse(request, read, "plan")

    opening = ReusingParser(OfflineQuestionParser(), settings, preview.reading)
    assert (await opening.parse(request)).title == "first"
    assert (await opening.reuse(request, read, "plan")).title == "second"
    assert (await opening.reuse(request, read, "another plan")).title == "third"
