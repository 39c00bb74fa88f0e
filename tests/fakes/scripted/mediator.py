"""The scripted mediator. Without a move of the scenario, it proposes the best-rated options that are possible."""

import re

from tests.fakes.scripted.scenario import Call, Json, Move, Scenario

MIDDLE_WAY = "The middle way"
"""Its headline if no listed option is left."""

_RATING = re.compile(r"rated about ([\d.]+)")
_HOURS = r" \([^()]*?(\d{4}-\d\d-\d\d) (\d\d:\d\d) to (\d\d:\d\d)\)"


def ask_openly(_: Call, scenario: Scenario) -> Json:
    return {"questions": [{"text": text} for text in scenario.open_questions]}


def make_move(call: Call, scenario: Scenario) -> Json:
    data = call.data
    due = [move for move in scenario.moves if move.when in call.turns[0]]
    move = due[-1] if due else Move()
    if move.ask_twins and data.get("may_ask_twins") and not data.get("you_asked_twins"):
        return {"ask_twins": [{"text": text} for text in move.ask_twins]}

    questions = []
    for member, asked in move.ask_people.items():
        text, sentence = (asked, "") if isinstance(asked, str) else asked
        if member in data.get("may_ask", ()):
            questions.append({"member": member, "text": text, "sentence": sentence})

    if move.headline:
        text = {"headline": move.headline, "decision": move.decision or move.headline, "explanation": move.explanation}
        return text | {"facts": move.facts, "picks": move.picks, "replaces": move.replaces, "ask_people": questions}
    if questions and data.get("may_wait_for_answers"):
        return {"ask_people": questions}
    return _propose_best(data) | {"ask_people": questions}


def _propose_best(data: Json) -> Json:
    """Take the best option of each issue, except for what has just failed."""
    failed = data.get("setback", {}).get("lines", [""])[0]
    advice = data.get("advice", {})
    picks = []
    meetings = []
    for issue, listed in data.get("options", {}).items():
        ratings = {}
        for name, fares in advice.get("options", {}).items():
            label = name.removeprefix(f"{issue}: ")
            if label in listed and label not in failed and "not possible" not in fares:
                rating = _RATING.search(fares)
                ratings[label] = float(rating[1]) if rating else 2.5
        if not ratings:
            continue

        picks.append(best := max(ratings, key=ratings.__getitem__))
        if hours := re.search(re.escape(best) + _HOURS, listed):
            meetings.append({"label": best, "start": f"{hours[1]}T{hours[2]}", "end": f"{hours[1]}T{hours[3]}"})

    headline = " · ".join(picks) or MIDDLE_WAY
    decision = "\n".join([f"We go with this: {headline}.", *advice.get("split", ())])
    return {
        "headline": headline,
        "decision": decision,
        "explanation": "It suits the group best.",
        "picks": picks,
        "facts": {"meetings": meetings},
    }
