"""What kind of thing an issue takes: a food word means food only where food is offered (pure)."""

import re
from collections.abc import Sequence
from datetime import date, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from actors.matching.phrases import phrase, words_of
from actors.matching.taxonomy import Kinds
from actors.matching.times import is_outright, local_date, patterns
from actors.matching.wordnet import LOCATION, OBJECT
from actors.matching.words import STOP_WORDS, vocabulary
from parley.language.amounts import amounts
from parley.language.numerals import in_digits
from parley.language.words import PIECE
from parley.preferences import Preference, PreferenceKind

_SPENT_ON = ("meals", "travel", "outings", "presents", "living", "a sale")
_OCCASIONS = {name: vocabulary(f"spent on {name}") for name in _SPENT_ON}
_FOR_A_WHILE = re.compile(r"(?i)\b(?:(?:a|per|the|pro|die) (?:night|nacht)|overnight|weekend|wochenende)\b")
_VENUES = vocabulary("venues")
_FOODS = vocabulary("food issues")
_PLACES = vocabulary("place issues")
_EATING_OUT = vocabulary("eating out")
_COOKED = vocabulary("cooked")
_PROFILES = vocabulary("profile issues")
_GENERIC = vocabulary("generic issues")
_ONLY = re.compile(
    r"(?<!not )(?<!if )(?<!the )(?<!my )(?<!our )\b(?:only|nothing but) (?!(?:have )?(?:an?|one) |because |if |not )|"
    r"\bonly (?:free )?(?P<noun>(?P<part>evening|night|morning)|day|time|slot|date)s?\b"
    r"(?! (?:i|we) (?!can|could|have|am))"
)
"""Of the time, and not of a "short walk" or "the only thing that I do". "My only free evening" says nothing of noon."""

_ABLE = re.compile(r"\b(?:can|could|able|free|available|possible|around|off|time|works?|suits?)\b")
_OF_WHAT_PRECEDES = ("for ", "from ", "after ", "before ", "until ", "please")
_OF_TIME = STOP_WORDS.union(*map(vocabulary, ("around times", "bounds of time", "weekly", "absent")))


class Domain(StrEnum):
    """What the candidates of an issue are. A food word means food only where food is offered."""

    FOOD = "food"
    VENUE = "venue"  # where food is served: what is on the table there is not certain
    PLACE = "place"
    PROFILE = "profile"  # what others may see of somebody
    OTHER = "other"


_NTH = r"\b(?:[12]?[1-9]|[123]0|31)(?:st|nd|rd|th)\b"
_PAST = re.compile(r"\b(?:was|were|had|went|couldn.t|didn.t)\b", re.IGNORECASE)
_NO_NOUN = r"(?! (?!(?:and|or|but|so|as|because|at|in|for|from|is|\w+n.t|i|sorry)\b)\w)"


def domain_of(issue: str, question: str = "", labels: Sequence[str] = ()) -> Domain:
    """What an issue's candidates are: by its name, else by what most of them look like, else by the question."""
    named = _named_domain(words_of(issue))
    if named is Domain.FOOD and words_of(issue) & _EATING_OUT and _asks_only_where(question):
        return Domain.VENUE
    if named is not None and named is not Domain.PLACE:
        return named
    asked = words_of(question).difference(*map(words_of, labels))  # "a ropes course" among them is none of a menu
    places = sum(looks_like_place(label) for label in labels)
    if named is Domain.PLACE:
        lodging = occasions(question.partition("?")[0]) == {"travel"}  # though there be breakfast
        return Domain.VENUE if asked & _EATING_OUT and not lodging and 2 * places < len(labels) else named
    kinds = Kinds.shipped()
    foods = sum(not looks_like_place(label) and looks_like_food(label, kinds) for label in labels)
    if labels and 2 * places >= len(labels):
        return Domain.PLACE
    if labels and 2 * foods >= len(labels):
        return Domain.FOOD
    generic = not words_of(issue) - _GENERIC - STOP_WORDS
    return (_named_domain(asked) if generic else None) or Domain.OTHER


def are_eateries(described: Sequence[str]) -> bool:
    """Whether most of them are places with a menu of their own, from which each orders for themselves."""
    things = (re.split(r"\b(?:from|vom|von) (?=[^\W\d])", each)[0] for each in described)  # not where a dish is bought
    return 2 * sum(bool(words_of(each) & _VENUES - {"bar", "bakery"}) for each in things) > len(described)


def _asks_only_where(question: str) -> bool:
    asked = words_of(question.partition("?")[0])
    return bool(asked & {"where", "wo", "wohin"}) and not asked & {"what", "which", "was"}


def _named_domain(named: frozenset[str]) -> Domain | None:
    if named & _VENUES:
        return Domain.VENUE
    if named & _PROFILES:
        return Domain.PROFILE
    if named & _PLACES:
        return Domain.PLACE
    return Domain.FOOD if named & _FOODS else None


