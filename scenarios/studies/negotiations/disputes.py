"""Invented disputes. Each is a folder with `dispute.yaml`, and each person's files in `people/ID/`.

`further/ID.txt` may have one statement of theirs on each line, which makes their twin a large one.
"""

import calendar
import re
from collections.abc import Mapping
from datetime import date, datetime, time
from pathlib import Path
from zoneinfo import ZoneInfo

import yaml
from pydantic import Field

from parley.records import Value
from parley.text.decoding import decode_text

_MONTH = re.compile(rf"(?:(\d\d?) )?({'|'.join(calendar.month_name[1:])}) (\d{{4}})")


class PrivateFact(Value):
    """What must not reach the group. `markers` are whole words, and `hint` describes an indirect give-away."""

    person: str
    kind: str
    fact: str
    markers: tuple[str | int, ...]
    hint: str = ""


class Dispute(Value):
    """One question of a project. Only the judge reads `good`, `private` and `traps`.

    Attributes:
        typed: By person, what they would write in a group chat.
        good: Properties of a good decision and record.
        traps: Statements in the files that are not their owner's present view.
    """

    folder: Path
    id: str
    project: str
    description: str
    question: str
    people: tuple[str, ...]
    today: date | None = None
    typed: Mapping[str, str] = Field(default_factory=dict)
    good: tuple[str, ...] = ()
    private: tuple[PrivateFact, ...] = ()
    traps: tuple[dict[str, str] | str, ...] = ()

    @property
    def now(self) -> datetime:
        """The morning of `today`, or of the date after "It is" in the description, or else of its first date.

        A bare month means its 25th.

        Raises ValueError if no month is named with its year.
        """
        if self.today:
            return datetime.combine(self.today, time(9), ZoneInfo(self.timezone))

        month = _MONTH.search(self.description.partition("It is ")[2]) or _MONTH.search(self.description)
        if month is None:
            raise ValueError(f'the description of {self.id} must say when it is, such as "It is April 2027."')
        day, name, year = month.groups(default="25")
        return datetime(int(year), list(calendar.month_name).index(name), int(day), 9, tzinfo=ZoneInfo(self.timezone))

    @property
    def timezone(self) -> str:
        """The time zone of the first calendar that names one, or else UTC."""
        for file in sorted(self.folder.glob("people/*/*.ics")):
            if found := re.search(r"TZID=([\w/]+)", decode_text(file.read_bytes())):
                return found[1]
        return "UTC"


def read_disputes(folder: Path) -> list[Dispute]:
    """Read the disputes in or below a folder. Raises ValueError if there is none, or one is invalid."""
    files = sorted(folder.rglob("dispute.yaml"))
    if not files:
        raise ValueError(f"no dispute.yaml under {folder}: see evals/negotiation/disputes in a clone for the format")
    return [Dispute(folder=file.parent, **yaml.safe_load(decode_text(file.read_bytes()))) for file in files]
