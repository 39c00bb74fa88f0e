"""Supersession and expiry of typed statements."""

from datetime import datetime, timedelta

from hypothesis import given
from hypothesis import strategies as st

from actors.knowing.profile.validity import resolve_entries
from parley.profile.claims import is_outdated
from parley.profile.entries import ProfileEntry
from parley.profile.facts import PersonalFact
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.scope import Scope
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from tests.profiles import NOW, make_entry, make_profile

EGG = Allergy(allergen="egg")
VEGAN = Diet(name="vegan")
VEGETARIAN = Diet(name="vegetarian")
LIKES_EGG = Preference(subject="egg", score=1)
NEWS = PersonalFact(text="That is over")


def day(number: int) -> datetime:
    return NOW + timedelta(days=number)


def state(value: ProfileValue, on: int, **fields: object) -> ProfileEntry:
    return make_entry(value, **{"stated_at": day(on), "valid_from": day(on)} | fields)


def resolve(*statements: ProfileEntry, today: int = 10) -> tuple[ProfileEntry, ...]:
    return resolve_entries({str(number): statement for number, statement in enumerate(statements)}, day(today))


def list_current(*statements: ProfileEntry, today: int = 10) -> list[ProfileValue]:
    return [entry.value for entry in resolve(*statements, today=today) if entry.superseded_at is None]


def test_a_later_statement_replaces_one_with_its_key_or_a_key_that_it_names() -> None:
    assert list_current(state(VEGETARIAN, 2), state(VEGAN, 1)) == [VEGETARIAN]
    assert list_current(state(EGG, 1), state(NEWS, 2, supersedes=[EGG.key])) == [NEWS]
    assert list_current(state(EGG, 3), state(NEWS, 2, supersedes=[EGG.key])) == [NEWS, EGG]
    assert list_current(state(EGG, 1), state(LIKES_EGG, 2)) == [EGG, LIKES_EGG]


def test_an_ending_ends_only_the_diet_that_it_names() -> None:
    no_longer_vegan = state(VEGAN, 2, valid_until=day(2))
    assert list_current(state(VEGAN, 1), no_longer_vegan) == []
    assert list_current(state(VEGETARIAN, 1), no_longer_vegan) == [VEGETARIAN]


def test_a_message_that_ends_one_diet_and_states_another_keeps_the_new_one() -> None:
    message = state(VEGAN, 2), state(NEWS, 2, supersedes=[VEGETARIAN.key])
    assert list_current(state(VEGETARIAN, 1), *message) == [VEGAN, NEWS]


def test_an_announced_change_takes_effect_on_its_day() -> None:
    statements = state(VEGAN, 1), state(VEGETARIAN, 2, valid_from=day(20))
    assert list_current(*statements) == [VEGAN, VEGETARIAN]
    assert [entry.holds_during(day(11), day(12)) for entry in resolve(*statements)] == [True, False]
    assert [entry.holds_during(day(21), day(22)) for entry in resolve(*statements)] == [False, True]
    assert list_current(*statements, today=20) == [VEGETARIAN]


def test_a_word_about_the_present_calls_off_no_announced_change_unless_it_says_so() -> None:
    change = state(VEGETARIAN, 1, valid_from=day(20))
    assert list_current(change, state(VEGAN, 2)) == [VEGETARIAN, VEGAN]
    assert list_current(change, state(VEGAN, 2), today=20) == [VEGETARIAN]
    assert list_current(change, state(VEGAN, 2, supersedes=[change.key]), today=20) == [VEGAN]


def test_a_permanent_constraint_outlasts_a_temporary_one() -> None:
    assert list_current(state(VEGETARIAN, 1), state(VEGAN, 2, valid_until=day(5))) == [VEGETARIAN]


def test_a_repetition_is_listed_once_and_contradicts_nothing() -> None:
    profile = make_profile(*resolve(state(EGG, 1, status="confirmed"), state(EGG, 2)))
    confirmed, repeated = profile.entries
    assert profile.current == (confirmed,)
    assert not is_outdated(repeated, profile)
    assert confirmed.links == ()


EXTRACTED = st.lists(
    st.builds(
        state,
        st.sampled_from([EGG, VEGAN, VEGETARIAN, LIKES_EGG, NEWS]),
        st.integers(0, 3),
        valid_from=st.integers(0, 4).map(day),
        valid_until=st.none() | st.integers(0, 12).map(day),
        supersedes=st.lists(st.sampled_from([EGG.key, VEGAN.key]), max_size=2),
    ),
    max_size=6,
)


@given(EXTRACTED, st.data())
def test_the_order_of_arrival_does_not_matter(statements: list[ProfileEntry], data: st.DataObject) -> None:
    shuffled = data.draw(st.permutations([(str(number), statement) for number, statement in enumerate(statements)]))
    assert resolve_entries(dict(shuffled), day(10)) == resolve(*statements)


@given(EXTRACTED)
def test_nothing_extracted_ends_a_confirmed_constraint(statements: list[ProfileEntry]) -> None:
    entries = resolve(state(EGG, 1, status="confirmed"), *statements)
    assert [(entry.superseded_at, entry.valid_until) for entry in entries if entry.id == "0"] == [(None, None)]


def test_confirming_an_extracted_entry_does_not_confirm_what_it_claimed_to_end() -> None:
    taste = state(LIKES_EGG, 2, supersedes=[EGG.key], status="confirmed")
    assert list_current(state(EGG, 1, status="confirmed"), taste) == [EGG, LIKES_EGG]
    assert list_current(state(VEGAN, 1, status="confirmed"), state(VEGETARIAN, 2, status="confirmed")) == [VEGETARIAN]


def test_being_free_on_the_only_possible_day_does_not_free_the_others() -> None:
    only = Availability.model_validate({"state": "only", "recurrences": [{"rrule": "FREQ=WEEKLY;BYDAY=TU"}]})
    assert only in list_current(state(only, 1), state(only.model_copy(update={"state": "available"}), 2))


def test_a_statement_replaces_only_one_with_its_scope() -> None:
    def budget(amount: int, on: int, occasion: str | None, **fields: object) -> ProfileEntry:
        return state(PriceLimit(amount=amount), on, scope=Scope(occasion=occasion), **fields)

    gift = budget(20, 1, "a gift")
    general = budget(30, 2, None)
    laptop = budget(600, 3, "a laptop", supersedes=[gift.key, general.key])
    newer = budget(25, 4, "Gifts")
    assert list_current(gift, general, laptop) == [gift.value, general.value, laptop.value]
    assert list_current(gift, general, newer) == [general.value, newer.value]
    assert list_current(gift, state(NEWS, 2, supersedes=[gift.key])) == [NEWS]


def test_a_stay_abroad_ends_no_home() -> None:
    porto, oslo = (PersonalFact(text=f"Lives in {city}", attribute="home") for city in ("Porto", "Oslo"))
    stay = state(oslo, 2, valid_until=day(5), supersedes=[porto.key])
    assert list_current(state(porto, 1), stay, today=3) == [porto, oslo]
    assert list_current(state(porto, 1), stay) == [porto]
    assert list_current(state(porto, 1), state(oslo, 6, valid_from=day(2), valid_until=day(5))) == [porto]


def test_what_a_statement_replaced_stays_replaced_when_it_is_ended() -> None:
    assert list_current(state(VEGAN, 1), state(VEGETARIAN, 2, valid_until=day(5), was_ended=True)) == []
