"""Put typed entries and a list of options to the offline matcher."""

from actors.representing.judging.request import MatchRequest
from offline.matching.matcher import OfflineMatcher
from parley.options import Option, OptionList, make_option
from parley.profile.entries import Profile
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, Verdict
from tests.profiles import NOW


def make_question(*options: str | Option, text: str = "Which?", name: str = "Choice", **fields: object) -> RoomQuestion:
    """Build a question with one list, which has these further `fields`."""
    typed = [make_option(option) if isinstance(option, str) else option for option in options]
    listed = OptionList.model_validate({"name": name, "options": typed} | fields)
    people = ("ana", "ben")
    return RoomQuestion(id="p", room="r", project="trip", text=text, lists=(listed,), participants=people, asked_at=NOW)


async def match(profile: Profile, question: RoomQuestion) -> list[Verdict]:
    """Return the verdict on each option but "No", with all hard limits left open."""
    options = [option for option in question.options if option.label != "No"]
    open_limits = {option.id: tuple(profile.limits) for option in options}
    request = MatchRequest(
        profile=profile, question=question, draft=DraftToJudge(options=options), open_limits=open_limits
    )
    return list((await OfflineMatcher().match(request)).verdicts)
