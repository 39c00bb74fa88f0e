# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""Lists, "Key: value" lines and table rows: statements that lean on a heading, a key or a column."""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace

from ingestion.statements.german.things import read_listed
from ingestion.statements.grammar.availability import listed_times, timings
from ingestion.statements.grammar.english import Clause
from ingestion.statements.grammar.lexicon import CEILING, DIET, DIETS, FACT, Attitude, dislikes, likes, requires
from ingestion.statements.grammar.non_assertions import is_question
from ingestion.statements.grammar.noted import Noted, budget, objects, said_in
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.trades import OCCUPATION, trade_in
from ingestion.statements.structure import german_sections
from ingestion.statements.structure.checkboxes import BOX, is_ticked, read_ticked
from ingestion.statements.structure.day_lines import read_day
from ingestion.statements.structure.one_word_opinions import verdict_of
from ingestion.statements.structure.resumes import read_career
from ingestion.statements.structure.sections import (
    CAREER,
    FACTS,
    MIXED,
    bare_title,
    favourite_domain,
    is_career,
    section_of,
)
from ingestion.statements.structure.sections import DIET as DIET_SECTION
from ingestion.statements.structure.sections import OTHERS as OTHERS_SECTION
from parley.language.amounts import PRICE
from parley.language.detect import language_of
from parley.language.numerals import in_digits
from parley.language.words import Word, spelled
from parley.preferences import PreferenceKind

SPLIT = re.compile(r"^(?P<what>[^:;=|]{2,60}?)\s*(?:[:=|]|;+|\.{3})\s*(?P<verdict>[^:;|]{1,40})$")
NOTHING = re.compile(
    r"^\W*(?:none|no|nope|n/?a|nothing|nil|not applicable|nothing special|no (?:known )?(?:allergies|restrictions|preferences?|dealbreakers?)|none (?:known|that i know of)|unknown|tbd|anything|everything|-|—|/)\W*$",
    re.IGNORECASE,
)
DOES_NOT_APPLY = re.compile(
    r"[\w -]{0,30}(?:allerg|intoleran|vegetari|vegan|halal|kosher)[\w -]{0,30}[:?] *(?:no|none|nein|keine)\W*",
    re.IGNORECASE,
)
"""A line of a form that names a need only to deny it: "Nut allergy: no"."""
BY_RANK = re.compile(
    r"\b(?:top|rank|in order|order of|best first|favou?rit|lieblings|reihenfolge|rangliste)", re.IGNORECASE
)
HEADER = re.compile(
    r"^(?:from|to|cc|bcc|subject|re|fwd|sent|date|reply-to|title|author|by|source|url|link|version|updated|tags?|file|page|status|id|ref|https?|ps|layout|slug|category)$",
    re.IGNORECASE,
)
TAIL = re.compile(
    r"\s*(?:[;(]|\b(?:because|since|but|so|which|when|if|although|though|cause|cos)\b|, (?:but|because|so|which|though) ).*$",
    re.IGNORECASE,
)
PAIRS = re.compile(
    r"(?:^|[:,;.] ?|and |but )(?P<what>[\w' -]{2,24}?) (?P<verdict>yes|no|ja|nein)(?= ?(?:[,;.!]|$| but| and| aber| und))",
    re.IGNORECASE,
)
"""Several short verdicts in one sentence: "about the cabin: sauna yes, hot tub no"."""
LONGEST_ROW = 400  # chars of a sentence of verdicts
LACK = re.compile(
    r"(?:(?:a |the )?(?:lack|absence) of|missing|(?:no|without(?: an?)?)(?= (?:\w+[ -])*(?:options?|choices?|alternatives?|access|accessibility|wifi|wi-fi|internet|"
    r"parking|heating|showers?|toilets?|lifts?|elevators?|kitchens?|windows?|transport|shade|ramps?|signal|privacy|contracts?|insurance)$)) "
)
"""A dealbreaker that is an absence: what is lacking is what they require."""
SPEAKS = re.compile(r"\b(?:i|i'm|im|i've|i'd|i'll|we|we're|me|us|ich|mir|mich|wir|uns)\b", re.IGNORECASE)
"""An item with one of these is a sentence: "Ramen. I can't eat shrimp though." """
Ask = Callable[[Passage], None]
"""Hands on a sentence that stands in a list or behind a key and speaks for itself."""


def read_item(item: Passage, title: str, ask: Ask) -> list[Noted] | None:
    """What a list item below `title` notes ("" when the heading says nothing); None: read it as prose."""
    if title and is_career(title):
        return read_career(item)
    box = BOX.search(item.flat, item.line, item.start) if title else None
    if box is not None and not is_ticked(box):
        return []
    if (boxed := read_ticked(item, section_of(title) if title else None)) is not None:
        return boxed
    noted = _valued(item, title, ask)
    number = re.fullmatch(r"\s*([1-9]\d?)[.)]\s+", item.flat[item.line : item.start])
    return [_ranked(each, int(number[1])) for each in noted] if noted and number and BY_RANK.search(title) else noted


