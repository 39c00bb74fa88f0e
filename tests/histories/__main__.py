"""Play many generated histories, outside CI, and report what they reached. A violation prints its history."""

import argparse
import logging
from contextlib import nullcontext

from tests.histories.debate.machine import DebateMachine
from tests.histories.defects import DEFECTS
from tests.histories.plan.machine import PlanMachine
from tests.histories.planner.machine import PlannerMachine
from tests.histories.poll.machine import PollMachine

_BATCH = 50
_MACHINES = {"debates": DebateMachine, "polls": PollMachine, "plans": PlanMachine, "planners": PlannerMachine}


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.histories", description=__doc__)
    parser.add_argument(
        "rooms", choices=_MACHINES, help="debates include planners' proposals, and the last two have several rooms"
    )
    parser.add_argument("--histories", type=int, default=3000)
    parser.add_argument("--seed", type=int, default=0, help="of the first batch; each further one takes the next")
    parser.add_argument("--defect", choices=DEFECTS, help="plant a defect, to see it found")
    parser.add_argument("--shrink", action="store_true", help="shorten a failing history, which takes minutes")
    options = parser.parse_args()
    logging.disable(logging.ERROR)  # the crashes and outages are intended
    seed = options.seed
    machine = _MACHINES[options.rooms]
    try:
        with DEFECTS[options.defect]() if options.defect else nullcontext():
            while machine.seen["histories"] < options.histories:
                machine.play(_BATCH, seed, shrink=options.shrink)
                print(f"Seed {seed}: no violation in {machine.seen['histories']:,} histories so far", flush=True)
                seed += 1
    finally:
        for name, number in sorted(machine.seen.items()):
            print(f"{number:7,}  {name}")


if __name__ == "__main__":
    main()
