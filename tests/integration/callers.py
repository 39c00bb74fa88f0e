"""Call operations directly, as a given caller."""

from serving.auth.access import Access
from serving.auth.tokens import Caller
from serving.services import Services


def act_as(services: Services, caller: Caller | str) -> Access:
    caller = Caller(caller, caller) if isinstance(caller, str) else caller
    return Access(caller, services.adapters.postgres, services.limiter)
