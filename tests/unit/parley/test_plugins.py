"""Plug-ins are found through entry points, and one that cannot be used stops no other."""

import sys
from collections.abc import Callable, Iterator
from fractions import Fraction
from pathlib import Path

import pytest

from parley import plugins
from parley.plugins import PluginError, list_plugins, load_plugin, load_plugins
from tests.fakes.plugins import write_package

GROUP = "parley.tested"
HALF = "from fractions import Fraction\nHALF = Fraction(1, 2)"

type Install = Callable[..., None]


@pytest.fixture
def install(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Install]:
    """Install a package from its name, its source and its plug-ins, whose kind is `Fraction`."""
    packages = []

    def install(package: str, source: str, **offered: str) -> None:
        write_package(tmp_path / package, package, source, {GROUP: offered})
        monkeypatch.syspath_prepend(tmp_path / package)
        packages.append(package)

    yield install
    plugins._find_entry_points.cache_clear()
    for package in packages:
        sys.modules.pop(package, None)


def test_an_entry_point_names_an_object_or_a_class(install: Install) -> None:
    install("parley_numbers", HALF, zero="Fraction", half="HALF")
    assert list_plugins(GROUP) == ["half", "zero"]
    assert "parley_numbers" not in sys.modules
    assert load_plugins(GROUP, Fraction) == {"half": Fraction(1, 2), "zero": Fraction(0)}


@pytest.mark.parametrize(
    ("source", "reason"),
    [
        ("import missing_sdk", "cannot be loaded. ModuleNotFoundError: No module named 'missing_sdk'"),
        ("def", "cannot be loaded. SyntaxError"),
        ("raise SystemExit('needs a licence')", "cannot be loaded. SystemExit: needs a licence"),
        ("OTHER = 1", "cannot be loaded. AttributeError"),
        ("class BAD:\n  def __init__(self, token): ...", "cannot be loaded. TypeError"),
        ("BAD = 0.5", "is not a fractions.Fraction"),
    ],
)
def test_a_broken_plugin_is_named_and_left_out(install: Install, source: str, reason: str) -> None:
    install("parley_broken", source, bad="BAD")
    install("parley_numbers", HALF, half="HALF")
    assert list(load_plugins(GROUP, Fraction)) == ["half"]
    with pytest.raises(PluginError, match=f"The plug-in 'bad' of parley_broken {reason}"):
        load_plugin(GROUP, "bad", Fraction)


def test_of_two_plugins_with_one_name_only_the_second_is_left_out(install: Install) -> None:
    install("parley_halves", HALF, half="HALF")
    install("parley_numbers", HALF, half="Fraction")
    assert load_plugins(GROUP, Fraction) == {"half": Fraction(1, 2)}
    with pytest.raises(PluginError, match=r"'half' of parley_numbers.*another"):
        load_plugin(GROUP, list_plugins(GROUP)[1], Fraction)


@pytest.mark.parametrize("name", ["OneHalf", "one-half", "one__half"])
def test_a_name_that_no_setting_could_hold_is_refused(install: Install, name: str) -> None:
    install("parley_numbers", HALF, **{name: "HALF"})
    with pytest.raises(PluginError, match="lower case"):
        load_plugin(GROUP, name, Fraction)


def test_an_unknown_name_is_answered_with_the_known_ones(install: Install) -> None:
    install("parley_numbers", HALF, half="HALF")
    with pytest.raises(PluginError, match=r"no plug-in 'hlaf'\. Installed are: half"):
        load_plugin(GROUP, "hlaf", Fraction)
