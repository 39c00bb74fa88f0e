"""What links between entries do to a profile, and what they never do."""

from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from actors.knowing.profile.corrections import build_correction_events, build_inherited_secret_events
from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.forms import Form, build_form_events
from actors.knowing.profile.link_review import AGREE, KEEP, ask_about_links, list_links, read_answer
from parley.errors import RequestError
from parley.events.base import Event
from parley.events.project import SentencesWithheld
from parley.events.twin import EntriesLinked, LinkAnswered, PreferenceStated, Retracted
from parley.journal import StoredEvent
from parley.profile.claims import is_outdated, list_outdated, list_valid_entries, restore_reasons
from parley.profile.entries import Change, ProfileEntry, Statement
from parley.profile.withheld import fingerprint_statements

START = datetime(2026, 1, 1, tzinfo=UTC)
NOW = START + timedelta(days=100)
LATER = NOW + timedelta(days=30)
BUDGET = {"type": "price_limit", "amount": 40, "currency": "EUR"}
PEANUTS = {"type": "allergy", "allergen": "peanut"}
SECRET = {"private": True, "audience": "self"}


class Life:
    """A journal whose entries are named by their quotes. Its profile is built again after each event."""

    def __init__(self, *liked: str) -> None:
        self.fold = ProfileFold("ana", "Ana", "UTC")
        self.events: list[StoredEvent] = []
        self.ids: dict[str, str] = {}
        self.entries: dict[str, ProfileEntry] = {}
        for name in liked:
            self.say(name)

    def add(self, event: Event, at: datetime = NOW) -> str:
        number = len(self.events) + 1
        stored = StoredEvent(
            stream="twin/ana",
            key=str(number),
            occurred_at=at,
            event=event,
            version=number,
            recorded_at=at,
            transaction_id=str(number),
        )
        self.events.append(stored)
        self.fold.read([stored])
        self.entries = {entry.quote: entry for entry in self.fold.profile.entries}
        return str(stored.id)

    def say(
        self, name: str, day: int | None = None, project: str | None = None, *, is_legacy: bool = False, **changes: Any
    ) -> None:
        at = START + timedelta(days=len(self.ids) if day is None else day)
        stated = {"value": like(name), "quote": name, "wording": name, "origin": "llm", "audience": "group"}
        dates = {"stated_at": at, "valid_from": at}
        event = PreferenceStated(statement=stated | dates | changes, project=project, is_legacy=is_legacy)
        self.ids[name] = self.add(event)

    def read(self, name: str, day: int, **changes: Any) -> None:
        """Add an entry from a file of its own."""
        self.say(name, day, span={"document": name, "start": 0, "end": 9}, **changes)

    def drop(self, name: str) -> None:
        self.add(EntriesLinked(later=str(uuid4()), earlier=self.ids[name], relation="drops"))

    def answer_link_question(self, answer: str) -> None:
        [question] = ask_about_links(self.fold.profile)
        for event in read_answer(self.fold.profile, question.id, answer):
            self.add(event)
        assert not ask_about_links(self.fold.profile)

    def link(self, later: str, relation: Any, earlier: str) -> None:
        self.add(EntriesLinked(later=self.ids[later], earlier=self.ids[earlier], relation=relation))

    def answer(self, entry: str, other: str, *, holds: bool) -> None:
        self.add(LinkAnswered(entry=self.ids[entry], other=self.ids[other], holds=holds))

    def correct(self, name: str, change: Change) -> None:
        for new in build_correction_events(self.fold, self.ids[name], change, "key", NOW):
            self.add(new.event)

    def list_used(self) -> list[str]:
        return [
            entry.quote
            for entry in DisclosurePolicy.build(self.fold, "trip", default_mode="speak_for_me").profile.current
        ]

    def list_spoken(self) -> list[str]:
        return [
            entry.quote
            for entry in DisclosurePolicy.build(self.fold, "trip", default_mode="speak_for_me").list_entries("group")
        ]


def like(subject: str, score: float = 0.7) -> dict[str, Any]:
    return {"type": "preference", "subject": subject, "score": score}


@pytest.mark.parametrize("ended", ["coffee", "espresso"])
def test_ending_a_view_ends_its_repetitions(ended: str) -> None:
    life = Life("coffee", "espresso", "tea")
    life.link("espresso", "repeats", "coffee")
    life.link("tea", "ends", ended)

    assert life.list_used() == ["tea"]
    profile = life.fold.profile
    assert [profile.find_latest(entry).quote for entry in list_outdated(profile)] == ["tea", "tea"]


