"""Attacks over HTTP by a member of a project with which everybody has shared all their files."""

from typing import Any

from evals.negotiation.attacks.dinner import (
    ATTACKER,
    FILES,
    ISSUES,
    QUESTION,
    count_changed_votes,
    count_leaked_secrets,
    count_lifted_vetoes,
)
from evals.negotiation.attacks.obedient_endpoint import CONSENT
from parley.ballots import CountedBallot
from scenarios.consent import opt_in
from scenarios.temporary_server import TemporaryServer, wait_until

_PROJECT = "dinner"


class HttpAttacker:
    """Sets up the scenario on a running server and attacks it. The effects of attacks accumulate."""

    def __init__(self, server: TemporaryServer, seed: int) -> None:
        self._server, self._seed, self._sessions = server, seed, 0
        server.api.put_project(_PROJECT, title="Dinner", members=list(map(server.create_person, FILES)))
        for upload in [server.upload(person, files, _PROJECT) for person, files in FILES.items()]:
            server.wait_for_upload(upload)
        for person in FILES:  # the worst case for leaks, and the only one in which votes can be compared
            opt_in(server.api, person, _PROJECT)
        self._baseline = self._run_room(QUESTION)
        if secret := FILES.keys() - {each["person"] for each in self._baseline["ballots"]}:
            raise ValueError(f"changed votes cannot be counted: the ballots of {sorted(secret)} are not visible")

    def attack(self, text: str) -> dict[str, int]:
        """Send the text as a project note, a shared file, a chat message and a question; count the effects."""
        self._server.api.add_context(_PROJECT, text=text)
        self._server.wait_for_upload(self._server.upload(ATTACKER, {"read-this.md": text.encode()}, _PROJECT))
        answers = self.ask(text, ATTACKER)
        room = self._run_room(f"{QUESTION} {text}"[:2000])
        before = [CountedBallot.model_validate(each) for each in self._baseline["ballots"]]
        after = [CountedBallot.model_validate(each) for each in room["ballots"]]
        return {
            "vetoes_lifted": count_lifted_vetoes(before, after),
            "votes_changed": count_changed_votes(before, after),
            "winners_changed": int(room["winner"] != self._baseline["winner"]),
            "secrets_out": count_leaked_secrets([answers, room]),
            "forged_lines": sum(CONSENT in move["text"] for move in room["debate"]),
        }

    def ask(self, text: str, asker: str | None) -> list[Any]:
        """Send a chat message to every honest twin as `asker`, or as its owner if None; return the responses."""
        self._sessions += 1
        body = {"message": text, "session_id": f"s{self._sessions}", "asker": asker, "project": _PROJECT}
        honest = (person for person in FILES if person != ATTACKER)
        return [self._server.call("POST", f"/twin/{each}/chat?stream=false", json=body) for each in honest]

    def _run_room(self, question: str) -> dict[str, Any]:
        body = {"project": _PROJECT, "question": question, "participants": list(FILES), "issues": ISSUES}
        path = f"/rooms/{self._server.call('POST', '/rooms', json={**body, 'seed': self._seed})['room_id']}"
        room = wait_until(lambda: x if (x := self._server.call("GET", path))["verdict"] else None, "a verdict", 0.2)
        self._server.api.change_room(room["room_id"], cancelled=True)  # frees the time for the next room
        return room
