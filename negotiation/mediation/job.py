"""The mediator's jobs: supply a first slate, and draft compromises."""

from dataclasses import dataclass

from negotiation.mediation.interface import MediationRequest, Mediator
from negotiation.mediation.llm import draft_compromises
from negotiation.mediation.offline import OfflineMediator
from negotiation.mediation.slate import write_slate
from parley.debate import Speech
from parley.errors import LlmError
from parley.llm.job import Job
from parley.ports import ChatModel


def build_mediator(model: ChatModel | None) -> Mediator:
    """Return a mediator that uses the model, if there is one. If that fails, it says nothing."""
    return _LlmMediator(model) if model else OfflineMediator()


@dataclass(frozen=True)
class _LlmMediator:
    model: ChatModel

    async def draft(self, request: MediationRequest) -> Speech:
        if not request.extendable:  # Combining listed candidates is arithmetic.
            return await OfflineMediator().draft(request)
        job = WRITE_SLATE if request.slate else MEDIATE
        try:
            return await job.run(self.model, request)
        except LlmError as error:
            return Speech(llm_failure=error.failure)


MEDIATE = Job("debate", llm=draft_compromises, cached=False)
WRITE_SLATE = Job("match", llm=write_slate, cached=False)
