"""A member changes a task that they have added, in their direct chat."""

from parley.testing.bot.club import Club, be_told, join, see, tap


def test_an_added_task_is_reworded_and_deleted(club: Club) -> None:
    group, (ana, _, _) = club.link_group()
    of_ana = join(ana, group)
    ana.say(group, "/task Buy darts")
    tap(ana, of_ana, "Move or change 1")
    tap(ana, of_ana, "Reword it")
    see(ana, of_ana, "the new wording")
    ana.say(of_ana, "Buy chalk")
    ana.tap(see(ana, of_ana, "1. Buy chalk", "Move or change 1"), "Move or change 1")
    assert [task.label for task in club.api.get_plan(club.find_project()).tasks] == ["Buy chalk"]

    tap(ana, of_ana, "Delete it")
    be_told(ana, of_ana, "It is deleted.")
    assert club.api.get_plan(club.find_project()).tasks == []
