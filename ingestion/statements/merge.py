# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""What a sentence notes of its owner: what is certain by a word, and the wishes that the tagger is sure of.

Where both name the same thing, what is certain stays.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from ingestion.statements.denials import is_over
from ingestion.statements.doubts import believed
from ingestion.statements.german.things import DIETS as GERMAN_DIETS
from ingestion.statements.german.things import read_listed
from ingestion.statements.grammar.availability import leaning, listed_times
from ingestion.statements.grammar.lexicon import (
    CEILING,
    DIET,
    DIETS,
    FREE,
    TAKEN,
    Attitude,
    dislikes,
    interests,
    likes,
    refuses,
    requires,
    skilled,
    unskilled,
)
from ingestion.statements.grammar.non_assertions import PERSONAL
from ingestion.statements.grammar.noted import Noted, budget, objects, said_in
from ingestion.statements.grammar.objects import phrase, slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import KIN
from ingestion.statements.grammar.trades import tells_of_work, trade_in
from ingestion.statements.privacy import is_sensitive
from ingestion.statements.spans import HARD, SOFTER, TaggedSpan
from ingestion.statements.tagger import SentenceInContext
from parley.language.amounts import PRICE, is_bare_budget, is_bound
from parley.language.detect import language_of
from parley.language.locale import SURE_MONTH, around, in_any
from parley.language.numerals import counts_in_digits, in_digits
from parley.language.temporal.date_forms import NEAR
from parley.language.temporal.dates import read_days
from parley.language.temporal.phrases import as_a_time, is_lasting, names_a_day, time_spans, times_in
from parley.preferences import PreferenceKind

