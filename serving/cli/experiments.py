"""Commands that run demos, simulations and self-tests."""

import os
import shutil
import sys
from functools import partial
from pathlib import Path
from typing import Annotated

from rich.console import Console
from typer import Argument, Exit, Option, Typer

from parley.extras import require_extra
from serving.cli.console import Json, build_table, open_client, read_settings, report
from serving.cli.names import find_person

PANEL = "Demos and evaluation"
app = Typer()
command = partial(app.command, rich_help_panel=PANEL)

_MIN_RECALL = 0.9


@command()
def demo(
    story: Annotated[
        str | None,
        Argument(
            help="barbecue (the default), dating-profile (with an LLM), day-out, task-split, website, "
            "vacation, or a folder."
        ),
    ] = None,
    out: Annotated[Path | None, Option(help="Folder for the decision record. Default: out/STORY.")] = None,
    own_stores: Annotated[bool, Option("--own-stores", help="Use the stores in your settings.")] = False,
    offline: Annotated[bool, Option("--offline", help="Use no LLM, even if one is configured.")] = False,
    as_json: Json = False,
) -> None:
    """Run an example from files to a decision record, on a separate server."""
    from scenarios.demo.command import run_demo
    from scenarios.demo.story import load_story

    has_llm = read_settings().has_model and not offline
    loaded = load_story(story or ("dating-profile" if has_llm else "barbecue"))
    folder = out or Path("out", loaded.name).resolve()
    interactive = sys.stdin.isatty() and sys.stdout.isatty() and not as_json

    code = run_demo(
        loaded, folder, Console(stderr=as_json), own_stores=own_stores, offline=offline, interactive=interactive
    )
    report(as_json, {"story": loaded.name, "passed": code == 0, "out": folder})
    raise Exit(code)


@command()
def examples(
    folder: Annotated[Path, Argument(help="A folder that does not exist yet.")] = Path("examples"),
    as_json: Json = False,
) -> None:
    """Copy the studies, programs and notebooks that the docs refer to."""
    from parley.settings import REPOSITORY

    if folder.exists():
        raise ValueError(f"{folder} exists already, and has not been changed. For a fresh copy, name another folder.")
    # In a checkout, this is a link to `examples/`. A wheel has the files themselves.
    shutil.copytree(REPOSITORY / "scenarios" / "examples", folder, ignore=shutil.ignore_patterns("__pycache__"))
    report(as_json, {"folder": folder}, f"Copied the examples to {folder}.")


@command()
def simulate(
    file: Annotated[Path, Argument(help="The study, as YAML. `parley examples` copies some to start from.")],
    out: Annotated[Path | None, Option(help="Results folder; a partial run is resumed. Default: out/NAME.")] = None,
    workers: Annotated[int | None, Option(min=1, help="Rooms at once. Default: 64, or one poll per core.")] = None,
    ray: Annotated[str | None, Option(metavar="ADDRESS", help="Run on a Ray cluster.")] = None,
    cache: Annotated[Path | None, Option(help="Folder for LLM responses. Default: in the results folder.")] = None,
    estimate: Annotated[bool, Option("--estimate", help="Only say what the LLM would cost.")] = False,
    trial: Annotated[bool, Option("--trial", help="Try it for free, with a script in place of the LLM.")] = False,
    data: Annotated[Path | None, Option(help="Folder of its people and tasks. Default: that of the study.")] = None,
    as_json: Json = False,
) -> None:
    """Simulate many rooms and compare variants of a study."""
    require_extra("studies")
    from scenarios.reporting import print_table
    from scenarios.studies import estimate_study, read_study, run_study
    from scenarios.studies.runner import describe_estimate
    from scenarios.studies.tables import COLUMNS

    study = read_study(file, data)
    folder = out or Path("out", f"{file.stem}-trial" if trial else file.stem)
    if estimate:
        cost = estimate_study(study, folder, cache=cache)
        report(as_json, cost, describe_estimate(cost))
        return

    if not study.needs_llm:
        workers = workers or os.cpu_count()
    results = run_study(study, folder, workers=workers, ray_address=ray, cache=cache, is_trial=trial)
    if not as_json:
        title = f"Trial: {study.title}" if trial else study.title
        print_table(title, {name: {"": figures} for name, figures in results.summary.items()}, sys.stdout)
    files = {name: str(folder / f"{name}.parquet") for name in (*COLUMNS, "means", "differences")}
    files |= {"rooms": str(folder / "rooms.csv"), "report": str(folder / "report.html")}
    report(as_json, {"variants": results.summary, "warnings": results.warnings, **files}, *files.values())


@command()
def selftest(
    twin: Annotated[str, Argument(help="A person on the running server, a demo story, or a person in one.")],
    golden: Annotated[Path | None, Option(help="Questions and answers (YAML). Default: confirmed entries.")] = None,
    url: Annotated[str | None, Option(help="Server address. Default: the local server, if it is running.")] = None,
    as_json: Json = False,
) -> None:
    """Check that a twin recalls at least 90% of what it should know."""
    from scenarios.demo.command import check_story_twins, read_golden_facts
    from scenarios.demo.story import list_stories
    from serving.runtime.record import find_server

    if url or (find_server(read_settings()) and twin not in list_stories()):
        with open_client(url) as client:
            twin = find_person(client, twin)
            results = client.run_selftest(twin, facts=read_golden_facts(golden, twin) if golden else None)
    else:
        results = check_story_twins(twin, golden)
    if not results:
        raise ValueError(f"There is nothing to ask {twin}. Confirm some profile entries, or pass --golden FILE.")

    rows = [
        (
            result.fact.question,
            f"no longer: {result.fact.said}" if result.fact.ended else result.fact.said,
            "yes" if result.recalled else "NO",
            "yes" if result.answered else "NO",
            result.answer,
        )
        for result in results
    ]

    recall = sum(result.recalled for result in results) / len(results)
    answered = sum(result.answered for result in results) / len(results)
    report(
        as_json,
        {"recall": recall, "answered": answered, "results": results},
        build_table(["Question", "Expected", "Recalled", "Answered", "Answer"], rows),
        f"{len(results)} questions: {recall:.0%} recalled with the profile held out, {answered:.0%} answered.",
    )
    raise Exit(0 if recall >= _MIN_RECALL else 1)