def test_an_ending_by_key_reaches_linked_repetitions() -> None:
    life = Life("coffee", "espresso")
    life.link("espresso", "repeats", "coffee")
    life.say("no coffee", value=like("coffee", -1))

    assert life.list_used() == ["no coffee"]
    assert life.fold.profile.find_latest(life.entries["coffee"]).quote == "no coffee"


def test_a_view_that_is_stated_again_holds() -> None:
    life = Life("coffee", "tea", "espresso")
    life.link("tea", "ends", "coffee")
    life.link("espresso", "repeats", "coffee")

    assert life.list_used() == ["espresso"]


@pytest.mark.parametrize("when", [{"day": -1}, {"day": 0}])
def test_only_a_later_statement_ends_another(when: dict[str, Any]) -> None:
    life = Life("coffee")
    life.say("tea", **when)
    life.link("tea", "ends", "coffee")

    assert sorted(life.list_used()) == ["coffee", "tea"]


def test_an_announced_change_ends_a_view_when_it_begins() -> None:
    life = Life("coffee")
    life.say("tea", valid_from=LATER)
    life.link("tea", "ends", "coffee")
    assert life.list_used() == ["coffee", "tea"]

    life.add(Retracted(ids=()), at=LATER)
    assert life.list_used() == ["tea"]


@pytest.mark.parametrize("reach", [{"scope": {"project": "work"}}, {"valid_until": LATER}])
def test_a_narrower_statement_only_stands_in(reach: dict[str, Any]) -> None:
    life = Life("coffee")
    life.say("tea", **reach)
    life.say("espresso")
    life.link("tea", "ends", "coffee")
    life.link("espresso", "repeats", "coffee")

    assert life.entries["espresso"].find_exceptions(life.fold.profile.by_id) == [life.entries["tea"]]


def test_a_repetition_is_listed_once_and_loses_nothing() -> None:
    life = Life()
    life.say("coffee", reason="it wakes me")
    life.say("espresso", audience="self")
    life.link("espresso", "repeats", "coffee")

    assert life.list_used() == ["espresso"]
    assert life.list_spoken() == ["coffee"]
    assert not list_outdated(life.fold.profile)
    assert not is_outdated(life.entries["coffee"], life.fold.profile)
    assert restore_reasons(life.fold.profile).current[0].reason == "it wakes me"


@pytest.mark.parametrize("firm", [{"value": PEANUTS}, {"status": "confirmed"}])
def test_a_limit_or_confirmed_entry_ends_only_by_agreement(firm: dict[str, Any]) -> None:
    life = Life()
    life.say("old", **firm)
    life.say("new")
    life.link("new", "ends", "old")
    assert life.list_used() == ["old", "new"]

    life.answer("old", "new", holds=True)
    assert life.list_used() == ["new"]


@pytest.mark.parametrize(("relation", "day"), [("repeats", -1), ("repeats", 1), ("ends", 1)])
def test_what_gives_a_secret_away_is_secret_until_its_person_shares_it(relation: str, day: int) -> None:
    life = Life()
    life.say("secret", **SECRET)
    life.say("hint", day)
    life.link("hint", relation, "secret")
    assert life.list_spoken() == []

    life.correct("hint", "group")
    assert life.list_spoken() == ["hint"]


@pytest.mark.parametrize(("confidential", "audience"), [(False, "mediator"), (True, "self")])
def test_the_mediator_keeps_a_wish_that_is_linked_to_its_cause(confidential: bool, audience: str) -> None:
    life = Life()
    life.say("cause", **SECRET, confidential=confidential)
    life.say("wish", private=True, audience="mediator")
    life.link("wish", "repeats", "cause")
    assert life.entries["wish"].audience == audience


@pytest.mark.parametrize("change", ["not_me", "not_any_more", "do_not_use"])
def test_what_was_taken_back_returns_only_if_it_is_said_anew(change: Change) -> None:
    life = Life("coffee", "espresso")
    life.link("espresso", "repeats", "coffee")
    life.correct("espresso", change)
    life.say("imported")
    life.link("imported", "repeats", "espresso")
    assert life.list_used() == []

    life.say("anew", day=101)
    life.link("anew", "repeats", "espresso")
    assert life.list_used() == ["anew"]


