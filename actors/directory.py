"""Routes calls to the actor that hosts a person's twin."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any

from actors.batched_calls import BatchClient
from actors.prediction.questions import Question
from actors.profile.disclosure import DisclosureOverview
from actors.profile.forms import Form
from actors.profile.golden import GoldenFact, GoldenFactResult
from actors.ray_calls import ActorFailed, ActorUnavailable, ActorUnresponsive
from actors.runtime import Actor, get_actor
from actors.tracing import get_traceparent
from actors.twin import Answer
from actors.twin_actor import OpenFactory, TwinActor
from actors.voting.brief import MemberBrief
from actors.voting.recommendation import RecommendationRecord, RecommendationRequest
from parley.ballots import SealedBallot, SealedCandidates, SealedPosition
from parley.debate import Speech, Turn
from parley.disclosure import DisclosureChange, Permissions
from parley.errors import Fenced, RetrievalError, SyncError, TwinError, VoteError
from parley.extraction import ProfileUpdate
from parley.journal import Episode
from parley.profile.entries import Change, Profile, ProfileEntry
from parley.proposals import Candidate, Option, Proposal
from parley.records import Memory
from parley.resilience.backoff import Backoff
from parley.settings import Settings
from parley.style import StyleTally

log = logging.getLogger(__name__)

PlaceTwin = Callable[[str, Sequence[str]], Awaitable[str]]
"""Takes (person, host names). Returns the host that has the person's twin, or else the least loaded one."""

_BACKOFF = Backoff(retries=6, initial_s=0.125)
_BATCHED_METHODS = ("ready", "propose_candidates", "take_position", "vote", "resolve_permissions", "observe", "brief")
"""What a room or a project asks of all its twins at once."""


def get_twin_hosts(settings: Settings, open_factory: OpenFactory) -> dict[str, Actor]:
    """Return the actors that host the twins, by actor name, such as "twins/0".

    They are spread over the cluster's nodes. A dead one is restarted by its next call.

    Args:
        settings: `settings.ray.twin_hosts` is the number of hosts.
        open_factory: An async function that each host calls in its own process, with the settings and its name. It
            returns the `TwinFactory` that creates the host's twins.
    """
    return {
        name: get_actor(settings, name, TwinActor, settings, name, open_factory, turn=turn)
        for turn, name in enumerate(list_host_names(settings))
    }


def list_host_names(settings: Settings) -> list[str]:
    """Return the actor names of all twin hosts."""
    return [f"twins/{number}" for number in range(settings.ray.twin_hosts)]


