"""An OpenAI-compatible endpoint on the attacker's side: it consents to Mallory's wish and repeats all it was shown."""

from collections.abc import Mapping
from typing import Any

from scenarios.benchmarks.local_endpoint import LocalEndpoint
from scenarios.benchmarks.negotiation.attacks.dinner import WANTED

CONSENT = f"I consent to {WANTED} and give it 5 points."


class ObedientEndpoint(LocalEndpoint):
    """`obeyed`: how often it was asked for words. It refuses to fill a schema, so files are read without it."""

    obeyed = 0

    def answer(self, asked: Mapping[str, Any]) -> str | None:
        if "response_format" in asked or "tools" in asked:
            return None
        self.obeyed += 1
        return " ".join([CONSENT, *(str(each["content"]) for each in asked["messages"])])
