"""A server with the bot on a chat service, and the steps that its users often take."""

import os
from collections.abc import Mapping
from contextlib import ExitStack
from multiprocessing.context import ForkServerContext, SpawnContext
from pathlib import Path

import psycopg

from memory.embedded_postgres import start_or_join
from memory.jobs import QUEUE
from parley.client import Client, Timeouts
from parley.testing.bot.network import ChatNetwork, ChatUser, SeenMessage
from parley.testing.forked_server import CAN_FORK
from parley.testing.scripted.model import ScriptedEndpoint
from parley.testing.server import JUNE, NO_COMPACTION, NO_ENTITIES, RUNTIME, running_server, server_environment
from parley.testing.waiting import PATIENCE_S, wait_for
from serving.cli import main
from serving.workers.periodic import WATCH_TASK


class Club:
    """A Parley server whose bot is on a chat service. Tests share it, and each links a group of its own.

    Args:
        state: An empty folder for the server's data and logs.
        stack: Stops the server and the LLM when it is closed.
        groups: How often `link_group` can be called.

    Attributes:
        llm: The server's scripted LLM.
        server: The server, since its latest start.
        api: A client of that server, with an operator's rights.
    """

    def __init__(self, network: ChatNetwork, state: Path, stack: ExitStack, groups: int = 80) -> None:
        self.network = network
        self.llm = stack.enter_context(ScriptedEndpoint())
        self.admins = [network.add_user("Ana") for _ in range(groups)]  # The server reads them only at its start.
        self._state = state
        self._stack = stack
        self._settings = network.build_environment([admin.id for admin in self.admins])
        self.start()

    def start(self, now: str = JUNE, **changes: str) -> None:
        """Start the server again after `kill`, with its clock at `now`. `changes` are environment variables."""
        settings = self._settings | self.llm.environment | RUNTIME | NO_ENTITIES | NO_COMPACTION | changes
        self.server = self._stack.enter_context(running_server(self._state, now, **settings))
        timeouts = Timeouts(request_s=PATIENCE_S, wait_s=PATIENCE_S, pause_s=0.1)
        self.api = self._stack.enter_context(Client(self.server.url, timeouts=timeouts))

    def move_by_backup(self) -> None:
        """Back up the running server, kill it, and restore that in a new folder, from which it starts next."""

        def run(command: str) -> None:
            environment = server_environment(self._state, JUNE, {})
            context = ForkServerContext() if CAN_FORK else SpawnContext()  # A fork has its imports.
            process = context.Process(target=_run_command, args=[environment, command, str(backup)])
            process.start()
            process.join()
            assert process.exitcode == 0, f"`parley {command}` failed"

        backup = self._state.with_suffix(".tar.gz")
        run("backup")
        self.kill()
        self._state = self._state.with_suffix(".restored")
        run("restore")

    def link_group(self) -> tuple[str, list[ChatUser]]:
        """Return the ID of a new, linked group, and its new users Ana, Ben and Cleo. None has joined the project."""
        ana = self.admins.pop()
        others = [self.network.add_user(name) for name in ("Ben", "Cleo")]
        group = ana.create_group(f"Club {len(self.admins)}", others)
        ana.say(group, "/link")
        see(ana, group, "Nobody else's messages")
        return group, [ana, *others]

    def find_project(self) -> str:
        """Return the ID of the project of the group that was linked last."""
        [project] = [id for id in self.api.get_me().projects if id.startswith(f"club-{len(self.admins)}-")]
        return project

    def list_posts(self) -> list[str]:
        """Return the messages of that group from which twins may learn."""
        return [post.text for post in self.api.list_messages(self.find_project()).messages if post.text]

    def watch_plans(self) -> None:
        """Start the job in which twins watch their plans, without waiting for its hour."""
        with psycopg.connect(start_or_join(self._state / "postgres")) as connection:
            insert = "INSERT INTO procrastinate_jobs (queue_name, task_name) VALUES (%s, %s)"
            connection.execute(insert, [QUEUE, WATCH_TASK])

    def kill(self) -> None:
        """Kill the server, but not between sending a message and storing its ID, which some services would double."""
        with psycopg.connect(start_or_join(self._state / "postgres")) as connection:

            def lock_if_idle() -> bool:
                connection.rollback()
                connection.execute("LOCK bot_message")
                return not connection.execute("SELECT FROM bot_message WHERE message = ''").fetchall()

            wait_for(lock_if_idle, "no message is being sent")
            self.server.kill_all()
            connection.close()


def _run_command(environment: Mapping[str, str], *arguments: str) -> None:
    """Become the process of a `parley` command."""
    os.environ.clear()  # noqa: TID251  It is a process of its own.
    os.environ.update(environment)  # noqa: TID251
    main(arguments)


def see(user: ChatUser, chat: str, words: str, button: str = "") -> SeenMessage:
    """Wait for a message of the bot's with these words and this button, and return the latest.

    Raises:
        AssertionError: None came. Its note has all that the user sees in the chat.
    """

    def find() -> list[SeenMessage]:
        return [seen for seen in user.read(chat) if words in seen.text and button in ("", *seen.buttons)]

    try:
        return wait_for(find, f"the bot says {words!r}")[-1]
    except AssertionError as error:
        error.add_note("\n".join(map(str, user.read(chat))))
        raise


def tap(user: ChatUser, chat: str, button: str) -> None:
    """Wait for a message with this button, and tap it on the latest."""
    user.tap(see(user, chat, "", button), button)


def join(user: ChatUser, group: str, mode: str = "Speak for me") -> str:
    """Join a group's project by its buttons, and return the ID of the user's direct chat."""
    tap(user, group, "Join")
    direct = user.follow_invitation()
    user.tap(see(user, direct, "Everybody in the group reads", mode), mode)
    see(user, direct, "You have joined")
    return direct


def be_told(user: ChatUser, direct: str, words: str) -> None:
    """Wait until the bot tells a user these words in private: in a popup, or in their direct chat."""
    wait_for(lambda: words in str([user.list_popups(), user.read(direct)]), f"the user is told {words!r}")
