"""The mediator's jobs: supply a first slate, and draft compromises."""

from dataclasses import dataclass

from negotiation.mediation.interface import MediationRequest, Mediator
from negotiation.mediation.llm import LlmMediator
from negotiation.mediation.offline import OfflineMediator
from negotiation.mediation.slate import write_slate
from parley.debate import Speech
from parley.llm.job import Job
from parley.ports import ChatModel


def build_mediator(model: ChatModel | None) -> Mediator:
    """Return a mediator that uses the model, if there is one, and reports a fallback in its speech."""
    return _Mediator(model)


@dataclass(frozen=True)
class _Mediator:
    model: ChatModel | None

    async def draft(self, request: MediationRequest) -> Speech:
        if request.is_offline or not request.extendable:  # Combining listed candidates is arithmetic.
            return await MEDIATE.offline(request)
        job = WRITE_SLATE if request.slate else MEDIATE
        result = await job.run_or_fall_back(self.model, request)
        return result.value.replace(fallback=result.fallback)


async def _draft_with_llm(model: ChatModel, request: MediationRequest) -> Speech:
    return await LlmMediator(model).draft(request)


MEDIATE = Job("debate", llm=_draft_with_llm, offline=OfflineMediator().draft, cached=False)
WRITE_SLATE = Job("match", llm=write_slate, offline=OfflineMediator().draft, cached=False)
