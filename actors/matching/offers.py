"""What a label puts on offer, without what it only mentions: "Soup instead of pizza" is soup (pure).

English and German. Wording may win no votes, so what is doubtful counts for nothing. What somebody cannot have is
looked for in more of the label than what they like: "Cake (nuts are in it)" is no matter of taste.
"""

import re
from functools import lru_cache
from itertools import pairwise

from actors.matching.concepts import is_food_object, match, serves_only
from actors.matching.domains import Domain
from actors.matching.phrases import SEPARATORS, phrase, words_of
from actors.matching.taxonomy import Kinds
from actors.matching.words import STOP_WORDS, vocabulary
from memory.encoders.foreign import is_foreign
from parley.language.numerals import numerals
from parley.language.words import words

OWN_ROOM = "private room"

_ENDS = r"$|[;:()|·]|\.\s|\s[-\u2013\u2014]\s"
_INSTEAD = re.compile(
    r"\b(?:(?P<kept>anything|everything|alles) (?:but|except|other than|außer|ausser|andere als)"
    r"|instead of|in place of|in lieu of|as opposed to|unlike|other than|(?:an)?statt|anstelle(?: von)?|im gegensatz zu"
    r"|(?:rather|better|cheaper|nicer|healthier|lieber|besser|billiger|gesünder) (?:than|als))\b(?!\s*[€$£\d])"
    rf".*?(?={_ENDS}|,? (?:but|then|aber|dann)\b|, (?:with|and|plus|mit|und)\b)",
    re.IGNORECASE,
)
_RATHER = re.compile(r"\b(?:rather|sooner|lieber|eher) (?P<kept>[^,;:()]+?) (?=(?:than|als)\b)", re.IGNORECASE)
_FIRST_INSTEAD = re.compile(r"^\W*(?:instead of|rather than|(?:an)?statt)\b[^,;:]*[,;:]", re.IGNORECASE)
_LACKING = re.compile(
    r"\b(?:no|ohne|without|minus|except|excluding|kein(?:e[nrms]?)?|not|nicht|over|replac(?:es|ing)|ersetzt"
    r"|forget|skip|cancel|vergiss|vergesst|(?:as|so) \w+ (?:as|wie))\b(?! ?[€$£\d]| (?:only|just|nur)\b)"
    rf"(?:-\w+|.*?(?={_ENDS}|,|\b(?:but|aber|sondern|with|mit)\b))",
    re.IGNORECASE,
)
_BOUGHT_AT = re.compile(
    r"\b(?:from|near|next to|vom|von der|neben) (?:the|an?|our|der|dem|unser\w*)? ?(?:[\w'-]+ ){1,3}?"
    r"(?:place|restaurant|shop|stand|stall|truck|joint|house|laden|imbiss|lokal)\b",
    re.IGNORECASE,
)
_BECAUSE = re.compile(
    r"\b(?:because|given that|although|even though|weil|denn|obwohl|since(?! \d)"
    r"|(?:as|da) (?:the|we|it|die|der|das|wir|es))\b"
    r"[^()]*",
    re.IGNORECASE,
)
_PARTS = re.compile(r",\s|[;:()|·]|\.\s|\s[-\u2013\u2014]\s")
_PRICED = re.compile(r"[€$£]|^\W*\d")
_GERMAN_NOUN = re.compile(r"\b[A-ZÄÖÜ]\w{3,}")
_SHORT = 5  # words of a part that is a feature, and no piece of a description
_ASPECTS = 6
_STATES = re.compile(r"\b(?:is|are|was|were|had|isn't|aren't|ist|sind|war|waren|hatten|gab)\b", re.IGNORECASE)
_INCLUDED = re.compile(
    r"\b(?:included|available|provided|served|there|inklusive|inbegriffen|dabei|vorhanden|möglich)\b", re.IGNORECASE
)
_OFF = re.compile(
    r"\b(?:(?<!not )too \w+|(?<!nicht )zu (?:teuer|weit|voll|fettig|schwer|scharf)"
    r"|sold out|closed|cancell?ed|unavailable|ausverkauft|geschlossen|abgesagt)\b",
    re.IGNORECASE,
)
_ANOTHER_TIME = re.compile(
    r"\b(?:(?:last|next|another) time|yesterday|ago|later|(?:letztes|nächstes|anderes) mal|gestern|später)\b",
    re.IGNORECASE,
)
_AVOIDABLE = re.compile(
    r"\b[\w-]+ (?:is |are )?(?:optional|not (?:allowed|permitted)|banned|forbidden|verboten)(?! \w)|\boptional [\w-]+"
    r"|\b(?:next to|opposite|away from|neben|gegenüber) (?:the |an? |de[mr] )?[\w-]+|\bflights? of(?= st)"
    r"|(?<=with )(?:an? )?(?:swimming pool|outdoor (?:terrace|seating|area))|\bthe [\w' ]{1,20} (?:inn|arms)\b",
    re.IGNORECASE,
)
_CONCEDED = re.compile(
    r"\b(?:but|though|although) (?:I (?:do |will |still )?eat (?!no)([\w ]+)|([\w ]+?) (?:is|are) (?:fine|ok|okay)\b)",
    re.IGNORECASE,
)
_BARRED = re.compile(r"\b(\w+) (?:are |is )?(?:not (?:allowed|welcome|permitted)|forbidden|banned)\b", re.IGNORECASE)
_ONE_MEAL = re.compile(r"\b(?:only|nothing but|nur|ausschließlich)\b(?! \W?\d)|(?-i:(?<= )feast\b)", re.IGNORECASE)
_NO_OPTION = re.compile(r"\bno (\w+[ -]free|veg\w+|halal|kosher) (?:options?|dishes|food)(?= *(?:[,;.)]|$))")
_WITHOUT = re.compile(r"\b(?i:ohne|kein(?:e[nmrs]?)?|nicht) (?!nur |ohne |wenig)((?:[a-zäöüß]+ (?=[A-ZÄÖÜ]))?[\w-]+)")
_LIFT = re.compile(r"\b(?:lift|elevator|ramp|aufzug)(?= *(?:$|[,;)]|and|or|to|und))", re.IGNORECASE)
_STAIRS = re.compile(r"\b(?:stairs|steps|treppen?|stufen)\b", re.IGNORECASE)
_CLIMBED = re.compile(  # and no distance: "ten steps from the beach"
    rf"\b(?:up|down|steep|stone|entrance|\d{{1,3}}|\w+teen|{'|'.join(numerals('en', range(1, 100)))}) "
    r"(?:(?:a|the|some|few|of|small|narrow) )*"
    r"steps?\b(?![ -](?:free|away|from|by|to (?!the (?:door|entrance))))",
    re.IGNORECASE,
)
_STEP = re.compile(r"\bsteps?\b(?![ -]free)", re.IGNORECASE)
_EITHER = re.compile(r"\b([\w-]+) (?:or|oder) ([\w-]+)", re.IGNORECASE)
_MEATS, _PLANTS = "(?:meat|beef|pork|lamb|chicken)", "(?:bean|lentil|tofu|falafel|veggie|vegetable)"
_MEATLESS = "(?:vegetarian|vegan|veggie|veg)"
_CHOICES = "(?:fillings|options|versions|varieties)"
_BOTH_ON_OFFER = re.compile(  # nothing is both, or each takes one
    rf"\b(meat|fish) and (?={_MEATLESS} \w+s\b)|\b({_MEATLESS}) and (?=(?:meat|fish) \w+s\b)"
    rf"|\b({_MEATS}(?= and {_PLANTS} {_CHOICES})|{_PLANTS}(?= and {_MEATS} {_CHOICES})) and ",
    re.IGNORECASE,
)
_DISHES = re.compile(r"([,;+&]|\b(?:and|plus|also|with)\b)", re.IGNORECASE)
_MAINS, _NO_MEAT = vocabulary("main dishes"), vocabulary("plant based") | {"vegetarian", "vegan", "veggie"}
_NO_STEPS = vocabulary("needs no steps")
_OPPOSITES = ((vocabulary("needs a roof"), vocabulary("has no roof")), (_NO_STEPS, vocabulary("has steps")))
_WAYS_UP = vocabulary("gets round steps")
_NO_WAY_UP = re.compile(
    rf"(?i)\b(?:not?|without(?: an?)?|nicht|ohne|kein\w*)(?:[ -](?:step-free|{'|'.join(_WAYS_UP)})\b)+"
)


