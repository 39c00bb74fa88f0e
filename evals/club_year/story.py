"""The year 2027 of an invented choir, with 100 decisions."""

from collections.abc import Iterator
from datetime import date, timedelta
from functools import partial

from evals.club_year.steps import (
    AddTask,
    CallOff,
    Debate,
    DeleteRoom,
    Finish,
    HandOver,
    Leave,
    Line,
    Move,
    Poll,
    Skip,
    Step,
    name_day,
)

MEMBERS = ("ana", "ben", "chloe", "dev", "emil")
"""The first owns the club, and the last leaves it in September."""

_PLACES = ("Lotus", "Da Mario", "the Old Mill", "the Anchor", "Casa Lola")
_DISHES = ("Lasagne", "Curry", "Paella", "Risotto", "Goulash", "Falafel", "Quiche")
_SONGS = ("Shenandoah", "Locus iste", "Siyahamba", "Abendlied", "Tourdion", "Greensleeves", "Viva la musica")
_RULES = (
    "Phones stay silent during rehearsals.",
    "New singers may try three rehearsals for free.",
    "Whoever cannot come tells their section leader.",
    "Scores are marked only in pencil.",
    "Any purchase for the choir needs two signatures.",
    "Photos are published only with consent.",
    "New singers may try a whole month for free.",
    "Solos are given out by audition.",
    "The last to leave locks the hall.",
    "Minutes are sent out within a week.",
    "Solos are given out in turn.",
    "Guests may listen to any rehearsal.",
)
_REPLACED_RULES = {7: 2, 11: 8}  # by month, the month whose rule gives way

_day = partial(date, 2027)

type _Steps = Iterator[tuple[date, Step]]


def list_steps() -> list[tuple[date, Step]]:
    """Return all that the choir does, with its day, in order."""
    steps = [*_rehearse(), *_pay_dues(), *_share_chores(), *_choose_songs(), *_hold_special_events()]
    for month in range(1, 13):
        steps += [*_dine(month), *_share_jobs(month), *_hold_committee(month), *_go_out(month), *_order_snacks(month)]
    for month in (3, 6, 9, 12):
        steps += _give_concert(month)
    return sorted(steps, key=lambda dated: dated[0])


def _rehearse() -> _Steps:
    """Weekly rehearsals: some are skipped, a poll keeps them, and in autumn they move to another weekday."""
    tuesdays = Line("We rehearse every Tuesday.", meets_on=_day(1, 5), repeats="FREQ=WEEKLY;BYDAY=TU")
    mondays = Line("Rehearse every Monday", meets_on=_day(5, 10), repeats="FREQ=WEEKLY;BYDAY=MO")
    fridays = Line("Rehearse every Friday", meets_on=_day(5, 14), repeats="FREQ=WEEKLY;BYDAY=FR")
    thursdays = Line("We rehearse every Thursday.", meets_on=_day(9, 9), repeats="FREQ=WEEKLY;BYDAY=TH")
    yield _day(1, 1), Debate("Rehearsals", [tuesdays, Line("Our rehearsal room is the parish hall.")])
    yield _day(2, 3), Skip(tuesdays, _day(2, 9))
    yield _day(3, 24), Skip(tuesdays, _day(3, 30))
    yield _day(5, 5), Poll("Another rehearsal day", {"day": [mondays, fridays]}, ends=[tuesdays], keeps=True)
    yield _day(7, 28), Skip(tuesdays, _day(8, 3))
    yield _day(9, 1), Debate("Rehearsals from autumn", [thursdays], ends=[tuesdays])
    yield _day(12, 15), Skip(thursdays, _day(12, 23))


