"""One server on two chat services whose IDs collide, beside two services that do not work."""

import io
import zipfile
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass

import pytest

from parley.client import Client
from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.bot.club import be_told, join, see, tap
from parley.testing.bot.network import ChatUser
from parley.testing.server import NO_COMPACTION, NO_ENTITIES, RUNTIME, running_server
from parley.testing.waiting import wait_for
from tests.bot.telegram import TelegramNetwork, run_telegram
from tests.fakes.plugins import write_package

pytestmark = pytest.mark.own_process("A server connects to its chat services at its start, and this one has four.")

PLUGIN = "from serving.bot.messengers.telegram import TELEGRAM"
SERVICES = {"second": "TELEGRAM", "refused": "TELEGRAM", "broken": "MISSING"}


@dataclass(frozen=True)
class TwoServices:
    """Both number their users from 1001. That user may link groups on the first, and 1002 on the second."""

    first: TelegramNetwork
    second: TelegramNetwork
    llm: ScriptedEndpoint
    api: Client


@pytest.fixture
def both(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Iterator[TwoServices]:
    packages = tmp_path_factory.mktemp("packages")
    write_package(packages, "parley_others", PLUGIN, {"parley.messengers": SERVICES})
    monkeypatch.syspath_prepend(packages)  # for a forked server
    monkeypatch.setenv("PYTHONPATH", str(packages))

    with ExitStack() as stack:
        first = stack.enter_context(run_telegram())
        second = stack.enter_context(run_telegram())
        llm = stack.enter_context(ScriptedEndpoint())
        settings = {"PARLEY_BOT__BROKEN__TOKEN": "any", "PARLEY_BOT__REFUSED__TOKEN": "wrong"}
        settings["PARLEY_BOT__REFUSED__URL"] = first.settings["url"]
        settings |= first.build_environment(["1001"])
        for name, value in second.build_environment(["1002"]).items():
            settings[name.replace("TELEGRAM", "SECOND")] = value
        settings |= llm.environment | RUNTIME | NO_ENTITIES | NO_COMPACTION
        server = stack.enter_context(running_server(tmp_path_factory.mktemp("state"), **settings))
        yield TwoServices(first, second, llm, stack.enter_context(Client(server.url)))


def test_members_on_two_services_decide_together_and_equal_ids_never_meet(both: TwoServices) -> None:
    ana, ben = map(both.first.add_user, ("Ana", "Ben"))
    cleo, ana_again = map(both.second.add_user, ("Cleo", "Ana"))
    group = ana.create_group("Club", [ben])
    assert (cleo.id, ana_again.id, cleo.create_group("Annex", [ana_again])) == (ana.id, ben.id, group)

    # Ana founds a project on the first service. Only as its owner does she give it a group on the second.
    ana.say(group, "/link")
    of_ana, of_ben = join(ana, group), join(ben, group)
    [project] = both.api.get_me().projects
    cleo.say(group, f"/link {project}")
    see(cleo, group, "add 1001 to PARLEY_BOT__SECOND__ADMINS")
    ana_again.say(group, f"/link {project}")
    see(ana_again, group, "first send me /account CODE")
    of_ana_again = ana_again.open_direct()
    ana_again.say(of_ana_again, f"/account {both.api.create_bot_code(both.api.get_project(project).owner).code}")
    both.api.put_person("dan", name="Dan")
    both.api.put_project("choir", title="Choir", members=["dan"])
    ana_again.say(group, "/link choir")
    be_told(ana_again, of_ana_again, "own no project")
    ana_again.say(group, f"/link {project}")
    of_cleo = join(cleo, group)
    ana_again.say(of_ana_again, "/start")
    tap(ana_again, of_ana_again, "Speak for me")
    assert len(both.api.get_project(project).members) == 3
    ana_again.say(third := ana_again.create_group("Third", [cleo]), f"/link {project}")
    see(ana_again, third, "has a group")

    # Her twin answers each message where she wrote it, although both have one ID.
    both.first.next_update = both.second.next_update = 600_000
    ana.say(of_ana, "I love figs.")
    see(ana, of_ana, "figs")
    ana_again.say(of_ana_again, "What about my tinnitus?")
    answer = see(ana_again, of_ana_again, "Based on")

    # A private question reaches both her chats, and one answer ends it in both.
    both.llm.play(Scenario(moves=[Move("Karaoke", ask_people={"Ana": "Could we take your van?"})]))
    ana.say(group, "/decide What shall we do?")
    see(ana, of_ana, "your van")
    ana_again.say(of_ana_again, "It was repossessed.", see(ana_again, of_ana_again, "your van").id)
    wait_for(lambda: "your van" not in ana.dump(of_ana) + ana_again.dump(of_ana_again), "the question is deleted")
    assert answer.text not in [seen.text for seen in ana.read(of_ana)]

    # Not all have joined in either group, so the room is in the direct chats.
    see(ben, group, "has not joined")
    members = (ana, of_ana), (ben, of_ben), (cleo, of_cleo)
    for user, chat in members:
        tap(user, chat, "Agree")
    ana.say(of_ana, "/close", see(ana, of_ana, "Proposal: Karaoke").id)
    for user, chat in (*members, (ana_again, of_ana_again)):
        see(user, chat, "Decided: Karaoke")
    assert "Karaoke" not in ben.dump(group) + cleo.dump(group)
    assert "What shall we do?" not in cleo.dump(group)  # It was asked in the other group.
    of_others = ben.dump(of_ben) + cleo.dump(of_cleo) + ben.dump(group) + cleo.dump(group)
    assert [secret for secret in ("tinnitus", "your van", "repossessed") if secret in of_others] == []

    # Export and erasure on one service cover the other.
    ana.say(of_ana, "/export")
    with zipfile.ZipFile(io.BytesIO(see(ana, of_ana, "all your data").file[1])) as export:
        exported = b"".join(map(export.read, export.namelist()))
    assert b"chat bot on telegram" in exported
    assert b"chat bot on second" in exported
    ana.say(of_ana, "/erase everything")
    wait_for(lambda: ana_again.read(of_ana_again) == [], "her other chat is emptied")
    see(cleo, of_cleo, "You have joined")


def test_a_removed_member_does_not_return_through_another_group(both: TwoServices) -> None:
    ana, ben = map(both.first.add_user, ("Ana", "Ben"))
    ben_again, ana_again = map(both.second.add_user, ("Ben", "Ana"))
    group = ana.create_group("Club", [ben])
    ana.say(group, "/link")
    join(ana, group)
    join(ben, group)
    [project] = both.api.get_me().projects
    owner, member = both.api.get_project(project).members

    def use_account(user: ChatUser, uid: str) -> str:
        user.say(direct := user.open_direct(), f"/account {both.api.create_bot_code(uid).code}")
        see(user, direct, "reaches the twin of your account")
        return direct

    both.api.leave_project(project, member)
    annex = ana_again.create_group("Annex", [ben_again])
    use_account(ana_again, owner)
    ana_again.say(annex, f"/link {project}")
    see(ana_again, annex, "linked to an existing project")

    direct = use_account(ben_again, member)
    tap(ben_again, direct, "Speak for me")
    be_told(ben_again, direct, "You have been removed")
    assert both.api.get_project(project).members == [owner]

    both.api.put_project(project, title="Club", members=[owner, member])
    tap(ben_again, direct, "Speak for me")
    see(ben_again, direct, "You have joined")
