"""Play many generated histories, outside CI, and report what they reached. A violation prints its history."""

import argparse
import logging
from contextlib import nullcontext

from tests.histories.defects import DEFECTS
from tests.histories.machine import RoomMachine, play_histories

_BATCH = 100


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.histories", description=__doc__)
    parser.add_argument("--histories", type=int, default=10_000)
    parser.add_argument("--seed", type=int, default=0, help="of the first batch; each further one takes the next")
    parser.add_argument("--revert", choices=DEFECTS, help="put a fixed defect back")
    parser.add_argument("--shrink", action="store_true", help="shorten a failing history, which takes minutes")
    options = parser.parse_args()
    logging.disable(logging.ERROR)  # the crashes and outages are intended
    seed = options.seed
    seen = RoomMachine.seen
    try:
        with DEFECTS[options.revert]() if options.revert else nullcontext():
            while seen["histories"] < options.histories:
                play_histories(_BATCH, seed, shrink=options.shrink)
                print(f"Seed {seed}: no violation in {seen['histories']:,} histories so far", flush=True)
                seed += 1
    finally:
        for name, number in sorted(seen.items()):
            print(f"{number:7,}  {name}")


if __name__ == "__main__":
    main()
