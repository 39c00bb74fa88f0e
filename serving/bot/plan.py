"""A project's plan and a person's tasks. Each request gets a new message, which replaces the last and lasts a day."""

from collections.abc import Sequence

from serving.api.project_plan import PlanOut, TaskMarkIn, describe_task, get_plan, mark_task
from serving.api.projects import list_projects
from serving.bot.context import BotMember
from serving.bot.messenger import Incoming
from serving.bot.room_cards import is_shown
from serving.bot.screen import BotAction, Card
from serving.bot.text import Block, Titled
from serving.runtime.record import find_base_url

_MAX_LINES = 5  # of each list in the plan
_MAX_DECISIONS = 4
_MAX_TASKS = 12
_MAX_LINE_CHARS = 130


async def show_group_plan(member: BotMember, update: Incoming) -> str:
    """Show a group its plan, as far as it comes from rooms that the group may read."""
    bot = member.bot
    await bot.messenger.check_group(update.chat)
    plan = await member.call(get_plan, (await bot.get_group(update.chat)).project)

    rooms = {part.room_id for part in (*plan.open, *plan.decisions)}
    hidden = {room for room in rooms if not await is_shown(bot, update.chat, room)}
    await bot.open_screen(update.chat, thread=update.thread).show(
        "plan", {update.id: _build_plan(member, plan, hidden)}
    )
    return ""


async def show_own_plans(member: BotMember, update: Incoming) -> str:
    """Show a person the plan of each of their projects."""
    cards = {f"{update.id} {plan.project}": _build_plan(member, plan, set()) for plan in await _load_plans(member)}
    await member.screen.show("plan", cards)
    return "" if cards else "You are in no project yet."


async def show_tasks(member: BotMember, update: Incoming, marked: str = "") -> str:
    """Show a person their open tasks, and the one with the ID that they have just `marked`, each with its button."""
    cards = {}
    for plan in await _load_plans(member):
        own = [task for task in plan.tasks if task.owner == member.uid and (task.id == marked or not task.is_done)]
        own.sort(key=lambda task: task.id != marked)
        lines = [
            f"{n}. {f'{task.label}: done' if task.is_done else describe_task(task)}" for n, task in enumerate(own, 1)
        ]

        buttons: dict[str, BotAction] = {}
        for number, task in enumerate(own[:_MAX_TASKS], 1):
            word = "Undo" if task.is_done else "Done"
            buttons[f"{word} {number}: {task.label}"] = ("mark_task", plan.project, task.id, word)
        if own:
            blocks = [_list_first(f"Your tasks in “{plan.title}”", lines, _MAX_TASKS, bullet="")]
            cards[f"{update.id} {plan.project}"] = Card(blocks, buttons)
    await member.screen.show("tasks", cards)
    return "" if cards else "You have no open task."


async def mark(member: BotMember, tap: Incoming, project: str, line: str, word: str) -> str:
    """Mark a task as done if the button's `word` is "Done", or else as open, and show what is left."""
    task = await member.call(mark_task, project, line, TaskMarkIn(is_done=word == "Done"))
    await show_tasks(member, tap, line)
    return "It is marked as done." if task.is_done else "It is open again."


async def _load_plans(member: BotMember) -> list[PlanOut]:
    return [await member.call(get_plan, project.id) for project in await member.call(list_projects, member.uid)]


def _build_plan(member: BotMember, plan: PlanOut, hidden: set[str]) -> Card:
    """Build the first open rooms and tasks, and the latest decisions, except those of the `hidden` rooms."""
    tasks = [describe_task(task) for task in plan.tasks if not task.is_done and task.room_id not in hidden]
    blocks: list[Block] = [
        Titled(f"{plan.title}: the plan", "" if plan.decisions else "No decision holds."),
        _list_first("Open", [room.title for room in plan.open if room.room_id not in hidden]),
        _list_first("Tasks", tasks),
    ]

    shown = [decision for decision in plan.decisions if decision.room_id not in hidden][:_MAX_DECISIONS]
    for decision in shown:
        title = f"{'Decided' if decision.is_firm else 'Not firmly decided'}: {decision.title}"
        blocks.append(_list_first(title, [line.text for line in decision.lines if not line.facts.tasks]))

    omitted = len(plan.decisions) - len(shown)
    link = f"{find_base_url(member.bot.services.settings)}/#/projects/{plan.project}"
    return Card([*blocks, f"The whole plan{f', with {omitted} more of its decisions' if omitted else ''}: {link}"])


def _list_first(title: str, lines: Sequence[str], limit: int = _MAX_LINES, bullet: str = "• ") -> Block:
    """List the first lines, shortened, and say how many more there are."""
    listed = [bullet + _cut(line) for line in lines[:limit]]
    more = [f"… and {len(lines) - limit} more"] if len(lines) > limit else []
    return Titled(title, "\n".join(listed + more)) if lines else ""


def _cut(line: str) -> str:
    return line if len(line) <= _MAX_LINE_CHARS else f"{line[:_MAX_LINE_CHARS]}…"
