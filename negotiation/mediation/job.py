"""The mediator's jobs: supply a first slate, and draft compromises."""

from dataclasses import dataclass

from negotiation.mediation.interface import MediationRequest, Mediator
from negotiation.mediation.llm import LlmMediator
from negotiation.mediation.offline import OfflineMediator
from negotiation.mediation.slate import write_slate
from parley.debate import Speech
from parley.errors import LlmError
from parley.llm.job import Job
from parley.ports import ChatModel


def build_mediator(model: ChatModel | None) -> Mediator:
    """Return a mediator that uses the model, if there is one. If that fails, it says nothing."""
    return _Mediator(model)


@dataclass(frozen=True)
class _Mediator:
    model: ChatModel | None

    async def draft(self, request: MediationRequest) -> Speech:
        if not request.extendable:  # Combining listed candidates is arithmetic.
            return await MEDIATE.offline(request)
        job = WRITE_SLATE if request.slate else MEDIATE
        try:
            return await job.run(self.model, request)
        except LlmError as error:
            return Speech(llm_failure=error.failure)


async def _draft_with_llm(model: ChatModel, request: MediationRequest) -> Speech:
    return await LlmMediator(model).draft(request)


MEDIATE = Job("debate", llm=_draft_with_llm, offline=OfflineMediator().draft, cached=False)
WRITE_SLATE = Job("match", llm=write_slate, offline=OfflineMediator().draft, cached=False)