@lru_cache(maxsize=20_000)
def chosen(label: str) -> str:
    """The label without what its thing is there instead of."""
    rest = _RATHER.sub(r"\g<kept> rather ", _FIRST_INSTEAD.sub(" ", label))
    return " ".join(_INSTEAD.sub(lambda hit: hit["kept"] or " ", rest).split()).strip(" ,")


@lru_cache(maxsize=20_000)
def offered(label: str) -> str:
    """The label without what it says is not there, and without its explanations; "" when nothing is left."""
    rest = _LACKING.sub(" ", _BOUGHT_AT.sub(" ", _BECAUSE.sub(" ", chosen(label))))
    parts = [part.strip() for part in _PARTS.split(rest)]
    telling = [len(parts) > 1 and _explains(part, first=at == 0) for at, part in enumerate(parts)]
    if not any(telling):
        return " ".join(rest.split())
    return ", ".join(part for part, explains in zip(parts, telling, strict=True) if part and not explains)


@lru_cache(maxsize=20_000)
def aspects(label: str) -> tuple[str, ...]:
    """What is offered, whole and part by part, without figures: in a long label one word hardly moves the vector."""
    whole = offered(label)
    parts = (
        part.strip(" ,") for part in _PARTS.split(whole) if len(part.split()) <= _SHORT and not _PRICED.search(part)
    )
    nouns = _GERMAN_NOUN.findall(whole) if is_foreign(whole) else ()  # of which our tables of kinds know few
    return tuple(dict.fromkeys(filter(None, (whole, *parts, *nouns))))[:_ASPECTS]