def _pay_dues() -> _Steps:
    """Monthly dues: their room is deleted, they are raised at a meeting, and a poll keeps them."""
    dues = Line("Dues are €10 a month.", price=10, per="month")
    raised = Line("Dues are €12 a month.", price=12, per="month")
    meeting = Line("The treasurer explains the accounts on 30 June.", _day(6, 30), meets_on=_day(6, 30))
    others = [Line(f"Pay €{price} a month", price=price, per="month") for price in (8, 15)]
    yield _day(1, 1), Debate("Dues", [dues, Line("Students pay half.")])
    yield _day(4, 12), DeleteRoom(dues)
    yield _day(6, 16), Debate("Higher dues", [raised, meeting], ends=[dues])
    yield _day(10, 18), Poll("Other dues", {"dues": others}, ends=[raised], keeps=True)


def _share_chores() -> _Steps:
    """Weekly and monthly chores, of which a leaver leaves one behind, and tasks that members add for themselves."""
    chairs = Line("Set out the chairs every week.", owner="ben", due=_day(1, 5), repeats="FREQ=WEEKLY")
    news = Line("Send the newsletter every month.", owner="emil", due=_day(1, 28), repeats="FREQ=MONTHLY")
    archive = Line("Sort the archive", owner="emil", due=_day(10, 31))
    piano = Line("Have the piano tuned", owner="chloe", due=_day(2, 26))
    yield _day(1, 2), Debate("Chores", [chairs, news])
    for week in range(52):
        yield _day(1, 5) + timedelta(weeks=week), Finish(chairs)
    for month in range(1, 13):
        yield _day(month, 27), Finish(news)

    yield _day(2, 8), AddTask(piano)
    yield _day(3, 3), Finish(piano)
    yield _day(8, 16), AddTask(archive)
    yield _day(9, 13), Leave("emil")
    yield _day(9, 20), HandOver(news, "dev")


def _choose_songs() -> _Steps:
    """Every other month, a poll replaces the song with which rehearsals end."""
    last = []
    for number, month in enumerate(range(1, 13, 2)):
        songs = [Line(f"From {_day(month, 1):%B}, close with {song}") for song in _SONGS[number : number + 2]]
        yield _day(month, 3), Poll("Closing song", {"song": songs}, ends=last)
        last = songs[:1]


def _hold_special_events() -> _Steps:
    """A course of six weeks, a weekend away, and a general meeting whose poll also picks something that lasts."""
    end = _day(5, 12)
    course = Line("The sight-reading course has six Wednesdays.", end, _day(4, 7), repeats="FREQ=WEEKLY;COUNT=6")
    yield _day(3, 17), Debate("Sight-reading", [course, Line("The course costs €30.", end, price=30)])

    end = _day(8, 22)
    weekend = [
        Line("The choir weekend opens on 21 August.", _day(8, 21), meets_on=_day(8, 21)),
        Line("The choir weekend closes on 22 August.", end, meets_on=end),
        Line("We sleep at the youth hostel, for €45.", end, price=45),
    ]
    yield _day(7, 14), Debate("Choir weekend", weekend)

    days = [Line(f"General meeting on {name_day(day)}", day, meets_on=day) for day in (_day(11, 24), _day(11, 26))]
    names = [Line("From now on we are the Harbour Voices"), Line("From now on we are the Town Singers")]
    yield _day(11, 8), Poll("General meeting and our name", {"day": days, "name": names})


def _dine(month: int) -> _Steps:
    """A dinner with a place, a price and a menu, by debate or by poll. That of May is called off."""
    day = _day(month, 20)
    name = f"{day:%B} dinner"
    days = [Line(f"{name} on {name_day(at)}", at, meets_on=at) for at in (day, day + timedelta(days=1))]
    places = [Line(f"{name} at {_PLACES[(month + n) % 5]}, for €{20 + n}", day, price=20 + n) for n in (0, 1)]
    menus = [Line(f"{dish} at the {name}", day, dish=dish) for dish in (_DISHES[(month + n) % 7] for n in (0, 1))]
    if month % 2:
        yield _day(month, 6), Debate(name, [days[0], places[0], menus[0], Line(f"Partners may join the {name}.", day)])
    else:
        yield _day(month, 6), Poll(name, {"day": days, "place": places, "menu": menus})
    if month == 5:
        yield _day(5, 17), CallOff(days[0], [places[0], menus[0], Line(f"Partners may join the {name}.")])


