"""Python runs this at its start if the folder is on `PYTHONPATH`. The fixed clock then shows the time in a file.

So a benchmark can move the clock of any version of the server, without a restart and without a hook in the product.
"""

import os
from datetime import UTC, datetime
from pathlib import Path

from parley.clock import FixedClock


def _read_time(self: FixedClock) -> datetime:
    return datetime.fromisoformat(Path(os.environ["CLOCK_FILE"]).read_text()).astimezone(UTC)  # noqa: TID251


FixedClock.now = _read_time  # pyrefly: ignore[method-assign]
