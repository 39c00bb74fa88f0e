"""A server with the bot on a chat service, and what its users often do."""

import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import psycopg

from memory.embedded_postgres import start_or_join
from memory.jobs import QUEUE
from serving.workers.periodic import WATCH_TASK
from tests.bot.network import ChatNetwork, ChatUser, SeenMessage
from tests.e2e.conftest import NO_COMPACTION, NO_ENTITIES, RUNTIME
from tests.e2e.server import JUNE, ApiClient, running_server, server_environment, wait_for
from tests.fakes.scripted import ScriptedEndpoint


class Club:
    """A chat service, a server that can be killed, and a linked group of Ana, Ben and Cleo."""

    def __init__(self, network: ChatNetwork, state: Path, stack: ExitStack, groups: int = 80) -> None:
        self.network = network
        self.is_matrix = network.settings["service"] == "matrix"
        self.llm = stack.enter_context(ScriptedEndpoint())
        self.admins = [network.add_user("Ana") for _ in range(groups)]  # The server reads them only at its start.
        self._state = state
        self._stack = stack
        fields = network.settings | {"admins": ",".join(admin.id for admin in self.admins)}
        service = fields.pop("service")
        self._settings = {f"PARLEY_BOT__{service}__{name}".upper(): value for name, value in fields.items()}
        self.start()

    def start(self, now: str = JUNE, **changes: str) -> None:
        settings = self._settings | self.llm.environment | RUNTIME | NO_ENTITIES | NO_COMPACTION | changes
        self.server = self._stack.enter_context(running_server(self._state, now, **settings))
        self.api = self._stack.enter_context(ApiClient.at(self.server.url).api)

    def move_by_backup(self) -> None:
        """Back up the running server, kill it, and restore that in a new folder, from which it starts next."""

        def run(command: str) -> None:
            environment = server_environment(self._state, JUNE, {})
            subprocess.run([sys.executable, "-m", "serving", command, backup], env=environment, check=True)

        backup = self._state.with_suffix(".tar.gz")
        run("backup")
        self.kill()
        self._state = self._state.with_suffix(".restored")
        run("restore")

    def link_group(self) -> tuple[str, list[ChatUser]]:
        ana = self.admins.pop()
        others = [self.network.add_user(name) for name in ("Ben", "Cleo")]
        group = ana.create_group(f"Club {len(self.admins)}", others)
        ana.say(group, "/link")
        see(ana, group, "Nobody else's messages")
        return group, [ana, *others]

    def find_project(self) -> str:
        [project] = [id for id in self.api.get_me().projects if id.startswith(f"club-{len(self.admins)}-")]
        return project

    def list_posts(self) -> list[str]:
        return [post.text for post in self.api.list_messages(self.find_project()).messages if post.text]

    def watch_plans(self) -> None:
        """Start the job in which twins watch their plans, without waiting for its hour."""
        with psycopg.connect(start_or_join(self._state / "postgres")) as connection:
            insert = "INSERT INTO procrastinate_jobs (queue_name, task_name) VALUES (%s, %s)"
            connection.execute(insert, [QUEUE, WATCH_TASK])

    def kill(self) -> None:
        """Kill the server, but not between sending a message and storing its ID, which Telegram would double."""
        with psycopg.connect(start_or_join(self._state / "postgres")) as connection:

            def lock_if_idle() -> bool:
                connection.rollback()
                connection.execute("LOCK bot_message")
                return not connection.execute("SELECT FROM bot_message WHERE message = ''").fetchall()

            wait_for(lock_if_idle, "no message is being sent")
            self.server.kill_all()
            connection.close()


def see(user: ChatUser, chat: str, words: str, button: str = "") -> SeenMessage:
    """Wait for the bot's latest message with these words, and with this button."""

    def find() -> list[SeenMessage]:
        return [seen for seen in user.read(chat) if words in seen.text and button in ("", *seen.buttons)]

    try:
        return wait_for(find, f"the bot says {words!r}")[-1]
    except AssertionError as error:
        error.add_note("\n".join(map(str, user.read(chat))))
        raise


def tap(user: ChatUser, chat: str, button: str) -> None:
    user.tap(see(user, chat, "", button), button)


def join(user: ChatUser, group: str, mode: str = "Speak for me") -> str:
    """Join by three taps, and return the direct chat."""
    tap(user, group, "Join")
    direct = user.follow_invitation()
    user.tap(see(user, direct, "Everybody in the group reads", mode), mode)
    see(user, direct, "You have joined")
    return direct


def be_told(user: ChatUser, direct: str, words: str) -> None:
    wait_for(lambda: words in str([user.list_popups(), user.read(direct)]), f"the user is told {words!r}")
