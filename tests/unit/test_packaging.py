"""Declared dependencies, extras and the client distribution. `make test-wheel` tests the built wheels."""

import re
import shutil
import subprocess
import sys
import tomllib
from importlib.metadata import metadata
from pathlib import Path

import pytest
import yaml
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from ingestion.connectors.kinds import Connectors
from parley.errors import RequestError
from parley.extras import EXTRAS
from parley.settings import REPOSITORY, Settings
from tests.cli import run_cli

PROJECT = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())["project"]
CLIENT = tomllib.loads((REPOSITORY / "client" / "pyproject.toml").read_text())
OPTIONAL = PROJECT["optional-dependencies"]


def test_runtime_dependencies_have_lower_and_upper_bounds() -> None:
    for lines in (PROJECT["dependencies"], *OPTIONAL.values()):
        for requirement in map(Requirement, lines):
            assert "0" not in requirement.specifier, requirement
            assert "99999" not in requirement.specifier, requirement


def read_pins(lock_file: str) -> dict[str, str]:
    """Return the versions that a lock file installs on this machine, by package."""
    lines = re.findall(r"(?m)^(\w.*) \\$", (REPOSITORY / lock_file).read_text())
    pins = map(Requirement, lines)
    return {pin.name: str(pin.specifier) for pin in pins if pin.marker is None or pin.marker.evaluate()}


def test_users_get_the_tested_versions_and_no_development_tools() -> None:
    base = read_pins("requirements/base.lock")
    extras = read_pins("requirements/extras.lock")
    assert base.items() < extras.items() < read_pins("requirements.lock").items()
    assert {canonicalize_name(Requirement(line).name) for line in PROJECT["dependencies"]} <= base.keys()
    assert extras.keys().isdisjoint({"pytest", "playwright", "mkdocs", "ruff", "pyrefly", "uv"})
    assert base.keys().isdisjoint({"boto3", "faster-whisper", "google-api-python-client", "matplotlib", "pyarrow"})


def test_the_notice_names_every_shipped_package_with_a_copyleft_licence() -> None:
    copyleft = set()
    for name in read_pins("requirements/extras.lock"):
        package = metadata(name)
        licences = [package.get("License-Expression", ""), package.get("License", "")[:80]]
        if re.search(r"\b([AL]?GPL|MPL|SSPL)", " ".join(licences + package.get_all("Classifier", []))):
            copyleft.add(name)
    assert "psycopg" in copyleft
    assert copyleft - set(re.findall(r"[\w-]+", (REPOSITORY / "NOTICE").read_text())) == set()


def test_extras_match_pyproject() -> None:
    declared = {name: tuple(Requirement(line).name for line in lines) for name, lines in OPTIONAL.items()}
    del declared["testing"]
    assert declared == EXTRAS


@pytest.mark.parametrize("extra", ["caldav", "twitter", "telegram", "google-calendar"])
async def test_missing_connector_gives_the_install_command(extra: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(EXTRAS, extra, ("not-installed",))
    with pytest.raises(RequestError) as raised:
        await Connectors(Settings()).fetch(extra.replace("-", "_"), {}, {})
    assert f"`parley[{extra},...] @ SOURCE`" in raised.value.for_programs


@pytest.mark.parametrize(
    ("extra", "variable", "command"),
    [
        ("s3", "PARLEY_S3__BUCKET", "serve"),
        ("studies", None, "simulate study.yaml"),
    ],
)
def test_missing_extra_gives_the_install_command(
    extra: str,
    variable: str | None,
    command: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.setitem(EXTRAS, extra, ("not-installed",))
    monkeypatch.setenv("PARLEY_STATE", str(tmp_path))
    if variable:
        monkeypatch.setenv(variable, "example")
    assert run_cli(command.split()) == 2
    assert f"`parley[{extra},...] @ SOURCE`" in capsys.readouterr().err


def test_the_examples_are_copied_but_never_over_a_users_changes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    study = Path("examples/studies/retreat.yaml")
    assert run_cli(["examples"]) == 0
    assert study.read_text() == (REPOSITORY / study).read_text()

    study.write_text("title: Mine")
    assert run_cli(["examples"]) == 2
    assert study.read_text() == "title: Mine"


def test_an_installation_prints_the_template_that_a_checkout_has(capsys: pytest.CaptureFixture[str]) -> None:
    assert run_cli(["settings"]) == 0
    assert capsys.readouterr().out == (REPOSITORY / ".env.example").read_text()


def test_the_client_and_the_citation_have_the_version_of_the_project() -> None:
    citation = yaml.safe_load((REPOSITORY / "CITATION.cff").read_text())
    assert CLIENT["project"]["version"] == citation["version"] == PROJECT["version"]


@pytest.mark.own_process("The copied client must be imported without the rest of the repository.")
def test_client_distribution_has_every_module_that_it_imports(tmp_path: Path) -> None:
    assert [Requirement(line).name for line in CLIENT["project"]["dependencies"]] == ["httpx", "pydantic"]
    for name, target in CLIENT["tool"]["hatch"]["build"]["targets"]["wheel"]["force-include"].items():
        (tmp_path / target).parent.mkdir(parents=True, exist_ok=True)
        if (source := REPOSITORY / "client" / name).is_dir():
            shutil.copytree(source, tmp_path / target, dirs_exist_ok=True)
        else:
            shutil.copy(source, tmp_path / target)
    code = (
        "import sys; sys.modules['dateutil'] = None; from parley.client import models; "
        "models.Availability(recurrences=[{'rrule': 'FREQ=WEEKLY;BYDAY=MO'}]); print(models.__file__)"
    )
    assert subprocess.check_output([sys.executable, "-c", code], cwd=tmp_path, text=True).startswith(str(tmp_path))


@pytest.mark.parametrize("kind", ["twitter", "telegram", "google_calendar"])
def test_connector_without_credentials_names_their_settings(kind: str) -> None:
    with pytest.raises(RequestError, match="not set up") as raised:
        Connectors(Settings()).open(kind, {})
    assert f"PARLEY_CONNECTORS__{kind.upper()}__" in raised.value.for_programs
