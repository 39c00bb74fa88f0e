"""The tests' LLM. It plays every job from a `Scenario`, and without one it matches phrases.

It understands nothing, and says nothing about any real model.
"""

from tests.fakes.scripted.model import ScriptedEndpoint, ScriptedLlm
from tests.fakes.scripted.scenario import Call, Move, Scenario, entry

__all__ = ["Call", "Move", "Scenario", "ScriptedEndpoint", "ScriptedLlm", "entry"]