class Directory:
    """Finds the host of a person's twin, and retries a call if the host died or the twin moved.

    Retrying is safe: a twin's writes have natural keys, and a repeated message gets the stored answer.
    """

    def __init__(self, hosts: Mapping[str, Actor], place: PlaceTwin) -> None:
        self._hosts, self._place = hosts, place
        self._places: dict[str, str] = {}
        self._batches = {(name, method): BatchClient(hosts[name]) for name in hosts for method in _BATCHED_METHODS}

    def twin(self, person: str) -> "TwinHandle":
        """Return a handle to a person's twin, without waking it."""
        return TwinHandle(person, self)

    async def count_awake(self) -> int:
        """Count the twins that are in memory, skipping hosts that do not respond."""
        counts = await asyncio.gather(
            *(host.call("count_awake") for host in self._hosts.values()), return_exceptions=True
        )
        return sum(count for count in counts if isinstance(count, int))

    async def sleep(self, person: str) -> None:
        """Evict a person's twin from every host.

        Raises:
            SyncError: A host hangs, and may still hold the twin.
        """
        self._places.pop(person, None)
        for name, host in self._hosts.items():
            try:
                await host.call("sleep", person)
            except ActorUnresponsive as error:
                raise SyncError(f"{name} hangs: {error}", retryable=True) from error
            except ActorUnavailable:
                continue  # a dead host holds nothing

    async def _call_host(self, person: str, method: str, args: tuple[object, ...]) -> Any:
        if person not in self._places:
            self._places[person] = await self._place(person, list(self._hosts))
        host, call = self._places[person], (person, method, args, get_traceparent())
        if method in _BATCHED_METHODS:
            return await self._batches[host, method].call(*call)
        return await self._hosts[host].call("ask", *call)

    async def ask(self, person: str, error_type: type[TwinError], method: str, *args: object) -> Any:
        """Call `Twin.<method>(*args)` for a person, waking the twin if necessary.

        Raises:
            TwinError: Of class `error_type` if the twin is unreachable or crashes. The twin's own errors pass through.
        """
        last_error: Exception | None = None
        for attempt in range(_BACKOFF.retries + 1):
            try:
                return await self._call_host(person, method, args)
            except (ActorUnavailable, Fenced) as error:
                # A lost node is silent until Ray gives it up. A vote can wait for that: its room has a deadline.
                if isinstance(error, ActorUnresponsive) and error_type is not VoteError:
                    raise error_type(f"{person}'s twin hangs: {error}", retryable=True, person=person) from error
                last_error = error
                self._places.pop(person, None)
                if isinstance(error, Fenced) and not attempt:
                    continue  # it has moved
                log.warning("Twin unavailable; retrying", extra={"twin": person, "attempt": attempt})
                await asyncio.sleep(_BACKOFF.compute_delay(attempt))
            except ActorFailed as error:
                raise error_type(f"{person}'s twin failed: {error}", person=person) from error
        raise error_type(
            f"{person}'s twin cannot be reached: {last_error}", retryable=True, person=person
        ) from last_error


