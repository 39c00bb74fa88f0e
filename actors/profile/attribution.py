"""Attribution rules: a twin says "I" only for its own person's words."""

from parley.records import Evidence

PROJECT = "The project"
"""The speaker of project text without a single known author."""


def may_answer_for_owner(evidence: Evidence) -> bool:
    """Return whether evidence may describe the twin's person: nobody else wrote or supplied it."""
    return evidence.whose in ("own", "record") or (evidence.whose == "unknown" and evidence.speaker is None)