def _share_jobs(month: int) -> _Steps:
    """Three tasks. In turn, one is moved, is handed back and taken, or is offered to an absent member."""
    name = f"{_day(month, 1):%B}"
    scores = Line(f"Copy the scores for {name}.", owner="ben", due=_day(month, 10))
    rent = Line(f"Pay the hall's rent for {name}.", owner="chloe", due=_day(month, 15))
    website = Line(f"Update the website for {name}.", owner="dev", due=_day(month, 25))
    yield _day(month, 4), Debate(f"Jobs in {name}", [scores, rent, website], absent=[] if month % 3 else ["dev"])
    yield _day(month, 9), Finish(scores)
    match month % 3:
        case 1:
            yield _day(month, 12), Move(rent, _day(month, 22))
        case 2:
            yield _day(month, 12), HandOver(website, None)
            yield _day(month, 14), HandOver(website, "ana")
        case _:
            yield _day(month, 7), HandOver(website, "dev")
    yield _day(month, 21), Finish(rent)
    yield _day(month, 28), Finish(website)


def _hold_committee(month: int) -> _Steps:
    """One decision sets a meeting, which passes, and a rule, which lasts."""
    day = _day(month, 18)
    meeting = Line(f"The committee meets on {name_day(day)}.", day, meets_on=day)
    place = Line(f"In {day:%B}, the committee sits in Ana's kitchen.", day)
    ends = [Line(_RULES[_REPLACED_RULES[month] - 1])] if month in _REPLACED_RULES else []
    yield _day(month, 11), Debate(f"Committee in {day:%B}", [meeting, place, Line(_RULES[month - 1])], ends)


def _go_out(month: int) -> _Steps:
    """A poll between two outings, each with its day and price."""
    outings = []
    for name, day in (("Opera", _day(month, 26)), ("Workshop", _day(month, 27))):
        outings.append(Line(f"{name} on {name_day(day)}, for €15", day, meets_on=day, price=15))
    yield _day(month, 13), Poll(f"Outing in {_day(month, 1):%B}", {"outing": outings})


def _order_snacks(month: int) -> _Steps:
    """Two menus without a meeting, each of which passes after a week."""
    for day in (_day(month, 2), _day(month, 16)):
        dishes = [_DISHES[(month + day.day + n) % 7] for n in (0, 1)]
        menus = [Line(f"{dish} in the week of {name_day(day)}", day + timedelta(days=6), dish=dish) for dish in dishes]
        yield day, Poll("Food for the break", {"food": menus})


def _give_concert(month: int) -> _Steps:
    """A concert is moved, earlier or later, and its place then changes, by debate or by poll."""
    planned = _day(month, 12)
    day = planned + timedelta(days=-7 if month == 9 else 7)
    name = f"{day:%B} concert"
    first_date = Line(f"The {name} is on {name_day(planned)}.", planned, meets_on=planned)
    church = Line(f"The {name} is in St Mary's.", day)
    posters = Line(f"Print the posters for the {name}.", owner="chloe", due=_day(month - 1, 15))
    others = [
        Line(f"Each singer pays €5 for the pianist of the {name}.", day, price=5),
        Line(f"There is soup after the {name}.", day, dish="Soup"),
    ]
    yield _day(month - 2, 23), Debate(name, [first_date, church, posters, *others])
    yield _day(month - 1, 14), Finish(posters)

    second_date = Line(f"The {name} moves to {name_day(day)}.", day, meets_on=day)
    yield _day(month - 1, 19), Debate(f"Date of the {name}", [second_date], ends=[first_date])

    halls = [Line(f"Sing the {name} in the {hall}", day) for hall in ("town hall", "school")]
    if month % 2:
        yield _day(month - 1, 24), Debate(f"Place of the {name}", halls[:1], ends=[church])
    else:
        yield _day(month - 1, 24), Poll(f"Place of the {name}", {"place": halls}, ends=[church])
