# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""Questions with their answers on the same line, as forms have them: "Any allergies? Peanuts"."""

import re

from ingestion.statements.grammar.availability import listed_times
from ingestion.statements.grammar.lexicon import FACT, Attitude, dislikes, likes, refuses, skilled, unskilled
from ingestion.statements.grammar.non_assertions import is_question
from ingestion.statements.grammar.noted import Noted, objects, said_in
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.structure.checkboxes import BOX, is_ticked, read_ticked, read_ticked_times
from ingestion.statements.structure.form_questions import WHETHER, asked_title
from ingestion.statements.structure.lists import Ask, fact_of, read_item, with_key
from ingestion.statements.structure.sections import MIXED, section_of
from parley.language.temporal.phrases import begins_with_time

ANSWERED = re.compile(
    r"^\W*(?P<asked>[^?\n]{6,120})\?[\s*_:;>-]*(?:\(?(?:please )?(?:tick|circle|y/n|yes/no|ja/nein)[^):]{0,20}[):]\s*)?(?P<told>\S[^\n]{0,900})$",
    re.IGNORECASE,
)
OFFERED = re.compile(
    r"(?:(?:yes|y|ja|j)\s*/\s*(?:no|n|nein)|(?:no|n|nein)\s*/\s*(?:yes|y|ja|j))\b[\s:;>)*_-]*", re.IGNORECASE
)
"""The answers a form offers, before the one that is given: "Yes / No -> Yes, short ones"."""
YES = re.compile(
    r"(?:yes|y|yep|yeah|sure|of course|ok(?:ay)?|fine|gladly|happily|absolutely|definitely|always|ja|gern(?:e)?|klar|natürlich|sicher|immer)\b",
    re.IGNORECASE,
)
NO = re.compile(
    r"(?:no(?! idea| opinion| preference| problem)|n|nope|nah|never|not(?! sure)|rather not|please (?:do not|don't)|nein|nee|nö|nie|niemals|lieber nicht|bitte nicht|leider nicht|auf keinen fall)\b",
    re.IGNORECASE,
)
ABILITY = re.compile(
    r"(?:(?:able to|know how to) )?(?P<what>(?:drive|swim|ski|cook|bake|sail|ride|sing|dance|skate|surf|climb|dive|code|sew|knit|paint|draw|type|fly|tow|lead|row|steer|lift|carry|repair|fix|use|operate|speak|play|read|write|do (?!you)|autofahren|schwimmen|kochen|backen|fahren|singen|tanzen)\b.*|.* (?:fahren|sprechen|spielen|kochen|schwimmen|backen|bedienen|reparieren))"
)
TASTE = re.compile(r"(?:like|enjoy|love|eat|drink|mind|want|fancy|prefer|mögen|magst) (?P<what>.+)")
GRANTED = re.compile(r"(?:may|can|could|might|should|dürfen|können|sollen) (?:we|i|others|people|wir)\b", re.IGNORECASE)
COMES = re.compile(r"(?:can|could|will) you (?:come|do|make|join)\b", re.IGNORECASE)
OWNED = re.compile(
    r"(?:do you (?:have|own)|have you got|hast du) (?:an? |any |your own |eine?n? )?(?P<what>[\w' -]{2,40})$",
    re.IGNORECASE,
)
DONE = re.compile(
    r" (?:zeigen|verwenden|benutzen|veröffentlichen|teilen|nutzen|drucken|weitergeben|speichern)$", re.IGNORECASE
)
USED = re.compile(
    r"(?:use|take|publish|share|show|display|list|print|keep|store|post|have|pass on|contact|call|ring|text|email) (?P<what>.+)"
)


def read_answer(line: Passage, heading: Attitude | None, ask: Ask) -> list[Noted] | None:
    """What a question with its answer notes; None when the line is not one that a form asks."""
    found = ANSWERED.match(line.text)
    if found is None:
        return _chosen(line, heading)
    asked = found["asked"].strip(" *_")
    offered = OFFERED.match(found["told"])
    value = line.part(line.start + found.start("told") + (offered.end() if offered else 0))
    if not value.text or is_question(value.text, value.text.lower()):
        return None
    section = section_of(asked)
    if (boxed := read_ticked(value, section)) is not None:
        return boxed
    if section is not None and section is not MIXED:
        return _below(line, value, asked, ask)
    if WHETHER.match(asked) is None:
        return None
    start = line.start + line.text.index(asked, found.start("asked"))
    return _whether(line, value, line.part(start, start + len(asked)), ask)


