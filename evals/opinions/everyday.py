"""How many of the questions that everyday rooms put to people are needless, and how many needed ones are missing?

A group uses a server with default settings over HTTP. Everybody looks at their questions, all answer truthfully, and
this repeats until there is no new one. `everyday_truth.py` says what is needless.
"""

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from http import HTTPStatus
from pathlib import Path
from typing import Any, get_args

from evals.opinions.everyday_truth import Card, Case, Fault, Group, Referee, read_group
from evals.opinions.intervals import estimate_ratio
from evals.temporary_server import Installation, TemporaryServer, temporary_server, wait_until
from scenarios.reporting import Figures

GROUP = Path(__file__).with_suffix(".yaml")
MODES = ("waiting", "immediate")
"""The page's rooms wait for everybody, and those of the API close when the twins have finished."""

type Json = Mapping[str, Any]


@dataclass
class RoomLog:
    """The `cards` of one room, each as its person, text and fault, and the people whom it failed to ask."""

    mode: str
    question: str
    cards: list[tuple[str, str, Fault | None]] = field(default_factory=list)
    winner: str | None = None
    is_impossible: bool = False
    missed_limits: list[str] = field(default_factory=list)
    missed_ratings: list[str] = field(default_factory=list)


def run(
    file: Path = GROUP,
    *,
    modes: Sequence[str] = MODES,
    with_model: bool = False,
    details: Path | None = None,
    installation: Installation | None = None,
) -> dict[str, Figures]:
    """Return the figures of each mode, and of "all".

    Args:
        file: A `Group` in YAML.
        with_model: Use the LLM that the environment configures.
        details: Where to write each room's log, as JSON lines.
        installation: Another version of Parley to measure.

    Raises:
        ValueError: The file is malformed, or the server failed.
    """
    group, logs = read_group(file), list[RoomLog]()
    settings = {"NOW": group.now.isoformat(), "INGESTION__ENTITIES": "false"}
    with temporary_server(settings, with_model=with_model, installation=installation) as server:
        for mode in modes:
            _create_group(server, group, mode)
            for case in group.earlier:
                _Room(server, group, case, mode).vote_by_hand()
            logs += [_Room(server, group, case, mode).play() for case in group.rooms]
    if details:
        details.write_text("".join(json.dumps(asdict(each)) + "\n" for each in logs))
    figures = {mode: _summarise([each for each in logs if each.mode == mode]) for mode in modes}
    return figures | {"all": _summarise(logs)}


def _create_group(server: TemporaryServer, group: Group, mode: str) -> None:
    """Each mode has its own project and twins, so that it learns nothing from the other."""
    members = []
    for name, person in group.people.items():
        uid = server.create_person(f"{name}-{mode}", name=name.title())
        members.append(uid)
        for value in person.forms:
            entries = [{"value": value.model_dump(mode="json", exclude_unset=True)}]
            server.call("POST", f"/twin/{uid}/profile/entries", json={"entries": entries})
        for message in person.says:
            server.call("POST", f"/twin/{uid}/chat?stream=false", json={"message": message, "session_id": "s"})
        for number, note in enumerate(person.notes):
            server.wait_for_upload(server.upload(uid, {f"note-{number}.txt": note.encode()}))
    server.call("PUT", f"/projects/{mode}", json={"title": "Friends", "members": members})


