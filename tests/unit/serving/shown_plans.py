"""Parts of a plan, as the API shows them."""

from collections.abc import Sequence

from serving.api.project_plan import PlanDecision


def show_decision(room: str, title: str, texts: Sequence[str]) -> PlanDecision:
    """Return a firm decision whose lines stand, and have these texts."""
    line = {"room_id": room, "facts": {}, "times": [], "coming_days": [], "lifetime": "stands", "state": "holds"}
    line |= {"left_at": None, "ended_by": None}
    lines = [line | {"id": f"{room[-11:]}{place}", "text": text} for place, text in enumerate(texts)]
    about = {"room_id": room, "title": title, "headline": "", "decided_on": "2026-06-01", "timezone": "UTC"}
    about |= {"agreed": None, "is_settled_by_twins": False, "backing": ""}
    standing = {"has_room": True, "is_firm": True, "challenged_in": None, "may_challenge": False}
    return PlanDecision.model_validate(about | standing | {"lines": lines})