def _ranked(noted: Noted, place: int) -> Noted:
    """Each place further down is liked less, and still liked."""
    if noted.kind is not PreferenceKind.LIKE:
        return noted
    return replace(noted, ranked=place, strength=max(0.3, noted.strength * 0.85 ** (place - 1)))


def _valued(value: Passage, title: str, ask: Ask) -> list[Noted] | None:
    if (verdict := _verdict(value)) is not None:
        return verdict
    if not title:
        return None
    attitude = section_of(title)
    if attitude is None or attitude is MIXED:
        return None
    if attitude is OTHERS_SECTION:
        return []
    line = value.text
    if attitude.axis in ("allergy", "diet") and line.lower().strip(" .!") in ("yes", "y", "ja"):
        return fact_of(value, bare_title(title), value)  # it does not say which
    if "? " in line and is_question(line, line.lower()):
        return None  # the next question of a form, with its answer
    if is_question(line, line.lower()) or NOTHING.match(line) or german_sections.NOTHING.match(line):
        return []
    found: list[Noted] = []
    for number, member in enumerate(_members(value)):
        # only the first sentence leans on the heading: "Ramen. I can't eat shrimp though."
        lacking = attitude.kind is PreferenceKind.DEALBREAKER and LACK.match(member.text.lower()) is not None
        later = number > 0 and value.flat[member.start - 2 : member.start].strip() != ";"
        speaks = not lacking and (later or SPEAKS.search(member.text))
        if not speaks and (named := items_named(member, attitude, title)):
            found += said_in(member, named)
        else:
            ask(member)
    return found


def read_pairs(sentence: Passage) -> list[Noted] | None:
    """The verdicts of a sentence that is a row of them; None for any other."""
    pairs = list(PAIRS.finditer(sentence.text)) if len(sentence.text) < LONGEST_ROW else []
    if len(pairs) < 2:
        return None
    found: list[Noted] = []
    for pair in pairs:
        attitude = likes(0.7) if pair["verdict"].lower() in ("yes", "ja") else dislikes(0.7)
        found += said_in(sentence, objects(sentence.named(pair, "what").words, attitude))
    return found


def items_named(item: Passage, attitude: Attitude, title: str) -> list[Noted]:
    """What an item names, read by the grammar of its language: the heading's where the item does not tell."""
    headed = "de" if german_sections.names(title) or language_of(title) == "de" else "en"
    if (item.language or headed) == "de":
        return read_listed(item, attitude)
    return forced(item.words, attitude, favourite_domain(title))


def _members(item: Passage) -> list[Passage]:
    """The sentences of an item, and what semicolons part in them: "no vegan option; shared bathrooms"."""
    found: list[Passage] = []
    for sentence in item.sentences():
        flat, begin = item.flat, sentence.start
        for mark in re.finditer(r";\s+(?=\S)", sentence.text):
            border = sentence.start + mark.start()
            if flat.count("(", begin, border) > flat.count(")", begin, border):
                continue  # inside an aside
            found.append(item.part(begin, border))
            begin = sentence.start + mark.end()
        found.append(item.part(begin, sentence.end))
    return found


def forced(sentence: Sequence[Word], attitude: Attitude, domain: str) -> list[Noted]:
    """Every thing named in an item or a value, with the section's attitude."""
    sentence = _without_asides(sentence)
    norm = " ".join(word.norm for word in sentence)
    if attitude.axis == "availability":
        return _times(sentence, attitude)
    if attitude.axis == "budget" or (CEILING.match(norm) and PRICE.search(norm)):
        money = PRICE.search(in_digits(norm))
        return [budget(money.group())] if money else []
    if attitude is DIET_SECTION:
        return _diets(norm)
    if attitude.kind is PreferenceKind.RELATION:
        return _relations(sentence)
    cut = TAIL.search(norm)
    kept = sentence[: len(norm[: cut.start()].split())] if cut and cut.start() else sentence
    if attitude is FACTS:
        return []
    found: list[Noted] = []
    if attitude.kind is PreferenceKind.DEALBREAKER and attitude.polarity < 0 and (lack := LACK.match(norm)) is not None:
        return list(objects(kept[len(lack[0].split()) :], requires()))
    for noted in objects(kept, attitude):
        if attitude.kind is PreferenceKind.DEALBREAKER and (money := PRICE.search(noted.object.lower())):
            found.append(budget(money.group()))
        elif not NOTHING.match(noted.object):
            found.append(with_domain(noted, domain) if domain not in ("food", "thing", "dish", "dishe") else noted)
    return found


def with_domain(noted: Noted, domain: str) -> Noted:
    """The favourite's domain is kept in the object: "green (colour)"."""
    if not domain or slot_of(domain) in noted.slot:
        return noted
    return replace(noted, object=f"{noted.object} ({domain})")


