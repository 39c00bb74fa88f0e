"""The fixed forms of a ranking and of attendance."""

from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.offline.lists import split_items, split_sentences
from parley.errors import RequestError
from parley.identity import fit_title
from parley.questions.base import MAX_CANDIDATES
from parley.questions.request import IssueRequest, OptionRequest

_WHO_IS_COMING = "who is coming "
_MINIMUM = "minimum:"


def read_heading(request: ParseRequest) -> ParseRequest:
    """Turn "Rank NAME: a, b, c" or "Who is coming to EVENT? Minimum: 3" into a given issue.

    Further sentences remain as the question. Any other request is returned as it is.

    Raises:
        RequestError: A ranking has too few or too many items (400).
    """
    if request.issues:
        return request
    heading, _, listed = request.question.partition(":")
    verb, _, name = heading.partition(" ")
    if verb.casefold() == "rank" and split_sentences(listed):
        issue, rest = _read_ranking(name, listed)
    elif request.question.casefold().startswith(_WHO_IS_COMING):
        issue, rest = _read_attendance(request.question)
    else:
        return request
    return request.replace(question=" ".join(rest), issues=(issue,))


def _read_ranking(name: str, text: str) -> tuple[IssueRequest, list[str]]:
    listed, *rest = split_sentences(text)
    items = split_items(listed.rstrip(".?!"))
    if not 2 <= len(items) <= MAX_CANDIDATES:
        raise RequestError(
            f"a ranking needs 2 to {MAX_CANDIDATES} items", what_to_do="list them as in: Rank: search, chat, billing"
        )
    options = tuple(OptionRequest.from_text("", each.label, each.facts) for each in items)
    return IssueRequest(name=fit_title(name or "ranking", 200), kind="ranking", options=options), rest


def _read_attendance(text: str) -> tuple[IssueRequest, list[str]]:
    asked, *others = split_sentences(text)
    minimum, rest = None, []
    for sentence in others:
        number = sentence[len(_MINIMUM) :].strip(" .")
        if sentence.casefold().startswith(_MINIMUM) and number.isdecimal():
            minimum = int(number)
        else:
            rest.append(sentence)
    event = asked[len(_WHO_IS_COMING) :].removeprefix("to ").rstrip("?.!")
    return IssueRequest(name=fit_title(event, 200), kind="attendance", min_attendees=minimum), rest
