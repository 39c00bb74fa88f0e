"""Typed options and a scripted matcher, so that no test of verdicts depends on how language is understood."""

from copy import replace
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Any

from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from actors.representing.judging.judge import Judge
from actors.representing.judging.request import MatchRequest, MatchResult, OptionMatcher, add_leanings, cite_limit
from actors.twin import Twin
from parley.attributes import Price
from parley.options import Expense, Facts, Meeting, Option, OptionList, make_option
from parley.profile.calendars import Busy
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.food import Allergy
from parley.profile.tastes import Preference
from parley.rooms.debate import DisclosureChange, SpeakingMode
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import DraftToJudge, Verdict
from scenarios.simulation.room import build_profile_event, build_stored_event
from tests.profiles import NOW, make_entry

PEANUT = Allergy(allergen="peanut")
ALLERGY = make_entry(PEANUT)


class LiteralMatcher:
    """Matches words by substring. Any allergy is in doubt for an option with "mystery" in its label."""

    def __init__(self) -> None:
        self.requests: list[MatchRequest] = []

    async def match(self, request: MatchRequest) -> MatchResult:
        self.requests.append(request)
        return MatchResult([_read(request, option) for option in request.draft.options])


def _read(request: MatchRequest, option: Option) -> Verdict:
    label = (request.question.lists[0].name if option.label == "Yes" else option.label).lower()
    limits = request.open_limits[option.id]
    allergies = {entry.value.allergen: cite_limit(entry) for entry in limits if isinstance(entry.value, Allergy)}
    tastes = {
        entry.id: entry.value.score
        for entry in request.profile.current
        if isinstance(entry.value, Preference) and entry.value.subject in label
    }
    return Verdict(
        option=option.id,
        rating=add_leanings(tastes.values()),
        vetoes=[breach for allergen, breach in allergies.items() if allergen in label],
        doubts=list(allergies.values()) if "mystery" in label else [],
        supporting=[id for id, score in tastes.items() if score > 0],
        against=[id for id, score in tastes.items() if score < 0],
    )


def like(subject: str, score: float = 0.8) -> Preference:
    return Preference(subject=subject, score=score)


def priced(label: str, amount: int, currency: str | None = "EUR", per: str | None = "person") -> Option:
    price = Price(amount=Decimal(amount), currency=currency, per=per)
    return make_option(label, Facts(costs=[Expense(label=label, price=price)]))


def timed(label: str, start: datetime, hours: float = 1, repeats: str = "") -> Option:
    meeting = Meeting(label=label, start=start, end=start + timedelta(hours=hours), repeats=repeats)
    return make_option(label, Facts(meetings=[meeting]))


def make_list(name: str, *options: str | Option, **fields: Any) -> OptionList:
    typed = [make_option(option) if isinstance(option, str) else option for option in options]
    return OptionList(name=name, options=typed, **fields)


DINNER = make_list("dinner", "Peanut curry", "Mystery stew", "Rice")


def make_question(*lists: OptionList, **fields: Any) -> RoomQuestion:
    usual = {"id": "p1", "room": "r1", "project": "trip", "text": "Which?", "participants": ("ana", "ben")}
    return RoomQuestion(**usual | {"lists": lists, "asked_at": NOW, "topics": ("food",)} | fields)


def make_fold(*known: ProfileEntry | Busy) -> ProfileFold:
    """Build Ana's profile from entries that she stated in this order, a second apart."""
    events = []
    for at, entry in enumerate(known, 1):
        dated = entry if isinstance(entry, Busy) else replace(entry, stated_at=NOW + timedelta(seconds=at))
        events.append(build_stored_event(build_profile_event("ana", str(at), dated), NOW, at))
    fold = ProfileFold("ana", "Ana", "UTC")
    fold.read(events)
    return fold


def make_policy(*known: ProfileEntry | Busy, mode: SpeakingMode = "speak_for_me") -> DisclosurePolicy:
    return DisclosurePolicy.build(make_fold(*known), "trip", default_mode=mode)


async def opt_in(twin: Twin, project: str) -> None:
    """Let a twin speak, and the group hear everything that is not private."""
    await twin.editor.change_disclosure(DisclosureChange(project=project, mode="speak_for_me"), f"opt-in-{project}")
    for entry in (await twin.memory.profile()).current:
        if not entry.private:
            await twin.editor.correct(entry.id, "group", f"opt-in-{entry.id}")


async def judge_options(
    profile: Profile, *lists: OptionList, matcher: OptionMatcher | None = None, **fields: Any
) -> tuple[Verdict, ...]:
    """Return the verdicts on all options of a question with these lists and further `fields`."""
    question = make_question(*lists, **fields)
    judge = Judge(matcher or LiteralMatcher(), ProfileFold("ana", "Ana", "UTC"))
    return (await judge.check(profile, question, DraftToJudge(options=question.options))).verdicts


def get_status(verdict: Verdict) -> str:
    return "violated" if verdict.vetoes else "unknown" if verdict.doubts else "met"


async def list_statuses(profile: Profile, *options: str | Option, **fields: Any) -> list[str]:
    return list(map(get_status, await judge_options(profile, make_list("choice", *options), **fields)))