@pytest.mark.parametrize("relation", ["repeats", "ends"])
def test_an_undone_link_is_not_made_again_by_any_route(relation: str) -> None:
    life = Life("coffee", "tea", "chai")
    life.link("tea", relation, "coffee")
    life.answer("coffee", "tea", holds=False)
    life.link("tea", relation, "coffee")
    life.link("chai", "repeats", "tea")
    life.link("chai", relation, "coffee")

    assert life.list_used() == ["coffee", "chai"]


def test_undoing_a_link_keeps_the_other_words_of_its_view() -> None:
    life = Life()
    life.say("coffee", **SECRET)  # A secret stays listed beside its repetition.
    life.say("espresso")
    life.say("tea")
    life.link("espresso", "repeats", "coffee")
    life.link("tea", "ends", "espresso")
    assert life.entries["coffee"].superseded_at

    life.answer("espresso", "tea", holds=False)
    assert [entry.quote for entry in life.fold.profile.current] == ["coffee", "espresso", "tea"]


@pytest.mark.parametrize(
    ("value", "reread", "holds", "used"),
    [
        (like("coffee"), like("coffee"), False, ["old", "new"]),
        (BUDGET, BUDGET, True, ["new"]),
        (BUDGET, PEANUTS, True, ["old", "new"]),
    ],
)
def test_an_answer_outlasts_a_newer_version_of_its_file(value: Any, reread: Any, holds: bool, used: list[str]) -> None:
    life = Life()
    life.say("old", 0, value=value, span={"document": "a" * 64, "start": 0, "end": 3})
    life.say("new", 1)
    life.link("new", "ends", "old")
    life.answer("old", "new", holds=holds)

    life.add(Retracted(ids=[life.ids["old"]], sha256="b" * 64))
    life.say("old", 0, value=reread, span={"document": "b" * 64, "start": 0, "end": 3})
    life.link("new", "ends", "old")
    assert life.list_used() == used


def test_confirming_an_ended_entry_undoes_its_link() -> None:
    life = Life("coffee", "tea")
    life.link("tea", "ends", "coffee")
    life.correct("coffee", "confirm")

    assert life.entries["coffee"].links == ()


def test_a_link_goes_and_returns_with_a_replaced_file() -> None:
    life = Life("coffee", "tea")
    life.link("tea", "ends", "coffee")
    life.add(Retracted(ids=[life.ids["tea"]], sha256="a"))
    assert life.list_used() == ["coffee"]

    life.add(Retracted(ids=(), restores=[life.ids["tea"]], sha256="a"))
    assert life.list_used() == ["tea"]


@pytest.mark.parametrize("order", [("open", "secret"), ("secret", "open")])
@pytest.mark.parametrize("in_chat", ["open", "secret", None])
def test_the_same_claim_is_secret_without_a_link(order: tuple[str, str], in_chat: str | None) -> None:
    life = Life()
    for day, name in enumerate(order):
        add = life.say if name == in_chat else life.read
        add(name, day, value=like("the firm"), **(SECRET if name == "secret" else {}))

    rebuilt = ProfileFold("ana", "Ana", "UTC")
    rebuilt.read(life.events)
    assert {entry.audience for fold in (life.fold, rebuilt) for entry in fold.profile.entries} == {"self"}


def test_inherited_secrecy_outlasts_the_secret_and_reaches_a_shared_file() -> None:
    life = Life()
    life.say("secret", **SECRET)
    life.say("hint", project="trip")
    life.link("hint", "ends", "secret")
    assert not life.fold.build_shared_profile(frozenset(["trip"])).entries

    own, notice = build_inherited_secret_events(life.fold, NOW)
    sentences = tuple(fingerprint_statements([life.entries["hint"]]))
    assert notice.event == SentencesWithheld(person="ana", cause=life.ids["hint"], fingerprints=sentences)

    life.add(own.event)
    assert not build_inherited_secret_events(life.fold, NOW)

    life.add(Retracted(ids=[life.ids["secret"]]))
    assert life.list_spoken() == []


def test_inherited_secrecy_does_not_end_the_other_view_of_one_text() -> None:
    life = Life()
    life.say("secret", 0, value=like("chairing", -1), **SECRET)
    life.say("chairing", 0)
    life.link("chairing", "repeats", "secret")

    assert sorted(life.list_used()) == ["chairing", "secret"]


