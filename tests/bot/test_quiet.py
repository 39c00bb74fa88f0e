"""The bot says little: what goes to a direct chat, and what is never edited."""

from parley.testing import Move, Scenario
from parley.testing.bot.club import Club, be_told, join, see, tap
from parley.testing.waiting import wait_for
from tests.e2e.server import ApiClient

EVENING = {"meetings": [{"label": "Karaoke", "start": "2026-06-12T19:00", "end": "2026-06-12T21:00"}]}


def test_a_direct_chat_holds_only_what_is_private_and_no_answer_edits_the_proposal(club: Club) -> None:
    move = Move("Karaoke", "We sing at the harbour bar.", facts=EVENING)
    club.llm.play(Scenario(moves=[move]))
    group, (ana, ben, cleo) = club.link_group()
    of_ana, of_ben, of_cleo = (join(user, group) for user in (ana, ben, cleo))
    ben.say(of_ben, "I hate karaoke.")
    see(ben, of_ben, "karaoke")
    ApiClient(club.api).wait_for_jobs()
    before = ana.dump(of_ana)

    ana.say(group, "/decide What shall we do?")
    proposal = see(ana, group, "We sing at the harbour bar.", "Leave it to my twin")
    warning = see(ben, of_ben, "Your twin is against this.", "Agree")
    assert "Karaoke" not in cleo.dump(of_cleo)
    ana.tap(proposal, "Agree")
    be_told(ana, of_ana, "You have agreed")
    ben.tap(warning, "Agree")
    cleo.say(of_cleo, "/status")
    see(cleo, of_cleo, "2 of 3 have agreed", "Agree")
    assert ana.dump(group).count("Proposal: Karaoke") == 1
    cleo.tap(proposal, "Leave it to my twin")

    see(ana, group, "Decided: Karaoke")
    wait_for(lambda: "is against" not in ben.dump(of_ben), "the warning is deleted")
    wait_for(lambda: "Proposal: Karaoke" not in ana.dump(group), "the decision replaces the proposal")
    assert ana.dump(of_ana) == before
    assert "harbour" not in ben.dump(of_ben) + cleo.dump(of_cleo)


def test_a_room_that_the_group_may_not_read_is_in_the_direct_chat_until_its_person_leaves(club: Club) -> None:
    club.llm.play(Scenario(moves=[Move("Karaoke", "We sing at the harbour bar.", facts=EVENING)]))
    group, (ana, ben, _) = club.link_group()
    of_ana, of_ben = join(ana, group), join(ben, group)
    ana.say(group, "/decide What shall we do?")
    see(ana, group, "harbour bar")

    club.api.put_person("dora", name="Dora")
    club.api.join_project(club.find_project(), "dora")  # on the page
    proposal = see(ana, of_ana, "harbour bar", "Agree")
    wait_for(lambda: "harbour" not in ben.dump(group), "the room leaves the group")
    assert "time zone" not in proposal.text
    assert proposal.text.count("For you") == proposal.text.count("12 June 2026") == 1
    tap(ben, of_ben, "Agree")
    be_told(ben, of_ben, "You have agreed")
    ana.say(of_ana, "/close", proposal.id)
    decision = see(ben, of_ben, "Decided: Karaoke")
    assert "For you" in decision.text
    assert b"DTSTART:20260612T" in decision.file[1]

    ben.leave(group)
    wait_for(lambda: "harbour" not in ben.dump(of_ben), "the room leaves his direct chat")
