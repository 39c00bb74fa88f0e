"""The bot says nothing of what twins settle until their digest. The LLM is scripted."""

from parley.testing import Move, Scenario
from parley.testing.bot.club import Club, be_told, join, see, tap
from parley.testing.waiting import wait_for
from tests.e2e.server import ApiClient
from tests.e2e.settlers import backdate_decisions


def test_what_twins_settle_comes_only_in_one_message_with_its_answers(club: Club) -> None:
    group, (ana, ben, cleo) = club.link_group()
    of_ana, of_ben, _ = (join(user, group) for user in (ana, ben, cleo))
    project = club.find_project()
    operator = ApiClient(club.api)
    people = club.api.get_project(project).members
    for person in people:
        club.api.add_entries(person, entries=[{"value": {"type": "preference", "subject": "tea", "score": 0.6}}])
        club.api.change_disclosure(person, project, mode="settle_for_me")
    operator.wait_for_jobs()

    pair = [person for person in people if not person.startswith("cleo")]

    def put(thing: str, sure: int, **terms: object) -> str:
        question = f"What do we call the {thing}?"
        move = Move(f"A new {thing}", f"We rename the {thing}.")
        club.llm.play(Scenario(question=question, moves=[move], content={thing: sure}))
        body = {"project": project, "question": question, "mode": "debate", "wait_for_people": True, **terms}
        room = operator.http.post("/rooms", json=body).raise_for_status().json()["room_id"]
        return operator.wait_for_result(room)["status"]

    assert put("folder", 90) == "closed"  # for the group
    assert put("logo", 90, participants=pair) == "closed"  # for the direct chats
    assert (put("hall", 40), put("band", 40, participants=pair)) == ("open", "open")
    see(ana, group, "We rename the hall.", "Agree")
    see(ben, of_ben, "We rename the band.", "Agree")
    assert not any(thing in ana.dump(group) + ben.dump(of_ben) for thing in ("folder", "logo"))

    backdate_decisions(club.server, [project])
    digest = see(ben, of_ben, "settled: 2 small", "All fine")
    assert all(words in digest.text for words in ("We rename the folder.", "We rename the logo."))
    ben.tap(digest, "1: Ask me about such things")
    be_told(ben, of_ben, "Your twin has your answer")
    left = {"Fine: 2", "2: Ask me about such things", "2: Object"}
    wait_for(lambda: set(see(ben, of_ben, "has settled").buttons) == left, "the answered buttons go")

    tap(ben, of_ben, "2: Object")
    see(ben, of_ben, "is your challenge")
    ben.say(of_ben, "I liked the old logo.")
    be_told(ben, of_ben, "You have challenged it")
    wait_for(lambda: not see(ben, of_ben, "has settled").buttons, "all is answered")
    assert see(ben, of_ben, "has settled").id == digest.id
    assert see(ben, of_ben, "It is being challenged").id == digest.id

    tap(ana, of_ana, "All fine")
    wait_for(lambda: not see(ana, of_ana, "has settled").buttons, "one tap has answered both")
