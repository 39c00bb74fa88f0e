"""Files are read in threads, several at once."""

import sys
from concurrent.futures import ThreadPoolExecutor

from ingestion.statements.grammar.objects import slot_of


def test_readers_in_several_threads_do_not_mix_up_their_words() -> None:
    things = [f"{'a' * (number % 9)}{number}walk" for number in range(600)]
    usual = sys.getswitchinterval()
    sys.setswitchinterval(1e-6)
    try:
        with ThreadPoolExecutor(6) as threads:
            slots = list(threads.map(lambda thing: slot_of(f"{thing}ing {thing}ed {thing}s"), things))
    finally:
        sys.setswitchinterval(usual)
    assert slots == [f"{thing} {thing} {thing}" for thing in things]
