"""A team on a real server. Its members choose "Speak for me", and neither vote on a plan nor answer a question."""

from concurrent.futures import ThreadPoolExecutor

from evals.negotiation.judging import PATIENCE_S
from evals.negotiation.plans.cases import EarlierDecision, PlanCase
from evals.temporary_server import TemporaryServer
from parley.client.models import IssueRequest, OptionRequest, PlanReview
from parley.records import Value


class Version(Value):
    """One review, with all of its room's LLM calls, including cache hits."""

    review: PlanReview
    calls: int
    llm_failed: bool


class Team:
    """The people and the project of one case."""

    def __init__(self, server: TemporaryServer, case: PlanCase) -> None:
        self._server, self._api, self._case = server, server.api, case
        self._members = [server.create_person(f"{name.lower()}-{case.id}", name=name) for name in case.notes]

    def set_up(self) -> None:
        """Hold the earlier votes, then give each twin its person's notes."""
        case = self._case
        self._api.put_project(case.id, title=case.project, description=case.description, members=self._members)
        for decision in case.decisions:
            self._decide(decision)
        with ThreadPoolExecutor() as threads:
            list(threads.map(self._join, self._members, case.notes.values()))
        self._server.wait_for_projections()

    def review(self, text: str, revises: str | None) -> Version:
        """Submit a version of the plan, and wait for its review."""
        api, case = self._api, self._case
        room = api.submit_plan(
            project=case.id, title=case.title, text=text, revises=revises, deadline_s=PATIENCE_S
        ).room_id
        state = api.wait_for_result(room)
        assert state.review and state.you.cost
        return Version(
            review=state.review,
            calls=state.you.cost.calls + state.you.cost.cached,
            llm_failed=bool(state.result and state.result.llm_failure),
        )

    def _decide(self, decision: EarlierDecision) -> None:
        options = [OptionRequest(label=label) for label in decision.options]
        room = self._api.open_room(
            project=self._case.id,
            question=decision.question,
            issues=[IssueRequest(name=decision.question, options=options)],
            participants=self._members,
            mode="poll",
            wait_for_people=True,
            deadline_s=PATIENCE_S,
        ).room_id
        self._api.wait_for_result(room)
        scores = dict.fromkeys(decision.options, 1) | {decision.choice: 5}
        for member in self._members:
            self._api.cast_vote(room, member, scores=scores)
        self._api.close_room(room)
        self._api.wait_for_result(room)

    def _join(self, person: str, notes: str) -> None:
        self._server.wait_for_upload(self._server.upload(person, {"notes.md": notes.encode()}))
        self._api.change_disclosure(person, self._case.id, mode="speak_for_me")
