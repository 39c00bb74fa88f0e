"""What a preview has read is not read again."""

from copy import replace
from pathlib import Path

from negotiation.questions.interface import ParsedQuestion, ParseRequest
from offline.questions.parser import OfflineQuestionParser, parse_question
from parley.settings import Settings
from serving.api.readings import ReusingParser
from tests.fakes.room_people import OPENED_AT


async def test_a_reading_is_reused_only_for_the_same_request(tmp_path: Path) -> None:
    request = ParseRequest(question="Pizza or sushi?", asked_at=OPENED_AT)
    settings = Settings(state=tmp_path)
    titles = iter(["first", "second"])

    class ScriptedParser(OfflineQuestionParser):
        async def parse(self, request: ParseRequest) -> ParsedQuestion:
            return replace(parse_question(request), parsed_by="model", title=next(titles))

    preview = ReusingParser(ScriptedParser(), settings)
    await preview.parse(request)

    opening = ReusingParser(ScriptedParser(), settings, preview.reading)
    assert (await opening.parse(request)).title == "first"
    assert (await opening.parse(replace(request, question="Tea or coffee?"))).title == "second"
