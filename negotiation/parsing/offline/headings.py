"""The fixed forms of a ranking, attendance, a number and a date."""

from typing import get_args

from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.offline.lists import has_alternatives, split_items, split_sentences
from parley.errors import RequestError
from parley.figures import DATE
from parley.identity import fit_title
from parley.questions.base import MAX_CANDIDATES
from parley.questions.number import Payer
from parley.questions.request import IssueRequest, OptionRequest
from parley.text.units import read_quantity

_WHO_IS_COMING = "who is coming "
_MINIMUM = "minimum:"


def read_heading(request: ParseRequest) -> ParseRequest:
    """Turn "Rank NAME: a, b, c", "Number: QUESTION" or "Who is coming to EVENT? Minimum: 3" into a given issue.

    Further sentences remain as the question. Any other request is returned as it is.

    Raises:
        RequestError: A ranking has too few or too many items, or a number's terms cannot be read (400).
    """
    if request.issues:
        return request
    heading, _, listed = request.question.partition(":")
    verb, _, name = heading.partition(" ")
    if verb.casefold() == "rank" and split_sentences(listed):
        issue, rest = _read_ranking(name, listed)
    elif request.question.casefold().startswith(_WHO_IS_COMING):
        issue, rest = _read_attendance(request.question)
    elif heading.casefold() in ("number", DATE) and _is_open_question(listed):
        issue, rest = _read_number(listed.strip(), DATE if heading.casefold() == DATE else ""), []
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


def _is_open_question(text: str) -> bool:
    """Whether it is one question, which unlike "3 May, 4 May?" lists no options."""
    question, mark, terms = text.partition("?")
    is_list = has_alternatives(question) or "," in question
    return bool(mark) and not is_list and terms.strip()[:1] in ("", "(")


def _read_number(text: str, unit: str) -> IssueRequest:
    """Read "QUESTION (UNIT, LOW to HIGH, PAYER)". Each term in the brackets is optional."""
    question, _, terms = text.partition("?")
    try:
        issue = IssueRequest(name=fit_title(question, 200), kind="number", unit=unit)
        for term in filter(None, map(str.strip, terms.strip(" ().").split(","))):
            low, _, high = term.partition(" to ")
            if high:
                issue = issue.replace(at_least=read_quantity(low), at_most=read_quantity(high))
            elif term in get_args(Payer):
                issue = issue.replace(paid_by=term)
            elif issue.unit or any(map(str.isdecimal, term.replace("-", " ").split())):
                raise ValueError(term)
            else:
                issue = issue.replace(unit=term)
    except ValueError:
        advice = "write it like: Number: How much do we put in? (EUR, 10 to 50, each)"
        raise RequestError("the unit or the range cannot be read", what_to_do=advice) from None
    return issue
