"""What punctuation settles whatever the tagger thought: brackets, quotation marks, lines, a price left over. Pure."""

import re
from collections.abc import Sequence
from itertools import pairwise

from negotiation.framing.provisos import zones_named
from negotiation.framing.reader.names import stems
from negotiation.framing.reader.tagger import MarkedSpan
from negotiation.framing.times import is_clock, is_time
from negotiation.framing.wording import find, pattern
from parley.language.amounts import prices_in
from parley.language.locale import around
from parley.language.temporal.date_forms import ORDINAL
from parley.language.temporal.shorthand import minutes_of

_ONE_MORE = r"^,? <or> (?:<article> )?(?!<not>|<asks>|<modal>|<we>|<all>|so\b|some)(\w+(?: \w+)?) ?(?:[^\w ]|$)"
_NUMBERED = r"^ \d+(?= (?:for|at|für|zu) [€£$\d])"  # "XPS 13 for €999"
_BETWEEN_CLOCKS = (
    r"(?:(?<=:\d\d)|(?<=[ap]m))(?:,| <and>) (?=\d\d?(?::\d\d| ?[ap]m)(?: uhr)?(?:,|$| <and>))"
    r"|(?:(?<=\b(?:at|um) \d)|(?<=\b(?:at|um) \d\d)), (?=(?:at|um) (?:\d\d?|noon)(?:,|$))"
)
_PRICE_AHEAD = r", (?:<or> )?(\S+(?: \w+)?) (?:for|für) (?:<article> )?([^,;]+)"
_NOUN_BEFORE = r"<article> (\w+) (?:from|to|via|ab|nach) $"
_BULLET = re.compile(r"\n\W*(?:\w[.):] )?\W*$")


def straightened(question: str, marks: Sequence[MarkedSpan]) -> list[MarkedSpan]:
    kept: list[MarkedSpan] = []
    marks = _with_its_noun(question, _by_prices_ahead(question, _with_the_skipped(question, marks)))
    marks = _with_every_clock(question, _by_semicolons(question, marks))
    for mark in (each for each in marks if re.search(r"[\w€£$]", each.words(question))):
        items = [each for each in kept if each.is_item]
        if kept and _is_stray(question, kept[-1], mark, items):
            continue
        if mark.tag == "first" and items and _is_second(question, items[-1], mark):
            mark = mark._replace(tag="next")
        if mark.tag == "next" and items:
            if (kept[-1].is_item and _goes_on(question, kept[-1], mark)) or _is_inner_or(question, items, mark):
                kept[-1] = kept[-1]._replace(end=mark.end)
                continue
            mark = mark._replace(tag=_tag_of_next(question, items, mark))
        if mark.tag == "first" and kept and _begins_prices(question, kept[-1], mark):
            kept[-1], mark = kept[-1]._replace(tag="first", kinds=mark.kinds), mark._replace(tag="next")
        if (
            mark.tag == "fact"
            and kept
            and kept[-1].is_item
            and (number := find(_NUMBERED, question[kept[-1].end : mark.end]))
        ):
            end = kept[-1].end + number.end()
            kept[-1], mark = kept[-1]._replace(end=end), mark._replace(start=end)
        kept.append(_from_its_beginning(question, mark) if mark.is_item else mark)
    ends = [*(each.start for each in kept[1:]), len(question)]
    kept = [_with_its_zone(question, mark, end) for mark, end in zip(kept, ends, strict=False)]
    return [each for mark, end in zip(kept, ends, strict=False) for each in _with_leftover(question, mark, end)]


def _with_its_zone(question: str, mark: MarkedSpan, end: int) -> MarkedSpan:
    """Where several zones are named, a time goes on to the end of its own."""
    zones = zones_named(question) if mark.kind == "time" else {}
    own = (at for at in zones if mark.end < at <= end and re.fullmatch(r"(?: \w+){1,3}", question[mark.end : at]))
    return mark._replace(end=next(own, mark.end)) if len(set(zones.values())) > 1 else mark


def _with_the_skipped(question: str, marks: Sequence[MarkedSpan]) -> list[MarkedSpan]:
    """In "a (…), b (…)" b is an item like a, and its brackets hold its facts."""
    found = list(marks)
    for hit in pattern(r"(?<=\))(?:,|,? <and>|,? <or>) (?:<article> )?(\w+(?: \w+)?) \(([^()]+)\)").finditer(question):
        before = [each for each in found if each.is_item and each.start < hit.end()]
        if (
            before
            and re.fullmatch(r" ?\([^()]*\)", question[before[-1].end : hit.start()])
            and not find("<asks>", hit[1])
        ):
            found = [each._replace(end=min(each.end, hit.start())) for each in found if each.start < hit.start()] + [
                MarkedSpan("next", *hit.span(1), before[-1].kinds),
                MarkedSpan("fact", *hit.span(2), before[-1].kinds),
                *(each for each in found if each.start >= hit.end()),
            ]
    return found