def _chosen(line: Passage, heading: Attitude | None) -> list[Noted] | None:
    """A choice without a question: "Pace: slow ( ) steady (x)"; None for any other line, but a box left empty."""
    whole = line.part(line.line)
    begins = BOX.match(whole.text.lstrip(" -*+•;"))
    if begins is not None and not is_ticked(begins) and len(BOX.findall(whole.text)) == 1:
        return []
    if begins is not None and (times := read_ticked_times(line, heading)):
        return times
    key = re.match(r"[^:?\[☐☑☒]{2,60}[:?](?=\s)", line.text)
    return read_ticked(line.part(line.start + (key.end() if key else 0)), section_of(key.group()) if key else None)


def _below(line: Passage, value: Passage, asked: str, ask: Ask) -> list[Noted] | None:
    """The answer as a list below the heading that the question is."""
    title = asked_title(asked) or asked
    if title in ("Occupation", "Lives in"):
        return fact_of(line, title, value)
    begins = re.match(r"(?:yes|ja)\b[\s,:;.-]*", value.text, re.IGNORECASE)
    if begins is not None and begins.end() < len(value.text):
        value = value.part(value.start + begins.end())
    noted = read_item(value, asked, ask)
    return None if noted is None else with_key(line, value, noted)


def _whether(line: Passage, value: Passage, question: Passage, ask: Ask) -> list[Noted] | None:
    """ "Do you drive? Yes, but not on motorways": what is asked, with the sign of the answer, and what is added."""
    sign, answer = (1, YES.match(value.text)) if YES.match(value.text) else (-1, NO.match(value.text))
    if answer is None:
        return None
    if (owned := OWNED.match(question.text)) is not None:
        told = f"{owned['what']}: {'yes' if sign > 0 else 'no'}"
        return said_in(line, [Noted(FACT, 0, 0.5, told, f"fact:{slot_of(owned['what'])}")])
    about = _asked_about(question, sign=sign)
    if about is None:
        return None
    attitude, thing = about
    rest = value.part(value.start + answer.end())
    for sentence in rest.part(rest.end - len(rest.text.lstrip(" \t\n\r\f\v,.;:!-"))).sentences():
        ask(sentence)
    timed = COMES.match(question.text) and begins_with_time(thing.text)
    times = listed_times(thing.text, sign, 0.9) if timed else []
    return said_in(line.part(line.start, rest.start), times or objects(thing.words, attitude, whole=True))


def _asked_about(question: Passage, *, sign: int) -> tuple[Attitude, Passage] | None:
    """The attitude that yes (1) or no (-1) says, and to which words of the question."""
    asked = question.text
    whether = WHETHER.match(asked)
    if whether is None:
        return None
    what, start = whether["what"], question.start + whether.start("what")
    if GRANTED.match(asked):
        used = USED.match(what)
        skip = used.start("what") if used else 0
        your = re.match(r"(?:your|dein\w*|ihr\w*|you)\b ?", what[skip:])
        skip += your.end() if your else 0
        end = DONE.search(asked)
        thing = question.part(start + skip, question.start + end.start() if end else None)
        return (likes(0.6) if sign > 0 else refuses(0.95)), thing
    if asked.lower().startswith("magst du "):
        return (likes(0.7) if sign > 0 else dislikes(0.75)), question.part(start)
    if (taste := TASTE.match(what)) is not None:
        attitude = likes(0.7) if sign > 0 else dislikes(0.75)
        return attitude, question.part(start + taste.start("what"))
    able = ABILITY.match(what)
    if able is not None and re.match(r"(?:do|can|are|could|kannst|fährst|sprichst|spielst)\b", asked, re.IGNORECASE):
        skip = able.start("what")
        skip += 3 if what[skip:].startswith("do ") else 4 if what[skip:].startswith("use ") else 0
        return (skilled(0.75) if sign > 0 else unskilled(0.75)), question.part(start + skip)
    if re.match(r"(?:would|could|can|will|kannst|könntest|würdest|willst|möchtest)\b", asked, re.IGNORECASE):
        skip = len(what) - len(re.sub(r"^(?:do |make |come (?:to )?|join |be ok with )", "", what))
        return (likes(0.6) if sign > 0 else dislikes(0.7)), question.part(start + skip)
    return None
