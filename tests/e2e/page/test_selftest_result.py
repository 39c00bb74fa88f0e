"""A person sees the result of their twin's self-test."""

import pytest
from playwright.sync_api import expect

from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient
from tests.e2e.test_selftest import enter_likings, owner, run_night, vote

__all__ = ["owner"]


@pytest.mark.slow
def test_the_profile_shows_the_last_selftest(owner: ApiClient, tab: Tab) -> None:
    ana = vote(owner, "page-selftest", "Pizza", "I love oregano.")
    enter_likings(owner, ana, "chess")
    run_night(owner, ana)
    tab.open_as(ana, str(owner.http.base_url.join("/#/profile")))
    tab.unfold("How well it knows you")
    expect(tab.page.get_by_role("listitem").filter(has_text="right answers about entries")).to_contain_text(
        "confirmed100"
    )
    expect(tab.page.get_by_role("listitem").filter(has_text="votes predicted")).to_contain_text("predicted0")