def _by_prices_ahead(question: str, marks: Sequence[MarkedSpan]) -> list[MarkedSpan]:
    """In "€9 for a, €7 for b, €5 for c" a price after a comma begins an item, and is no fact of the one before."""
    found: list[MarkedSpan] = []
    for mark in marks:
        items = [at for at, each in enumerate(found) if each.is_item]
        priced = bool(items) and items[-1] > 0 and found[items[-1] - 1].tag == "ahead" and mark.tag == "fact"
        while priced and (hit := pattern(_PRICE_AHEAD).search(question, mark.start, mark.end)) and prices_in(hit[1]):
            kinds = found[items[-1]].kinds
            found += [mark._replace(end=hit.start()), MarkedSpan("ahead", *hit.span(1), kinds)]
            found.append(MarkedSpan("next", *hit.span(2), kinds))
            mark = mark._replace(start=hit.end())
        found.append(mark)
    return found


def _with_its_noun(question: str, marks: Sequence[MarkedSpan]) -> list[MarkedSpan]:
    """In "the ferry from Calais or the tunnel" the first is no town, for the next is none."""
    found = list(marks)
    for (at, mark), (_, after) in pairwise(each for each in enumerate(marks) if each[1].is_item):
        noun = pattern(_NOUN_BEFORE).search(question, marks[at - 1].end if at else 0, mark.start)
        unlike = question[mark.start].isupper() and question[after.start].islower() and after.tag == "next"
        if noun and unlike and mark.kind != "time" and find("<article> $", question[: after.start]):
            found[at] = mark._replace(start=noun.start(1))
    return found


def _by_semicolons(question: str, marks: Sequence[MarkedSpan]) -> list[MarkedSpan]:
    """In "a, big, €9; b, small, €7; or c, €5" each part has one price, and so one item: the rest are its facts."""
    items = [each for each in marks if each.is_item and each.kind != "time"]
    parts = [hit.span() for hit in re.finditer(r"[^;?:]+(?=;)|(?<=;)[^;?:]+", question) if len(prices_in(hit[0])) == 1]
    if len(parts) < 3 or len(prices_in(question)) != len(parts):
        return list(marks)
    further = {
        x.start for start, end in parts for x in [x for x in items if start <= x.start < end][1:] if x.tag == "next"
    }
    return [each._replace(tag="fact") if each.start in further else each for each in marks]


def _with_every_clock(question: str, marks: Sequence[MarkedSpan]) -> list[MarkedSpan]:
    """ "11am Thursday or 3pm Friday": each has its own. "Tue 10:00, 11:30" are two times, "between" names one."""
    found: list[MarkedSpan] = []
    for at, mark in enumerate(marks):
        if not mark.is_item or mark.kind != "time":
            found.append(mark)
            continue
        if mark.tag == "first" and (heading := re.search(r"\d: (?=\S)", question[mark.start : mark.end])):
            mark = mark._replace(start=mark.start + heading.end())  # "9 to 5: 3 May or 4 May"
        free = found[-1].end if found else 0
        lead = pattern(r"(?<![\w:.])(\d[\d:.]*(?: ?[a-z]{1,3})??)(?: <preposition>)? $").search(
            question, free, mark.start
        )
        own_later = any(each.is_item and is_clock(each.words(question), alone=False) for each in marks[at + 1 :])
        if lead and is_clock(lead[1]) and own_later and not is_clock(mark.words(question), alone=False):
            mark = mark._replace(start=lead.start())
        shared = pattern(r"(.+) <preposition> (?=<weekday>|<month>)").match(question, mark.start, mark.end)
        if shared and mark.tag == "first" and is_clock(shared[1]) and not own_later:
            mark = mark._replace(start=shared.end())  # "at 9 on Monday or Friday": the hours are those of all
        spanned = find(around("between"), question[free : mark.end])
        for joint in () if spanned else pattern(_BETWEEN_CLOCKS).finditer(question, mark.start, mark.end):
            found.append(mark._replace(end=joint.start()))
            mark = mark._replace(tag="next", start=joint.end())
        found.append(mark)
    return found


def _begins_prices(question: str, before: MarkedSpan, mark: MarkedSpan) -> bool:
    """The "€30" of "; €30, €50 or €70"."""
    alike = re.sub(r"\d+", "0", before.words(question)) == re.sub(r"\d+", "0", mark.words(question))
    return before.tag == "fact" and alike and question[before.end : mark.start] == ", "


def _is_second(question: str, before: MarkedSpan, mark: MarkedSpan) -> bool:
    """ "a) one b) another", or the line below."""
    return before.tag == "first" and find(r"\n|\b[b2][.)] ", question[before.end : mark.start]) is not None