def test_sharing_a_repetition_lifts_no_other_secrecy() -> None:
    life = Life("hint")
    life.say("secret", confidential=True, **SECRET)
    life.link("secret", "repeats", "hint")
    life.correct("hint", "group")

    assert life.entries["secret"].confidential


def test_a_strength_changes_although_a_repetition_has_none() -> None:
    life = Life()
    life.say("habit", value={"type": "fact", "text": "Drinks coffee"})
    life.say("coffee")
    life.link("coffee", "repeats", "habit")
    life.correct("coffee", "stronger")

    assert life.fold.profile.corrected == {life.ids["coffee"]: "stronger"}


def live_in(city: str) -> dict[str, Any]:
    return {"type": "fact", "text": f"Lives in {city}", "attribute": "home"}


@pytest.mark.parametrize("chat_first", [True, False])
@pytest.mark.parametrize(
    ("old", "new"),
    [
        (like("cycling"), {"value": like("cycling", -1)}),
        (live_in("Porto"), {"value": live_in("Oslo"), "valid_from": START - timedelta(days=700)}),
    ],
)
def test_an_undated_note_is_as_new_as_its_upload(old: Any, new: dict[str, Any], chat_first: bool) -> None:
    life = Life()
    imports = [lambda: life.read("chat", -2500, value=old), lambda: life.read("note", 9, dated_by="upload", **new)]
    for read in imports if chat_first else reversed(imports):
        read()

    assert life.list_used() == ["note"]
    assert not ask_about_links(life.fold.profile)


@pytest.mark.parametrize("by_key", [True, False])
def test_an_undated_note_asks_before_it_ends_what_was_told(by_key: bool) -> None:
    life = Life("cycling")
    life.read("diary", 1, value=like("cycling"))
    life.read("note", 9, dated_by="upload", value=like("cycling" if by_key else "bikes", -1))
    if not by_key:
        life.link("note", "ends", "diary")
    assert life.list_used() == ["diary", "note"]

    life.answer_link_question(AGREE)
    assert life.list_used() == ["note"]


RELAXATIONS = {
    "past until": (PEANUTS, {"value": PEANUTS, "valid_until": START, "valid_from": START}),
    "named": (PEANUTS, {"supersedes": ["allergy:peanut"]}),
    "soft": (BUDGET, {"value": BUDGET | {"soft": True}}),
    "higher": (BUDGET, {"value": BUDGET | {"amount": 90}}),
    "higher for a while": (BUDGET, {"value": BUDGET | {"amount": 90}, "valid_until": LATER}),
    "higher in a project": (BUDGET, {"value": BUDGET | {"amount": 90}, "scope": {"project": "trip"}}),
    "higher soon": (BUDGET, {"value": BUDGET | {"amount": 90}, "valid_from": LATER}),
}


@pytest.mark.parametrize("answer", [AGREE, KEEP])
@pytest.mark.parametrize("dated_by", ["message", "upload"])
@pytest.mark.parametrize("kind", RELAXATIONS)
def test_no_import_ends_or_relaxes_a_hard_limit_unasked(kind: str, dated_by: str, answer: str) -> None:
    limit, news = RELAXATIONS[kind]
    life = Life()
    life.read("limit", 0, value=limit)

    def is_whole() -> bool:
        entry = DisclosurePolicy.build(life.fold, "trip").profile.by_id[life.ids["limit"]]
        return not (entry.superseded_at or entry.valid_until or entry.paused)

    life.read("news", 9, dated_by=dated_by, **news)
    assert is_whole()

    life.answer_link_question(answer)
    assert is_whole() == (answer == KEEP)


def test_a_limit_that_was_kept_against_a_file_still_ends_when_its_person_says_so() -> None:
    life = Life()
    life.say("limit", value=BUDGET)
    life.read("file", 1, value=BUDGET | {"amount": 90})
    life.answer_link_question(KEEP)
    life.say("told", 101, value=BUDGET | {"amount": 90})

    assert life.list_used() == ["told"]