_RATHER = 0.6  # strength of a time that is only leant to or against
_ATTITUDES: dict[str, Attitude] = {
    "like": likes(0.7), "dislike": dislikes(0.75), "refuse": refuses(0.95), "require": requires(0.9),
    "interest": interests(0.7), "skill": skilled(0.75), "unskilled": unskilled(0.7),
    "available": FREE, "unavailable": TAKEN,
}  # fmt: skip
_STRONG = re.compile(
    r"\b(?:lov(?:e|es|ed|ing)|luv|ador\w+|obsess\w*|crazy|mad about|favou?rite\w*|fave|best|absolutely|totally|so much|can't get enough|live for|hat(?:e|es|ed|ing)|loath\w+|detest\w*|despise\w*|can't stand|worst|"
    r"liebe?|hasse?|über alles|total|mega|am liebsten|liebling\w*|verabscheu\w*|nicht ausstehen)\b|!!|😍|❤|🤮",
    re.IGNORECASE,
)
_WEAK = re.compile(
    r"\b(?:don't mind|do not mind|wouldn't say no|quite like|kind of|kinda|sort of|not really|not too|not so|not that|fine with|ok with|okay|alright|not keen|not a fan|ganz gern|ganz ok\w*|eher|nichts dagegen|nicht so|nicht besonders)\b",
    re.IGNORECASE,
)
_TIED = re.compile(
    rf"\b(?:my(?! name)|our|mine|mein\w*|unser\w*|with me|mit mir|{KIN}s?|{in_any(lambda each: each.ties)})\b",
    re.IGNORECASE,
)
"""A name alone is nobody's friend: minutes are full of those who were there."""
_ALLERGIC = re.compile(
    r"allerg|intoleran|anaphyla|epi-?pen|\bhives\b|\brash\b|\bswell|unverträglich|vertrage?\b|coeliac|celiac|hospital|krankenhaus",
    re.IGNORECASE,
)
_SYMPTOM = re.compile(r" (?:\w+ ){1,4}(?:anaphyla|hives\b|a rash\b)", re.IGNORECASE)
"""Right behind a thing that is not wanted: it "gives me hives"."""
_BINDING = re.compile(
    r"n't\b|\b(?:no|not|never|nothing|none|cannot|cant|wont|dont|must|needs?|requires?|only|without|ha(?:s|ve) to|or|otherwise|unless|out|off|refus\w+|avoids?|essential|insist\w*|deal-?breaker|non-negotiable|veto|sick|ill|breath\w*|throat|"
    r"nicht\w*|nix|nie\w*|kein\w*|muss|müssen|brauch\w*|nur|ohne|sonst|pflicht|unbedingt|zwingend|tabu|ausgeschlossen|raus|weg|urlaub|frei|geht|passt|jamais|pas|mai|non|nunca)\b",
    re.IGNORECASE,
)
_DENIED = re.compile(
    r"(?!.*\b(?:that|which) \w+(?:n't| not) ).*(?:n't|\b(?:not|never|cannot|cant|wont|dont|nicht|nie))"
    r"(?: (?!(?:and|but|so|because|provided|unless|if|without|except|is|needs?|und|aber|weil|ohne|außer) )\w+){0,6} $",
    re.IGNORECASE,
)
"""Who cannot walk "more than 5 km" does not require it; who takes nothing "that has not" as much, does."""
_FOND = re.compile(r"(?!.*\b(?:only|exclusively)\b).*\bi (?:\w+ly |do )?(?:like|love|enjoy) ", re.IGNORECASE)
_MOVED = re.compile(r"\b(?:mov|chang|switch|shift)(?:e?[sd]|ing) from [\w ]{1,30}?(?P<to> to )", re.IGNORECASE)
_PARTED = re.compile(r"(?<=[^\W\d])(?P<to>; )(?=[^\W\d])")
_ABSENT = re.compile(
    r"\b(?:no|nothing(?: with)?|without|ohne|kein\w*|nada de|sin|sem|sans|pas de|senza|niente) (?!\w+ than|but\b|except\b|short of)",
    re.IGNORECASE,
)
"""Who requires "no stairs" refuses stairs."""
_ANEW = re.compile(
    r";|\b(?:but|aber|[au]nd (?:i|ich|no\w*|nicht\w*)|never|nie|otherwise|sonst|that|dass|generally)\b", re.IGNORECASE
)
"""After these a sentence may be about every day again."""
_MONTH = re.compile(rf"\b{SURE_MONTH}\b", re.IGNORECASE)
_DAYS_OF_A_MONTH = re.compile(rf"\d[a-z]{{2}} ?(?:-|{around('to')}) ?(?:the )?\d\d?(?:st|nd|rd|th)$")
_NEXT = 50  # chars after a sentence in which its verdict may stand
_SURE, _BEYOND_DOUBT = 0.9, 0.95
_SPENT = re.compile(
    r"\b(?:paid|spent|lost|bought|sold|moved|transferred|lent|borrowed|owe[sd]?|debt|bezahlt|gezahlt|gekostet|gekauft|verkauft|schulden)\b",
    re.IGNORECASE,
)
_YEARS = re.compile(r"\b20(?P<first>\d\d) ?[-;] ?(?:20)?(?P<last>\d\d)\b(?! ?- ?\d)")  # "weekends, 2019-22"
_WAS = re.compile(r"\b(?:was|were|had|did|went|could not|war|waren|hatten?|konnten?)\b")
_IS = re.compile(r"\b(?:am|is|are|will|can|bin|ist|sind|kann)\b")
_ASIDE = re.compile(r", | \(")
_PRESENT = re.compile(
    r"\W*(?:and |so )?(?:i(?:'m|'ll| am| can| love| like| hate| need| prefer| don't| won't| will| shall)|ich (?:bin|kann|mag|liebe|hasse))\b",
    re.IGNORECASE,
)


def together(asked: SentenceInContext, certain: Sequence[Noted], wishes: Sequence[TaggedSpan]) -> list[Noted]:
    """What one sentence notes: what is certain, and of the tagger's wishes those that it is sure of and that are new."""
    over = next((asked.sentence.flat[wish.start : wish.end] for wish in wishes if wish.kind == "over"), None)
    new = [wish for wish in believed(asked, wishes) if wish.kind != "over"]
    certain = [each for each in certain if not any(_corrects(wish, each, asked.sentence) for wish in new)]
    new = [wish for wish in new if wish.kind in ("relation", "fact") or not _is_past(asked.sentence, wish)]
    flat = asked.sentence.flat
    new = [wish for wish in new if not any(_same_thing(each, flat[wish.start : wish.end]) for each in certain)]
    added = (one for wish in _with_whole_times(asked.sentence, new) for one in _of_span(asked.sentence, wish, over))
    said = {(each.kind, each.slot) for each in certain}
    return [*certain, *said_in(asked.sentence, (each for each in added if (each.kind, each.slot) not in said))]


