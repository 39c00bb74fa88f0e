"""Five people in one project, who use the API by the names of its operations."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

import httpx

from evals.growth.meter import Meter, Usage
from evals.prose import ProseGenerator
from parley.settings import Settings
from serving.app import create_app
from serving.auth.tokens import issue_local_token

PROJECT = "team"
ANA = "ana"
BEN = "ben"
PEOPLE = (ANA, BEN, "chloe", "dev", "emil")
DISHES = ("Pizza", "Sushi", "Tacos", "Ramen")
"""The options of every measured room. Everybody likes the first, so that it always takes the same course."""

BROWSER = ""
"""The caller who sends no token, but the cookie of the latest sign-in."""

PAGE = 3
"""The page size of every list. A fresh project already fills it."""


@cache
def list_operations() -> dict[str, tuple[str, str, dict[str, str]]]:
    """Return each operation's method, its path, and where its parameters go: "path", "query" or "header"."""
    operations = {"a2a": ("post", "/a2a", {})}
    for path, methods in create_app(Settings()).openapi()["paths"].items():
        for method, operation in methods.items():
            places = {parameter["name"]: parameter["in"] for parameter in operation.get("parameters", ())}
            operations[operation["summary"].lower().replace(" ", "_")] = method, path, places
    return operations


@dataclass
class Team:
    """Calls operations by name, without validating their responses.

    Attributes:
        state: The server's state folder, whose key signs the callers' tokens. None if it has no sign-in.
        site: The URL of a web server that has a calendar.
        reads: How often a GET is sent for one sample.
        samples: What the visits have used, by name.
        first_entries: The IDs of entries that Ana made before any history.
    """

    http: httpx.Client
    meter: Meter
    state: Path | None
    site: str
    prose: ProseGenerator
    reads: int
    samples: defaultdict[str, list[Usage]] = field(default_factory=lambda: defaultdict(list))
    first_entries: list[str] = field(default_factory=list)

    def visit(self, name: str, /, **arguments: Any) -> Any:
        """Call an operation, record what it and its background work use, and return its response.

        After a colon, `name` may tell apart several uses of an operation.
        """
        method, path, _ = list_operations()[name.partition(":")[0]]
        times = self.reads if method == "get" and not path.endswith("/export") else 1
        return self.visit_in_a_row(name, [arguments] * times)

    def visit_in_a_row(self, name: str, calls: Sequence[dict[str, Any]]) -> Any:
        """Measure the mean of several calls, which share their background work. Return the first response."""
        operation = name.partition(":")[0]
        responses = []
        usage = self.meter.measure(lambda: responses.extend(self.send(operation, **call) for call in calls))
        self.samples[name].append(defaultdict(float, {key: amount / len(calls) for key, amount in usage.items()}))
        self.meter.skip_purges()
        return responses[0]

    def call(self, operation: str, /, **arguments: Any) -> Any:
        """Call an operation as `send` does, and wait for its background work before returning the response."""
        response = self.send(operation, **arguments)
        self.meter.wait_until_idle()
        self.meter.skip_purges()
        return response

    def send(self, operation: str, /, by: str = ANA, files: Any = None, **arguments: Any) -> Any:
        """Call an operation, and return the response's JSON, its bytes, or the first event of an endless stream.

        Args:
            by: The caller. `uid` defaults to them, a project's `id` to the team's, and `limit` to `PAGE`.
            files: As for httpx. The body is then a form.
            **arguments: The operation's parameters, and the fields of its body.

        Raises:
            ValueError: The response is an error.
        """
        method, path, places = list_operations()[operation]
        defaults = {"uid": by, "limit": PAGE, "stream": False} | ({"id": PROJECT} if "/projects/" in path else {})
        arguments = {name: defaults[name] for name in defaults.keys() & places} | arguments
        parts: defaultdict[str, dict[str, Any]] = defaultdict(dict)
        for name, value in arguments.items():
            parts[places.get(name, "body")][name] = value

        headers = {"X-Requested-With": "evals", "A2A-Version": "1.0", **parts["header"]}
        if self.state and by != BROWSER:
            headers["Authorization"] = f"Bearer {issue_local_token(self.state, by)}"
        body: dict[str, Any] = {}
        if method != "get":
            body = {"data": parts["body"], "files": files} if files else {"json": parts["body"]}

        url = path.format(**parts["path"])
        with self.http.stream(method, url, params=parts["query"], headers=headers, **body) as response:
            if response.is_error:
                raise ValueError(f"{operation} failed with {response.status_code}: {response.read().decode()[:300]}")
            if operation == "stream_messages":
                return next(line for line in response.iter_lines() if line.startswith("data:"))
            content = response.read()
        return response.json() if content and "json" in response.headers["content-type"] else content

    def write_room(self, *dishes: str) -> dict[str, Any]:
        """Return the request for a room of five on a new topic, by default with four random dishes."""
        options = list(dishes or self.prose.pick_dishes(4))
        question = f"What shall we eat at the {self.prose.make_word()} meeting in {self.prose.make_word().title()}?"
        lists = [{"name": "Dish", "kind": "choice", "options": options}]
        return {"project": PROJECT, "participants": PEOPLE, "question": question, "lists": lists}

    def add_liking(self) -> str:
        """Have Ana state a new liking, and return the ID of its entry."""
        return self.call("chat", message=f"I like {self.prose.make_word()} cake.")["recorded"][0]["id"]

    def add_person(self) -> str:
        """Register somebody new, and return their UID."""
        uid = f"{self.prose.make_word()}-{self.prose.make_word()}"
        self.call("put_person", by=uid, name=uid.title())
        return uid
