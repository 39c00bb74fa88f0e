"""Where a direct message goes. When in doubt it is spoken to nobody, and none is discarded."""

import json
from datetime import timedelta
from typing import Any, cast

import pytest

from parley.testing import Move, Scenario, entry
from parley.testing.bot.club import Club, be_told, join, see, tap
from parley.testing.bot.network import SeenMessage
from parley.testing.waiting import wait_for
from serving.auth.tokens import issue_local_token
from tests.bot.telegram import BOT, MAX_DOWNLOAD, TelegramNetwork, TelegramPerson
from tests.e2e.server import ApiClient

UNSPOKEN = "group none of it"
VAN = "I could lend my van."
ASKING = Scenario(
    sentences={VAN: entry("offer", "lend a van")},
    moves=[Move("Friday at the lake", ask_people={"Ben": "Could we take your van?"})],
)


class Chat:
    """A group in which Ana and Ben have joined, and Ben's direct chat."""

    def __init__(self, club: Club) -> None:
        self.llm, self.api = club.llm, club.api
        self.network = cast(TelegramNetwork, club.network)
        self.group, (self.ana, ben, _) = club.link_group()
        self.ben = cast(TelegramPerson, ben)
        join(self.ana, self.group)
        self.direct = join(ben, self.group)
        self.project = club.find_project()
        self.said = ""  # in the room, after the latest pass
        members = self.api.get_project(self.project).members
        [self.uid] = [uid for uid in members if uid.startswith("ben")]

    def write(self, text: str, minutes: int = 0, **fields: Any) -> str:
        """Let Ben write without Reply, so many minutes after the server's time."""
        sent_at = self.network.now + timedelta(minutes=minutes)
        return self.ben.post(self.direct, text=text, date=int(sent_at.timestamp()), **fields)

    def see(self, words: str, button: str = "") -> SeenMessage:
        return see(self.ben, self.direct, words, button)

    def propose(self, story: Scenario) -> SeenMessage:
        self.llm.play(story)
        self.ana.say(self.group, "/decide What shall we do?")
        return see(self.ben, self.group, "Proposal: ", "Object")

    def start_objection(self, *later: Move) -> None:
        self.ben.tap(self.propose(Scenario(moves=[Move("Karaoke"), *later])), "Object")
        self.see("What should change?")

    def wait_until_idle(self) -> None:
        """Wait until the bot has taken all that Ben has sent, and his twin has read it."""
        asked = len(self._list_helps())
        self.ben.say(self.direct, "/help")
        wait_for(lambda: len(self._list_helps()) > asked, "the bot has caught up")
        wait_for(lambda: len(self._list_turns("twin")) == len(self.list_told()), "the twin has answered")
        ApiClient(self.api).wait_for_jobs()

    def _list_helps(self) -> list[SeenMessage]:
        return [seen for seen in self.ben.read(self.direct) if "In your direct chat with me" in seen.text]

    def _list_turns(self, role: str) -> list[str]:
        return [turn.content for turn in self.api.list_turns(self.uid, "chat bot on telegram") if turn.role == role]

    def list_told(self) -> list[str]:
        return self._list_turns("person")

    def list_sayable(self) -> str:
        self.wait_until_idle()
        return str([source.text for source in self.api.get_profile(self.uid).group])

    def hold_pass(self) -> str:
        """Have the twins debate again, and return what the mediator has read."""
        self.wait_until_idle()
        room = self.api.list_rooms(project=self.project)[0].room_id
        self.api.wait_for_room(room)  # An answer starts a pass of its own, which may miss the lines after it.
        calls = len(self.llm.list_prompts("MediatorText"))
        self.api.request_pass(room)
        wait_for(lambda: len(self.llm.list_prompts("MediatorText")) > calls, "the next pass")
        self.api.wait_for_room(room)
        self.said = str([message.text for message in self.api.get_room_details(room).conversation])
        return self.llm.list_prompts("MediatorText")[-1]


@pytest.fixture
def chat(club: Club) -> Chat:
    return Chat(club)