_REFUSED = re.compile(
    r"(?:no|without|avoid|not|free of|(?P<allergic>(?:allergic|intolerant) to)) (?P<what>.+)|(?P<free>\w+)[ -](?:free|(?P<reacts>intoleran(?:t|ce)))"
)


def _diets(norm: str) -> list[Noted]:
    """ "vegetarian, no nuts, halal"."""
    found: list[Noted] = []
    for member in map(str.strip, re.split(r" (?:[,;/.!]|and|but|because|though) ?", norm + " ")):
        if (diet := DIET.match(member)) is not None:
            found.append(Noted(PreferenceKind.DEALBREAKER, 1, 1.0, diet["diet"], DIETS[diet["diet"]]))
        elif (refused := _REFUSED.fullmatch(member)) is not None:
            what = refused["what"] or refused["free"]
            axis = "allergy:" if refused["allergic"] or refused["reacts"] else ""
            found.append(Noted(PreferenceKind.DEALBREAKER, -1, 1.0 if axis else 0.95, what, axis + slot_of(what)))
    return found


def _without_asides(sentence: Sequence[Word]) -> list[Word]:
    """Without what stands in parentheses: "Portuguese (native), English"."""
    depth, kept = 0, list[Word]()
    for word in sentence:
        depth += word.norm == "("
        if not depth:
            kept.append(word)
        depth -= word.norm == ")" and depth > 0
    return kept


def _times(sentence: list[Word], attitude: Attitude) -> list[Noted]:
    clause = Clause(tuple(sentence))
    polarity = -1 if re.match(r"(?:not|no|never|except|but not)\b", clause.norm) else attitude.polarity
    return timings(clause, "en") or listed_times(spelled(sentence), polarity, attitude.strength)


def _relations(sentence: list[Word]) -> list[Noted]:
    names = [
        word.raw
        for word in sentence
        if word.raw[:1].isupper() and word.raw.isalpha() and word.norm not in ("i", "my", "we")
    ]
    return [Noted(PreferenceKind.RELATION, 0, 0.6, name, f"relation:{slot_of(name)}") for name in names[:1]]


def _verdict(line: Passage) -> list[Noted] | None:
    """ "Karaoke: hate it", "Hiking 5/5"."""
    split = SPLIT.match(line.text) or re.match(
        r"^(?P<what>[^:;|]{2,60}?)\s+\(?(?P<verdict>\d{1,2}/(?:5|10)|★+|⭐+)\)?$", line.text
    )
    if split is None:
        return None
    attitude = verdict_of(split["verdict"])
    if attitude is None or section_of(split["what"]) is not None:
        return None
    what = line.named(split, "what")
    if days := listed_times(what.text, attitude.polarity, 0.9):
        return said_in(line, days)
    return things_in(line, what, attitude)


def things_in(line: Passage, what: Passage, attitude: Attitude) -> list[Noted]:
    """The things that `what` names, as said in the whole line."""
    return said_in(line, objects(what.words, attitude))


def read_entry(line: Passage, ask: Ask) -> list[Noted] | None:
    """What a "Key: value" line notes; None: read it as prose."""
    if (verdict := _verdict(line)) is not None:
        return verdict
    written, _, _ = line.text.partition(":")
    bare = written.strip(" *_")
    if HEADER.match(bare) or german_sections.HEADERS.fullmatch(bare):
        return []
    value = _without_marks(line.part(line.start + len(written) + 1))
    attitude = section_of(bare)
    if attitude is FACTS or attitude is CAREER:
        return fact_of(line, bare, value)
    if (boxed := read_ticked(value, attitude)) is not None:
        return boxed
    if attitude is None:
        days = read_day(line, line.part(line.start, line.start + len(written)), value)
        for sentence in value.sentences() if days == [] else ():  # "12 March: I hate queues"
            ask(sentence)
        return days
    noted = _valued(value, bare, ask)
    return None if noted is None else with_key(line, value, noted)


def with_key(line: Passage, value: Passage, noted: Sequence[Noted]) -> list[Noted]:
    """What begins where the value does was said with its key, or its question."""
    return [replace(each, start=line.start if each.start == value.start else each.start) for each in noted]


def fact_of(line: Passage, key: str, value: Passage) -> list[Noted]:
    """A fact named by its key; none when the value says nothing."""
    text = re.sub(r"\s+", " ", value.text).strip(" .*_")[:160]
    if not text or NOTHING.match(text):
        return []
    trade = trade_in(text) if OCCUPATION.fullmatch(key) else []
    return said_in(line, [Noted(FACT, 0, 0.5, f"{key.lower()}: {text}", f"fact:{slot_of(key)}"), *trade])


def _without_marks(value: Passage) -> Passage:
    """Without space and emphasis in front."""
    return value.part(value.end - len(value.text.lstrip(" \t\r\n\f\v\xa0*_")))
