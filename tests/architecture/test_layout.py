"""Word lists stay in locale files, and the docs name modules and tests that exist."""

import re
from functools import cache

import pytest

from parley.settings import REPOSITORY
from parley.text.locale import MONTHS, WEEKDAYS, load_locales
from parley.text.words import LETTERS, PIECE, WORD
from serving.runtime.packages import PACKAGES
from tests.architecture.dead_names import DeadNames
from tests.architecture.tracked_files import list_tracked_files

pytestmark = pytest.mark.core

REQUIREMENTS = "docs/reference/requirements.md"
TOUR = "docs/tour.md"
READMES = [f"{package}/README.md" for package in PACKAGES if (REPOSITORY / package).is_dir()]
VOCABULARIES: dict[str, set[str]] = {
    "months": set(MONTHS),
    "weekdays": {*WEEKDAYS},
    "numerals": {name for locale in load_locales() for name in locale.numerals},
    "currencies": {name.removesuffix("s?") for locale in load_locales() for name in locale.currencies},
    "people": {name for locale in load_locales() for name in locale.people},
}
MIN_LIST_LENGTH = 5
"""A line with this many words of one vocabulary is a word list rather than an example."""

ALLOWED_LISTS = {
    "ingestion/extraction/attribution.py": {"weekdays"},  # a timestamp format of forum software
    "offline/text/prices.py": {"currencies"},  # maps their names to ISO 4217 codes
    "parley/testing/scripted/twin.py": {"weekdays"},  # a test's stand-in must not share the product's lists
}


@cache
def read_sources() -> dict[str, str]:
    return {
        str(file.relative_to(REPOSITORY)): file.read_text() for file in list_tracked_files() if file.suffix == ".py"
    }


def read_product_sources() -> dict[str, str]:
    """Return the product's source code by file name.

    Exclude outside plug-ins, tests, tools and benchmarks, which must not share word lists with the product.
    """
    return {
        name: text
        for name, text in read_sources().items()
        if not name.startswith(("plugins/", "tests/", "tools/", "scenarios/", "evals/"))
    }


def find_word_lists(source: str) -> set[str]:
    lines = [set(LETTERS.findall(line)) for line in source.lower().splitlines() if '"' in line]
    return {kind for kind, names in VOCABULARIES.items() if any(len(line & names) >= MIN_LIST_LENGTH for line in lines)}


def test_word_lists_are_only_in_locale_files() -> None:
    assert find_word_lists('MONTH = r"Jan|Feb|Mar|Apr|May"') == {"months"}
    found = {
        name: kinds
        for name, text in read_product_sources().items()
        if (kinds := find_word_lists(text) - ALLOWED_LISTS.get(name, set()))
    }
    assert found == {}, "take them from parley.text.locale"


def test_word_patterns_are_not_duplicated() -> None:
    again = re.compile("|".join(f"r[\"']{re.escape(regex.pattern)}[\"']" for regex in (WORD, PIECE, LETTERS)))
    assert [name for name, text in read_product_sources().items() if again.search(text)] == ["parley/text/words.py"]


@pytest.mark.parametrize("page", ["CONTRIBUTING.md", "docs/reference/architecture.md", TOUR, REQUIREMENTS, *READMES])
def test_the_modules_and_folders_that_a_page_names_exist(page: str) -> None:
    named = set(re.findall(r"`((?!out/)\w[\w/]*(?:\.py|/)|deploy/[\w/.-]+)`", (REPOSITORY / page).read_text()))
    tree = "\n".join(f"/{file.relative_to(REPOSITORY)}" for file in list_tracked_files())
    assert named
    assert {path for path in named if f"/{path}" not in tree} == set()


def test_the_classes_functions_and_prompts_of_the_tour_are_in_the_files_that_it_names() -> None:
    quoted = re.findall(r"`([\w./]+)`", (REPOSITORY / TOUR).read_text())
    code = "\n".join(read_sources()[name] for name in quoted if name.endswith(".py"))
    names = {part for name in quoted if "/" not in name for part in name.split(".")}
    assert {"Pass", "_negotiate"} <= names
    assert names - set(re.findall(r"\w+", code)) == set()


def test_the_tests_that_the_requirements_name_exist() -> None:
    named = re.findall(r"`([^`\s]+)::([^`]+)`", (REPOSITORY / REQUIREMENTS).read_text())
    missing = [(file, test) for file, test in named if f"def {test}(" not in (REPOSITORY / file).read_text()]
    assert named
    assert missing == []


@pytest.mark.parametrize("name", ["retreat", "rules"])
def test_the_study_that_the_docs_show_is_the_one_that_they_run(name: str) -> None:
    study = (REPOSITORY / f"examples/studies/{name}.yaml").read_text()
    assert study in (REPOSITORY / "docs/how-to/run-a-study.md").read_text()


def test_unused_names_exclude_attributes_of_other_objects() -> None:
    finder = DeadNames()
    finder.scan("class Box:\n  lid: int\n  def shut(self, box, ort):\n    self.key = box.lid = ort.threads = 1")
    assert {unused.name for unused in finder.get_unused_code()} == {"Box", "lid", "shut", "key"}
