# ruff: noqa: E501, RUF001  patterns are read as one line, with the marks people write
"""Questions about allergies, diets and needs, each with the reply beside it, below it, in its cell or in the next message."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from ingestion.statements.german.things import DIETS as GERMAN_DIETS
from ingestion.statements.grammar.lexicon import DIETS
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.structure.checkboxes import BOX, ticked
from ingestion.statements.structure.speaker_turns import ANSWERS
from ingestion.statements.structure.tables import cells_of, fields_of
from parley.language.sentences import ROW

CONDITION = rf"(?:\w*(?:allerg|intoleran|unverträglich)\w*|wheelchair|rollstuhl\w*|step.free|\w+[ -]?fre[ei]e?[nrs]?\b|{'|'.join([*DIETS, *GERMAN_DIETS])})"
_CUE = re.compile(
    rf"allerg|intoleran|unverträglich|wheelchair|rollstuhl|step.free|stairs|medical|health|\b(?:diet|ernähr|verpfleg|vertr[aä]g|trink|(?:eat|drink|isst|essen)\b|{'|'.join([*DIETS, *GERMAN_DIETS])})"
)
_ASKED = re.compile(
    r"(?:^(?:Q\d+|[a-z]\))?|(?<=[.?!:] ))[\W\d_]{0,12}(?P<asked>[^\W\d_](?:[^?:.!\t(]|\([^)]{0,60}\)){3,140}?)(?:[?:\t]|\.{3,}| [-–—] | {2,}|\s*$)"
)
_YES, _NO = (
    r"(?:yes|y|yep|yeah|yup|true|ja|j(?!\. \w))",
    r"(?:no(?!-\w|\. of\b)|n|false|nope|nah|never|nein|nee|nö|nie)",
)
_LEAD = re.compile(
    rf"(?:[\s?:*_.>•–—-]|\(?(?:{_YES} ?/ ?{_NO}|{_NO} ?/ ?{_YES})\b\)?){{0,80}}+(?P<label>(?P<who>\w+(?: \w+)?)[*_]*:[*_]* +)?",
    re.IGNORECASE,
)
"""Between a question and its reply: marks, the answers that the form offers, the name of who replies."""
_ALONE = r"(?=\s*(?:[^\w\s?'/]|$))"
_SIGN = re.compile(
    rf"(?:(?:unfortunately|sadly|leider),? )?(?:(?P<yes>{_YES}\b(?![?/]| (?:right|and no|und nein|or|oder)\b)|[✓✔]|(?:i am|i do|bin ich|very){_ALONE})|{_NO}(?:{_ALONE}|(?= i\b)))"
    r"(?![\s,]*(?:he|she|they|er|sie|we have)\b|.*\b(?:kidding|joking|jk|scherz)\b)[\s,.;:!*_–—-]*",
    re.IGNORECASE,
)
_OFFERS = re.compile(rf"(?:{_YES}\W+{_NO}|{_NO}\W+{_YES})[^\w\n]*(?:\n|$)", re.IGNORECASE)
"""Both answers, and neither is chosen."""
_WHICH = re.compile(r"\s*\n\W*(?:if (?:yes|so)|(?:wenn|falls) ja)\b[^\n:?]{0,60}[:?] *", re.IGNORECASE)
_BOXED = re.compile(rf"(?:[^\n]*\n[ *-]*(?={BOX.pattern}))?[^\n]*")
_ME_TOO = re.compile(r"(?:(?:yes|yep|ja),? )?(?:me|i am|i do|ich)(?: too| auch)?[^\w?]*|same here\W*", re.IGNORECASE)
_OF_ANYBODY = re.compile(
    r"(?:(?P<has>i have|who has|does any(?:one|body) have)|i'?m|i am|who(?:'s| is)|(?:is )?any(?:one|body)|(?P<german>ich bin|wer ist|ist jemand)) (?P<what>[\w -]+)[?.!]*",
    re.IGNORECASE,
)
"""What "me" or "me too" can be the reply to."""
_TOLD_ON = re.compile(r"\b(?:i asked|ich fragte)\b", re.IGNORECASE)
_LONGEST = 400  # chars of a line of a form


@dataclass(frozen=True, slots=True)
class FormReply:
    """`sign`: 1 for yes, -1 for no, 0 for neither. `more`: what else it says. `at`: where it begins in `whole`'s text."""

    asked: str
    sign: int
    more: str
    at: int
    whole: Passage


