"""Test Parley's plug-ins, and programs that use it, without a real LLM.

`ScriptedLlm` stands in for the LLM in the library, and `ScriptedEndpoint` on a server. Neither understands anything:
they play a `Scenario`, and otherwise match phrases. A test with them says nothing about a real model.

Only the contracts for plug-ins import pytest. README.md in this folder lists them.
"""

import sys

from parley.testing.scripted.model import ScriptedEndpoint, ScriptedLlm
from parley.testing.scripted.scenario import Call, Move, Scenario, entry

__all__ = ["Call", "Move", "Scenario", "ScriptedEndpoint", "ScriptedLlm", "entry"]

# pytest shows the values in a failed assertion only in the modules that it is told of before they are imported.
if _pytest := sys.modules.get("pytest"):
    _pytest.register_assert_rewrite("parley.testing.bot", "parley.testing.connectors", "parley.testing.parsers")
