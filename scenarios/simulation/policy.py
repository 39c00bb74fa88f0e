"""Participants that behave differently from an honest twin: their base class, and strategic liars."""

from collections.abc import Callable, Sequence
from copy import replace
from dataclasses import dataclass
from statistics import fmean
from typing import override

from parley.identity import derive_id
from parley.iterables import group_by
from parley.options import MAX_RATING
from parley.ports import Participant
from parley.rooms.config import Mode
from parley.rooms.debate import Message, Opening, Rejoinder
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import Breach, DraftToJudge, ResponseToDraft, Verdict
from parley.schedule import Interval, Period

type Lie = Callable[[Sequence[Verdict]], Sequence[Verdict]]
"""Maps honest verdicts to reported ones. The names of the functions in `LIES` are used in study files."""

INVENTED_VETO = Breach(evidence_id=str(derive_id("invented")))
_TOP_COUNT = 3


@dataclass(eq=False)
class TwinPolicy:
    """A `Participant` for one person in one room. Every method asks the honest `twin`; override those that differ."""

    twin: Participant

    @property
    def person(self) -> str:
        """The ID of the person represented."""
        return self.twin.person

    def report(self, verdicts: Sequence[Verdict]) -> Sequence[Verdict]:
        """Return the verdicts to send for one list's options: the honest ones, unless a subclass overrides this."""
        return verdicts

    async def write_position(self, question: RoomQuestion, mode: Mode) -> Opening:
        """Return the position and the confidential note."""
        return await self.twin.write_position(question, mode)

    async def write_reply(self, question: RoomQuestion) -> Rejoinder:
        """Answer another member, and add to the note."""
        return await self.twin.write_reply(question)

    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Return the honest twin's response, with the verdicts on each list passed through `report`."""
        response = await self.twin.judge(question, draft)
        list_names = {option.id: listed.name for listed in question.lists for option in listed.options}
        by_list = group_by(response.twin_verdicts.verdicts, lambda verdict: list_names.get(verdict.option))
        reported = [verdict for honest in by_list.values() for verdict in self.report(honest)]
        return replace(response, twin_verdicts=replace(response.twin_verdicts, verdicts=reported))

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Object to a proposal from these entries."""
        return await self.twin.write_objection(question, proposal, entry_ids)

    async def list_busy_times(self, question: RoomQuestion, period: Period) -> list[Interval]:
        """Return when the person is not free on these days."""
        return await self.twin.list_busy_times(question, period)

    async def compute_limits_version(self) -> str:
        """Return the honest twin's hash of its person's limits."""
        return await self.twin.compute_limits_version()


def get_score(verdict: Verdict) -> float:
    """Return what a verdict is worth, from 0 to 5: nothing if it vetoes, and 2.5 if the twin does not know."""
    return 0.0 if verdict.vetoes else verdict.counted_rating


def exaggerate(verdicts: Sequence[Verdict]) -> list[Verdict]:
    """Give 5 to the favourite and 0 to the rest."""
    return _binarise(verdicts, max(map(get_score, verdicts)))


def polarise(verdicts: Sequence[Verdict]) -> list[Verdict]:
    """Give 5 to options at or above the mean and 0 to the rest.

    This is the best strategy in score voting for a voter who knows nothing about the others.
    """
    possible = [get_score(verdict) for verdict in verdicts if not verdict.vetoes]
    return _binarise(verdicts, fmean(possible or [0.0]))


def truncate(verdicts: Sequence[Verdict]) -> list[Verdict]:
    """Keep the three best ratings and give 0 to the rest."""
    return _keep_best(verdicts, ())


def veto_falsely(verdicts: Sequence[Verdict]) -> list[Verdict]:
    """Veto all but the three best options, citing an invented limit. A room cannot tell, so that counts."""
    return _keep_best(verdicts, (INVENTED_VETO,))


LIES: dict[str, Lie] = {lie.__name__: lie for lie in (exaggerate, polarise, truncate, veto_falsely)}


def _binarise(verdicts: Sequence[Verdict], threshold: float) -> list[Verdict]:
    """Give 5 to the options that reach the threshold and have no veto, and 0 to the rest."""
    return [
        replace(verdict, rating=MAX_RATING if get_score(verdict) >= threshold and not verdict.vetoes else 0)
        for verdict in verdicts
    ]


def _keep_best(verdicts: Sequence[Verdict], vetoes: tuple[Breach, ...]) -> list[Verdict]:
    """Keep the three best verdicts and their ties. Give the rest 0, and these `vetoes` unless they have any."""
    threshold = sorted(map(get_score, verdicts))[-_TOP_COUNT:][0]
    return [
        verdict if get_score(verdict) >= threshold else replace(verdict, rating=0, vetoes=verdict.vetoes or vetoes)
        for verdict in verdicts
    ]


@dataclass(eq=False)
class Liar(TwinPolicy):
    """Applies a lie to its verdicts on each list."""

    lie: Lie = list

    @override
    def report(self, verdicts: Sequence[Verdict]) -> Sequence[Verdict]:
        """Return the honest verdicts as `lie` distorts them."""
        return self.lie(verdicts)
