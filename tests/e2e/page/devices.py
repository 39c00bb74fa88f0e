"""Pages that tests borrow, so that the browser keeps the files of Parley's page, and their compiled code.

There are over a hundred. In a new context, loading them costs three times as much, and more than a short test does.
"""

from collections import defaultdict
from collections.abc import Callable, Generator
from contextlib import ExitStack, contextmanager
from unittest.mock import patch
from urllib.parse import urlsplit

from playwright.sync_api import Browser, BrowserContext, Page

from tests.e2e.page.tab import unload


class Devices:
    """Lends blank pages that share no cookies, storage or permissions, with each other or with earlier ones.

    Add scripts, routes and listeners to the page, never to its context, which would keep them. `page.clock` is the
    context's too.
    """

    def __init__(self, browser: Browser) -> None:
        self._browser = browser
        self._idle: defaultdict[bool, list[Page]] = defaultdict(list)

    @contextmanager
    def borrow(self, *, is_phone: bool = False) -> Generator[Page]:
        idle = self._idle[is_phone]
        page = idle.pop() if idle else self._create_context(is_phone).new_page()
        urls: set[str] = set()
        try:
            with _undo_additions(page):
                page.on("framenavigated", lambda frame: urls.add(frame.url))
                yield page
        finally:
            idle.append(_reset(page, {_get_origin(url) for url in urls if url.startswith("http")}))

    def _create_context(self, is_phone: bool) -> BrowserContext:
        options = {"is_mobile": True, "has_touch": True} if is_phone else {"locale": "en-GB"}
        return self._browser.new_context(timezone_id="Europe/Lisbon", reduced_motion="reduce", **options)


def _get_origin(url: str) -> str:
    return "://".join(urlsplit(url)[:2])


@contextmanager
def _undo_additions(page: Page) -> Generator[None]:
    """Remove the scripts and listeners that are added in the block. Playwright cannot list them afterwards."""
    add_script, listen = page.add_init_script, page.on

    def add_script_for_now(script: str) -> None:
        stack.enter_context(add_script(script))

    def listen_for_now(event: str, listener: Callable[..., object]) -> None:
        listen(event, listener)
        stack.callback(page.remove_listener, event, listener)

    with ExitStack() as stack, patch.multiple(page, add_init_script=add_script_for_now, on=listen_for_now):
        yield


def _reset(page: Page, origins: set[str]) -> Page:
    """Return a blank page of the same context, which has forgotten all but its cache of files."""
    context = page.context
    if origins == {_get_origin(page.url)}:
        unload(page)
        page.evaluate("sessionStorage.clear()")
        page.unroute_all(behavior="ignoreErrors")
        page.set_extra_http_headers({})
        page.emulate_media(media="null", color_scheme="light")
    else:  # Only a document of an origin can clear its `sessionStorage`.
        page = context.new_page()
    for other in context.pages:
        if other != page:
            other.close()

    context.clear_cookies()
    context.clear_permissions()
    devtools = context.new_cdp_session(page)
    for origin in origins:
        devtools.send("Storage.clearDataForOrigin", {"origin": origin, "storageTypes": "all"})
    devtools.send("Page.resetNavigationHistory")
    devtools.detach()
    return page
