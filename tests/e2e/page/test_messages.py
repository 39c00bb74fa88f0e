"""A project's conversation, in a real browser."""

from playwright.sync_api import expect

from parley.testing.server import RunningServer
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient

MARKDOWN = """Bring **gloves**, see https://example.org/list.
- a spade
- `twine`
3. Mai
17. Mai

Tickets: 2*15 + 3*20 euros for *all* of a_b_c

| Who | What |
|---|--:|
| Pia | 5 |

That is all: <img src=x> ![plan](https://example.org/plan.png) [run](javascript:alert(1)) [go](#/account)
[](https://example.org/ "Only the twins would read this")"""
RENDER_AS_MARKDOWN = """async (element, text) => {
    const main = document.querySelector("script[type=module]").src;
    const { renderMarkdown } = await import(new URL("lib/markdown.js", main));
    element.replaceWith(renderMarkdown(text));
}"""


def test_a_persons_words_are_shown_as_typed(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("page-markdown", {"pia-md": {}, "rex-md": {}})
    room = client.decide("page-markdown", "Tea or coffee?", people, wait_for_people=True)["room_id"]
    client.api.post_room_message(room, person=people[0], text=MARKDOWN)
    tab.open_as(people[0], f"{server.url}/#/rooms/{room}")
    message = tab.page.locator(".speech .typed", has_text="gloves")
    expect(message).to_have_text(MARKDOWN)
    addresses = ["https://example.org/list", "https://example.org/plan.png", "https://example.org/"]
    expect(message.locator("a")).to_have_text(addresses)
    expect(message.locator("img")).to_have_count(0)

    # The same text as an LLM's loses only its markup.
    message.evaluate(RENDER_AS_MARKDOWN, MARKDOWN)
    rendered = tab.page.locator(".speech .markdown")
    expect(rendered.locator("strong, code, em, th, td")).to_have_text(
        ["gloves", "twine", "all", "Who", "What", "Pia", "5"]
    )
    assert rendered.locator("ol li").evaluate_all("items => items.map((item) => item.value)") == [3, 17]
    expect(rendered).to_contain_text("2*15 + 3*20 euros for all of a_b_c")
    expect(rendered).to_contain_text(MARKDOWN.splitlines()[-1])
    expect(rendered.locator("a")).to_have_text(addresses)
    expect(rendered.locator("img")).to_have_count(0)
    tab.check_layout("markdown")


def test_a_member_talks_and_raises_a_question(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    kai, lu = client.create_group("page-garden", {"kai": {}, "lu": {}})
    tab.open_as(lu, f"{server.url}/#/projects/page-garden/conversation")
    tab.expect_text("Start the conversation")
    client.api.post_message("page-garden", person=kai, text="What do we plant: roses or tulips?")
    asked = tab.page.get_by_role("article", name="Kai")
    tab.press("Reply", asked)
    tab.type("Your message", "Roses need <b>so much</b> water.")
    tab.press("Post message")
    reply = tab.page.get_by_role("article", name="Lu")
    expect(reply).to_contain_text("Replying to Kai")
    tab.check_layout("messages")
    tab.press("Withdraw", reply)
    tab.press("Withdraw message")
    expect(reply).not_to_contain_text("water")
    tab.press("Put to a vote", asked)
    tab.press("Ask all members")
    tab.page.get_by_role("link", name="message of").click()
    expect(asked.get_by_role("link", name="See the question")).to_be_visible()


def test_the_owner_hides_a_post_and_a_comment(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    mo, nell = people = client.create_group("page-hiding", {"mo": {}, "nell": {}})
    room = client.decide("page-hiding", "Tea or coffee?", people, wait_for_people=True)["room_id"]
    client.api.post_message("page-hiding", person=nell, text="Buy my bicycle!")
    client.api.post_room_message(room, person=nell, text="Buy my bicycle!")

    for place, noun, hider in (
        ("projects/page-hiding/conversation", "message", "the owner"),
        (f"rooms/{room}", "comment", "an organiser"),
    ):
        tab.open_as(mo, f"{server.url}/#/{place}")
        message = tab.page.get_by_role("article", name="Nell")
        tab.press("Hide", message)
        tab.check_layout(f"hide-{noun}")
        tab.press(f"Hide {noun}")
        expect(message).to_contain_text(f"hidden by {hider}")
        expect(message).not_to_contain_text("bicycle")
