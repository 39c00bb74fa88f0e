"""The bot's journey: three people use it on a chat service, with a real server and the scripted LLM."""

import io
import zipfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack

import pytest

from parley.testing.bot.club import Club, be_told, join, see, tap
from parley.testing.bot.network import ChatNetwork, ChatUser
from parley.testing.scripted.scenario import Move, Scenario, entry
from parley.testing.waiting import wait_for
from serving.bot.context import OUTDATED

DIARY = "I love karaoke. I love figs. I love plums. I love pears. I love tea. I love golf. My tinnitus has come back."
SECRETS = ("tinnitus", "your van", "repossessed", "stage fright", "for you alone")
PRICES = "| Lane | Price |\n|---|---|\n| Small | $$ (<€12) |"
EVENING = {"meetings": [{"label": "Bowling", "start": "2026-06-12T19:00", "end": "2026-06-12T21:00"}]}
EVENING |= {"tasks": [{"label": "Book a lane", "owner": "Ben", "hours": 1}]}
STORY = Scenario(
    sentences={"My tinnitus has come back.": entry("fact", "tinnitus", "self")},
    moves=[
        Move("Karaoke", ask_people={"Cleo": "Could we take your van?"}),
        Move("Bowling", f"We go bowling.\n\n{PRICES}", when="stage fright", facts=EVENING),
    ],
)


