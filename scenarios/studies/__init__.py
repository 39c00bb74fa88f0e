"""Run many rooms over a population and compare variants. This is the Python API behind `parley simulate`."""

from scenarios.simulation.policy import TwinPolicy
from scenarios.studies.results import StudyResults
from scenarios.studies.runner import run_study
from scenarios.studies.study import Study, read_study
from scenarios.studies.tables import Trial

__all__ = ["Study", "StudyResults", "Trial", "TwinPolicy", "read_study", "run_study"]