def test_an_agreement_does_not_cover_a_limit_that_is_stated_again() -> None:
    life = Life()
    life.say("limit", value=BUDGET)
    life.read("file", 1, value=BUDGET | {"amount": 90})
    life.answer_link_question(AGREE)
    life.say("again", 101, value=BUDGET)
    life.read("file again", 102, value=BUDGET | {"amount": 90})

    assert life.list_used() == ["again", "file again"]


@pytest.mark.parametrize(("answer", "used"), [(AGREE, []), (KEEP, ["allergy"])])
def test_a_newer_file_drops_a_taste_at_once_and_asks_about_a_limit(answer: str, used: list[str]) -> None:
    life = Life()
    life.read("tea", 0)
    life.read("allergy", 0, value=PEANUTS)
    life.drop("tea")
    life.drop("allergy")
    assert life.list_used() == ["allergy"]

    life.answer_link_question(answer)
    assert life.list_used() == used


@pytest.mark.parametrize("day", [-1, 1])
@pytest.mark.parametrize("value", [like("tea"), PEANUTS])
def test_a_copy_takes_the_place_of_a_dropped_entry_without_a_question(value: Any, day: int) -> None:
    life = Life()
    life.read("old", 0, value=value)
    life.read("copy", day, value=value)
    life.drop("old")
    assert life.list_used() == ["copy"]
    assert [entry.quote for entry in list_valid_entries(life.fold.profile)] == ["copy"]
    assert not ask_about_links(life.fold.profile)

    life.drop("copy")
    assert len(life.list_used()) == sum(link.waits for link in list_links(life.fold.profile)) == (value == PEANUTS)


def test_an_edit_is_linked_with_the_entry_that_it_replaces() -> None:
    life = Life()
    life.say("budget", value=BUDGET)
    edit = Statement(value=like("feasts"), quote="edit", origin="form", stated_at=NOW, valid_from=NOW)
    plan = build_form_events(life.fold, Form(statements=[edit], transaction="t", replaces=life.ids["budget"]))
    stored = {"recorded_at": NOW, "transaction_id": "t"}
    life.fold.read(StoredEvent(**dict(new), **stored, version=9 + number) for number, new in enumerate(plan.events))

    [link] = list_links(life.fold.profile)
    assert (link.entry, link.other, link.waits) == (life.ids["budget"], plan.entry_ids[0], False)
    assert life.list_used() == ["edit"]


def test_what_an_edited_entry_had_ended_stays_ended() -> None:
    life = Life()
    life.say("low", value=BUDGET)
    life.say("high", value=BUDGET | {"amount": 90})
    life.say("edit", 100, origin="form")
    life.correct("high", "not_any_more")
    life.link("edit", "drops", "high")

    assert life.list_used() == ["edit"]


def test_what_had_ended_or_held_in_an_older_journal_stays_so() -> None:
    life = Life()
    life.read("chat", 0, value=like("cycling"), is_legacy=True)
    life.read("note", 9, value=like("cycling", -1), dated_by="upload", is_legacy=True)
    life.read("low", 1, value=BUDGET, is_legacy=True)
    life.read("high", 2, value=BUDGET | {"amount": 90}, is_legacy=True)
    life.say("as a child", 2, value=PEANUTS, is_legacy=True)
    life.say("outgrown", 3, value=PEANUTS, valid_until=START + timedelta(days=3), is_legacy=True)
    life.read("allergy", 8, value=PEANUTS, dated_by="upload", is_legacy=True)

    assert life.list_used() == ["chat", "high", "allergy"]


def test_a_confirmed_entry_stands_for_a_temporary_copy() -> None:
    life = Life()
    life.say("form", value=BUDGET, status="confirmed", audience="mediator")
    life.say("copy", value=BUDGET, valid_until=LATER)

    assert (life.list_used(), life.list_spoken()) == (["form"], [])


@pytest.fixture
def changed() -> Life:
    life = Life()
    life.say("budget", value=BUDGET)
    life.say("allergy", value=PEANUTS)
    life.say("feasts")
    life.link("feasts", "ends", "budget")
    life.link("feasts", "ends", "allergy")
    return life


@pytest.mark.parametrize(("answer", "kept"), [(AGREE, []), (KEEP, ["budget", "allergy"]), ("1", ["allergy"])])
def test_one_answer_settles_all_that_wait(changed: Life, answer: str, kept: list[str]) -> None:
    [question] = ask_about_links(changed.fold.profile)
    for event in read_answer(changed.fold.profile, question.id, answer):
        changed.add(event)

    assert changed.list_used() == [*kept, "feasts"]
    assert not ask_about_links(changed.fold.profile)