class JourneyContract:
    """The tests that the bot must pass on every chat service. They take a few minutes.

    Install your plug-in, subclass this, and give it a fixture `network` that lasts for the class or longer:

        @pytest.fixture(scope="module")
        def network() -> Iterator[ChatNetwork]:
            with run_my_service() as network:
                yield network

        class TestJourney(JourneyContract):
            pass

    The four methods before the tests do nothing. Override them to add your service's own trouble to the first test.
    """

    @pytest.fixture(scope="class")
    @classmethod
    def club(cls, network: ChatNetwork, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Club]:
        """Run one server for all tests. Its logs are in the folder `bot0` or the like, among pytest's own."""
        tests = sum(name.startswith("test_") for name in dir(cls))  # Each links one group.
        with ExitStack() as stack:
            yield Club(network, tmp_path_factory.mktemp("bot"), stack, groups=tests)

    def start_rate_limits(self, club: Club) -> None:
        """Turn the service's rate limits on for one decision, if they are too slow for the whole journey."""

    def end_rate_limits(self, club: Club) -> None:
        """Undo `start_rate_limits`."""

    def disturb_restart(self, club: Club) -> None:
        """Prepare trouble for a server that is down and about to start, such as events that are delivered twice."""

    def check_stored_chats(self, club: Club, chats: Sequence[str]) -> None:
        """Assert what the service itself can read of these chats after the decision, if it encrypts them."""

    def test_a_group_decides_across_a_crash_and_learns_no_secret(self, club: Club) -> None:
        """A whole debate: files, buttons, private questions, a crash, a calendar file, and an erasure afterwards."""
        club.llm.play(STORY)
        group, (ana, ben, cleo) = club.link_group()
        direct = {ana.id: join(ana, group)}
        ana.say(direct[ana.id], "/timezone oslo")  # Those who join later get the owner's.
        see(ana, direct[ana.id], "Your time zone is Europe/Oslo")
        direct |= {user.id: join(user, group) for user in (ben, cleo)}
        ana.send_file(direct[ana.id], "diary.md", DIARY.encode())
        offer = see(ana, direct[ana.id], "speak from “diary.md”?", "Erase this file")  # It may be added last.
        assert see(ana, direct[ana.id], "Loves figs").buttons == ()
        ana.tap(offer, "Show all 6")
        ana.tap(offer, next(label for label in offer.buttons if label.startswith("Allow")))
        allowed = see(ana, direct[ana.id], "Allowed in “", "Erase this file")
        assert offer not in ana.read(direct[ana.id])
        assert any(seen.text.count("I love") == 6 for seen in ana.read(direct[ana.id]))

        self.start_rate_limits(club)
        sent_before = club.network.count_sent(group)
        question = ana.say(group, "/decide Bowling or karaoke?")
        see(ben, group, "Ana's twin\nI love karaoke.")
        first = see(ben, group, "Proposal: Karaoke", "Object")
        see(cleo, direct[cleo.id], "Could we take your van?")
        ben.tap(first, "Object")
        prompt = see(ben, direct[ben.id], "What should change?")

        club.kill()
        cleo.say(direct[cleo.id], "It was repossessed.")  # without the app's Reply
        ben.say(direct[ben.id], "/veto I have stage fright.", prompt.id)
        ben.say(group, "Is there a *bus* back?", first.id)
        ana.say(direct[ana.id], "What about my tinnitus?")
        for number in range(15):  # more than a service may return at once after an absence
            cleo.say(group, f"Small talk {number}")
        self.disturb_restart(club)
        club.start()

        see(ana, direct[ana.id], "Based on")
        tap(cleo, direct[cleo.id], "Send it as my answer")
        be_told(cleo, direct[cleo.id], "I have your answer")
        wait_for(lambda: "your van" not in cleo.dump(direct[cleo.id]), "the answered question is deleted")
        see(ben, direct[ben.id], "objected. The mediator")
        assert see(ana, group, "Is there a *bus* back?").text.count("bus") == 1
        ana.say(group, "/retry", first.id)  # The fixed clock ends no pause.
        revised = see(cleo, group, "• Lane: Small · Price: $$ (<€12)", "Agree to proposal 2")
        assert "19:00" in revised.text
        assert "• Book a lane — Ben · 1 h" in revised.text
        assert first.id not in [seen.id for seen in cleo.read(group)]
        ana.say(group, "/close", question)
        be_told(ana, direct[ana.id], "it would adopt")
        see(ben, direct[ben.id], "Nothing is adopted", "Leave it to my twin")
        tap(ana, group, "Agree to proposal 2")
        tap(ben, direct[ben.id], "Agree to proposal 2")
        be_told(ben, direct[ben.id], "You have agreed")
        ben.say(group, "And bring socks.", revised.id)
        ana.say(group, "/close", revised.id)
        see(ben, direct[ben.id], "closed before")

        assert b"DTSTART:20260612T170000Z" in _fetch_file(ben, group, "Decided: Bowling")
        self.end_rate_limits(club)
        assert "We go bowling" not in cleo.dump(direct[cleo.id])
        assert club.network.count_sent(group) - sent_before == (5 if club.network.has_threads else 4)
        if club.network.has_threads:
            heading = see(ben, group, "karaoke?\nOpen this thread")
            assert {first.thread, revised.thread, see(ben, group, "Decided: Bowling").thread} == {heading.id}
        assert len(club.api.list_rooms(project=club.find_project())) == 1
        assert club.llm.list_prompts("MediatorText", "repossessed")
        assert not club.llm.has_seen("Small talk")
        history = ben.dump(group)
        assert "I love karaoke" in history
        assert [secret for secret in SECRETS if secret in history.lower()] == []
        self.check_stored_chats(club, [group, *direct.values()])

        ana.tap(allowed, "Erase this file")
        tap(ana, direct[ana.id], "Erase it for good")
        wait_for(lambda: "I love karaoke" not in ben.dump(group), "her twin's words are deleted")
        wait_for(lambda: "tinnitus" not in ana.dump(direct[ana.id]).lower(), "the answer is deleted")
        wait_for(lambda: "Loves figs" not in ana.dump(direct[ana.id]), "the review is deleted")
        assert sum("Decided:" in seen.text for seen in ben.read(group)) == 1

    def test_a_files_caption_reaches_the_llm_that_reads_it(self, club: Club) -> None:
        """A file arrives with its name and its caption."""
        club.llm.play(Scenario())
        group, (ana, *_) = club.link_group()
        ana.send_file(join(ana, group), "cv.md", b"I love welding.", caption="This is my sister's CV.")
        [prompt, *_] = wait_for(
            lambda: [call.prompt for call in club.llm.calls if "welding" in call.texts], "it is read"
        )
        assert "file cv.md" in prompt
        assert "own note" in prompt
        assert "“This is my sister's CV.”</source>" in prompt

    def test_the_talk_teaches_only_with_consent_and_until_it_is_taken_back(self, club: Club) -> None:
        """Edits, deletions and departures reach the bot, and it can send a file and delete all its messages."""
        group, (ana, ben, cleo) = club.link_group()
        of_ben = join(ben, group)
        join(ana, group)  # She has linked it, so she owns it.
        ben.say(group, "/learn on")
        see(ben, of_ben, "Only the group's owner")
        ben.say(group, "I love opera.")
        ana.say(group, "/learn on")
        see(cleo, group, "Twins now learn")
        cleo.say(group, "I love polka.")
        post = ben.say(group, "I love jazz.")
        assert wait_for(club.list_posts, "a post") == ["I love jazz."]

        ben.edit(group, post, "I love blues.")
        ana.say(group, "/withdraw", post)
        ana.say(group, "I love soul.")
        wait_for(lambda: sorted(club.list_posts()) == ["I love blues.", "I love soul."], "the correction")
        if club.network.reports_deletions:
            ben.delete(group, post)
        else:
            ben.say(group, "/withdraw", post)
        wait_for(lambda: club.list_posts() == ["I love soul."], "the withdrawal")

        ben.leave(group)
        wait_for(lambda: len(club.api.get_project(club.find_project()).members) == 1, "he has left the project")
        ben.say(of_ben, "/export")
        assert zipfile.ZipFile(io.BytesIO(_fetch_file(ben, of_ben, "all your data"))).namelist()
        see(ben, of_ben, "was exported")
        ben.say(of_ben, "/erase everything")
        receipt = see(ben, of_ben, "Your account is erased")
        wait_for(lambda: ben.read(of_ben) == [receipt], "all other messages are deleted")

    def test_the_group_reads_guesses_which_their_people_confirm_replace_or_withdraw(self, club: Club) -> None:
        """An edit of the bot's is shown, a deletion leaves no version, and a button of an old version still arrives."""
        guesses = {"Ana": "I would hike.", "Ben": "I would swim.", "Cleo": "I would row."}
        club.llm.play(Scenario(question="Hike or swim?", guesses=guesses, sure={"I would": 85}))
        group, users = club.link_group()
        ana, ben, cleo = users
        direct = {user.id: join(user, group) for user in users}
        for user in users:
            user.say(direct[user.id], "I love fresh air.")
            see(user, direct[user.id], "fresh air")
        ana.say(group, "/decide Hike or swim?")

        see(cleo, group, "Proposal", "Agree")
        debate = see(cleo, group, "Ben's twin (a guess)\nI would swim.")
        assert "Based on" not in debate.text
        assert "your twin's guess" in debate.text
        assert "has said nothing" not in debate.text
        assert "I would swim" not in ben.dump(direct[ben.id])

        for user in users:
            user.say(direct[user.id], "/status")
        see(ben, direct[ben.id], "Based on: I love fresh air.")
        ben.tap(see(ben, direct[ben.id], "“I would swim.” It is 85 % sure", "Put it in my words"), "Put it in my words")
        see(ben, direct[ben.id], "What do you think")
        ben.say(direct[ben.id], "Neither, I prefer cycling.")
        be_told(ben, direct[ben.id], "mediator, not the group")
        tap(ben, direct[ben.id], "Confirm the guess")
        be_told(ben, direct[ben.id], OUTDATED)

        tap(ana, direct[ana.id], "Confirm the guess")
        assert "I would swim." in see(cleo, group, "Ana\nI would hike.").text  # A change would betray Ben's words.
        tap(cleo, direct[cleo.id], "Withdraw the guess")
        wait_for(lambda: "I would row" not in ana.dump(group) + cleo.dump(direct[cleo.id]), "the guess is deleted")
        assert [secret for secret in ("cycling", "% sure") if secret in cleo.dump(group)] == []

    def test_a_twin_answers_another_and_whoever_is_unheard_is_invited(self, club: Club) -> None:
        """What somebody tells the bot in private appears in the group's debate."""
        club.llm.play(Scenario(question="Tent or hut?", repliers=["Ben"]))
        group, users = club.link_group()
        ana, ben, cleo = users
        direct = {user.id: join(user, group) for user in users}
        for user, words in (ana, "I love a tent."), (ben, "I hate a tent."):
            user.say(direct[user.id], words)
            see(user, direct[user.id], "tent")
        ana.say(group, "/decide Tent or hut?")
        assert "has said nothing" in see(cleo, group, "Ben's twin, to Ana\nI hate a tent.").text

        cleo.say(direct[cleo.id], "/status")
        tap(cleo, direct[cleo.id], "Say what I think")
        see(cleo, direct[cleo.id], "What do you think")
        cleo.say(direct[cleo.id], "/tell A hut is dry.")
        assert "has said nothing" not in see(ana, group, "Cleo\nA hut is dry.").text

    def test_polls_are_public_or_secret_and_a_latecomer_gets_a_seat(self, club: Club) -> None:
        """A reply in a direct chat names the message that it answers."""
        group, (ana, ben, cleo) = club.link_group()
        direct = {user.id: join(user, group) for user in (ana, ben)}
        ana.say(group, "/poll Pizza or sushi?")
        poll = see(ben, group, "Options\n• Pizza\n• sushi", "Yes: sushi")
        ben.tap(poll, "Yes: sushi")
        see(ben, direct[ben.id], "2. sushi: yes")
        direct[cleo.id] = join(cleo, group)
        ballot = see(cleo, direct[cleo.id], "Your ballot")
        cleo.say(direct[cleo.id], "1 perhaps", ballot.id)
        see(cleo, direct[cleo.id], "Nothing is marked")
        cleo.say(direct[cleo.id], "1 no, 2 yes", ballot.id)
        see(cleo, direct[cleo.id], "1. Pizza: no")
        ana.say(direct[ana.id], "/status")
        see(ana, direct[ana.id], "Pizza: Cleo no")
        assert "Cleo no" not in ana.dump(group)
        ana.say(group, "/close", poll.id)
        see(ana, group, "Pizza: Cleo no")

        ana.say(group, "/secret Tea or coffee?")
        assert see(ben, group, "Votes are secret").buttons == ()
        for user in (ana, ben, cleo):
            user.say(direct[user.id], "1 no 2 yes", see(user, direct[user.id], "1. Tea").id)
        see(ana, group, "Decided: coffee")
        assert "Tea: " not in ana.dump(group)

    def test_who_may_link_a_group_or_an_account_and_whose_rooms_the_group_reads(self, club: Club) -> None:
        """A public group is refused, and the bot knows who is in a group."""
        club.llm.play(STORY)
        group, (ana, ben, cleo) = club.link_group()
        public = ana.create_group("Square", [ben], is_public=True)
        ben.say(public, "/link")
        assert "restart the server" in see(ben, public, "You may not link").text
        before = ana.read(public)
        ana.say(public, "/link")
        wait_for(lambda: [seen for seen in ana.read(public) if seen not in before], "the service's reason to refuse")
        assert not [id for id in club.api.get_me().projects if id.startswith("square")]

        club.api.put_person("benedict", name="Benedict")
        code = club.api.create_bot_code("benedict").code
        of_ben = ben.open_direct()
        ben.say(of_ben, f"/account {code}")
        see(ben, of_ben, "now reaches")
        of_cleo = cleo.open_direct()
        cleo.say(of_cleo, f"/account {code}")
        see(cleo, of_cleo, "does not work")

        join(ana, group)
        club.api.join_project(club.find_project(), "benedict")  # on the page, where nobody has told him of the group
        ana.say(group, "/decide Darts or chess?")
        see(ben, of_ben, "Proposal: Karaoke", "Agree")
        placeholder = see(ben, group, "Darts or chess?\nSomebody takes part", "Join")
        assert "Karaoke" not in cleo.dump(group)
        earlier = see(ben, of_ben, "", "Speak for me")
        ben.tap(placeholder, "Join")
        wait_for(lambda: earlier.id not in [seen.id for seen in ben.read(of_ben)], "a new offer")
        tap(ben, of_ben, "Speak for me")
        proposal = see(cleo, group, "Proposal: Karaoke")

        wait_for(lambda: "Proposal: Karaoke" not in ben.dump(of_ben), "the room leaves his direct chat")
        ben.say(of_ben, "/status")
        ben.tap(see(ben, of_ben, "Proposal: Karaoke\n0 of 3 have agreed", "Object"), "Object")
        assert "Darts" in see(ben, of_ben, "What should change?").text
        tap(ben, of_ben, "Never mind")
        be_told(ben, of_ben, "go to your twin again")
        ben.say(of_ben, "I love darts.")
        tap(ben, of_ben, "Object")
        see(ben, of_ben, "What should change?")
        ben.say(of_ben, "Too loud.")  # without the app's Reply
        be_told(ben, of_ben, "objected. The mediator")
        [session] = club.api.list_sessions("benedict")
        turns = club.api.list_turns("benedict", session.session_id)
        assert [turn.content for turn in turns if turn.role == "person"] == ["I love darts."]

        comment = ben.say(group, "Is there a tram?", proposal.id)
        see(cleo, group, "Is there a tram?")
        ben.edit(group, comment, "Is there a bus?")
        wait_for(lambda: "tram?" not in cleo.dump(group), "the first wording is deleted")
        ben.say(group, "/withdraw", see(ben, group, "Is there a bus?").id)
        wait_for(lambda: "bus?" not in cleo.dump(group), "the comment is deleted")

        club.api.leave_project(club.find_project(), "benedict")
        ben.say(of_ben, "I owe her money.", reply_to=ben.say(of_ben, "/help"))
        see(ben, of_ben, "group none of it")

    def test_the_plan_is_read_its_tasks_are_finished_and_twins_watch_it(self, club: Club) -> None:
        """Reminders and notices reach a direct chat unasked, and lists keep their lines."""
        tasks = [
            {"label": "Hosting", "owner": "Ben", "last_day": "2026-06-02"},
            {"label": "Flyers", "owner": "Ben", "last_day": "2026-06-20"},
        ]
        notice = {"rests_on": [1], "text": "Mondays clash.", "step": "Move it", "kind": "question", "changes": [1]}
        story = Scenario(
            question="Who does what?",
            moves=[
                Move("Ben does it", "- We meet on Mondays.\n- Ben does the hosting and flyers.", facts={"tasks": tasks})
            ],
            replies={"are finished": "[command]"},
            answers={
                "DetectedCommand": {"command": {"action": "finish_task", "quote": "Flyers are finished"}},
                "SelectedTargets": {"ids": [2], "certain": True},
                "WatchAnswer": {"notice": notice | {"draft": "Shall we meet on Tuesdays?"}},
            },
        )
        club.llm.play(story)
        group, (ana, ben, cleo) = club.link_group()
        of_ana = join(ana, group)
        ana.say(of_ana, "/timezone oslo")  # where it is day
        see(ana, of_ana, "Your time zone is Europe/Oslo")
        of_ben = join(ben, group)
        ana.say(group, "/decide Who does what?")
        for user in (ana, ben):
            tap(user, group, "Agree")
        ana.say(group, "/close", see(ana, group, "", "Agree").id)  # Cleo has not joined.

        ben.tap(see(ben, of_ben, "Due soon: Hosting", "Done"), "Done")
        wait_for(lambda: "Due soon" not in ben.dump(of_ben), "the reminder is deleted")
        ana.say(group, "/plan")
        plan = see(cleo, group, ": the plan")
        assert (
            "Tasks\n• Flyers: Ben, due Saturday 20 June 2026\n\nDecided: Who does what? (2 agreed in person)\n"
            "• We meet on Mondays." in plan.text
        )
        assert plan.text.count("Flyers") == 1
        tap(ben, of_ben, "Undo 1: Hosting")
        see(ben, of_ben, "Your tasks", "Done 1: Hosting")
        ben.say(of_ben, "Flyers are finished.")
        see(ben, of_ben, "“Flyers” as done")
        ben.say(of_ben, "/plan")
        assert "Tasks\n• Hosting: Ben, due Tuesday 2 June 2026\n\n" in see(ben, of_ben, ": the plan").text
        ana.say(of_ana, "/tasks")
        see(ana, of_ana, "You have no open task.")

        club.api.post_message(club.find_project(), text="The hall is shut on Mondays.")
        club.watch_plans()
        ben.tap(see(ben, of_ben, "Mondays clash.", "Dismiss"), "Dismiss")
        wait_for(lambda: "Mondays clash" not in ben.dump(of_ben), "the notice is deleted")
        ana.tap(see(ana, of_ana, "Shall we meet on Tuesdays?", "Dismiss"), "Send it")
        see(cleo, group, "Shall we meet on Tuesdays?\nAsked by Ana")
        assert "Mondays clash" not in cleo.dump(group)

        [monday] = [line.id for line in club.api.get_plan(club.find_project()).decisions[0].lines if "Mon" in line.text]
        club.api.open_room(project=club.find_project(), question="Friday or Sunday?", mode="poll", ends=[monday])
        for chat in (group, of_ben):
            assert (
                "“Keep it as it is” would replace\n• We meet on Mondays."
                in see(ben, chat, "Friday or Sunday?\n\n").text
            )

    def test_whoever_missed_a_decision_changes_tasks_and_challenges_it(self, club: Club) -> None:
        """The buttons of a message change with each tap."""
        facts = {
            "meetings": [
                {"label": "Darts", "start": "2026-06-08T19:00", "end": "2026-06-08T21:00", "repeats": "FREQ=WEEKLY"}
            ],
            "tasks": [{"label": "Flyers", "owner": "Ben", "last_day": "2026-06-20"}],
        }
        club.llm.play(Scenario(question="Who does what?", moves=[Move("Darts", "- We play darts.", facts=facts)]))
        group, (ana, ben, _) = club.link_group()
        of_ana, of_ben = join(ana, group), join(ben, group)
        ana.say(group, "/decide Who does what?")
        tap(ana, group, "Agree")
        ana.say(group, "/close", see(ana, group, "", "Agree").id)
        missed = see(ben, of_ben, "decided without your answer", "Challenge it")

        ben.say(of_ben, "/tasks")
        ben.tap(see(ben, of_ben, "1. Flyers: offered to Ben", "Accept 1: Flyers"), "Accept 1: Flyers")
        tap(ben, of_ben, "Move or hand back 1")
        tap(ben, of_ben, "Move to Saturday 27 June 2026")
        ben.tap(see(ben, of_ben, "Ben, due Saturday 27 June", "Move or hand back 1"), "Move or hand back 1")
        ben.say(of_ben, "2026-07-01", see(ben, of_ben, "For another day").id)
        ben.tap(see(ben, of_ben, "Ben, due Wednesday 1 July", "Move or hand back 1"), "Move or hand back 1")
        tap(ben, of_ben, "Hand it back")
        see(ben, of_ben, "1. Flyers: no owner")
        ana.say(group, "/task Buy darts")
        see(ana, of_ana, "To take in", "Take 2: Flyers")
        ana.tap(see(ana, of_ana, "Flyers", "Take"), "Take")  # on the notice that it is free
        see(ana, of_ana, "1. Flyers: Ana")

        ana.say(of_ana, "/plan")
        tap(ana, of_ana, "Call off a meeting")
        tap(ana, of_ana, "Call off Monday 15 June 2026")
        project = club.find_project()
        wait_for(lambda: "15 June 2026 is called off" in club.api.get_plan_markdown(project), "the date is called off")

        ben.tap(missed, "Challenge it")
        see(ben, of_ben, "is your challenge")
        ben.say(of_ben, "I have zqx on Mondays.")
        be_told(ben, of_ben, "challenged it. The mediator")
        see(ana, group, "Keep this decision")
        ana.say(group, "/plan")
        plan = see(ana, group, ": the plan").text
        assert ("Buy darts: Ana" in plan, "is being challenged" in plan, "Added by" in plan) == (True, True, False)
        assert "zqx" not in ana.dump(group)

    def test_a_restored_bot_reads_what_was_written_meanwhile(self, club: Club) -> None:
        """What people write while the server moves to another folder is read afterwards."""
        group, (ana, _, _) = club.link_group()
        direct = join(ana, group)
        ana.say(direct, "/timezone oslo")  # An app that encrypts shares its key only once.
        see(ana, direct, "Your time zone is Europe/Oslo")

        club.move_by_backup()
        ana.say(direct, "/timezone lisbon")
        club.start()
        see(ana, direct, "Your time zone is Europe/Lisbon")


def _fetch_file(user: ChatUser, chat: str, caption: str) -> bytes:
    """Wait for the file of the message with these words, and return its content. A service may attach it later."""
    _, content = wait_for(lambda: see(user, chat, caption).file, "the file is attached")
    return content
