"""WhatsApp's timestamps: which number is the month, time zones, clocks of twelve hours."""

import pytest

from tests.unit.parsers.chats import format_time, parse_chat
from tests.unit.parsers.sources import parse as parse_any


def chat_on(*days: str, clock: str = "21:41") -> str:
    return "".join(
        f"{day}, {clock} - {'Ana' if number % 2 else 'Ben'}: hi {number}\n" for number, day in enumerate(days)
    )


@pytest.mark.parametrize(
    ("days", "zone", "first"),
    [
        (["1/2/24", "13/2/24"], "America/New_York", "2024-02-01"),  # no month is the 13th
        (["1/2/24", "2/13/24"], "Europe/Lisbon", "2024-01-02"),
        (["1/12/23", "2/1/24", "1/2/24"], "America/New_York", "2023-12-01"),  # time does not run backwards
        (["12/1/23", "1/2/24", "2/1/24"], "Europe/Lisbon", "2023-12-01"),
        (["1/2/24", "1/3/24", "1/4/24", "1/5/24"], "Europe/Lisbon", "2024-01-02"),  # four days, not four months
        (["3/4/24", "3/4/24"], "Europe/Lisbon", "2024-04-03"),  # nothing tells: as people write where they live
        (["3/4/24", "3/4/24"], "America/Chicago", "2024-03-04"),
        (["3/4/24", "3/4/24"], "America/Sao_Paulo", "2024-04-03"),
        (["03/04/2024", "03/04/2024"], "America/Chicago", "2024-04-03"),  # who pads with zeros puts the day first
        (["3.4.24", "3.4.24"], "America/Chicago", "2024-04-03"),  # so do those who write points
        (["5/12/26", "5/12/26"], "Europe/Lisbon", "2026-05-12"),  # it is June 2026: December is still to come
    ],
)  # fmt: skip
def test_date_order_is_inferred_from_whole_file(days: list[str], zone: str, first: str) -> None:
    document = parse_chat("chat.txt", chat_on(*days, clock="12:00"), timezone=zone)
    assert format_time(document.items[0], "%Y-%m-%d") == first


def test_language_hint_wins_over_time_zone() -> None:
    text = chat_on("3/4/24", "3/4/24") + "3/4/24, 22:00 - Ben: <Médias omis>\n"
    assert (
        format_time(parse_chat("chat.txt", text, timezone="America/Chicago").items[0], "%m-%d") == "04-04"
    )  # 21:41 in Chicago


def test_am_pm_case_hints_date_order() -> None:
    american = parse_chat("chat.txt", chat_on("3/4/24", "3/4/24", clock="9:41 AM"))
    british = parse_chat("chat.txt", chat_on("3/4/24", "3/4/24", clock="9:41 am"), timezone="America/Chicago")
    assert (format_time(american.items[0], "%m-%d"), format_time(british.items[0], "%m-%d")) == ("03-04", "04-03")


def test_times_use_user_zone() -> None:
    text = chat_on("13/1/24", "13/7/24", clock="12:00")
    items = parse_chat("chat.txt", text, timezone="Europe/Berlin").items
    assert [format_time(item, "%H:%M") for item in items] == ["11:00", "10:00"]


def test_midnight_and_noon_of_twelve_hour_clocks() -> None:
    text = "13/1/24, 12:05 AM - Ana: a\n13/1/24, 12:05 PM - Ben: b\n13/1/24, 11:59 p.\u00a0m. - Ana: c\n"
    assert [format_time(item, "%H:%M") for item in parse_chat("chat.txt", text).items] == ["00:05", "12:05", "23:59"]


def test_a_time_range_in_a_short_renamed_chat_is_part_of_its_message() -> None:
    message = "Free on\n14/03/2026 18:00 - 20:00\nor later."
    document = parse_any("a.txt", f"13.03.2026, 08:00 - Ana Sousa: {message}\n13.03.2026, 08:01 - Ben Hall: Fine\n")
    assert [item.text for item in document.items] == [message, "Fine"]
