"""What a model reads in a diary, folded into a card: faults that showed when a strong model was played by hand."""

import pytest

from actors.card.supersession import fold_preferences
from actors.matching.availability import availability
from actors.voting.cues.relations import note_of
from ingestion.statements.llm.prompt import ToldStatement
from parley.preferences import KnownPreference
from tests.unit.actors.cards import at, candidate, card
from tests.unit.statements.test_llm_reader import SAID, read, tells


async def holding(*told: ToldStatement) -> list[tuple[str, str]]:
    """Each quote is the entry of a day."""
    quotes = enumerate(dict.fromkeys(each.quote for each in told), 1)
    found = (await read("\n\n".join(f"## 2026-03-0{day}\n\n{quote}" for day, quote in quotes), *told)).found
    folded = fold_preferences({str(n): each.stored() for n, each in enumerate(found)}, SAID.at)
    return [(each.preference.kind.value, each.preference.object) for each in folded if each.superseded_at is None]


@pytest.mark.parametrize("kind", ["like", "interest"])
async def test_a_sentence_that_ends_a_taste_keeps_the_new_one(kind: str) -> None:
    text = "Opera bored me for years and now it is my great joy."
    told = tells(kind, "Opera", text), tells("ended", "Opera", text)
    assert await holding(*told) == await holding(*reversed(told)) == [(kind, "Opera")]


async def test_an_amount_in_a_fact_replaces_no_price_limit() -> None:
    limit, fact = (
        tells("require", "60 euros", "60 euros at most."),
        tells("fact", "bike for 900 euros", "Got a bike for 900 euros."),
    )
    assert await holding(limit, fact) == [("dealbreaker", "more than 60 euros"), ("fact", "bike for 900 euros")]


async def test_an_appointment_is_called_off_without_its_hours() -> None:
    times = ("Mondays 19:00 to 21:00", "Mondays 8:00 to 9:00", "Fridays 19:00 to 21:00")
    taken = (tells("unavailable", each, f"I teach {each}.") for each in times)
    left = await holding(*taken, tells("ended", "Monday evenings", "The class on Monday evenings has folded."))
    assert [time for _, time in left] == [each.lower() for each in times[1:]]


@pytest.mark.parametrize(
    ("time", "noted"),
    [
        ("Friday, 9 October 2026", "9 october 2026"),
        ("Friday 12 to Sunday 14 June 2026", "12 to 14 june 2026"),
        ("Saturday 13 and Sunday 14 June", "13 june, 14 june"),
        ("Sunday mornings in June 2026", "sunday mornings in june 2026"),
    ],
)
async def test_the_weekday_of_a_date_blocks_no_other_week(time: str, noted: str) -> None:
    assert await holding(tells("unavailable", time, f"I am away {time}.")) == [
        ("availability", each) for each in noted.split(", ")
    ]


@pytest.mark.parametrize(("thing", "parts"), [("loud, very crowded pubs", 1), ("olives, capers and dill", 3)])
async def test_only_a_plain_list_is_taken_apart(thing: str, parts: int) -> None:
    assert len(await holding(tells("dislike", thing, f"I hate {thing}."))) == parts


async def test_a_price_limit_keeps_what_it_is_for() -> None:
    limits = (("30 euros", "for dinner"), ("90 euros", "for a hotel"))
    told = (tells("require", a, f"{a} at most.").model_copy(update={"english": f"{a} {b}"}) for a, b in limits)
    assert [thing for _, thing in await holding(*told)] == [f"more than {a} ({b})" for a, b in limits]


@pytest.mark.parametrize("before", ["You remember it, I don't.", 'The boss: "I need you here, and no excuses."'])
async def test_a_quote_after_a_full_stop_is_judged_by_itself(before: str) -> None:
    quote = "on Thursdays I am busy."
    assert len((await read(f"{before} {quote}", tells("unavailable", "Thursdays", quote))).found) == 1


@pytest.mark.parametrize(
    ("line", "believed"),
    [
        ('Asked about quiz nights, Ana said "oh yes, I just adore losing".', True),
        ("Ana said that if she had to do more quiz nights she would emigrate.", True),
        ("Ana asked whether we could possibly have even more quiz nights.", True),
        ('Ana laughed when Tom said "oh yes, I just adore quiz nights".', False),
        ('Ana\'s sister said "oh yes, I just adore quiz nights".', False),
        ("Ana said that if she were ill she would hate quiz nights.", False),
    ],
)
async def test_irony_that_minutes_tell_of_the_owner_is_a_dislike(line: str, believed: bool) -> None:
    assert bool((await read(f"Minutes\n\n{line}", tells("dislike", "quiz nights", line))).found) is believed


