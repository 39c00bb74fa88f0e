"""A person sees the result of their twin's self-test, and its misses."""

import pytest
from playwright.sync_api import expect

from tests.e2e.page.tab import Tab
from tests.e2e.selftests import enter_likings, run_night, vote
from tests.e2e.server import ApiClient

pytestmark = pytest.mark.own_process("The nightly self-test covers everybody on its server.")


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


def test_a_miss_is_listed_and_its_reason_gets_a_receipt(selftest_owner: ApiClient, tab: Tab) -> None:
    ana = vote(selftest_owner, "page-miss", "Pizza", "I love oregano.")
    tab.open_as(ana, str(selftest_owner.http.base_url.join("/#/profile")))
    tab.expect_text("Right 0 of 1 time")
    tab.unfold("How well it knows you")
    tab.expect_text("prefer “Sushi”")
    tab.expect_text("preferred “Pizza”")
    tab.check_layout("twin-misses")

    tab.press("Say why")
    tab.type("What should it know about you?", "I hate chopsticks.")
    tab.check_layout("twin-miss-reason")
    tab.press("Tell my twin")
    expect(tab.page.locator(".receipt")).to_contain_text("chopsticks")
