"""Mark the owner's tasks as done, or as open again, when they tell their twin so."""

from collections.abc import Sequence

from actors.chat.confirmation import describe_failure
from actors.chat.interface import AnswerRequest, CommandTarget, Selection
from actors.chat.workspace import OwnTask, join_results
from actors.dependencies import NoWorkspace, TwinDependencies
from parley.chat import Action, Answer, PickList, Receipt
from parley.commands import Command
from parley.errors import LlmError, RequestError

TASK_ACTIONS = ("finish_task", "reopen_task")

_MAX_PICKABLE = 8
_NO_TASKS = Answer(text="I have marked nothing, because no plan gives you a task.")


async def mark_tasks(
    command: Command, request: AnswerRequest, last: Answer | None, picked: Sequence[str], dependencies: TwinDependencies
) -> Answer:
    """Mark the tasks that a command means, and say so. Unless it is certain which, only offer a list to pick from.

    Args:
        last: The twin's previous answer. "That" may mean a task which it names.
        picked: The keys of the tasks that the owner has picked from such a list.
    """
    try:
        workspace = await dependencies.open_workspace()
        tasks = {task.key: task for task in await workspace.list_tasks(request.asker)}
    except NoWorkspace:
        return _NO_TASKS
    if not tasks:
        return _NO_TASKS

    # Tasks that are already marked so stay candidates, or a repetition would pick the next best one.
    candidates = [_build_target(task, last) for task in tasks.values()]
    selection = Selection([target for target in candidates if target.key in picked])
    try:
        if not picked:
            selection = await dependencies.answerer.select_targets(request, command, candidates)
    except LlmError as error:
        failure = Receipt(kind="failure", text=f"I have marked nothing. {describe_failure(error)}")
        return Answer(text="", receipts=(failure,))

    is_done = command.action == "finish_task"
    meant = [tasks[target.key] for target in selection.targets]
    if not (meant and selection.certain):
        return _ask_which(command.action, meant or [task for task in tasks.values() if task.is_done != is_done])

    lines = []
    for task in meant:
        try:
            await workspace.mark_task(request.asker, task, is_done=is_done)
            lines.append(f"{'Marked as done' if is_done else 'Open again'}: {task.cited.text}.")
        except RequestError as error:  # A decision has just ended it.
            lines.append(f"Not marked: {task.cited.text}. {error}")
    lines.append(f"If that is wrong, tell me that it is {'not done' if is_done else 'done'}.")
    return join_results("command", [task.cited for task in meant]).replace(text="\n".join(lines))


def _build_target(task: OwnTask, last: Answer | None) -> CommandTarget:
    text = f"{'Done' if task.is_done else 'Open'}: {task.cited.text}"
    return CommandTarget(task.key, text, frozenset(), recent=last is not None and task.label in last.full_text)


def _ask_which(action: Action, tasks: Sequence[OwnTask]) -> Answer:
    """Offer the first of these tasks by number, or say that there is none."""
    offered = tasks[:_MAX_PICKABLE]
    if not offered:
        return Answer(text="I found no such task of yours, so I have marked nothing.")

    lines = tuple(f"{number}. {task.cited.text}" for number, task in enumerate(offered, 1))
    state = "done" if action == "finish_task" else "not done"
    return join_results("command", [task.cited for task in offered]).replace(
        text="\n".join([f"I have marked nothing yet. Pick the task that is {state}, by its number:", *lines]),
        pick_list=PickList(action=action, keys=tuple(task.key for task in offered), lines=lines),
    )
