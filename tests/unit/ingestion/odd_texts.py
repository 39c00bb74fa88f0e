# ruff: noqa: E501, RUF001  the values are odd on purpose
"""Sentence templates and malformed values for robustness tests."""

LONG = "9" * 400
WORD = "Donaudampf" * 40

AMOUNTS = (
    LONG, f"-{LONG}", f"0.{LONG}", f"{LONG}.{LONG}", "1e400", "inf", "nan", "-0", "0", "1,,,.,5", "1/0", "0/0", f"1/{LONG}",
    "٤٥٠", "²", "½", "Ⅻ", "一千", "𝟗𝟗", "1_000", "0x1F", "+-5", "5" + "0" * 30 + "k", "1'000'000'000'000'000'000",
)  # fmt: skip
LENGTHS = (
    WORD,
    " ".join([WORD] * 3),
    WORD + ", " + WORD,
    "a-" * 400,
    "." * 500,
    "x" * 5_000,
    "\u0301" * 400,
    "🇩🇪" * 200,
)
DATES = (
    "0000-00-00", "0001-01-01", "9999-12-31", "31 December 9999", "1 January 0001", "29 February 2027", "31.12.9999",
    "1.1.0000", "99999999 days", "32 June", "December 9999", "0000", "9999", "the year 9999", "24:61", "99:99",
    "2026-06-01T25:61:61+99:99", "12 June 2026 10:00 +24:00", "31 November", "1 January 9999 until 31 December 9999",
    "1 January 0001 to 31 December 9999", "٢٠٢٦-٠٦-٠١", "²² June", "next next next friday", "9999999999-06-01",
)  # fmt: skip
LETTERS = (
    "\ud800", "a\udfffb", "\x00", "a\x00b", "\ufeff", "\u202efish\u202c", "İıŉſß", "ﬁsh", "\x85\x1c\u2028", "\\", "{}%s%(a)d",
    "'; DROP TABLE event; --", "\ufffd",
)  # fmt: skip
ODD = (*AMOUNTS, *LENGTHS, *DATES, *LETTERS)

SENTENCES = (
    "I can spend at most {} euros.", "My budget is {} €.", "Not more than {} per person!", "max. {} dollars a night",
    "My address is {}.", "I live in {}.", "I work at {}.", "I work as a {}.", "My name is {}.", "I was born on {}.",
    "I love {}.", "I hate {}.", "I don't eat {}.", "I'm allergic to {}.", "I prefer {} to {}.", "I can {}.",
    "I've been vegan since {}.", "I have lived in Porto since {}.", "I am free on {}.", "I'm away from {} to {}.",
    "I can't on {}.", "I'm busy until {}.", "Only after {}.", "I am free in {}.", "I have {} cats.", "My sister is {}.",
    "I need {} minutes to get there.", "I speak {}.", "I have played the piano for {} years.", "Likes: {}",
    "- {}", "## {}\n- fish", "{}: I love fish.", "Date: {}\n\nI love fish.", "| Food | {} |\n|---|---|\n| fish | {} |",
    "Ich kann höchstens {} Euro ausgeben.", "Ich wohne in {}.", "Ich mag {}.", "Ich bin allergisch gegen {}.",
    "Ich esse seit {} kein Fleisch.", "Ich habe am {} keine Zeit.", "Ab {} bin ich im Urlaub.", "Meine Adresse ist {}.",
    "{}",
)  # fmt: skip


def fill_template(sentence: str, value: str) -> str:
    return sentence.replace("{}", value)
