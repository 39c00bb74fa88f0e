"""The library without an LLM."""

import re
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from random import Random
from zipfile import ZipFile

import pytest

from parley import Twin, decide
from parley.events.imports import ItemImported
from parley.events.twin import EntriesLinked
from parley.journal import NewEvent, select_events
from scenarios.demo.story import CATALOGUE
from scenarios.library.runtime import run_blocking
from tests.unit.wording import Containing

pytestmark = pytest.mark.filterwarnings("ignore:.*did not understand all")  # Its own tests expect that warning.

DINNER = "Dinner: satay or pizza?"
CHAT = "01/05/2026, 10:00 - Mo: I love pizza.\n01/05/2026, 10:01 - Kim: I love sushi.\n01/05/2026, 10:02 - Mo: ok\n"


@pytest.fixture(autouse=True)
def fix_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PARLEY_ENV_FILE", "")
    monkeypatch.setenv("PARLEY_NOW", "2026-06-01T09:00:00+00:00")


def list_quotes(twin: Twin) -> list[str]:
    return [entry.quote for entry in twin.profile.current]


async def test_a_private_limit_rules_an_option_out_even_inside_a_running_event_loop() -> None:
    ana = Twin("Ana", "I am allergic to peanuts.")
    ben = Twin("李雷", "I love satay. I like pizza.")
    decision = decide(DINNER, [ana, ben])
    assert decision.winner == "pizza"
    assert "peanut" not in str(decision)
    assert decision.ratings == {"Ana": {"satay": 0, "pizza": None}, "李雷": {"satay": 5, "pizza": 4}}
    assert str(ana).splitlines() == ["Ana's twin", Containing("Only the mediator"), "    I cannot have any peanut."]


@pytest.mark.parametrize("seed", range(6))
def test_star_recomputed_from_the_ratings_gives_the_winner(seed: int) -> None:
    rng = Random(seed)
    dishes = ["pizza", "sushi", "curry", "tacos"]
    twins = []
    for name in ("Ana", "Ben", "Cem", "Dia", "Eli"):
        views = [f"I {rng.choice(['love', 'like', 'dislike'])} {dish}." for dish in rng.sample(dishes, 2)]
        twins.append(Twin(name, " ".join(views)))
    decision = decide("Dinner: pizza, sushi, curry or tacos?", twins)

    ballots = []
    for ratings in decision.ratings.values():
        known = {dish: score for dish, score in ratings.items() if score is not None}
        ballots.append(dict.fromkeys(dishes, 2.5) | known)
    totals = {dish: sum(ballot[dish] for ballot in ballots) for dish in dishes}
    first, second, third, _ = sorted(dishes, key=totals.__getitem__, reverse=True)
    assert totals[second] > totals[third], "choose a seed without a tie for the runoff"
    for_first = sum(ballot[first] > ballot[second] for ballot in ballots)
    for_second = sum(ballot[second] > ballot[first] for ballot in ballots)
    assert decision.winner == (second if for_second > for_first else first)


def test_a_secret_counts_but_is_not_said() -> None:
    decision = decide(DINNER, [Twin("Ana", "Don't tell anyone, but I love satay.")])
    assert (decision.winner, decision.debate) == ("satay", "")


def test_later_texts_and_messages_change_the_twin() -> None:
    ana = Twin("Ana", "I love satay.")
    ana.learn("I don't like satay any more.")
    ana.ask("I like pizza.")
    assert decide(DINNER, [ana]).winner == "pizza"
    ana.ask("Forget that I like pizza.")
    assert "pizza" not in f"{ana} {ana.ask('Do I like pizza?').evidence}"


def test_a_question_changes_no_result_but_an_unread_limit_is_shown_and_does() -> None:
    ana = Twin("Ana", "I love pizza. I hate satay.")
    ana.ask("Is there anything I can't eat?")
    assert "**Decided: pizza.**" in decide(DINNER, [ana]).record

    with pytest.warns(UserWarning, match="confirm_limits"):
        ana.learn("I like tea. That sauce put me in hospital.")
    decision = decide(DINNER, [ana])
    assert ana.unread == ["That sauce put me in hospital."]
    assert str(ana) == Containing("may hold a limit:", "That sauce")
    assert "**Provisional: pizza.**" in decision.record
    assert "hospital" not in str(decision)

    ana.confirm_limits()
    assert "**Decided: pizza.**" in decide(DINNER, [ana]).record


def test_a_message_that_was_not_understood_warns_too() -> None:
    ana = Twin("Ana")
    with pytest.warns(UserWarning, match="confirm_limits"):
        ana.ask("I like tea. That sauce put me in hospital.")
    assert ana.unread == ["That sauce put me in hospital."]