def test_an_objection_takes_every_line_until_a_pause_also_across_a_revision(chat: Chat) -> None:
    chat.start_objection(Move("Bowling", when="Please not that"))
    chat.write("/veto Please not that.", 4)
    chat.see("objected. The mediator", "I have finished")
    chat.hold_pass()
    see(chat.ben, chat.group, "Bowling")
    chat.write("I hate karaoke with this lot.", 8)
    chat.see("added. The mediator")
    chat.write("I love figs.", 14)

    read = chat.hold_pass()
    assert "Please not that." in read
    assert "I hate karaoke with this lot." in read
    assert "this lot" not in chat.said + chat.ana.dump(chat.group)
    assert chat.list_told() == ["I love figs."]
    assert "figs" not in chat.list_sayable()

    chat.ben.tap(chat.see(UNSPOKEN, "I have finished"), "I have finished")
    chat.write("I love plums.", 15)
    assert "plums" in chat.list_sayable()


def test_a_correction_that_is_kept_back_has_a_button_that_lets_the_group_hear_it(chat: Chat) -> None:
    chat.write("I love figs.")
    assert "I love figs" in chat.list_sayable()
    chat.write("/limits I hate figs.")
    offer = chat.see("allow it: “I hate figs.”", "Let the project hear it")
    assert "figs" not in chat.list_sayable()

    chat.ben.tap(offer, "Let the project hear it")
    wait_for(lambda: "I hate figs" in chat.list_sayable(), "the group may hear it")


def test_every_message_starts_the_pause_anew_and_no_refused_file_takes_its_caption_along(chat: Chat) -> None:
    chat.start_objection()
    archive = {**chat.network.add_file(bytes(MAX_DOWNLOAD + 1)), "file_name": "reasons.zip"}
    chat.ben.post(chat.direct, document=archive, caption="My ex works there.")
    chat.see("no file over 20 MB")
    comment = chat.write("/tell Bowling would be fine.", 4)
    chat.write("I hate karaoke with this lot.", 8)
    chat.ben.edit(chat.direct, comment, "/tell Bowling would be good.")

    read = chat.hold_pass()
    assert "My ex works there." in read
    assert "I hate karaoke with this lot." in read
    assert chat.said.count("Bowling would be") == 1
    assert "this lot" not in chat.said + chat.list_sayable()


def test_a_reply_from_another_chat_is_unspoken(chat: Chat) -> None:
    origin = {"type": "user", "date": 1, "sender_user": BOT}
    chat.write("I hate karaoke.", external_reply={"origin": origin})

    chat.see(UNSPOKEN)
    assert "karaoke" not in chat.list_sayable()


def test_a_veto_needs_no_reply_while_one_room_is_open(chat: Chat) -> None:
    chat.ana.say(chat.group, "/secret Tea or coffee?")
    chat.see("Your ballot")
    chat.propose(Scenario(moves=[Move("Karaoke")]))
    chat.write("/veto Too loud.")
    chat.see("which question you mean")
    chat.ana.say(chat.group, "/cancel", see(chat.ana, chat.group, "Votes are secret").id)
    chat.write("/veto")
    chat.see("You have objected.")
    assert chat.list_told() == ["Too loud."]


def test_an_objection_that_comes_late_is_kept_until_a_button_sends_it(chat: Chat) -> None:
    chat.start_objection()
    chat.write("I hate karaoke with this lot.", 30)
    assert "this lot" not in chat.hold_pass() + chat.said

    chat.ben.tap(chat.see(UNSPOKEN), "Send it as my objection")
    chat.ben.tap(chat.see("You have objected.", "I have finished"), "I have finished")
    chat.write("I love figs.")
    assert "this lot" in chat.hold_pass()
    assert "figs" in chat.list_sayable()


def test_words_on_a_proposal_that_has_changed_reach_the_mediator_and_after_the_end_the_twin(chat: Chat) -> None:
    chat.start_objection(Move("Bowling", when="Too far"))
    chat.ana.say(chat.group, "Too far.", see(chat.ana, chat.group, "Proposal: Karaoke").id)
    chat.hold_pass()
    revised = see(chat.ana, chat.group, "Bowling", "Agree to proposal 2")
    chat.write("It is too loud.")
    chat.see("changed. The mediator")
    assert "It is too loud." in chat.hold_pass()

    chat.ana.say(chat.group, "/cancel", revised.id)
    chat.write("I hate karaoke.")
    assert "not open" in chat.see(UNSPOKEN).text
    assert chat.list_told() == ["I hate karaoke."]
    assert "karaoke" not in chat.list_sayable()