@pytest.mark.parametrize(
    ("text", "thing", "noted"),
    [
        ("German: B2, I can follow meetings", "German", "German"),
        ("Polish at home, Italian at work.", "speaking Italian", "Italian"),
        ("Polish at home, Italian at work.", "Italian (fluent)", "Italian"),
        ("I know how to fix bikes.", "how to fix bikes", "fix bikes"),
    ],
)
async def test_a_skill_is_not_lost_for_how_it_is_put(text: str, thing: str, noted: str) -> None:
    assert await holding(tells("skill", thing, text)) == [("skill", noted)]


@pytest.mark.parametrize(
    ("kind", "thing", "noted"),
    [
        ("like", "games (chess and go)", ["games (chess and go)"]),
        ("skill", "Polish (native), English (C1)", ["Polish (native)", "English (C1)"]),
        ("refuse", "nuts (walnuts, pecans or cashews)", ["nuts", "walnuts", "pecans", "cashews"]),
        ("refuse", "cheese (except feta or brie)", ["cheese (except feta or brie)"]),
        ("require", "a lift or a ground floor room", ["a lift or a ground floor room"]),
    ],
)
async def test_neither_a_bracket_nor_a_choice_of_needs_is_cut_apart(kind: str, thing: str, noted: list[str]) -> None:
    assert [each for _, each in await holding(tells(kind, thing, f"For me: {thing}."))] == noted


async def test_a_day_that_is_told_both_as_over_and_as_free_calls_off_its_appointment() -> None:
    exam, off = "Exam on 9 June 10:00 to 12:00.", "No exam after all, 9 June is mine."
    told = (
        tells("unavailable", "9 June 10:00 to 12:00", exam),
        *(tells(x, "9 June", off) for x in ("ended", "available")),
    )
    assert await holding(*told) == [("availability", "9 june")]


@pytest.mark.parametrize(("text", "noted"), [("Away 3.9.", "3 september"), ("Away 3.9.2024", "3 september 2024")])
async def test_a_year_that_the_model_had_to_guess_is_left_out(text: str, noted: str) -> None:
    told = tells("unavailable", "Away", text).model_copy(update={"english": "3 September 2024"})
    assert [each.object for each in (await read(text, told)).found] == [noted]


@pytest.mark.parametrize(("june", "status"), [(2, "unknown"), (9, "busy"), (16, "busy"), (23, "unknown")])
async def test_a_course_takes_its_evening_only_from_its_first_day_to_its_last(june: int, status: str) -> None:
    text = "I must teach Tuesday evenings for a fortnight."
    told = tells("unavailable", "Tuesday evenings", text).model_copy(
        update={"since": "2026-06-08", "until": "2026-06-16"}
    )
    [found] = (await read(text, told)).found
    known = KnownPreference(evidence_id="course", preference=found.stored())
    assert availability(card(known), candidate("then", at(june, 19), at(june, 21)), SAID.at.date()).status == status
    assert "(from 2026-06-08) (over on 2026-06-17)" in note_of(found, SAID.timezone)


@pytest.mark.parametrize("other", ["for a meal", "for a helmet"])
async def test_two_limits_of_one_sentence_both_hold_each_for_its_own_thing(other: str) -> None:
    text = "A wetsuit may cost €1,200, and the other thing €900."
    limits = (("€1,200", "1200 euros for a wetsuit"), ("€900", f"900 euros {other}"))
    told = (tells("require", a, text).model_copy(update={"english": b}) for a, b in limits)
    held = ["more than 1200 euros (for a wetsuit)", f"more than 900 euros ({other})"]
    assert [thing for _, thing in await holding(*told)] == held


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        ("I'd be sailing all summer if I had the time.", True),
        ("How I love sailing.", True),
        ("If I liked sailing I would say so.", False),
        ("Maybe I like sailing.", False),
    ],
)
async def test_what_only_sounds_like_a_question_or_a_dream_is_left_to_the_model(text: str, kept: bool) -> None:
    assert bool((await read(text, tells("like", "sailing", text))).found) is kept


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        ('I have always been vegan and yet the waiter said "I only put a little ham in".', True),
        ('I am strictly vegan (as Tom says, "I have never met a bigger bore").', True),
        ('Tom says I am vegan and Eva said "I never knew that of her".', False),
        ('I laughed and Tom the vegan said "I will not touch that".', False),
    ],
)
async def test_a_quotation_takes_only_its_own_part_of_a_clause(text: str, kept: bool) -> None:
    assert bool((await read(text, tells("require", "vegan", text))).found) is kept
