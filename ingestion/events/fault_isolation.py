"""Fault isolation for readers: one that fails finds nothing, and the text is stored all the same.

The failure is logged by its place in the code, without a word of the text.
"""

import logging
import traceback
from collections.abc import Generator, Sequence
from contextlib import contextmanager

from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.reader import Said, Statement, statements
from parley.errors import TwinError

log = logging.getLogger(__name__)


def heard(text: str, person: Speaker, said: Said) -> Sequence[Statement]:
    """What the text says of its person, by rule and the shipped models; nothing where a reader fails."""
    with words_first():
        return statements(text, person, said)
    return ()


@contextmanager
def words_first() -> Generator[None]:
    """A flaw of ours ends what is read inside, not what is done with the text afterwards."""
    try:
        yield
    except (TwinError, OSError, MemoryError):  # what the machine lacks comes back: it is tried again
        raise
    except Exception as flaw:  # noqa: BLE001  an exception's own words may be a person's, so no `log.exception`
        at = traceback.extract_tb(flaw.__traceback__)[-1]
        place = f"{at.filename}:{at.lineno} {at.name}"
        log.error("a reader failed, the words are kept", extra={"flaw": type(flaw).__name__, "place": place})
