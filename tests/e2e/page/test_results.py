"""How results are shown, in a real browser."""

from pathlib import Path

import pytest
from playwright.sync_api import expect
from rich.console import Console

from parley.settings import REPOSITORY
from scenarios.demo.runner import run_story
from scenarios.demo.story import load_story
from tests.e2e.page.tab import Tab
from tests.e2e.server import ApiClient, RunningServer


@pytest.mark.slow
def test_a_task_split_is_a_table_of_people(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    notes = {"wren": {"notes.md": "I love cooking."}, "xan": {"notes.md": "I love driving."}, "yara": {}}
    people = client.create_group("page-tasks", notes)
    room = client.decide("page-tasks", "Who does what: cooking (3 hours), driving (2 hours)?", people)["room_id"]
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    table = tab.page.get_by_role("table", name="Who does what")
    expect(table.get_by_role("rowheader")).to_contain_text(["Wren", "Xan", "Yara"])
    expect(table.get_by_role("cell")).to_have_text(["Cooking", "3", "Driving", "2", "No task", ""])
    tab.check_layout("tasks")


@pytest.mark.slow
def test_the_record_links_to_its_sources_and_is_exported(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    notes = {"uma": "I love pizza because it is easy to share.", "vic": "I like pizza.", "wim": "I hate pizza."}
    people = client.create_group("page-record", {name: {"notes.md": text} for name, text in notes.items()})
    for person in people:
        client.opt_in(person, "page-record")
    room = client.decide("page-record", "Shall we order pizza?", people)["room_id"]
    tab.open_as(people[1], f"{server.url}/#/rooms/{room}")
    tab.unfold("Decision record")
    expect(tab.page.get_by_role("list", name="Reasons")).to_contain_text("easy to share")
    expect(tab.page.get_by_role("list", name="Dissent")).to_contain_text("I hate pizza.")
    tab.check_layout("record")
    source = client.api.get_record(room).sources[0]
    tab.press(f"Source 1: {source.label}")
    expect(tab.page.locator(f"#remark-{source.remark}")).to_be_in_viewport()
    markdown = tab.download("Download as Markdown").read_text()
    assert markdown.startswith("# Shall we order pizza?") and "easy to share" in markdown


def test_a_card_turns_a_best_guess_into_a_decision(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("page-card", {"quinn": {"notes.md": "I like pizza. I love sushi."}, "rosa": {}})
    room = client.decide("page-card", "Dinner: pizza or sushi?", people)["room_id"]
    tab.open_as(people[1], f"{server.url}/#/rooms/{room}")
    expect(tab.page.get_by_role("heading", name="Best guess")).to_be_visible()
    tab.mark("pizza", "Yes")
    tab.mark("sushi", "No")
    expect(tab.page.get_by_role("radiogroup")).to_have_count(2)
    tab.check_layout("card")
    tab.press("Send my ratings")
    expect(tab.page.get_by_role("definition")).to_contain_text("pizza")
    expect(tab.page.get_by_role("heading", name="Best guess")).to_have_count(0)
    tab.unfold("Your answer")
    tab.mark("sushi", "Yes")
    tab.press("Reopen and send my answer")
    expect(tab.page.get_by_role("definition")).to_contain_text("sushi")


@pytest.mark.slow
def test_a_proposal_is_read_in_full(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    wording = "New members send a selfie, which we compare with their photos. Until then, they cannot write to anybody."
    uma, vic = people = client.create_group("page-wording", {"uma": {}, "vic": {}})
    room = client.decide("page-wording", "How should we handle fakes?", people, expected=2)["room_id"]
    client.api.change_disclosure(uma, "page-wording", mode="show_me_first")
    client.api.send_draft(room, uma, text=f"I propose: Verify every photo — {wording}")
    tab.open_as(vic, f"{server.url}/#/rooms/{room}")
    expect(tab.page.get_by_role("radiogroup", name="Verify every photo").first).to_contain_text(wording)
    tab.check_layout("wording")
    for person in people:
        client.api.cast_vote(room, person, option="Verify every photo")
    expect(tab.page.get_by_role("definition").first).to_contain_text(wording)
    tab.check_layout("wording-decided")


@pytest.mark.slow
def test_a_draft_is_sent_from_the_page(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    ilse, jon = people = client.create_group("page-drafts", {"ilse": {}, "jon": {}})
    client.api.chat(ilse, message="I love sushi, because it is light. I like tacos.")
    client.api.chat(jon, message="I love sushi.")
    for person in people:
        client.api.change_disclosure(person, "page-drafts", mode="show_me_first")
    room = client.decide("page-drafts", "What shall we have for dinner?", people)["room_id"]
    tab.open_as(ilse, f"{server.url}/#/rooms/{room}")
    expect(tab.page.get_by_text("2 drafts not sent")).to_be_visible()
    expect(tab.page.get_by_label("Only you see it so far")).to_contain_text("I propose: Sushi")
    tab.check_layout("draft")
    tab.press("Send my position")
    expect(tab.page.get_by_role("definition")).to_contain_text("Sushi")
    expect(tab.page.get_by_text("1 draft not sent")).to_be_visible()


def test_an_unread_sentence_is_linked_from_a_room_and_settled(
    server: RunningServer, client: ApiClient, tab: Tab
) -> None:
    notes = {"notes.md": "I love bowling.\n\nMust get the EpiPen renewed.\n\nThe stairs were painted."}
    ulla, _ = people = client.create_group("page-unread", {"ulla": notes, "vidar": {"notes.md": "I love bowling."}})
    room = client.decide("page-unread", "What shall we do: bowling or karaoke?", people)["room_id"]
    review = client.api.review_upload(client.http.get(f"/people/{ulla}/uploads").json()[0]["upload_id"])
    assert len(review.unread) == 2 and "only searched" in review.notice

    tab.open_as(ulla, f"{server.url}/#/rooms/{room}")
    tab.page.get_by_role("link", name="Check them").click()
    listed = tab.page.get_by_role("group", name="Are these limits of yours?")
    expect(listed.get_by_role("listitem")).to_have_count(2)
    tab.check_layout("unread")
    listed.get_by_label("The stairs were painted.").get_by_role("button", name="Dismiss").click()
    expect(listed.get_by_role("listitem")).to_have_count(1)
    tab.press("Enter it")
    tab.page.get_by_label("Allergic to").fill("prawns")
    tab.press("Save")
    expect(listed).to_have_count(0)
    expect(tab.page.get_by_role("heading", name="Allergic to prawn")).to_be_visible()


@pytest.mark.slow
def test_an_option_is_ruled_out_on_the_card(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    notes = {"access.md": "I use a wheelchair."}
    sefa, _ = people = client.create_group("page-limits", {"sefa": notes, "tove": {"notes.md": "I love bowling."}})
    room = client.decide("page-limits", "What shall we do: bowling or karaoke?", people)["room_id"]
    tab.open_as(sefa, f"{server.url}/#/rooms/{room}")
    tab.press("Yes")
    expect(tab.page.locator(".rating-card")).to_contain_text("wheelchair")
    tab.mark("bowling", "Cannot")
    tab.mark("karaoke", "If need be")
    tab.check_layout("cannot")
    tab.press("Send my ratings")
    expect(tab.page.get_by_role("definition")).to_contain_text("karaoke")


@pytest.mark.slow
def test_the_ballot_replaces_the_card_and_moves_a_guessed_time(
    server: RunningServer, client: ApiClient, tab: Tab
) -> None:
    people = client.create_group(
        "page-booked", {"odile": {"notes.md": "I prefer mornings."}, "piet": {"notes.md": "I prefer mornings."}}
    )
    room = client.decide("page-booked", "When do we meet: 16 June 10:00 or 16 June 15:00?", people)["room_id"]
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    tab.press("Odile")
    expect(tab.page.get_by_text("To vote, continue as")).to_have_count(0)
    expect(tab.page.get_by_role("definition")).to_contain_text("10:00")
    expect(tab.page.locator(".rating-card")).to_be_visible()
    tab.unfold("Your answer")
    expect(tab.page.locator(".rating-card")).to_be_hidden()
    tab.mark("10:00", "No")
    tab.mark("15:00", "Yes")
    tab.press("Send my answer")
    expect(tab.page.get_by_role("definition")).to_contain_text("15:00")


def test_the_demo_goes_as_the_readme_shows(server: RunningServer, tab: Tab, tmp_path: Path) -> None:
    console = Console(record=True, width=400)
    assert run_story(load_story("dating-profile"), server.url, tmp_path, console) == 0, console.export_text()
    printed = " ".join(console.export_text().split())
    excerpt = (REPOSITORY / "README.md").read_text().split("```text\n")[1].split("```")[0]
    for line in excerpt.splitlines():
        assert " ".join(line.split()) in printed
    assert "rated options in person" in printed and "Tariq's twin" not in printed

    tab.page.goto(printed.rpartition("Room: ")[2].split()[0])
    tab.press("Lena")
    expect(tab.page.get_by_role("log", name="Conversation")).to_contain_text("it tells scammers whom to target")
    tab.page.get_by_role("heading", name="Decision record").click()
    tab.expect_text("Open points")
    tab.check_layout("room", height=1290)


@pytest.mark.slow
def test_changes_are_attributed_and_a_commitment_is_approved(
    server: RunningServer, client: ApiClient, tab: Tab
) -> None:
    story = load_story("day-out")
    people = {client.create_person(f"page-{each.id}", each.name, story.timezone): each for each in story.people}
    client.create_project("page-day-out", *people)
    for uid, person in people.items():
        client.upload(uid, {file.name: file.read_bytes() for file in map(story.resolve_file, person.files)})
        for entry in person.entries:
            value = entry.value.model_dump(mode="json", exclude={"delegated"}, exclude_unset=True)
            client.http.post(f"/twin/{uid}/profile/entries", json={"entries": [{"value": value}]}).raise_for_status()
        client.opt_in(uid, "page-day-out")
    room = client.decide("page-day-out", story.room.question, [*people])["room_id"]
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    tab.press("Theo")
    commitments = tab.page.get_by_role("list", name="Commitments")
    expect(commitments).to_contain_text("Theo would give a lift.needs their approval")
    question = tab.page.get_by_role("group", name="give a lift")
    expect(question).to_be_visible()
    tab.check_layout("commitment")
    tab.press("Yes", question)
    expect(commitments).to_contain_text("Theo will give a lift.approved")
    expect(tab.page.get_by_role("heading", name="Provisional")).to_have_count(0)
    log = tab.page.get_by_role("log", name="Conversation")
    report = log.get_by_role("article", name="Omar's twin").filter(has_text="closed for repairs").first
    expect(log).to_contain_text("Ballot 2: the twins vote again. Ahead until then: Planetarium · Saturday")
    expect(log).to_contain_text("somebody drives me")
    tab.press("Yes", tab.page.get_by_role("group", name="Is it true"))
    expect(report).to_contain_text("confirmed by somebody else")
    expect(tab.page.get_by_text("Questions for you")).to_have_count(0)

    tab.press("Reply", report)
    tab.type("Your comment", "Until <b>when</b>?")
    posted = client.http.post(f"/rooms/{room}/comments", json={"person": "page-omar", "text": "I bring towels."}).json()
    omar = log.get_by_role("article", name="Omar", exact=True)
    expect(omar).to_contain_text("I bring towels.")
    expect(omar.get_by_role("button", name="Withdraw")).to_have_count(0)
    tab.press("Post comment")
    theo = log.get_by_role("article", name="Theo", exact=True)
    expect(theo).to_contain_text("Until <b>when</b>?")
    expect(theo).to_contain_text("Replying to Omar's twin")
    client.http.delete(f"/rooms/{room}/remarks/{posted['id']}").raise_for_status()
    expect(log).not_to_contain_text("towels")

    said = client.api.get_room(room, person="page-rina").conversation
    (change_of_mind,) = (each for each in said if each.is_yours and "more in favour" in each.headline)
    client.api.withdraw_remark(room, change_of_mind.id)
    expect(log).not_to_contain_text("more in favour")

    tab.press("Correct", log.get_by_role("article", name="Theo's twin").first)
    tab.type("What you want to say", "I mainly want to be outside.")
    tab.press("Post correction")
    tab.expect_text("Is your profile wrong too?")
    tab.press("Leave it as it is")
    expect(theo.last).to_contain_text("I mainly want to be outside.")
    tab.check_layout("conversation")
    tab.press("Withdraw", theo.first)
    tab.press("Withdraw remark")
    expect(log).not_to_contain_text("Until <b>when</b>?")

    helped = next(each for each in people if client.api.list_notices(each))
    tab.open_as(helped, f"{server.url}/#/rooms/{room}")
    tab.page.reload()
    expect(tab.page.locator(".notices")).to_contain_text("Your twin changed its mind")
    tab.check_layout("moved")

    # Offline, no twin writes the prose of which a fact could be a part.
    state = client.http.get(f"/rooms/{room}", params={"person": helped}).json()
    fact = next(each for each in state["conversation"] if "closed for repairs" in each["headline"])
    argument = fact | {"id": "argument", "kind": "argue", "headline": "", "text": "We cannot go there."}
    state["conversation"] = [argument, fact | {"part_of": "argument"}]
    tab.page.route(f"**/rooms/{room}?*", lambda route: route.fulfill(json=state))
    tab.page.reload()
    expect(log.get_by_role("article")).to_contain_text(["We cannot go there."])
    expect(log.get_by_text("closed for repairs")).to_be_hidden()
    log.get_by_text("1 fact put to the other twins").click()
    tab.press("Reply", log.get_by_role("listitem"))
    expect(tab.page.locator(".replying")).to_contain_text("closed for repairs")
    tab.check_layout("folded-fact")


@pytest.mark.slow
def test_the_context_that_rules_out_an_option_is_cited(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group(
        "page-context", {uid: {"notes.md": "I love sushi. I like pizza."} for uid in ("zara", "zeno")}
    )
    entry = {"text": "The sushi bar has shut.", "value": {"type": "exclusion", "options": ["sushi"]}}
    client.http.post("/projects/page-context/context", json=entry).raise_for_status()
    room = client.decide("page-context", "Pizza or sushi?", people)["room_id"]
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    tab.expect_text("context rules out sushi: “The sushi bar has shut.”")
    tab.unfold("Project context")
    expect(tab.page.get_by_role("listitem").filter(has_text="has shut")).to_contain_text("rules out sushi")
    tab.check_layout("context")


@pytest.mark.slow
def test_members_see_each_response_to_a_plan(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    notes = {"abel": {"notes.md": "I am allergic to peanuts."}, "bria": {"notes.md": "I love curry."}}
    people = client.create_group("page-plan", notes)
    for uid in people:
        client.opt_in(uid, "page-plan")
    room = client.api.submit_plan(
        project="page-plan", title="Dinner", items=[{"label": "Peanut curry on Friday"}]
    ).room_id
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    tab.expect_text("The plan is not possible for everybody")
    tab.expect_text("Bria accepts")
    expect(tab.page.get_by_role("listitem").filter(has_text="Abel").first).to_contain_text("Abel cannot accept it")
    tab.expect_text("Must change (1)")
    tab.expect_text("Change: Replace it")
    tab.check_layout("plan")
    room = client.api.submit_plan(
        project="page-plan", title="Dinner", items=[{"label": "Peanut-free curry on Saturday"}]
    ).room_id
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    tab.press("Accept the plan")
    tab.expect_text("Closed by the organiser")


@pytest.mark.slow
def test_times_are_on_the_viewers_clock_and_follow_their_hours(
    server: RunningServer, client: ApiClient, tab: Tab
) -> None:
    people = [
        client.create_person("ida-page-zones", timezone="Europe/Berlin"),
        client.create_person("lou-page-zones", timezone="America/Los_Angeles"),
    ]
    question = "When is the call from March 2027 on: Mondays 11:00-12:00 or Mondays 17:00-18:00 Berlin time?"
    room = client.decide(client.create_project("page-zones", *people), question, people)["room_id"]
    tab.page.goto(f"{server.url}/#/rooms/{room}")
    tab.press("Lou")
    expect(tab.page.locator(".decision")).to_contain_text("1 Mar 2027, 08:00")
    tab.expect_text("It is at night in your time zone.")
    tab.check_layout("local-time")
    tab.page.goto(f"{server.url}/#/profile")
    tab.press("Waking and working hours")
    tab.type("Awake from", "12:00")
    tab.type("Awake until", "05:00")
    tab.page.get_by_label("My working hours").select_option("preferred")
    tab.check_layout("hours")
    tab.press("Save")
    tab.expect_text("09:00-17:00 (working hours)")
    assert "11:00" in client.decide("page-zones", question.replace("Mondays", "Fridays"), people)["winner"]


@pytest.mark.slow
def test_a_related_decision_is_replaced_in_one_step(server: RunningServer, client: ApiClient, tab: Tab) -> None:
    people = client.create_group("page-log", {"ida": {}, "jo": {}})
    for person in people:
        client.ask(person, "I love chess. I hate karaoke.")
    client.decide("page-log", "Party game: chess or karaoke?", people)
    room = client.decide("page-log", "Entertainment: chess or karaoke?", people, wait_for_people=True)["room_id"]
    tab.open_as(people[0], f"{server.url}/#/rooms/{room}")
    tab.press("This replaces it")
    tab.expect_text("This question revisits a standing decision: “Party game: chess or karaoke?")
    tab.check_layout("precedent")
    client.api.close_room(room)
    client.api.wait_for_room(room)
    tab.page.goto(f"{server.url}/#/projects/page-log")
    decisions = tab.page.get_by_role("list", name="Decisions").get_by_role("listitem")
    expect(decisions).to_have_count(1)
    tab.page.get_by_text("History", exact=True).click()
    tab.page.get_by_label("Include superseded decisions").check()
    tab.press("Search")
    expect(decisions).to_contain_text(["Entertainment: chess or karaoke?", "Superseded on"])
    tab.check_layout("decisions")