def test_lines_beside_a_private_question_are_unspoken_until_one_button_sends_them(chat: Chat) -> None:
    chat.propose(ASKING)
    chat.see("Could we take your van?")
    chat.write(VAN)
    chat.write("But only on Friday.")
    assert "my van" not in chat.hold_pass() + chat.said + chat.list_sayable()

    receipt = chat.see("these 2 messages")
    assert "“What shall we do?”" in receipt.text
    assert receipt.buttons == ("Send it as my answer",)
    chat.ben.tap(receipt, "Send it as my answer")
    chat.see("have your answer. The mediator")
    chat.write("I hate driving this lot.")
    read = chat.hold_pass()
    assert [line for line in (VAN, "But only on Friday.", "I hate driving this lot.") if line not in read] == []
    assert "my van" not in chat.said
    assert "this lot" not in chat.said + chat.list_sayable()


@pytest.mark.parametrize("is_tapped", [False, True])
def test_a_line_after_an_answer_is_added_to_it(chat: Chat, is_tapped: bool) -> None:
    chat.propose(ASKING)
    question = chat.see("Could we take your van?")
    if is_tapped:
        chat.ben.tap(question, question.buttons[-1])
    else:
        chat.ben.say(chat.direct, "Better not.", question.id)
    chat.write("I hate driving this lot.")

    read = chat.hold_pass()
    assert "I hate driving this lot." in read
    assert is_tapped or "Better not." in read
    assert chat.list_told() == []


def test_what_no_room_takes_stays_with_the_twin_unspoken(chat: Chat) -> None:
    chat.ana.say(chat.group, "/poll Pizza or sushi?")
    chat.ben.say(chat.direct, "I love figs.", chat.see("Your ballot").id)
    tap_done(chat, "Nothing is marked")
    chat.write("/tell I love plums.")
    tap_done(chat, "which question you mean")
    chat.write("/vetto I love limes.")
    tap_done(chat, "That command does nothing here")
    first = chat.write("I love tea.")
    chat.ben.edit(chat.direct, first, "I love pears.")
    tap_done(chat, "what you first wrote stands")
    chat.ben.say(chat.direct, "I love dates.", first)

    sayable = chat.list_sayable()
    foods = ("figs", "plums", "limes", "tea", "pears", "dates")
    assert chat.list_told() == [f"I love {food}." for food in foods]
    assert [food for food in foods if food in sayable] == ["tea"]


def test_a_confidence_explains_only_a_later_answer_to_the_twin_which_is_kept_back_too(chat: Chat) -> None:
    chat.llm.play(Scenario(replies={"tinnitus": "Which music, then? [statement]"}))
    chat.write("/tell I have tinnitus.")
    chat.wait_until_idle()
    tap_done(chat, UNSPOKEN)
    chat.write("I love jazz.", 10)
    chat.wait_until_idle()
    chat.write("I love figs.", 11)

    sayable = chat.list_sayable()
    assert "figs" in sayable
    assert "jazz" not in sayable
    assert "Ben: I have tinnitus." in chat.llm.list_prompts("ExtractionResponse", "I love jazz.</text>")[0]
    assert "Ben: I have tinnitus." not in chat.llm.list_prompts("ExtractionResponse", "I love figs.</text>")[0]


def tap_done(chat: Chat, words: str) -> None:
    chat.ben.tap(chat.see(words, "I have finished"), "I have finished")