class _Room:
    """Opens a room for a case, and acts as its people."""

    def __init__(self, server: TemporaryServer, group: Group, case: Case, mode: str) -> None:
        self._server, self._case, self._log = server, case, RoomLog(mode, case.question)
        self._uids = {name: f"{name}-{mode}" for name in group.people}
        self._people = group.people
        self._referee = Referee(case, list(group.people))
        server.wait_for_projections()
        request: dict[str, object] = {
            "project": mode,
            "question": case.question,
            "participants": [*self._uids.values()],
        }
        if mode == "waiting":
            request["expected"] = len(group.people)
        if self._is_misread(request):  # The organiser corrects the preview.
            options = [{"label": label} for label in case.ratings if not case.is_open]
            request["issues"] = [{"name": case.question, "options": options}]
        self._path = "/rooms/" + server.call("POST", "/rooms", json=request)["room_id"]
        self._state = self._wait_for_count()

    def vote_by_hand(self) -> None:
        """Let everybody rate every option."""
        for person in self._uids:
            self._vote(person)
        self._wait_for_count()

    def play(self) -> RoomLog:
        """Answer every question, then cancel the room to free its time. One that stays on show counts once."""
        seen = set[tuple[Card, str]]()
        while True:
            shown = [(card, asked) for card, asked in self._fetch_cards() if (card, asked["text"]) not in seen]
            if not shown:
                break
            for card, asked in shown:
                seen.add((card, asked["text"]))
                self._log.cards.append((card.person, asked["text"], self._referee.find_fault(card)))
            for card, asked in shown:
                self._answer(card, asked)
                self._referee.record_answer(card)
            self._state = self._wait_for_count()
        self._log.winner = self._case.find_option(self._state["winner"] or "")
        self._log.is_impossible = None in self._case.ratings.get(self._log.winner or "", ())
        self._log.missed_limits = self._referee.list_missed_limits(self._log.winner)
        self._log.missed_ratings = self._referee.list_missed_ratings(self._log.winner)
        self._server.call("PATCH", self._path, json={"cancelled": True})
        return self._log

    def _is_misread(self, request: Json) -> bool:
        issues = self._server.call("POST", "/rooms/preview", json=request)["understanding"]["issues"]
        read = {self._case.find_option(each["label"]) for each in issues[0]["candidates"]}
        return len(issues) > 1 or read != (set() if self._case.is_open else set(self._case.ratings))

    def _wait_for_count(self) -> Json:
        def fetch_counted() -> Json | None:
            state = self._server.call("GET", self._path, params={"wait_s": 30})
            return state if state["phase"] == "done" else None

        return wait_until(fetch_counted, "the room counts", 0.1)

    def _fetch_cards(self) -> list[tuple[Card, Json]]:
        cards = []
        for person, uid in self._uids.items():
            questions = self._server.call("GET", f"/people/{uid}/questions", params={"room": self._state["room_id"]})
            cards += [(self._read_card(person, asked), asked) for asked in questions]
        return cards

    def _read_card(self, person: str, asked: Json) -> Card:
        labels = {part["candidate"]: part["label"] for part in asked["parts"]} | self._list_labels()
        ids = [part["candidate"] for part in asked["parts"]] or [asked["candidate"]]
        options = tuple(self._case.find_option(labels.get(id, "")) for id in ids)
        match asked["kind"]:
            case "opinion":
                return Card(person, "rating", tuple(self._case.ratings))
            case "unknown" if asked["parts"]:
                return Card(person, "limit", options)
            case "unknown":
                return Card(person, "availability", options)
            case _:
                return Card(person, "rating", options)

    def _list_labels(self) -> dict[str, str]:
        return {each["id"]: each["label"] for each in self._state["issues"][0]["candidates"]}

    def _answer(self, card: Card, asked: Json) -> None:
        ratings = [self._referee.get_rating(card.person, option) for option in card.options]
        reply: dict[str, object]
        match asked["kind"]:
            case "opinion" if asked["answers"]:
                self._vote(card.person)
                return
            case "opinion":
                reply = {"answer": card.options[ratings.index(max(ratings, key=lambda each: each or 0))]}
            case "rating":
                labels = [part["label"] for part in asked["parts"]]
                given = ["cannot" if rating is None else rating for rating in ratings]
                reply = {"ratings": dict(zip(labels, given, strict=True))}
            case _:
                reply = {"answer": "no" if None in ratings else "yes"}
        path = f"/people/{self._uids[card.person]}/answers"
        response = self._server.api.http.post(path, json={"question": asked["id"], **reply})
        if response.status_code not in (HTTPStatus.NOT_FOUND, HTTPStatus.CONFLICT):  # overtaken by another answer
            response.raise_for_status()

    def _vote(self, person: str) -> None:
        scores = {}
        for label in self._list_labels().values():
            scores[label] = self._referee.get_rating(person, self._case.find_option(label)) or 0
        self._server.call("PUT", f"{self._path}/votes/{self._uids[person]}", json={"scores": scores, "reopen": True})


def _summarise(logs: Sequence[RoomLog]) -> Figures:
    """The interval resamples whole questions, because both modes put the same ones."""
    by_question = dict[str, list[Fault | None]]()
    for log in logs:
        by_question.setdefault(log.question, []).extend(fault for _, _, fault in log.cards)
    faults = [fault for each in by_question.values() for fault in each]
    return {
        "rooms": len(logs),
        "questions": len(faults),
        **estimate_ratio("needless", [(sum(map(bool, each)), len(each)) for each in by_question.values()]),
        **{fault: faults.count(fault) for fault in get_args(Fault)},
        "impossible_winners": sum(each.is_impossible for each in logs),
        "missed_limits": sum(len(each.missed_limits) for each in logs),
        "missed_ratings": sum(len(each.missed_ratings) for each in logs),
    }
