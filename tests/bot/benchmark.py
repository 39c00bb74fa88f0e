"""Measure one decision of five members on a real Synapse with its default rate limits, and an instant, scripted LLM.

Run `python -m tests.bot.benchmark [CHECKOUT]`. Another checkout of 0.7.0 or later, with its `.venv`, is measured in the
same run.
"""

import json
import sys
import time
from pathlib import Path
from subprocess import PIPE, Popen
from tempfile import TemporaryDirectory
from typing import NamedTuple

from evals.temporary_server import temporary_server, wait_until
from parley.testing.bot.network import ChatUser, SeenMessage
from tests.bot.matrix import MatrixNetwork, run_matrix

_MEMBERS = ("Ana", "Ben", "Cleo", "Dan", "Eva")
_PAUSE_S = 0.5
_QUIET_S = 12  # By default, Synapse takes one event in five seconds after the first ten.
_REFILL_S = 50

# Each checkout runs its own scripted LLM, since the schemas of the answers change.
_RUN_LLM = """
import json, sys
from parley.testing import Move, Scenario, ScriptedEndpoint
with ScriptedEndpoint() as llm:
    llm.play(Scenario(moves=[Move("Karaoke")]))
    print(json.dumps(llm.environment), flush=True)
    sys.stdin.read()
"""


class DecisionCost(NamedTuple):
    """The bot's events, and the seconds from the question to its buttons and from the last tap to "Decided"."""

    events: int
    proposal_s: float
    decision_s: float


def _see(user: ChatUser, chat: str, words: str, *buttons: str) -> SeenMessage:
    def find() -> list[SeenMessage]:
        return [seen for seen in user.read(chat) if words in seen.text and set(buttons) <= set(seen.buttons)]

    return wait_until(find, f"the bot says {words!r}", _PAUSE_S)[-1]


def _count_when_quiet(network: MatrixNetwork) -> int:
    """Wait until the bot has nothing more to send, and return the number of all its events."""
    count = -1
    while count != (count := network.count_events()):
        time.sleep(_QUIET_S)
    return count


def _set_up_group(members: list[ChatUser]) -> str:
    owner, *others = members
    group = owner.create_group("Club", others)
    owner.say(group, "/link")
    for member in members:
        member.tap(_see(member, group, "", "Join"), "Join")
        direct = member.follow_invitation()
        offer = _see(member, direct, "Everybody in the group reads", "Speak for me")
        member.tap(offer, offer.buttons[0])
        _see(member, direct, "You have joined")
        print("a member has joined", file=sys.stderr)
    return group


def _decide(network: MatrixNetwork, members: list[ChatUser], group: str) -> DecisionCost:
    """Ask a question, and let everybody agree once the bot has put it to them in every chat."""
    asker = members[0]
    events_before = _count_when_quiet(network)
    time.sleep(_REFILL_S)

    asked_at = time.monotonic()
    asker.say(group, "/decide Bowling or karaoke?")
    proposal = _see(asker, group, "Proposal: Karaoke", "Agree", "Object")
    proposal_s = time.monotonic() - asked_at
    print("the proposal is there", file=sys.stderr)

    _count_when_quiet(network)
    for member in members:
        member.tap(proposal, "Agree")
    tapped_at = time.monotonic()
    _see(asker, group, "Decided: Karaoke")
    decision_s = time.monotonic() - tapped_at
    return DecisionCost(_count_when_quiet(network) - events_before, proposal_s, decision_s)


def measure(checkout: Path | None) -> DecisionCost:
    """Measure another checkout, or this one."""
    with (
        TemporaryDirectory() as folder,
        run_matrix(Path(folder), is_limited=True) as network,
        Popen([sys.executable, "-c", _RUN_LLM], cwd=checkout, stdin=PIPE, stdout=PIPE) as llm,
    ):
        assert llm.stdout
        endpoint = json.loads(llm.stdout.readline())
        members: list[ChatUser] = [network.add_user(name) for name in _MEMBERS]
        fields = network.settings | {"admins": members[0].id}
        prefix = f"BOT__{fields.pop('service')}__"
        settings = {f"{prefix}{name}".upper(): value for name, value in fields.items()}
        with temporary_server(settings, endpoint=endpoint, checkout=checkout):
            return _decide(network, members, _set_up_group(members))


def main() -> None:
    """Print the figures, and their ratios to those of another checkout."""
    cost = measure(None)
    print(cost, file=sys.stderr)
    baseline = measure(Path(sys.argv[1]).resolve()) if sys.argv[1:] else None
    for name, value in cost._asdict().items():
        before = getattr(baseline, name, None)
        print(f"{name}: {value:.0f}" + (f", against {before:.0f}: {value / before:.2f}" if before else ""))


if __name__ == "__main__":
    main()
