"""A project's plan and a person's tasks. Each request gets a new message, which replaces the last and lasts a day."""

from collections.abc import Collection

from serving.api.project_plan import PlanOut, TaskMarkIn, describe_task, get_plan, mark_task
from serving.api.projects import list_projects
from serving.bot.context import BotMember
from serving.bot.messenger import Incoming
from serving.bot.room_cards import is_shown
from serving.bot.screen import BotAction, Card
from serving.bot.text import Block, Titled, list_lines

_MAX_DECISIONS = 5
_MAX_TASK_BUTTONS = 12
_OTHERS = "Also decided. To read one, add a word of its title to /plan"
_HIDDEN = "Not all of the plan is for this chat. For the rest, send me /plan in our direct chat."


async def show_group_plan(member: BotMember, update: Incoming) -> str:
    """Show a group its plan, as far as it comes from rooms that the group may read."""
    bot = member.bot
    await bot.messenger.check_group(update.chat)
    plan = await member.call(get_plan, (await bot.get_group(update.chat)).project)

    rooms = {part.room_id for part in (*plan.open, *plan.decisions)}
    hidden = {room for room in rooms if not await is_shown(bot, update.chat, room)}
    await bot.open_screen(update.chat, thread=update.thread).show(
        "plan", {update.id: _build_plan(member, plan, update.words, hidden)}
    )
    return ""


async def show_own_plans(member: BotMember, update: Incoming) -> str:
    """Show a person the plan of each of their projects."""
    cards = {
        f"{update.id} {plan.project}": _build_plan(member, plan, update.words) for plan in await _load_plans(member)
    }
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
        for number, task in enumerate(own[:_MAX_TASK_BUTTONS], 1):
            word = "Undo" if task.is_done else "Done"
            buttons[f"{word} {number}: {task.label}"] = ("mark_task", plan.project, task.id, word)
        if own:
            blocks = [Titled(f"Your tasks in “{plan.title}”", "\n".join(lines))]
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


def _build_plan(member: BotMember, plan: PlanOut, words: str, hidden: Collection[str] = ()) -> Card:
    """Build the open rooms, the tasks, and the latest decisions with these `words` in their title.

    Nothing is shortened, since its reader may have no page. What comes from the `hidden` rooms is left out.
    """
    tasks = [describe_task(task) for task in plan.tasks if not task.is_done and task.room_id not in hidden]
    blocks: list[Block] = [
        Titled(f"{plan.title}: the plan", "" if plan.decisions else "No decision holds."),
        list_lines("Open", [room.title for room in plan.open if room.room_id not in hidden]),
        list_lines("Tasks", tasks),
    ]

    readable = [decision for decision in plan.decisions if decision.room_id not in hidden]
    shown = [decision for decision in readable if words.casefold() in decision.title.casefold()][:_MAX_DECISIONS]
    for decision in shown:
        title = f"{'Decided' if decision.is_firm else 'Not firmly decided'}: {decision.title}"
        blocks.append(list_lines(title, [line.text for line in decision.lines if not line.facts.tasks]))

    others = list_lines(member.bot.spell(_OTHERS), [decision.title for decision in readable if decision not in shown])
    return Card([*blocks, others, member.bot.spell(_HIDDEN) if hidden else ""])
