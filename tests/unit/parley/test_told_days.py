"""Words that count from the day they were said on, told later."""

from datetime import date

import pytest

from parley.language.temporal.told_days import told_later

THURSDAY = date(2026, 4, 30)


@pytest.mark.parametrize(
    ("said", "told"),
    [
        ("I bought a bike yesterday.", "I bought a bike on 29 April 2026."),
        ("Next Friday I'm flying to Oslo.", "On 8 May 2026 I'm flying to Oslo."),
        ("I've been ill since yesterday.", "I've been ill since 29 April 2026."),
        ("I need it by tomorrow.", "I need it by 1 May 2026."),
        ("I saw her last Monday.", "I saw her on 27 April 2026."),
        ("I moved to Porto last month.", "I moved to Porto in March 2026."),
        ("Two weeks ago I started judo.", "In the week of 13 April 2026 I started judo."),
        ("I leave in 3 days.", "I leave on 3 May 2026."),
        ("Last year I ran a marathon.", "In 2025 I ran a marathon."),
        ("Gestern habe ich ein Rad gekauft.", "Am 29. April 2026 habe ich ein Rad gekauft."),
        ("Vor zwei Tagen war ich krank.", "Am 28. April 2026 war ich krank."),
        ("Nächste Woche fliege ich.", "In der Woche vom 4. Mai 2026 fliege ich."),
    ],
)
def test_a_day_is_called_by_its_date(said: str, told: str) -> None:
    assert told_later(said, THURSDAY) == told


@pytest.mark.parametrize(
    "said",
    [
        "I live in Lisbon now.",
        "My last year at school was fun.",
        "Guten Morgen!",
        "In a year I read 20 books.",
        "The party is on 12 May.",
        "The next day we left.",
    ],
)
def test_what_counts_from_no_day_stays_as_it_is(said: str) -> None:
    assert told_later(said, THURSDAY) == said