def test_a_message_keeps_its_day_and_its_author_or_gets_an_answer(chat: Chat) -> None:
    chat.write("I cannot do tomorrow.", -24 * 60)
    origin = {"type": "hidden_user", "sender_user_name": "Cleo Park", "date": 1}
    chat.write("I love oysters.", forward_origin=origin)
    chat.ben.post(chat.direct, video_note={**chat.network.add_file(b"video"), "length": 240, "duration": 4})
    chat.see("I cannot read that")
    chat.wait_until_idle()

    yesterday = chat.network.now - timedelta(days=1)
    prompt = chat.llm.list_prompts("ExtractionResponse", "tomorrow")[0]
    assert f"{yesterday:%a %F}" in prompt[prompt.index("<text") :]
    assert chat.list_told()[1] == "> Forwarded from Cleo Park:\n> I love oysters."
    assert "oysters" not in str([known.description for known in chat.api.get_profile(chat.uid).entries])


def test_no_notice_repeats_a_result(chat: Chat) -> None:
    chat.ana.say(chat.group, "/poll Pizza or sushi?")
    chat.ana.say(chat.group, "/close", see(chat.ana, chat.group, "Options", "Yes: sushi").id)

    def list_headings() -> list[str]:
        notices = chat.api.list_notifications(chat.uid).notifications
        return [notice.heading for notice in notices if notice.kind == "decided"]

    [heading] = wait_for(list_headings, "the page has the notice")
    chat.write("/export")
    chat.see("Your data was exported")  # a later notice
    assert heading != "Decided"
    assert f"{heading}: Pizza or sushi?" not in chat.ben.dump(chat.direct)


def test_a_file_is_kept_while_words_are_awaited(chat: Chat) -> None:
    chat.start_objection()
    chat.ben.send_file(chat.direct, "reasons.md", b"I hate karaoke.")
    chat.see("Please type")
    chat.see("Your file is stored.")


def test_limits_are_entered_and_shown_and_only_the_mediator_gets_them(chat: Chat) -> None:
    chat.see("/limits")
    chat.write("/limits")
    chat.see("knows none yet")
    chat.write("I am allergic to sesame.")
    chat.write("/limits I am vegan.")
    assert chat.list_sayable() == "[]"
    assert len(chat.api.get_profile(chat.uid).mediator) == 2

    chat.write("/limits")
    assert "vegan" in chat.see("• Allergic to sesame").text.split("What never works")[0].lower()
    tap(chat.ben, chat.direct, "I have finished")
    be_told(chat.ben, chat.direct, "go to your twin again")


def test_a_question_for_the_others_twins_waits_for_a_tap(chat: Chat) -> None:
    asked = {"name": "ask_team", "arguments": {"project": chat.project, "question": "Who has a van?"}}
    chat.llm.play(Scenario(replies={"the others": f"[tools] {json.dumps({'calls': [asked]})}"}))
    [ana] = set(chat.api.get_project(chat.project).members) - {chat.uid}
    chat.write("What do the others drive?")
    offer = chat.see("“Who has a van?”", "Ask their twins")
    assert "would see" in offer.text
    assert chat.api.list_disclosures(ana) == []

    chat.ben.tap(offer, "Ask their twins")
    chat.see("does not know")
    assert [logged.question for logged in chat.api.list_disclosures(ana)] == ["Who has a van?"]


def test_an_invitation_from_the_page_asks_how_far_the_twin_may_go(club: Club) -> None:
    chat = Chat(club)
    club.api.put_person("host", name="Host")
    with ApiClient.at(club.server.url, issue_local_token(club.server.state, "host")).api as host:
        host.put_project("bot-invites", title="Allotment", members=["host", chat.uid])
    chat.ben.tap(chat.see("Invited: Allotment", "Only vote"), "Speak for me")
    be_told(chat.ben, chat.direct, "You have joined. So far your twin has nothing")
    assert club.api.get_disclosure(chat.uid, "bot-invites").mode == "speak_for_me"


def test_a_namesake_joins_under_a_numbered_name(club: Club) -> None:
    ana, namesake = club.admins.pop(), club.network.add_user("Ana")
    group = ana.create_group(f"Club {len(club.admins)}", [namesake])
    ana.say(group, "/link")
    for user in (ana, namesake):
        join(user, group)
    members = club.api.get_project(club.find_project()).members
    assert [club.api.get_person(uid).name for uid in members] == ["Ana", "Ana (2)"]
