"""Hold the same rooms under several conditions, and compare them. This is the Python API behind `parley simulate`."""

from scenarios.simulation.policy import TwinPolicy
from scenarios.studies.negotiations.protocol import Outcome, SimulatedRoom, Utterance, Vote
from scenarios.studies.negotiations.study import NegotiationStudy
from scenarios.studies.polls.study import Study
from scenarios.studies.polls.tables import Trial
from scenarios.studies.results import StudyResults
from scenarios.studies.runner import estimate_study, read_study, run_study

__all__ = [
    "NegotiationStudy",
    "Outcome",
    "SimulatedRoom",
    "Study",
    "StudyResults",
    "Trial",
    "TwinPolicy",
    "Utterance",
    "Vote",
    "estimate_study",
    "read_study",
    "run_study",
]
