"""A person sees the result of their twin's self-test."""

from playwright.sync_api import expect

from tests.e2e.page.tab import Tab
from tests.e2e.selftests import enter_likings, run_night, vote
from tests.e2e.server import ApiClient


def test_the_profile_shows_the_last_selftest(selftest_owner: ApiClient, tab: Tab) -> None:
    ana = vote(selftest_owner, "page-selftest", "Pizza", "I love oregano.")
    enter_likings(selftest_owner, ana, "chess")
    run_night(selftest_owner, ana)
    tab.open_as(ana, str(selftest_owner.http.base_url.join("/#/profile")))
    tab.unfold("How well it knows you")
    expect(tab.page.get_by_role("listitem").filter(has_text="right answers about entries")).to_contain_text(
        "confirmed100"
    )
    expect(tab.page.get_by_role("listitem").filter(has_text="votes predicted")).to_contain_text("predicted0")
