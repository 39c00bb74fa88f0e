"""A scripted twin that speaks up about some words in the news."""

from collections.abc import Callable

from parley.testing import Call

STEP = "Ask the group to move the concert"


def notice_words(words: str, **fields: object) -> Callable[[Call], object]:
    """Return a `WatchAnswer` that cites the plan's first line, and all news and entries with these words."""

    def answer(call: Call) -> object:
        shown = call.data["news"] | call.data["new_entries"]
        if not (news := [int(number) for number, item in shown.items() if words in str(item)]):
            return {}
        entries = [int(number) for number, entry in call.data["entries"].items() if words in entry]
        notice = {"text": f"Mind the {words}.", "step": STEP, "kind": "question", "draft": "Shall we move it?"}
        return {"notice": notice | {"rests_on": [1, *news, *entries], "changes": [1]} | fields}

    return answer