def _is_stray(question: str, before: MarkedSpan, mark: MarkedSpan, items: Sequence[MarkedSpan]) -> bool:
    """An item that only a preposition parts from a list's last; a fact from the middle of another sentence."""
    between = question[before.end : mark.start]
    if mark.tag == "fact":
        return bool(items) and items[-1].kind != "task" and find(r"[.?!] \w+ \w", between) is not None
    closed = before.tag == "next" or (before.is_item and before.kind == "task")
    adjunct = find("^ <preposition> (?:<article> )?$", between) is not None
    return closed and adjunct and (mark.tag == "next" or (mark.is_item and mark.kind == "task"))


def _goes_on(question: str, before: MarkedSpan, mark: MarkedSpan) -> bool:
    """Inside one pair of quotation marks; or the hours of the day before the comma."""
    said = before.words(question)
    if said[0] in '"“„' and not re.search('["“”]', question[before.start + 1 : mark.start]):
        return True
    between = question[before.end : mark.start].strip(" ")
    other = pattern(r"\d+ <or> ([^\s,]+(?: [^\s,]+)?)").match(question, mark.start)  # "10 or 11 o'clock"
    hour = is_clock(mark.words(question)) or (other is not None and is_clock(other[1]))
    return between in (",", "") and hour and is_time(said) and not is_clock(said, alone=False)


def _is_inner_or(question: str, items: Sequence[MarkedSpan], mark: MarkedSpan) -> bool:
    """In "a, b, or a van with ham or cheese rolls" the list has had its "or"."""
    last = len(items) > 2 and find(", <or> (?:<article> )?$", question[: items[-1].start])
    return bool(last and find(r"<with> [^\W\d]+ <or> $", question[items[-1].start : mark.start]))


def _tag_of_next(question: str, items: Sequence[MarkedSpan], mark: MarkedSpan) -> str:
    before, between = items[-1], question[items[-1].end : mark.start]
    bulleted = _BULLET.search(question[: before.start]) and len(re.findall(r"\n(?:[-*•]|\w[.)]) ", question)) > 1
    line = question[before.start :].partition("\n")[0]
    if between.count("(") > between.count(")") or (bulleted and "\n" not in between and not find("<or>| / ", line)):
        return "fact"
    if (before.kind == "time") != (mark.kind == "time") and re.search("[;.?:,]", between):
        return "first"
    closed = len(items) > 1 and find("<or>", question[items[-2].end : before.start]) and find(r"[?.]\s", between)
    if closed and not find("<or>", between) and find("^[^.?]*<or>", question[mark.end :]):
        return "first"  # each sentence has its own "or"
    name = stems(mark.words(question))
    earlier = [each for each in items if re.search(r"[.?!] ", question[each.end : mark.start])]
    repeats = name and len(earlier) > 1 and any(name <= stems(each.words(question)) for each in earlier)
    return "again" if repeats and mark.kind != "time" and not find("<or>", between) else "next"


def _from_its_beginning(question: str, mark: MarkedSpan) -> MarkedSpan:
    """ "The Anchor" is a name, and "no radio" is not "radio", nor "1 May" "May"."""
    leads = "no|kein\\w*|ohne|without" + ("|The" if question[mark.start].isupper() else "")
    lead = re.search(rf"\b(?:{leads}) $", question[: mark.start])
    if mark.kind == "time" and find(r"^<month>(?: \d{4}|(?! \d))", mark.words(question)):
        dot = "" if "\n" in question else r"|\."  # lines are numbered so
        lead = re.search(rf"(?<![\w:.])[0-3]?\d(?:{ORDINAL}{dot})? (?:of )?$", question[: mark.start]) or lead
    return mark._replace(start=lead.start()) if lead else mark


def _with_leftover(question: str, mark: MarkedSpan, end: int) -> list[MarkedSpan]:
    """A price, an effort or a "with nuts" in the same clause is a fact; one that is in brackets ends with them."""
    rest = question[mark.end : end]
    if mark.tag == "fact":
        closing = re.match(r"[^()]*(?=\))", rest) if re.search(r"\([^)]*$", question[: mark.end]) else None
        unfinished = closing or re.match(r" ?[€£](?!\d)|(?:[.,]\d+)*", rest)
        return [mark._replace(end=mark.end + (unfinished.end() if unfinished else 0))]
    clause = re.split(r"[.?!;,](?:\s|$)|\n| (?:or|oder|and(?! then)|und) ", rest)[0]
    tells = minutes_of(clause) if mark.kind == "task" else prices_in(clause)
    tells = tells or (mark.kind != "time" and find(r"^ <with> \w", clause))
    if mark.is_item and tells and not find("<cost>.*<is>|budget", clause):
        return [mark, mark._replace(tag="fact", start=mark.end, end=mark.end + len(clause))]
    last = find(_ONE_MORE, rest)
    if mark.is_item and last and end == len(question):  # "or" promises one more
        return [mark, mark._replace(tag="next", start=mark.end + last.start(1), end=mark.end + last.end(1))]
    return [mark]