def unavoidable(label: str) -> list[str]:
    """The ways to take what is offered, each without what one can leave or is only beside: "by train or plane"."""
    rest = _AVOIDABLE.sub(" ", label)
    rest = _BOTH_ON_OFFER.sub(r"\1\2\3 or ", rest)
    if _LIFT.search(offered(rest)):
        rest = _STAIRS.sub(" ", rest)
    either = _EITHER.search(rest)
    if either is None or either[0] not in offered(rest):
        return [_without_meat(rest) if _has_a_meatless_main(rest) else rest]
    return [rest.replace(either[0], each) for each in either.groups()]


def _has_a_meatless_main(label: str) -> bool:
    """As a dish of its own: "burgers and bean burgers", but not "steak and mushroom pie" or "ribs with bean stew"."""
    single, pieces = Kinds.shipped().hypernyms.singular, _DISHES.split(f", {label}")
    for before, joint, dish in zip(pieces[::2], pieces[1::2], pieces[2::2], strict=False):
        last, said = "".join(words(before)[-1:]), words(dish)
        apart = joint.lower() not in ("and", "&") or last != single(last) or last in _MAINS
        named = len(said) == 2 and said[0] in _NO_MEAT and single(said[1]) in _MAINS | vocabulary("meat shapes")
        if named and apart and joint.lower() != "with":
            return True
    return False


def _without_meat(label: str) -> str:
    meaty = ((each, match(each, "vegetarian", Domain.FOOD)) for each in _DISHES.split(label)[::2])
    return ",".join(each for each, found in meaty if not (found and found.certain))


def plainly_lacking(label: str) -> str:
    """The label with "no" before what it bars or, in German, lacks. Not for foods, which have their own tables."""
    return _WITHOUT.sub(r", no \1,", _BARRED.sub(r", no \1,", label))


def without_barriers(label: str) -> str:
    """The label without what only sounds like a way in: "no lift", and the "steps" that "step-free" is made of."""
    return _NO_WAY_UP.sub("", _CLIMBED.sub("stairs", label))


def contradicts(text: str, thing: str) -> bool:
    """The text says that it lacks the thing, or names its opposite and no way round that."""
    kinds, needed = Kinds.shipped(), words_of(thing)
    there = words_of(_STEP.sub(" ", offered(" ".join(unavoidable(_CLIMBED.sub("stairs", text))))))
    for need, opposite in _OPPOSITES:
        opposed = there & opposite or (need is _NO_STEPS and _NO_WAY_UP.search(text))
        if needed & need and opposed and not there & {*need, *_WAYS_UP}:
            return True
    if thing == OWN_ROOM and (shared := match(offered(text), "shared room")) and shared.certain:
        return not _own_rooms(offered(text))
    head = re.escape("".join(words(thing)[-1:]))  # "fast wifi" is no more there than any
    plain = not SEPARATORS & set(words(thing)) and not is_food_object(thing)
    if head and plain and re.search(rf"\b(?:no|without) {head} *(?:[,;.)]|$|n?or )", text, re.IGNORECASE):
        return True
    return any(kinds.is_a(kinds.familiar(thing), lacking) for lacking in phrase(text).lacks)


def leaves_nothing(place: str, thing: str) -> bool:
    """Whether it says that who rules out `thing` cannot eat there: "only fish", "fish feast", "no vegan option"."""
    kinds = Kinds.shipped()
    if (own := kinds.diet_of(thing)) is not None:
        lacking = filter(None, map(kinds.diet_of, _NO_OPTION.findall(place.lower())))
        if any(set(each.excludes) <= set(own.excludes) for each in lacking):
            return True
    return _ONE_MEAL.search(place) is not None and serves_only(place, thing)


def is_own_room(need: str) -> bool:
    """And nothing besides: "own room with wheelchair access" is not met by any single room."""
    return any(set(words(need)) - STOP_WORDS <= set(each.split()) for each in _own_rooms(need))


def _own_rooms(text: str) -> list[str]:
    """Word by word, for "own" is too small a word to begin a term of a phrase."""
    kinds, said = Kinds.shipped(), words(text)
    terms = {each: kinds.term(each) for each in (*said, *map(" ".join, pairwise(said)))}
    return [each for each, term in terms.items() if OWN_ROOM in {term, *kinds.above(term)}]


def conceded(sentence: str) -> str:
    """What somebody's refusal leaves out: of "no meat, but fish is fine", "fish"; else ""."""
    found = _CONCEDED.search(sentence)
    return (found[1] or found[2]) if found else ""


def _explains(part: str, *, first: bool) -> bool:
    """Whether a part of a label tells of something else: "the pizza place is closed", "pizza was yesterday"."""
    if _OFF.search(part):
        return True
    if first:
        return False
    return _ANOTHER_TIME.search(part) is not None or (_STATES.search(part) is not None and not _INCLUDED.search(part))