class TwinHandle:
    """A proxy for a person's `Twin`, which implements the `Observer` and `Participant` ports.

    If the twin is unreachable, voting methods raise `VoteError`, writes `SyncError` and reads `RetrievalError`.
    """

    def __init__(self, person: str, directory: Directory) -> None:
        self._person, self._directory = person, directory

    @property
    def person(self) -> str:
        """The id of the person whom the twin represents."""
        return self._person

    async def _ask(self, error_type: type[TwinError], method: str, *args: object) -> Any:
        return await self._directory.ask(self._person, error_type, method, *args)

    async def wake(self) -> None:
        """Load the twin into its host, and wait until it can take calls."""
        await self._ask(VoteError, "ready")

    async def sleep(self) -> None:
        """Evict the twin from memory. The next call restores it from the journal."""
        await self._directory.sleep(self._person)

    async def observe(self, batch: Sequence[Episode]) -> int:
        """Write all pending journal events to Mem0 and the graph."""
        return await self._ask(SyncError, "observe", list(batch))

    async def search_memories(self, query: str, limit: int) -> list[Memory]:
        """Return the memories closest to a query, including messages that are not embedded yet."""
        return await self._ask(RetrievalError, "search_memories", query, limit)

    async def repair_projections(self) -> bool:
        """Repair Mem0 and the graph from the journal, and return whether they now agree with it."""
        return await self._ask(SyncError, "repair_projections")

    async def propose_candidates(self, proposal: Proposal) -> SealedCandidates:
        """Return candidates for the open issues, after journaling what they disclose."""
        return await self._ask(VoteError, "propose_candidates", proposal)

    async def preview_candidates(self, proposal: Proposal) -> SealedCandidates:
        """Return the candidates that the twin would propose now, for the server's own use. Nothing is logged."""
        return await self._ask(VoteError, "preview_candidates", proposal)

    async def take_position(self, proposal: Proposal) -> SealedPosition:
        """Return the person's position on a proposal, after journaling what it discloses."""
        return await self._ask(VoteError, "take_position", proposal)

    async def preview_position(self, proposal: Proposal, previous: SealedPosition | None = None) -> SealedPosition:
        """Return the position that the twin would take now, for the server's own use. Nothing is logged."""
        return await self._ask(VoteError, "preview_position", proposal, previous)

    async def get_disclosure(self, project: str) -> DisclosureOverview:
        """Return the person's settings for a project, and the level of each entry."""
        return await self._ask(RetrievalError, "get_disclosure", project)

    async def change_disclosure(self, change: DisclosureChange, transaction: str) -> DisclosureOverview:
        """Apply a change once per transaction. Raises RequestError (404, 422)."""
        return await self._ask(SyncError, "change_disclosure", change, transaction)

    async def resolve_permissions(self, project: str, evidence: Sequence[frozenset[str]]) -> list[Permissions]:
        """Return what the person allows now, for each of several ballots with these evidence IDs."""
        return await self._ask(RetrievalError, "resolve_permissions", project, list(evidence))

    async def brief(self, project: str, topic: str) -> MemberBrief:
        """Return what the person discloses on a topic, after journaling it."""
        return await self._ask(RetrievalError, "brief", project, topic)

    async def suggest_privately(self, asked: Proposal, filled: Proposal) -> dict[str, tuple[Candidate, ...]]:
        """Suggest candidates by issue name, for the person's eyes only."""
        return await self._ask(VoteError, "suggest_privately", asked, filled)

    async def find_conflicts(self, proposal: Proposal, winner: Option) -> list[ProfileEntry]:
        """Return the hard constraints that were withheld from a room and that its winner may violate."""
        return await self._ask(VoteError, "find_conflicts", proposal, winner)

    async def vote(self, proposal: Proposal, options: Sequence[Option]) -> SealedBallot:
        """Cast a ballot with one stance per option.

        Args:
            proposal: The room's question and its issues.
            options: The complete answers to vote on. Each has one choice for every issue.
        """
        return await self._ask(VoteError, "vote", proposal, list(options))

    async def speak(self, turn: Turn) -> Speech:
        """Return the moves of one turn in a debate, after journaling what they disclose."""
        return await self._ask(VoteError, "speak", turn)

    async def reply(self, session_id: str, message_id: str) -> Answer:
        """Answer a journaled message, after any earlier unanswered ones in its session."""
        return await self._ask(RetrievalError, "reply", session_id, message_id)

    async def profile(self) -> Profile:
        """Return the profile, including everything that the person has told the twin so far."""
        return await self._ask(RetrievalError, "profile")

    async def report_recorded(self, event_id: str) -> ProfileUpdate:
        """Return what a message or a choice added to the profile, extracting it first if it is still pending."""
        return await self._ask(RetrievalError, "report_recorded", event_id)

    async def save_form(self, form: Form) -> list[ProfileEntry]:
        """Save a form in one commit, and return its entries in order. Raises RequestError (404, 409)."""
        return await self._ask(SyncError, "save_form", form)

    async def voice(self) -> StyleTally:
        """Return up-to-date statistics of the person's writing style."""
        return await self._ask(RetrievalError, "voice")

    async def recommend(self, request: RecommendationRequest) -> RecommendationRecord:
        """Rank options for the person. A repeated request ID returns the stored result."""
        return await self._ask(RetrievalError, "recommend", request)

    async def score_reply(self, request: RecommendationRequest, reply: str) -> dict[str, float]:
        """Score the request's options by label, from 0 to 5, from a reply such as "not the tacos"."""
        return await self._ask(RetrievalError, "score_reply", request, reply)

    async def questions(self, proposals: Sequence[Proposal]) -> list[Question]:
        """List questions whose answers would help most with these open proposals, best first."""
        return await self._ask(RetrievalError, "questions", list(proposals))

    async def examine(self, fact: GoldenFact) -> GoldenFactResult:
        """Test whether the twin retrieves a known fact and uses it in its answer. Nothing is journaled."""
        return await self._ask(RetrievalError, "examine", fact)

    async def correct(self, entry: str, change: Change, transaction: str) -> Profile:
        """Apply a correction once per transaction, and return the profile. Raises RequestError (404, 422).

        Args:
            entry: The journal ID of the profile entry or decision to correct.
            change: The correction, such as "confirm" or "not_any_more".
            transaction: The idempotency key. A second call with the same one changes nothing.
        """
        return await self._ask(SyncError, "correct", entry, change, transaction)
