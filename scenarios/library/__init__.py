"""Parley as a library: make a `Twin` for each person, and let them `decide`. See docs/how-to/use-the-library.md.

The product's twin and room run in this process, on stores in memory, with the LLM and the clock of the settings.
Calls block. Users import these names from `parley`.
"""

from scenarios.library.advice import Recommendation
from scenarios.library.room import Decision, Room, decide
from scenarios.library.twin import Answer, Twin

__all__ = ["Answer", "Decision", "Recommendation", "Room", "Twin", "decide"]
