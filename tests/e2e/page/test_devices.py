"""A borrowed page has nothing of the test before it."""

import pytest

from parley.testing.server import RunningServer
from tests.e2e.page.devices import Devices

_READ_STATE = """async () => [
    sessionStorage.length, localStorage.length, await cookieStore.getAll(), "leftOver" in window, history.length,
    matchMedia("print").matches, (await navigator.permissions.query({name: "geolocation"})).state,
]"""


@pytest.mark.parametrize("ends_elsewhere", [False, True])
def test_a_page_is_returned_as_it_was_lent(server: RunningServer, devices: Devices, ends_elsewhere: bool) -> None:
    url = f"{server.url}/page/icon.svg"
    heard = []
    with devices.borrow() as page:
        page.goto(url)
        before = page.evaluate(_READ_STATE)
        page.evaluate("sessionStorage.a = localStorage.a = 1; cookieStore.set('a', '1')")
        page.context.grant_permissions(["geolocation"])
        page.emulate_media(media="print")
        page.set_extra_http_headers({"x-left-over": "1"})
        page.add_init_script("window.leftOver = true")
        page.route(url, lambda route: route.abort())
        page.goto("about:blank" if ends_elsewhere else f"{url}?again")
        page.on("request", lambda request: heard.append(request))

    with devices.borrow() as page:
        assert "x-left-over" not in page.goto(url).request.all_headers()
        assert page.evaluate(_READ_STATE) == before
    assert heard == []
