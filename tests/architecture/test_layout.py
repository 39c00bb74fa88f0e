"""A stranger finds things: one vocabulary a language, pages that name what exists."""

import re
from collections import Counter
from functools import cache
from itertools import chain

import pytest

from parley.settings import REPOSITORY
from parley.text.locale import MONTHS, SHORT_WEEKDAYS, WEEKDAYS, load_locales
from parley.text.words import COMPOUND, LETTERS, PIECE, WORD
from tests.architecture.dead_names import DeadNames
from tests.architecture.test_repository import tracked

VOCABULARIES: dict[str, set[str]] = {
    "months": set(MONTHS),
    "weekdays": {*WEEKDAYS, *SHORT_WEEKDAYS},
    "numerals": {name for locale in load_locales() for name in locale.numerals},
    "currencies": {name.removesuffix("s?") for locale in load_locales() for name in locale.currencies},
    "people": {name for locale in load_locales() for name in locale.people},
}
A_LIST = 5
"""So many words of one vocabulary in a line are no example."""

OWN_LISTS = {
    "ingestion/extraction/threads.py": {"weekdays"},  # a timestamp format of forum software
    "parley/text/prices.py": {"currencies"},  # maps their names to ISO 4217 codes
    "ingestion/parsers/pdf/paragraphs.py": {"numerals"},  # the sandbox's child, started for each file, loads no locale
}


@cache
def sources() -> dict[str, str]:
    return {str(file.relative_to(REPOSITORY)): file.read_text() for file in tracked() if file.suffix == ".py"}


def product() -> dict[str, str]:
    """Who judges a reader or trains it has to have words of their own."""
    return {name: text for name, text in sources().items() if not name.startswith(("tests/", "tools/", "scenarios/"))}


def listed_in(source: str) -> set[str]:
    lines = [set(LETTERS.findall(line)) for line in source.lower().splitlines() if '"' in line]
    return {kind for kind, names in VOCABULARIES.items() if any(len(line & names) >= A_LIST for line in lines)}


def test_the_words_of_a_language_stand_in_its_locale_file_and_in_no_code() -> None:
    assert listed_in('MONTH = r"Jan|Feb|Mar|Apr|May"') == {"months"}
    found = {name: kinds for name, text in product().items() if (kinds := listed_in(text) - OWN_LISTS.get(name, set()))}
    assert found == {}, "take them from parley.text.locale"


def test_nobody_spells_out_a_pattern_for_words_again() -> None:
    again = re.compile("|".join(f"r[\"']{re.escape(each.pattern)}[\"']" for each in (WORD, COMPOUND, PIECE, LETTERS)))
    assert [name for name, text in product().items() if again.search(text)] == ["parley/text/words.py"]


@pytest.mark.parametrize("page", ["CONTRIBUTING.md", "docs/architecture.md", "docs/glossary.md"])
def test_the_modules_and_folders_that_a_page_names_exist(page: str) -> None:
    named = set(re.findall(r"`((?!out/)\w[\w/]*(?:\.py|/))`", (REPOSITORY / page).read_text()))
    tree = "\n".join(f"/{file.relative_to(REPOSITORY)}" for file in tracked())
    assert named and {each for each in named if f"/{each}" not in tree} == set()


def test_dead_names_are_found_and_a_librarys_option_is_none() -> None:
    finder = DeadNames()
    finder.scan("class Box:\n  lid: int\n  def shut(self, box, ort):\n    self.key = box.lid = ort.threads = 1")
    assert {each.name for each in finder.get_unused_code()} == {"Box", "lid", "shut", "key"}


def test_the_architecture_names_every_folder_of_the_product() -> None:
    page = (REPOSITORY / "docs/architecture.md").read_text()
    assert {folder for name in product() for folder in name.split("/")[:-1] if f"{folder}/" not in page} == set()


def test_a_class_name_means_one_thing() -> None:
    """But for a value beside its shape on the wire or its group of settings, and the few that are listed."""
    mirrors = ("parley/client/", "parley/settings/", "serving/api/", "serving/browser/", "deploy/")
    classes = (
        re.findall(r"(?m)^class ([A-Z]\w*)", text) for at, text in product().items() if not at.startswith(mirrors)
    )
    twice = {name for name, count in Counter(chain.from_iterable(classes)).items() if count > 1}
    assert twice == {"Decision", "Named", "NoModel", "ProfileEntry", "Question"}  # public schemas, and two stand-ins