@pytest.mark.parametrize(
    ("question", "view"),
    [
        ("Which day: Saturday or Sunday?", "I love Saturday."),
        ("Zizzi or Wagamama?", "I love Zizzi."),
        ("Which logo: Fox or Owl?", "I love Fox."),
        ("Should we show ads?", "I hate ads."),
        ("Who does what: design (4 h), testing (2 h)?", "I am good at design. I can work at most 10 hours a week."),
    ],
)
def test_an_unread_sentence_makes_any_result_provisional_until_limits_are_confirmed(question: str, view: str) -> None:
    twins = [Twin("Ana", "My daughter is with me on Saturdays."), Twin("Ben", view), Twin("Cleo", view)]
    assert "**Provisional" in decide(question, twins).record
    twins[0].confirm_limits()
    assert "Provisional" not in decide(question, twins).record


@pytest.mark.parametrize(
    "sentence",
    [
        "I love Sunday, because my daughter is with me on Saturdays.",
        "I love jazz (my daughter is with me on Saturdays).",
        'I love jazz "I have my daughter on Saturdays".',
        "I love Saturdays with the kids.",
        "I hate missing my dialysis.",
        "Likes: jazz, daughter on Saturdays",
    ],
)
def test_a_sentence_that_is_read_only_in_part_is_unread(sentence: str) -> None:
    ana = Twin("Ana", f"I love walks in the park.\n\n{sentence}")
    assert (ana.unread, list_quotes(ana).count("I love walks in the park.")) == ([sentence], 1)
    assert sentence in list_quotes(ana)


def test_a_string_is_a_description_and_a_file_is_not(tmp_path: Path) -> None:
    notes = tmp_path / "notes.md"
    notes.write_text("No milk.")
    assert list_quotes(Twin("Ana", "Vegan.", notes)) == ["Vegan."]


def test_a_string_is_written_today_and_may_be_indented() -> None:
    ana = Twin("Ana", "\n    I love pizza.\n\n    I am not available tomorrow.\n")
    assert decide("Which day: 2 June or 3 June?", [ana]).ratings["Ana"]["2 June"] == 0


def test_a_calendar_counts_and_a_decision_books_nothing() -> None:
    ana = Twin("Ana", CATALOGUE / "barbecue/ana/calendar.ics", timezone="Europe/Lisbon")
    assert "Choir festival" in ana.ask("Am I free on 13 June?").text
    assert [decide("Which day: 13 June or 20 June?", [ana]).winner for _ in range(2)] == ["20 June"] * 2


def test_the_seed_breaks_a_tie_in_any_thread() -> None:
    twins = [Twin("Ana", "I love satay. I hate pizza."), Twin("Ben", "I love pizza. I hate satay.")]
    with ThreadPoolExecutor(4) as pool:
        winners = list(pool.map(lambda seed: decide(DINNER, twins, seed=seed).winner, [*range(12)] * 2))
    assert winners[:12] == winners[12:]
    assert set(winners) == {"satay", "pizza"}


def test_the_rule_and_the_options_reach_the_room() -> None:
    decision = decide("Which?", [Twin("Ana", "I love tea.")], options=["coffee", "tea"], rule="borda")
    assert (decision.winner, decision.history.get_config().rule) == ("tea", "borda")


def test_only_the_persons_own_lines_of_a_chat_count(tmp_path: Path) -> None:
    (chat := tmp_path / "WhatsApp Chat.txt").write_text(CHAT)
    assert list_quotes(Twin("Maurice", chat, aliases=["Mo"])) == ["I love pizza."]
    with pytest.warns(UserWarning) as caught:
        assert list_quotes(Twin("Zed", chat)) == []
    assert "one of Kim, Mo, set `aliases`" in str(caught[0].message)
    assert caught[0].filename == __file__
    assert "did not understand all" in str(caught[1].message)


def test_a_conflict_copy_in_a_folder_is_left_out(tmp_path: Path) -> None:
    (tmp_path / "Food.md").write_text("I love pizza.")
    (tmp_path / "Food.sync-conflict-20240305-101112-ABCDEFG.md").write_text("I am vegan.")
    with pytest.warns(UserWarning, match="Left out .*Food.sync-conflict.*backups and conflict copies"):
        assert list_quotes(Twin("Ana", tmp_path)) == ["I love pizza."]


def test_an_unreadable_file_is_skipped_in_a_folder_and_refused_alone(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="has no files"):
        Twin("Ana", tmp_path)
    (tmp_path / "notes.md").write_text("I love pizza.")
    (tmp_path / "program.bin").write_bytes(bytes(range(256)))
    with pytest.warns(UserWarning, match="Skipped .*program.bin"):
        assert list_quotes(Twin("Ana", tmp_path)) == ["I love pizza."]
    with pytest.raises(ValueError, match="unsupported file type"):
        Twin("Ana", tmp_path / "program.bin")