def replies(text: str, person: Speaker, before: str) -> Iterator[FormReply]:
    """Whoever gave them. `before`: the message that the text may be a reply to."""
    if _ME_TOO.fullmatch(text) and (told := _OF_ANYBODY.fullmatch(before.strip())):
        asks = "bist du" if told["german"] else "do you have" if told["has"] else "are you"
        yield FormReply(f"{asks} {told['what']}", 1, "", 0, Passage.whole(text))
    for asked in _ASKED.finditer(before.rstrip().rpartition("\n")[2]):
        if _CUE.search(asked["asked"].lower()) and asked.end() == len(asked.string) and before.count("?") < 2:
            yield _reply(_unaddressed(asked["asked"], person), Passage(text, 0, 0), person)
    head: list[Passage] = []
    for line in re.finditer(r"(?m)^.*", text) if _CUE.search(text.lower()) else ():
        row = Passage(text, line.end() - len(line[0].lstrip()), line.end())
        head = (head or cells_of(row)) if ROW.match(line[0]) else []
        if head:
            short = (pair for pair in fields_of(row, head, person) if all(len(each.text) < _LONGEST for each in pair))
            fields = (pair for pair in short if _CUE.search(pair[0].text.lower()))
            yield from (_signed(key.text.strip(" ?:"), cell.text, row.start, row) for key, cell in fields)
        elif len(line[0]) < _LONGEST and _CUE.search(line[0].lower()) and not _TOLD_ON.search(line[0]):
            for asked in (each for each in _ASKED.finditer(line[0]) if _CUE.search(each["asked"].lower())):
                question = Passage(text, line.start() + asked.start("asked"), line.start() + asked.end())
                yield _reply(_unaddressed(asked["asked"], person), question, person)


def _unaddressed(asked: str, person: Speaker) -> str:
    """Without the owner's name in front. With anybody else's it will fit no question to them."""
    name, comma, rest = asked.partition(", ")
    return rest if comma and name.lower() in person.names else asked


def _begin(question: Passage, person: Speaker) -> int:
    """Where the reply begins. Any label but the owner's or an answer's is the next field, or somebody else."""
    lead = _LEAD.match(question.flat, question.end)
    if lead is None or not lead["label"]:
        return lead.end() if lead else question.end
    return lead.end() if lead["who"].lower() in {*ANSWERS, *person.names, "me"} else lead.start("label")


def _reply(asked: str, question: Passage, person: Speaker) -> FormReply:
    text, start, at = question.flat, question.start, _begin(question, person)
    line = boxed[0] if (boxed := _BOXED.match(text, at, at + _LONGEST)) and BOX.search(boxed[0]) else ""
    if line:
        chosen = [each.text for part in line.splitlines() for each in ticked(Passage.whole(part)) or ()]
        return _signed(asked, ", ".join(chosen), at, Passage(text, start, at + len(line.rstrip())))
    value = "" if _OFFERS.match(text, at) else text[at : at + _LONGEST].partition("\n")[0].rstrip()
    if "?" in value:  # the next question
        value = value[: value.rfind(". ", 0, value.index("?")) + 1]
    end = at + len(value)
    if value and (which := _WHICH.match(text, end)):
        named = text[which.end() : which.end() + _LONGEST].partition("\n")[0].rstrip()
        value, end = f"{value}, {named}", which.end() + len(named)
    return _signed(asked, value, at, Passage(text, start, end if value else question.end))


def _signed(asked: str, value: str, at: int, whole: Passage) -> FormReply:
    asked = re.sub(r"\s*\([^)]*\)", "", asked).strip(" *_")
    if (sign := _SIGN.match(value)) is None:
        return FormReply(asked, 0, value, at, whole)
    return FormReply(asked, 1 if sign["yes"] else -1, value[sign.end() :], at, whole)