def with_schedule(noted: Sequence[Noted], schedule: Sequence[Noted]) -> list[Noted]:
    """The times of a sentence that was understood whole take the place of those that were found one by one."""
    others = (each for each in noted if each.kind is not PreferenceKind.AVAILABILITY and not time_spans(each.object))
    return [*schedule, *others]


def _corrects(wish: TaggedSpan, certain: Noted, sentence: Passage) -> bool:
    """Whether a pattern took for a refusal what is none: "I can't do | sums", "allergic to eggs and | love figs"."""
    if wish.score < _SURE or certain.kind is not PreferenceKind.DEALBREAKER:
        return False
    named, refused = sentence.flat[wish.start : wish.end].lower(), certain.object.lower()
    if wish.kind == "require":  # "I can't eat anywhere that has no | vegan dish"
        return re.search(rf"(?:n't|\bnot?|\bwithout) .*{re.escape(named)}", refused) is not None
    if wish.kind == "unskilled":
        return ":" not in certain.slot and named in refused and " can not do " in sentence.norm
    return (
        wish.kind == "like" and re.match(rf"(?:\w+ )?(?:love|like|adore|enjoy) {re.escape(named)}", refused) is not None
    )


def is_bygone(noted: Noted, written: date) -> bool:
    """A date that is no later than the day of writing heads an entry or tells a story: it is no appointment."""
    if noted.kind is not PreferenceKind.AVAILABILITY or re.search(r"to(?:day|night)|this ", noted.object):
        return False
    days, _ = read_days(noted.object, written)
    return bool(days) and all(each.last <= written for each in days)


def is_looked_back_on(noted: Noted, text: str, written: date) -> bool:
    """ "I couldn't make Saturday the 12th" is about the one that was a little while ago, not the one that is coming."""
    said = Passage.whole(text[noted.start : noted.end]).norm if noted.kind is PreferenceKind.AVAILABILITY else ""
    if (years := _YEARS.search(said)) and int(years["first"]) < int(years["last"]) < written.year % 100:
        return True
    if not _WAS.search(said) or _IS.search(said):
        return False
    coming, gone = (read_days(noted.object, written, year)[0] for year in ("near", "latest"))
    return coming != gone and any(written - NEAR <= each.last < written for each in gone)


def _of_span(sentence: Passage, wish: TaggedSpan, over: str | None) -> list[Noted]:
    """No veto rests on the tagger's word alone: without one of `_BINDING` nearby, a limit is noted as a taste."""
    named, before = sentence.flat[wish.start : wish.end], sentence.flat[sentence.start : wish.start]
    if is_bound(figures := counts_in_digits(in_digits(named.lower()))):
        named = figures
        wish = replace(wish, kind="refuse") if wish.kind == "require" and _DENIED.match(before) else wish
    nearby = sentence.text + sentence.flat[sentence.end : sentence.end + _NEXT].partition("\n\n")[0]
    if wish.kind in ("available", "unavailable"):
        return _of_time(sentence, wish)
    if PERSONAL.search(sentence.text) and is_bare_budget(figures, in_digits(sentence.text.lower())):
        return [budget(figures)]
    if PRICE.search(figures):
        own = (
            (wish.score >= _SURE and PERSONAL.search(nearby))
            or CEILING.search(nearby.lower())
            or _BINDING.search(sentence.text)
        )
        is_limit = own and wish.score >= HARD and _SPENT.search(sentence.text) is None
        return as_noted(wish.kind, named, sentence.text) if is_limit or is_sensitive(sentence.text) else []
    if wish.kind == "like" and (diet := _diet(named)) and (diet.slot == "diet:animal" or _FOND.match(sentence.text)):
        return list(objects(Passage.whole(named).words, _shaded(_ATTITUDES["like"], sentence.text)))
    if wish.kind == "dislike" and _SYMPTOM.match(sentence.flat, wish.end, sentence.end):
        return as_noted("refuse", named, sentence.text)
    marks = _ABSENT.finditer(sentence.flat, sentence.start, wish.end) if wish.kind == "require" else ()
    if (absent := next((each for each in marks if each.start() <= wish.start < each.end()), None)) and not _diet(named):
        named, wish = named[absent.end() - wish.start :], replace(wish, kind="refuse")
    declines = sentence.text.endswith("?") and "count me out" in nearby.lower()  # one offer, and not for ever
    binds = _ALLERGIC.search(nearby) or (not declines and (wish.score >= _BEYOND_DOUBT or _BINDING.search(nearby)))
    return as_noted(wish.kind if binds else SOFTER.get(wish.kind, wish.kind), named, sentence.text, over)