def build_calendar(day: int, stamp: int = 1) -> str:
    times = f"DTSTAMP:202605{stamp:02}T090000Z\nDTSTART:202606{day}T090000Z\nDTEND:202606{day}T100000Z"
    return f"BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\nUID:1\n{times}\nSUMMARY:Dentist\nEND:VEVENT\nEND:VCALENDAR\n"


def test_every_member_of_a_zip_is_read_or_named_in_a_warning(tmp_path: Path) -> None:
    with ZipFile(tmp_path / "takeout.zip", "w") as takeout:
        takeout.writestr("Takeout/Calendar/Ana.ics", build_calendar(16))
        takeout.writestr("Takeout/Drive/Health.md", "I am allergic to celery.")
        takeout.writestr("Takeout/Drive/menu.jpg", b"photo")
        takeout.writestr("Takeout/Drive/broken.pdf", b"%PDF-1.4 cut off")

    with pytest.warns(UserWarning) as caught:
        ana = Twin("Ana", tmp_path / "takeout.zip")

    assert [limit.value.allergen for limit in ana.profile.limits] == ["celery"]
    assert len(ana.profile.busy) == 1
    assert re.search("Left out .*menu.jpg.* Skipped .*broken.pdf", " ".join(str(warning.message) for warning in caught))


def test_a_newer_file_replaces_the_earlier_one_once_that_is_agreed(tmp_path: Path) -> None:
    ana = Twin("Ana")
    (tmp_path / "notes.md").write_text("I love pizza. I love chess.")
    ana.learn(tmp_path)

    for day, new, old in ((16, "rowing", "chess"), (17, "chess", "rowing")):
        (tmp_path / "notes.md").write_text(f"I love pizza. I love {new}.")
        (tmp_path / "work.ics").write_text(build_calendar(day, day - 15))
        with pytest.warns(UserWarning, match=f"Loves {old}\nAnswer with `twin.replace_earlier"):
            ana.learn(tmp_path)
        assert set(list_quotes(ana)) == {"I love pizza.", "I love chess.", "I love rowing."}
        ana.replace_earlier("notes.md")
        assert set(list_quotes(ana)) == {"I love pizza.", f"I love {new}."}

    with pytest.raises(ValueError, match="No question"):
        ana.keep_both("notes.md")
    assert [appointment.busy.start.day for appointment in ana.profile.busy] == [17]


def test_a_chat_that_is_exported_again_in_another_time_zone_only_adds(tmp_path: Path) -> None:
    chat = tmp_path / "WhatsApp Chat.txt"
    chat.write_text(CHAT)
    mo = Twin("Mo", chat)

    chat.write_text(CHAT.replace(" 10:", " 09:") + "02/05/2026, 09:00 - Mo: I love tea.\n")
    mo.learn(chat)
    texts = [item.text for item in select_events(run_blocking(mo.core.read_events()), ItemImported)]
    assert texts == ["I love pizza.", "I love sushi.", "ok", "I love tea."]


@pytest.mark.parametrize("message", ["What is my shoe size?", "What is waiting?", "Where is the spare key?"])
def test_an_answer_points_to_no_page_and_promises_no_retry(message: str) -> None:
    answer = Twin("Ana", "I love pizza.\n\nThe spare key is under the mat.").ask(message)
    assert "Without" in answer.text
    assert not re.search("page|press|again", answer.text)


@pytest.mark.parametrize(
    ("call", "error", "words"),
    [
        (lambda: Twin("I love pizza. I hate sushi."), ValueError, "is not a name"),
        (lambda: Twin("Ana", "ana/diary.md"), ValueError, "pass Path('ana/diary.md')"),
        (lambda: Twin("Ana", " "), ValueError, "is empty"),
        (lambda: Twin("Ana", ["I love pizza."]), TypeError, "not a list"),
        (lambda: Twin("Ana", Path("missing.md")), FileNotFoundError, "missing.md"),
        (lambda: Twin("Ana", timezone="Mars"), ValueError, "Check the time zone. Not an IANA time zone"),
        (lambda: Twin("Ana").ask(""), ValueError, "Give a message"),
        (lambda: decide(DINNER, []), ValueError, "at least one twin"),
        (lambda: decide(DINNER, Twin("Ana")), TypeError, "as a list"),
        (lambda: decide(DINNER, [Twin("Ana"), Twin("ana")]), ValueError, "each twin once"),
        (lambda: decide("", [Twin("Ana")]), ValueError, "there is no question"),
        (lambda: decide("Which?", [Twin("Ana")], options="tea"), TypeError, "as a list"),
        (lambda: decide(DINNER, [Twin("Ana")], rule="dice"), ValueError, "Use star"),
    ],
)
def test_bad_input_is_explained_in_one_line(call: Callable[[], object], error: type[Exception], words: str) -> None:
    with pytest.raises(error, match=re.escape(words)) as caught:
        call()
    assert "\n" not in str(caught.value)


