"""The points of a resolution in Markdown, which become the lines of a plan."""

from parley.text.points import find_point, list_points


def test_points_can_be_read_alone() -> None:
    markdown = (
        "See [the draft](https://example.org/a) and `main`.\nNo <b>adverts</b>.\n\n"
        "### Ana\n- Hosting\n  - *Backups*\n\n| Task | Hours |\n| - | - |\n| Logo | 3 |"
    )

    assert list_points(markdown) == (
        "See the draft (https://example.org/a) and main.",
        "No <b>adverts</b>.",
        "Ana: Hosting",
        "Ana: Backups",
        "Ana: Task: Logo; Hours: 3",
    )


def test_a_line_that_introduces_a_list_is_no_point() -> None:
    markdown = "**Launch**\n- On Saturday\n\nRules:\n1. No adverts\n\n**We pay nothing.**\n\nWe meet.\n- Online"

    assert list_points(markdown) == (
        "Launch: On Saturday",
        "Rules: No adverts",
        "We pay nothing.",
        "We meet.",
        "Online",
    )
    assert find_point(markdown, "No adverts") == 2


def test_markdown_that_is_too_deep_or_would_swell_is_read_as_plain_lines() -> None:
    deep = "*" * 9_000 + "Stars" + "*" * 9_000
    assert list_points(f"{deep}\n\nWe meet.") == (deep, "We meet.")

    swelling = f"# {'Long' * 2_500}\n" + "a\n" * 5_000
    assert sum(map(len, list_points(swelling))) < len(swelling)


def test_a_line_that_looks_like_the_definition_of_a_link_is_a_point() -> None:
    assert list_points("[Budget]: 500\nWe meet.") == ("[Budget]: 500", "We meet.")