def _with_whole_times(sentence: Passage, wishes: Sequence[TaggedSpan]) -> list[TaggedSpan]:
    """A span is widened to the whole of each time that it touches; of several in one time the surest holds."""
    kept: dict[tuple[int, int], TaggedSpan] = {}
    for wish in sorted(wishes, key=lambda each: each.score):
        start, end = wish.start - sentence.start, wish.end - sentence.start
        for first, last in _times_of(sentence.text) if wish.kind in ("available", "unavailable") else ():
            if first < end and start < last:
                start, end = min(start, first), max(end, last)
        kept[start, end] = replace(wish, start=sentence.start + start, end=sentence.start + end)
    return [kept[place] for place in sorted(kept)]


def _times_of(text: str) -> list[tuple[int, int]]:
    """ "Moved from Wednesdays to Saturdays" names two times, and not the days between; so does "nights; mornings"."""
    moves = [each.span("to") for each in (*_MOVED.finditer(text), *_PARTED.finditer(text))]
    times: list[tuple[int, int]] = []
    for first, last in time_spans(text):
        to = next(((start, end) for start, end in moves if first < start and end < last), None)
        times += [(first, to[0]), (to[1], last)] if to else [(first, last)]
    return times


def _of_time(sentence: Passage, wish: TaggedSpan) -> list[Noted]:
    """A month or an hour that is only mentioned says nothing; in doubt nothing is ruled out."""
    noted = as_noted(wish.kind, _on_its_day(sentence, wish), sentence.text)
    days = [each for each in noted if names_a_day(each.object)]
    outright = wish.score >= HARD and (_BINDING.search(sentence.text) or leaning(sentence.norm, "en"))
    if outright or (wish.score >= _BEYOND_DOUBT and not days):
        return [each for each in noted if not (days and re.fullmatch(r"[\d:.]+", each.object))]  # not of every day
    if not days and wish.score >= _SURE and wish.kind == "unavailable":
        return [replace(each, strength=_RATHER) for each in noted if is_lasting(each.object)]
    return days if wish.score >= HARD else [replace(each, strength=_RATHER) for each in days]


def _on_its_day(sentence: Passage, wish: TaggedSpan) -> str:
    """Hours are of the one day that was named before them, not of every day: "Friday is the fair, 9 to 12".

    So are days of the one month: "In July I am away the 3rd to the 9th".
    """
    named = sentence.flat[wish.start : wish.end]
    months = {each.lower() for each in _MONTH.findall(sentence.flat, sentence.start, wish.start)}
    if len(months) == 1 and _DAYS_OF_A_MONTH.search(named) and not _MONTH.search(named):
        return f"{named} {months.pop()}"
    before = _ANEW.split(sentence.flat[sentence.start : wish.start])[-1]
    days = [before[start:end] for start, end in time_spans(before) if names_a_day(before[start:end].lower())]
    hours = re.search(r"\d", named) and not any(names_a_day(each.text) for each in times_in(named))
    return f"{days[0]} {named}" if hours and len(days) == 1 else named