def test_twins_with_different_settings_cannot_meet(monkeypatch: pytest.MonkeyPatch) -> None:
    ana = Twin("Ana")
    monkeypatch.setenv("PARLEY_NOW", "2027-06-01T09:00:00+00:00")
    with pytest.raises(ValueError, match="same settings"):
        decide(DINNER, [ana, Twin("Ben")])


def test_an_export_can_ask_for_secrecy(tmp_path: Path) -> None:
    export = tmp_path / "WhatsApp Chat with Ben.txt"
    export.write_text(
        "18/05/2026, 09:00 - Ana: I love fado.\n19/05/2026, 09:00 - Ben: Really?\n"
        "20/05/2026, 20:00 - Ana: Don't tell anyone, but I hate karaoke.\n"
    )
    ana = Twin("Ana", export)

    audiences = {(entry.value.subject, entry.audience) for entry in ana.profile.entries}
    assert ("karaoke", "self") in audiences
    assert ("karaoke", "group") not in audiences


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_a_forgotten_allergy_that_is_stated_again_is_not_taken_for_safe() -> None:
    ana = Twin("Ana", "I am allergic to peanuts. I love satay.")
    ana.ask("Forget what I said about peanuts.")
    ana.ask("1")
    ana.confirm_limits()
    ana.learn("I love chess. I am allergic to peanuts.")

    assert "Provisional" in decide("Peanut satay or pizza?", [ana]).record


def test_a_question_that_may_hold_a_limit_is_unread() -> None:
    ana = Twin("Ana")
    question = "Can you remember that I can't have gluten?"
    with pytest.warns(UserWarning, match="confirm_limits"):
        ana.ask(question)
    assert ana.unread == [question]


def test_understood_text_without_an_entry_warns() -> None:
    with pytest.warns(UserWarning, match="found no view or limit"):
        Twin("Ana", "I'm not allergic to nuts.")


def test_unread_text_brings_one_warning_that_says_what_to_call() -> None:
    with pytest.warns(UserWarning, match="twin.unread.*twin.confirm_limits") as caught:
        Twin("Ana", "Chocolate all the way!")
    assert len(caught) == 1


@pytest.mark.parametrize("message", ["Prawns put me in hospital.", "I like tea. Prawns put me in hospital."])
def test_an_answer_points_to_no_form(message: str) -> None:
    assert "state the limit" in Twin("Ana").ask(message).text


def test_a_ranking_explains_itself_in_sentences() -> None:
    answer = Twin("Ana", "I love Python", "Dislikes:\n- Java").recommend("Which language?", ["Python", "Java"])
    assert "Python: 5 of 5. You said: “I love Python”." in str(answer)
    assert re.search("Java: 1 of 5. .*not like Java", str(answer))


def test_an_open_date_goes_to_a_day_on_which_nobody_is_busy() -> None:
    twins = [Twin("Ana", "I am busy on Mondays and Tuesdays."), Twin("Ben", "I can't do Wednesdays.")]
    assert re.match(
        "Thursday|Friday|Saturday|Sunday", decide("Which day this week should we meet?", twins).winner or ""
    )


def test_a_large_twin_prints_its_hard_limits_and_counts_the_rest() -> None:
    tastes = [
        f"I love {style} {dish}."
        for style in ("Thai", "Greek", "spicy", "cold")
        for dish in ("soup", "rice", "salad", "bread", "fish", "curry", "cake", "tea")
    ]
    lines = str(Twin("Ana", " ".join([*tastes, "I am allergic to peanuts."]))).splitlines()
    assert lines[2::2] == ["    Food and drink (32)", "    I cannot have any peanut."]


def test_a_link_that_would_end_a_limit_is_shown_and_can_be_accepted_and_undone() -> None:
    ana = Twin("Ana", "I am vegan.")
    ana.ask("I love steak.")
    vegan, steak = ana.profile.current
    event = EntriesLinked(later=steak.id, earlier=vegan.id, relation="ends")
    run_blocking(ana.core.append([NewEvent(stream="twin/ana", key="link", occurred_at=steak.stated_at, event=event)]))
    assert "links[0]: End" in str(ana)

    ana.accept_link(ana.links[0])
    assert not ana.profile.limits

    ana.undo_link(ana.links[0])
    assert ana.profile.limits == (vegan,)
