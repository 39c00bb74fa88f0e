"""Who does what and when, for one reader. `inputs` holds only the positions that they may see."""

from collections.abc import Iterator

from negotiation.options.tasks.planning import sum_hours
from negotiation.results.wording import join_all, join_some
from negotiation.outcomes.winner import TallyInput
from parley.options import Option
from parley.profile.hours import FULL_DAY_HOURS
from parley.proposals import Proposal
from parley.public.verdicts import DatedTask, TaskShare
from parley.questions.assignment import ASSUMED_TASK_HOURS, PERIOD_QUESTION


def list_task_shares(proposal: Proposal, winner: Option) -> Iterator[TaskShare]:
    """Yield a row for everybody who could have got a task."""
    hours, parts = sum_hours(proposal, winner.choices), winner.parts
    names = {each.id: each.label for task in proposal.tasks for each in task.candidates}
    for person, name in names.items():
        own = [task for task in proposal.tasks if (task.name, person) in parts]
        total = hours.get(person) if all(task.hours for task in own) else None
        yield TaskShare(person=person, name=name, tasks=tuple(task.name for task in own), hours=total)


def build_timeline(proposal: Proposal, winner: Option) -> tuple[DatedTask, ...]:
    """Return the tasks that have dates, the earliest first."""
    tasks, rows = {task.name: task for task in proposal.tasks}, list[DatedTask]()
    for choice in winner.choices:
        if choice.dates and choice.issue in tasks:
            task, owner = tasks[choice.issue], choice.candidates[0]
            row = DatedTask(
                task=task.name,
                person=owner.id,
                name=owner.label,
                hours=task.hours,
                start=choice.dates.start,
                end=choice.dates.end,
                after=task.after,
            )
            rows.append(row)
    return tuple(sorted(rows, key=lambda each: (each.start, each.end)))


def describe_assumptions(inputs: TallyInput) -> Iterator[str]:
    """Yield a sentence for each thing that a task plan had to do without."""
    proposal, assumed = inputs.proposal, inputs.tasks.assumed
    names = [inputs.get_name(person) for person in assumed if person in inputs.positions]
    if len(names) < len(assumed):
        names.append("at least one other person" if names else "at least one person")
    if names:
        yield f"No working hours are known for {join_all(names)}, so {FULL_DAY_HOURS:g} h a working day were assumed."
    unmeasured = [f"“{task.name}”" for task in proposal.tasks if not (task.hours or task.is_fixed)]
    if proposal.period and unmeasured:
        yield f"No hours were given for {join_some(unmeasured)}, so {ASSUMED_TASK_HOURS:g} h a task was assumed."
    if proposal.lacks_period and inputs.options:
        yield f"The tasks have an order, but no dates. {PERIOD_QUESTION}"