def _is_past(sentence: Passage, wish: TaggedSpan) -> bool:
    """In "I used to row, I can steer too" only the rowing is; in "Tee mag ich, es war aber keiner da" nothing."""
    if sentence.language == "de" and (comma := sentence.flat.find(",", wish.end + 1, sentence.end)) > 0:
        return is_over(sentence) and is_over(sentence.part(sentence.start, comma))
    is_taken = wish.kind == "unavailable" and wish.score >= _BEYOND_DOUBT
    if is_taken and (aside := _ASIDE.search(sentence.flat, wish.end, sentence.end)):  # "(used to be Fridays)"
        sentence = sentence.part(sentence.start, aside.start())
    clause = next((each for each in sentence.clauses() if wish.start < each.end), sentence)
    return is_over(sentence) and (is_over(clause) or _PRESENT.match(clause.text) is None)


def _same_thing(noted: Noted, words_of_wish: str) -> bool:
    """Whether they share a word that says something, or one is a part of the other's ("Nuss" of "Nussallergie")."""
    shared = _stems(noted.object) & _stems(words_of_wish)
    return bool(shared) or noted.object.lower() in words_of_wish.lower()


def _stems(text: str) -> set[str]:
    return {word for word in slot_of(text).split() if len(word) > 2 or word.isdigit()} or set(slot_of(text).split())


def as_noted(kind: str, named: str, sentence: str, over: str | None = None, language: str = "") -> list[Noted]:
    """What a sentence says of the words it names, where a reader (the tagger, a model, a table) says what kind it is.

    `kind` is one of tools/preference_sentences; times and limits of money come out as those of lists do.
    `language`: of the words that are named, where it is not the sentence's.
    """
    text = named.strip(" .,;:!?\"'()*_\x00").removesuffix(" in it")
    german = (language or language_of(sentence)) == "de"
    if not any(map(str.isprintable, text)) or VAGUE.fullmatch(text.lower()):
        return []
    if kind == "relation":
        tied = text[:1].isupper() and _TIED.search(sentence) is not None
        return [Noted(PreferenceKind.RELATION, 0, 0.6, text, f"relation:{slot_of(text)}")] if tied else []
    limits = kind in ("refuse", "require") or (kind == "fact" and not is_sensitive(sentence))  # "I earn 4000 euros"
    if limits and (money := PRICE.search(in_digits(text.lower()))) is not None:
        return [budget(money.group(), in_digits(sentence.lower()))]
    if kind == "fact":
        trade = trade_in(text) if tells_of_work(sentence) else []
        return [Noted(PreferenceKind.FACT, 0, 0.5, text, f"fact:{slot_of(text)}"), *trade] if len(text) > 2 else []
    attitude = _ATTITUDES[kind]
    if attitude.axis == "availability":
        return listed_times(as_a_time(named.strip()), attitude.polarity, attitude.strength)
    if (diet := _diet(text)) is not None and kind in ("require", "like"):
        return [diet]
    if kind == "refuse" and _ALLERGIC.search(sentence):
        attitude = refuses(1.0, "allergy")
    attitude = _shaded(attitude, sentence)
    over = over if kind == "like" else None
    if german:
        return [replace(each, over=over) for each in read_listed(Passage.whole(text), attitude)]
    second = phrase(Passage.whole(over).words) if over else None
    return list(objects(Passage.whole(text).words, attitude, over=second or None))


VAGUE = re.compile(
    r"(?:anything|everything|something|nothing|stuff|things?|all|one|it|that|this|höchstens|maximal)(?: (?:with|of|else|like|that|is))?"
)


def _diet(text: str) -> Noted | None:
    lowered = text.lower()
    if (found := DIET.fullmatch(lowered)) is not None:
        return Noted(PreferenceKind.DEALBREAKER, 1, 1.0, found["diet"], DIETS[found["diet"]])
    if lowered in GERMAN_DIETS:
        english, slot = GERMAN_DIETS[lowered]
        return Noted(PreferenceKind.DEALBREAKER, 1, 1.0, f"{text} ({english})", slot)
    return None


def _shaded(attitude: Attitude, sentence: str) -> Attitude:
    if attitude.kind is PreferenceKind.DEALBREAKER:
        return attitude
    if _WEAK.search(sentence):
        return replace(attitude, strength=round(attitude.strength - 0.25, 2))
    if _STRONG.search(sentence):
        return replace(attitude, strength=round(min(0.95, attitude.strength + 0.2), 2))
    return attitude
