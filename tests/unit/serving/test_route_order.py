"""Which route answers a request depends on the paths alone."""

import re
from itertools import pairwise
from pkgutil import walk_packages

import pytest
from starlette.routing import compile_path

from serving.http import routes


def test_the_order_of_modules_does_not_matter(monkeypatch: pytest.MonkeyPatch) -> None:
    expected = routes.list_routes()
    monkeypatch.setattr(routes, "walk_packages", lambda *arguments: reversed(list(walk_packages(*arguments))))
    assert routes.list_routes() == expected


def test_fixed_text_precedes_a_parameter_whatever_its_name() -> None:
    addresses = ["GET /rooms/preview", "GET /rooms/{z}.ics", "GET /rooms/{a}", "GET /{kind}/preview"]
    for first, second in pairwise(addresses):
        assert routes._rank_address(first) < routes._rank_address(second)


def test_no_route_is_hidden_by_an_earlier_one() -> None:
    earlier: list[tuple[str, re.Pattern[str]]] = []
    for route, _ in routes.list_routes():
        method, path = route.address.split()
        example = re.sub(r"\{.*?}", "example", path)
        assert not any(verb == method and pattern.match(example) for verb, pattern in earlier), route.address
        earlier.append((method, compile_path(path)[0]))
