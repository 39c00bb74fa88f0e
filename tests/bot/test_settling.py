"""In a chat, whoever lets their twin settle small things is left in peace. The LLM's answers are scripted."""

from parley.testing import Move, Scenario
from parley.testing.bot.club import Club, join, see, tap

RENAME = "We rename the folder."


def test_a_twin_agrees_for_its_person_who_alone_can_look_that_up(club: Club) -> None:
    group, (ana, ben, cleo) = club.link_group()
    of_ana = join(ana, group)
    join(cleo, group)
    of_ben = join(ben, group, "Speak, and settle small things")
    ben.say(of_ben, "I love tidy code.")  # A twin that knows nothing is never sure.
    see(ben, of_ben, "tidy code")

    club.llm.play(Scenario(moves=[Move(RENAME)], content={RENAME: 92}))
    ana.say(group, "/decide What do we call the folder?")
    see(ana, group, f"Proposal: {RENAME}", "Agree")
    ben.say(of_ben, "/status")
    assert "92 % sure" in see(ben, of_ben, "agreed for you", "Object").text
    assert "agreed for you" not in str([ana.read(group), ana.read(of_ana)])

    tap(ana, group, "Agree")
    tap(cleo, group, "Agree")
    see(ana, group, "2 of 3 agreed")
    ben.say(of_ben, "/plan")
    see(ben, of_ben, "(2 agreed in person)")
    assert "decided without your answer" not in str(ben.read(of_ben))


def test_whoever_is_asked_for_approval_sees_the_diff(club: Club) -> None:
    group, (ana, ben, _) = club.link_group()
    join(ana, group)
    of_ben = join(ben, group)
    club.api.request_approval(project=club.find_project(), intention="Tidy __init__.py.", diff="+<plan>paid</plan>")
    assert "+<plan>paid</plan>" in see(ben, group, "Tidy __init__.py.", "Agree").text
    assert sum("Tidy __init__.py." in seen.text for seen in ben.read(group)) == 1
    tap(ben, group, "Object")
    see(ben, of_ben, "also a private one")
