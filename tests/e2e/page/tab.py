"""A page object that finds elements by their accessible names."""

from pathlib import Path

from playwright.sync_api import Locator, Page, ViewportSize, expect

from parley.testing.waiting import PATIENCE_S

TIMEOUT_MS = PATIENCE_S * 1000
DESKTOP = ViewportSize(width=1160, height=720)
PHONE = ViewportSize(width=390, height=720)

_REACHABLE = ":is(dialog *, body:not(:has(dialog)) *):not([inert] *)"
_FIND_UNNAMED_CONTROLS = """[...document.querySelectorAll("a, button, input, select, textarea")]
    .filter((each) => !(each.labels?.length || each.ariaLabel || (each.matches("a, button") && each.textContent)))
    .map((each) => each.outerHTML)"""
_FIX_TIME = """(time) => {
    window.Date = class extends Date {
        constructor(...parts) { super(...(parts.length ? parts : [time])); }
        static now() { return Date.parse(time); }
    };
}"""


def unload(page: Page) -> None:
    """Leave the document. Unlike `goto("about:blank")`, this keeps its origin, its process and what that has cached."""
    if page.url != "about:blank":
        page.evaluate("setTimeout(() => location.replace('about:blank'))")
        page.wait_for_url("about:blank")


class Tab:
    """A browser tab. `errors` collects console warnings and errors, including content policy violations."""

    def __init__(self, page: Page, screenshot_dir: Path | None) -> None:
        self.page = page
        self._screenshot_dir = screenshot_dir
        self.errors: list[str] = []
        page.set_viewport_size(DESKTOP)
        page.set_default_timeout(TIMEOUT_MS)
        page.on("console", lambda message: self._record(message.type, f"{message.text} at {message.location['url']}"))
        page.on("pageerror", lambda error: self._record("error", error.stack or error.message))

    def _record(self, level: str, text: str) -> None:
        if level in ("warning", "error"):
            self.errors.append(text)

    @property
    def last_segment(self) -> str:
        """The ID of the room or project that is shown."""
        return self.page.url.rpartition("/")[2]

    @property
    def record(self) -> Locator:
        return self.page.get_by_role("region", name="Record")

    @property
    def decision(self) -> Locator:
        """The headline of a closed room."""
        return self.page.locator(".record.closed .headline")

    def open_as(self, uid: str, url: str) -> None:
        """Open the first URL as one person of a server without sign-in."""
        self.page.add_init_script(f"sessionStorage.person ??= {uid!r}")
        self.page.goto(url)

    def fix_time(self, time: str) -> None:
        """Stop the clock of what is opened next. Unlike `page.clock`, this ends with the tab."""
        self.page.add_init_script(f"({_FIX_TIME})({time!r})")

    def continue_as(self, uid: str, fragment: str) -> None:
        """Load another view of that server as another person."""
        self.page.evaluate(f"sessionStorage.person = {uid!r}; history.replaceState(null, '', '#/{fragment}')")
        self.page.reload()

    def tap(self, name: str) -> None:
        """Click a button that a phone must show without scrolling."""
        self.page.set_viewport_size(PHONE)
        self.page.evaluate("scrollTo(0, 0)")
        button = self.page.get_by_role("button", name=name, exact=True)
        expect(button).to_be_in_viewport(ratio=1)
        button.click()

    def mark(self, option: str, answer: str) -> None:
        self.page.get_by_role("radiogroup", name=option).get_by_role("radio", name=answer, exact=True).check()

    def change_entry(self, words: str, action: str) -> None:
        """Choose a correction for the line with these words."""
        self.press("Change", self.entry(words))
        self.press(action, self.page.get_by_role("dialog"))

    def press(self, name: str, within: Locator | None = None) -> None:
        """Press a button with the keyboard, once its view has loaded and no dialog covers it."""
        button = (within or self.page).get_by_role("button", name=name, exact=True)
        expect(button.and_(self.page.locator(_REACHABLE))).to_be_visible()
        button.press("Enter")

    def follow(self, name: str) -> None:
        """Click a link and wait until its view has loaded."""
        self.page.get_by_role("link", name=name).first.click()
        self.page.evaluate("new Promise((resolve) => setTimeout(resolve))")  # `hashchange` is a queued task.
        expect(self.page.locator("main[aria-busy]")).to_have_count(0)

    def switch_to(self, name: str) -> None:
        """Show one of a project's tabs."""
        self.page.get_by_role("tab", name=name).click()

    def unfold(self, title: str) -> None:
        """Open a card once it is folded. A click on one that is about to fold itself would close it."""
        self.page.locator("details:not([open]) > summary").get_by_role("heading", name=title, exact=True).click()

    def type(self, label: str, text: str) -> None:
        self.page.get_by_label(label).and_(self.page.locator(_REACHABLE)).last.fill(text)

    def entry(self, words: str) -> Locator:
        """Find the profile entry whose description has these words."""
        return self.page.get_by_role("listitem", name=words)

    def item(self, name: str) -> Locator:
        return self.page.get_by_role("listitem", name=name, exact=True)

    def expect_text(self, text: str) -> None:
        expect(self.page.get_by_text(text).filter(visible=True).first).to_be_visible()

    def send_message(self, message: str) -> Locator:
        """Send a chat message and return the completed answer."""
        self.type("Message", message)
        self.page.keyboard.press("Enter")
        answer = self.page.get_by_role("article").last
        expect(answer).not_to_have_attribute("aria-busy", "true")
        expect(answer.locator(".error")).to_have_count(0)
        return answer

    def download(self, button: str) -> Path:
        with self.page.expect_download() as download:
            self.press(button)
        return download.value.path()

    def check_layout(self, name: str, height: int = 720) -> None:
        """Check for unnamed controls and overflow at both screen sizes, and save screenshots if enabled."""
        assert self.page.evaluate(_FIND_UNNAMED_CONTROLS) == []
        for size, file in ((PHONE, f"{name}-phone"), (DESKTOP | {"height": height}, name)):
            self.page.set_viewport_size(size)
            assert self.page.evaluate("document.documentElement.scrollWidth") <= size["width"], file
            if self._screenshot_dir:
                self.page.evaluate("scrollTo(0, 0)")
                self.page.screenshot(path=self._screenshot_dir / f"{file}.png", animations="disabled")
                self.page.screenshot(
                    path=self._screenshot_dir / f"{file}-whole.png", animations="disabled", full_page=True
                )