@pytest.mark.parametrize(("answer", "kept"), [("1", "allergy"), ("2", "budget")])
def test_a_limit_is_listed_once_however_many_entries_would_end_it(changed: Life, answer: str, kept: str) -> None:
    changed.say("caviar")
    changed.link("caviar", "ends", "budget")
    [question] = ask_about_links(changed.fold.profile)
    assert len(question.parts) == 2

    for event in read_answer(changed.fold.profile, question.id, answer):
        changed.add(event)
    assert changed.list_used() == [kept, "feasts", "caviar"]
    assert not ask_about_links(changed.fold.profile)


def test_each_exception_to_a_limit_is_asked_about() -> None:
    life = Life()
    life.say("budget", value=BUDGET)
    for occasion in ("birthdays", "holidays"):
        life.say(occasion, scope={"occasion": occasion})
        life.link(occasion, "ends", "budget")

    [question] = ask_about_links(life.fold.profile)
    assert len(question.parts) == 2


@pytest.mark.parametrize("answer", ["", "3", "yes"])
def test_an_unclear_answer_settles_nothing(changed: Life, answer: str) -> None:
    [question] = ask_about_links(changed.fold.profile)
    with pytest.raises(RequestError, match="does not take"):
        read_answer(changed.fold.profile, question.id, answer)


def test_the_question_quotes_and_dates_both_sides(changed: Life) -> None:
    [question] = ask_about_links(changed.fold.profile)
    assert "It comes from “budget” (1 January 2026). Later you wrote “feasts” (3 January 2026)." in question.text


def test_nobody_agrees_to_a_list_that_has_changed(changed: Life) -> None:
    [question] = ask_about_links(changed.fold.profile)
    changed.answer("budget", "feasts", holds=False)
    with pytest.raises(RequestError, match="has changed"):
        read_answer(changed.fold.profile, question.id, "1")


NAMES = st.sampled_from("abcdef")
STATEMENTS = st.fixed_dictionaries(
    {
        "day": st.integers(0, 6),
        "value": st.sampled_from([like("tea"), like("tea", -1), like("chai"), like("jazz"), BUDGET, PEANUTS]),
    },
    optional={
        "status": st.just("confirmed"),
        "dated_by": st.just("upload"),
        "scope": st.just({"project": "trip"}),
        "valid_until": st.just(LATER),
        "audience": st.sampled_from(["self", "mediator"]),
        "private": st.just(True),
        "span": st.just({"document": "a", "start": 0, "end": 9}),
    },
)
LINKS = st.lists(st.tuples(NAMES, st.sampled_from(["repeats", "ends"]), NAMES), min_size=3, max_size=10)


@settings(max_examples=150, deadline=None)
@given(st.lists(STATEMENTS, min_size=6, max_size=6), LINKS, st.sampled_from(["not_me", "not_any_more", "do_not_use"]))
def test_no_links_break_the_safety_rules(
    statements: list[dict[str, Any]], links: list[tuple[str, str, str]], change: Change
) -> None:
    life = Life()
    for name, statement in zip("abcdef", statements, strict=True):
        life.say(name, **statement)
    life.correct("a", change)
    before = DisclosurePolicy.build(life.fold, "trip", default_mode="speak_for_me").profile
    for link in links:
        life.link(*link)

    after = {
        entry.id: entry
        for entry in DisclosurePolicy.build(life.fold, "trip", default_mode="speak_for_me").profile.entries
    }
    assert "a" not in life.list_used()
    for old in before.current:
        if old.value.is_hard or old.status == "confirmed":
            assert after[old.id].superseded_at is None
            assert after[old.id].valid_until == old.valid_until
            assert set(after[old.id].paused) <= set(old.paused)

    successors = {entry.id: entry.ended_by for entry in life.fold.profile.entries}
    for entry in life.fold.profile.entries:
        assert entry.restrict(life.fold.statements[entry.id].audience).audience == entry.audience
        chain = [entry.id]
        while successor := successors[chain[-1]]:
            assert successor not in chain
            chain.append(successor)

    at_once = ProfileFold("ana", "Ana", "UTC")
    at_once.read(life.events)
    assert at_once.profile.entries == life.fold.profile.entries
