"""Run a benchmark: `python -m evals --help`."""

from evals.cli import main

main()
