"""A message keeps its meaning, origin and time, also if the server was off when it was sent."""

from contextlib import ExitStack
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from parley.rooms.config import DEFAULT_WAIT
from parley.testing import Move, Scenario
from parley.testing.bot.club import Club, be_told, join, see
from parley.testing.waiting import wait_for
from tests.bot.telegram import TelegramNetwork, TelegramPerson, run_telegram
from tests.e2e import stores
from tests.e2e.server import ApiClient

CLEO = {"type": "user", "date": 1, "sender_user": {"id": 5, "is_bot": False, "first_name": "Cleo"}}
CALENDAR = (
    "BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\nUID:1\nSUMMARY:Dentist\n"
    "DTSTART:20260612T100000Z\nDTEND:20260612T110000Z\nEND:VEVENT\nEND:VCALENDAR\n"
)
DAYS_AGO = {"date": int(datetime.fromisoformat("2026-05-20T12:00+00:00").timestamp())}


def join_ana(club: Club) -> tuple[TelegramPerson, str]:
    """Return the founder of a new group once she has joined, and that group."""
    group, (ana, *_) = club.link_group()
    assert isinstance(ana, TelegramPerson)
    join(ana, group)
    return ana, group


def send_file(club: Club, user: TelegramPerson, name: str, text: str, **fields: Any) -> None:
    assert isinstance(club.network, TelegramNetwork)
    user.post(user.id, document={**club.network.add_file(text.encode()), "file_name": name}, **fields)


def read_profile(club: Club) -> str:
    client = ApiClient(club.api)
    client.wait_for_jobs()
    [person] = club.api.get_project(club.find_project()).members
    return str(client.list_preferences(person))


def find_prompt(club: Club, words: str) -> str:
    return wait_for(lambda: [call.prompt for call in club.llm.calls if words in call.prompt], "the LLM reads it")[0]


def find_extraction(club: Club, words: str) -> str:
    """Return the request that extracts these words. A chat that cites them as evidence can come before it."""
    return wait_for(lambda: [call.prompt for call in club.llm.calls if words in call.texts], "the LLM extracts it")[0]


def test_a_forwarded_file_is_not_ones_own_until_one_says_so(club: Club) -> None:
    club.llm.play(Scenario())
    ana, _ = join_ana(club)
    send_file(
        club, ana, "trip.txt", "For the trip\n\nI am allergic to sesame.\n", forward_origin=CLEO, caption="Tell all."
    )
    question = see(ana, ana.id, "trip.txt yours?", "Me")
    send_file(club, ana, "week.ics", CALENDAR, forward_origin=CLEO)
    see(ana, ana.id, "week.ics: It is forwarded")
    assert "sesame" not in read_profile(club)

    ana.tap(question, "Me")
    wait_for(lambda: "sesame" in read_profile(club), "her twin learns from it")
    assert "Tell all." not in find_extraction(club, "I am allergic to sesame.")


def test_a_file_keeps_its_time_and_its_caption(club: Club) -> None:
    club.llm.play(Scenario())
    ana, _ = join_ana(club)
    send_file(club, ana, "note.txt", "I cannot row tomorrow.", caption="I love sushi.", **DAYS_AGO)
    wait_for(lambda: "sushi" in read_profile(club), "her twin reads the caption")
    wait_for(lambda: club.llm.has_seen("I love sushi.\n\n> Sent with a file"), "her twin knows of the file")
    assert 'uploaded="2026-05' in find_extraction(club, "I cannot row tomorrow.")


def test_a_question_a_comment_and_a_post_keep_their_time_and_struck_words(club: Club) -> None:
    club.llm.play(Scenario(moves=[Move("Karaoke")]))
    ana, group = join_ana(club)
    ana.say(group, "/learn on")
    ana.post(group, text="I cannot sail tomorrow.", **DAYS_AGO)
    assert "2026-05-20" in find_extraction(club, "I cannot sail tomorrow.")
    ana.post(group, text="/decide Shall we sing tomorrow?", **DAYS_AGO)
    assert "2026-05-20" in find_prompt(club, "Shall we sing tomorrow?")

    assert isinstance(club.network, TelegramNetwork)
    proposal = club.network.chats[group].posts[see(ana, group, "Proposal: Karaoke").id].wire
    struck = [{"type": "strikethrough", "offset": 9, "length": 6}]
    ana.post(group, text="I can do Friday Saturday.", entities=struck, reply_to_message=proposal, **DAYS_AGO)
    assert "2026-05-20" in find_prompt(club, "I can do ~~Friday~~ Saturday.")


@pytest.mark.own_process("It kills the server, and starts it again days later.")
def test_what_was_sent_while_the_server_was_off_counts_although_the_deadline_has_passed(tmp_path: Path) -> None:
    with ExitStack() as stack:
        network = stack.enter_context(run_telegram())
        club = Club(network, tmp_path, stack, groups=1)
        club.llm.play(Scenario(moves=[Move("Karaoke")]))
        group, (ana, ben, cleo) = club.link_group()
        of_ana, of_ben, of_cleo = (join(user, group) for user in (ana, ben, cleo))
        ana.say(group, "/decide What shall we do?")
        proposal = see(ana, group, "Proposal: Karaoke", "Object")
        [room] = [each.room_id for each in club.api.list_rooms(project=club.find_project())]
        deadline = club.api.get_room_details(room).progress.closes_at
        assert deadline
        club.kill()

        network.now = deadline - timedelta(hours=10)
        ana.say(group, "/veto Too far.", proposal.id)  # Telegram would not keep a tap on Object for so long.
        network.now = deadline + timedelta(minutes=30)
        ben.say(of_ben, "/veto Too loud.")
        club.start((deadline + timedelta(hours=1)).isoformat())
        be_told(ana, of_ana, "objected. The group")
        be_told(ben, of_ben, "You have objected")

        later = deadline + timedelta(hours=1) + DEFAULT_WAIT / 10
        be_told(cleo, of_cleo, f"waits for your answer until {later:%A} {later.day} {later:%B, %H:%M}")

        def ring_deadline() -> bool:
            stores.execute(club.server, "UPDATE lease SET alarm_at = now() WHERE alarm_at IS NOT NULL")
            return club.api.get_room_details(room).progress.closed_by == "deadline"

        wait_for(ring_deadline, "the room closes")
        assert not ApiClient(club.api).room(room)["result"]["winner"]


def test_hours_are_their_writers_and_the_bot_says_whose_clock_it_shows(club: Club) -> None:
    club.llm.play(Scenario())
    group, (ana, ben, cleo) = club.link_group()
    chats = [join(user, group) for user in (ana, ben, cleo)]
    for user, chat, city in zip((ana, ben, cleo), chats, ("Berlin", "New York", "New York"), strict=True):
        user.say(chat, f"/timezone {city}")
        see(user, chat, city.split()[-1])

    ana.say(group, "/poll Shall we meet on 12 June 2026 at 15:00 or on 13 June 2026 at 15:00?")
    assert "(Friday 12 June 2026 15:00" in see(ana, group, "Times are those of Europe/Berlin.").text
    assert "(Friday 12 June 2026 09:00" in see(ben, chats[1], "Your ballot").text

    [room] = [each.room_id for each in club.api.list_rooms(project=club.find_project())]
    assert "Times are those of Europe/Berlin" in club.api.get_record_markdown(room)