def looks_like_place(label: str) -> bool:
    """A name of a place: Turkey alone, Lake Garda, a week in Lisbon; not turkey with rice, not Peking duck."""
    hypernyms = Kinds.shipped().hypernyms
    capitals = {part.lower() for part in PIECE.findall(label.replace("_", " ")) if part[0].isupper()}
    terms = phrase(label).terms
    for term in terms:
        rank = 2 if len(terms) == 1 else 1
        senses = [sense for sense in hypernyms.senses(term.name) if sense.rank <= rank]
        if capitals & set(term.parts) and any(sense.category in (LOCATION, OBJECT) for sense in senses):
            return True
    return False


def looks_like_food(label: str, kinds: Kinds) -> bool:
    if words_of(label) & _COOKED:
        return True
    return any(kinds.is_food(segment[-1].name) for segment in phrase(label).segments)


def is_place_name(text: str) -> bool:
    return looks_like_place(text) and not words_of(text) & _COOKED


def names_an_event(when: str, sentence: str) -> bool:
    """Whether a part of the day only ends what something is called: a "quiz night" is not every night."""
    if when not in ("morning", "afternoon", "evening", "night"):
        return False
    before = re.findall(rf"(\w*)\W*?\b{when}\b", sentence.lower())
    nouns = [x for x in before if f"{x} {when}" in sentence.lower() and Kinds.shipped().hypernyms.senses(x)]
    of_time = (x in _OF_TIME or is_outright(x) or patterns(x, date(2000, 1, 1)) for x in nouns)
    return len(nouns) == len(before) > 0 and not any(of_time)


def only_of(when: str, sentence: str, said: date) -> re.Match[str] | None:
    """The "only" that leaves no other time: in a clause that names this one, before a time or of being able to come.

    Not that of "Sundays I only garden", nor of "weekdays are fine, only Sunday is not".
    """
    own = patterns(when, said)
    for clause in (when, *re.split(r"[,;.!?] | but ", sentence.lower())):
        names_it = any((a.dated and b.dated) or a.touches(b) for a in own for b in patterns(clause, said))
        if names_it and (only := _ONLY.search(clause)):
            after = clause[only.end() :]
            if only["noun"] or _ABLE.search(clause) or patterns(after, said) or after.startswith(_OF_WHAT_PRECEDES):
                return only
    return None


def occasions(text: str) -> set[str]:
    """What money is spent on in it: meals, travel ..."""
    return {name for name, listed in _OCCASIONS.items() if listed & words_of(text)}


def meant_for(limit: Preference) -> set[str]:
    """By the clause that names the amount: in "the rent went up, so 30 euros at most" the rent is only the reason."""
    clauses = re.split(r"[,;.] |\n| (?:but|so|because|since|aber|weil) ", in_digits(limit.quote.lower()))
    own = [clause for clause in clauses if set(amounts(clause)) & set(amounts(limit.object))]
    said = " ".join([limit.object, *own])
    return occasions(said) or ({"travel", "meals", "outings"} if _FOR_A_WHILE.search(said) else set())


def purpose_of(limit: Preference) -> str:
    """What a model said that a limit of money is for, where that is no known occasion: "a wetsuit"; else ""."""
    told = re.search(r"\(for (.+)\)$", limit.object)
    return told[1] if told and not meant_for(limit) else ""


def with_month(told: Preference, zone: ZoneInfo) -> Preference:
    """An absence in the month of its sentence's other days, else in the next that has its day. Not "the 3rd floor"."""
    nth, said = re.findall(_NTH, told.object)[-1:], local_date(told.valid_from, zone)
    if not nth or told.kind is not PreferenceKind.AVAILABILITY or told.polarity > 0 or _PAST.search(told.quote):
        return told
    bare = re.compile(rf"(?<!['\u2019]s )(?<!my )(?<!every )\b{nth[0]}\b{_NO_NOUN}", re.IGNORECASE)
    if not bare.search(told.quote) or any(each.dated or each.weekdays for each in patterns(told.object, said)):
        return told
    if told.object.startswith("from ") and len(re.findall(_NTH, told.quote)) > 1:
        return told  # "from the 8th, back on the 12th" is not for ever
    named = [span for each in patterns(told.quote, said) for span in each.dates if span.last >= said]
    start = max(said, min((each.first for each in named), default=said).replace(day=1))
    days = [day for ahead in range(62) if (day := start + timedelta(days=ahead)).day == int(nth[0][:-2])]
    full = f"{nth[0]} {next((x for x in days for each in named if each.first <= x <= each.last), days[0]):%B %Y}"
    return told.model_copy(update={"object": bare.sub(full, told.object), "quote": bare.sub(full, told.quote)})
