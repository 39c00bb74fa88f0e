"""Which stretches of an English sentence tell what is wanted, which what is not; and what an offer lacks (pure).

A cue opens a scope that runs to the next cue or the clause's end, as in NegEx (Chapman et al. 2001). The card keeps
a wish as one short object; against an option that is a sentence itself, its whole wording tells more.
"""

import re
from functools import lru_cache
from typing import NamedTuple

from actors.matching.words import content_words

_UNPLEASANT = "hard|difficult|tedious|boring|annoying|frustrating|stressful|unpleasant|unappealing|overwhelming"
_AGAINST = (
    r"avoid\w*|avers\w+|dislik\w+|hate\w*|detest|despise|loathe|abhor|refuse|reject|boycott|allerg(?:ic|y|ies)|"
    r"intoleran\w+|sensitiv\w+ to|afraid|scared|terrified|fear|phobia|distaste|disdain|oppos\w+|against|"
    r"(?:un|dis)interest\w*|uncomfortable|unwilling|unable|struggle|(?:stay|steer|keep) (?:away|clear)|tired of|"
    rf"find it (?:{_UNPLEASANT})|(?:trouble|difficulty) \w+ing|abstain|too"
)
_FOR = (
    r"prefer\w*|love|enjoy|adore|want|need|require|insist|favou?r|prioriti[sz]e|value|opt for|only|exclusively|"
    r"interest(?:ed)? in|fan of|keen on|passionate|best|follow|adhere|stick to|would rather|(?<=\bi )like|(?<=t )like"
)
_CUE = re.compile(
    rf"\b(?:(?P<against>{_AGAINST})|(?<!that )(?<!which )(?P<wanted>{_FOR})|"
    r"(?P<lacking>(?:that|which) (?:\w+n't|(?:do|does|is|are) not|lacks?)|without)|"
    r"(?P<contrast>(?<!\bare )(?<!\bis )over(?![- ](?:\d|the-))|rather than|instead of|as opposed to|unless|"
    r"except|other than)|(?P<negation>\w+n't|cannot|not|never|no|free (?:of|from))|"
    r"(?P<reason>because|due to|(?:as|since)(?= (?:i|they|it)\b))|"
    r"(?P<clause>but|so|(?<=and )i|(?<=, )i))\b|(?P<end>[.;!?](?= |$))"
)
_TURNED_DOWN = re.compile(r"(?:n't|not) (?:\w+ ){0,2}(?:appeal|work|suit|interest me|align|fit|seem|for me|my )")
_DIET = re.compile(r"\bi(?:'m| am) (?:an? |strict\w* )*(vegan|vegetarian|pescatarian)\b")
_NAMED_FIRST = re.compile(
    rf"\b(\w+) (?:allerg(?:y|ies)|intoleran\w+)\b(?! to)|\bfind (?!it |them )([^,.;]{{1,80}}?) (?:{_UNPLEASANT})\b"
)
_ENUMERATION = re.compile(r",|\b(?:and|or|like|such as|including|especially)\b")
_LACKS = re.compile(
    r"\b(\w+)[- ]free\b|\b(?:non-|low-|no-|faux[- ]|(?<=vegan ))(\w+)|"
    r"\b(?:without|no|not|free (?:of|from)|avoid\w*|away from|instead of|"
    r"rather than|minimal|zero|alternatives? to|\w+n't) (?!miss|forget|only|go wrong)([^,.;:]+)"
)
_FILLER = re.compile(
    r"\b(?:i(?:'m| am| have)?(?: an?)?|strong(?:ly)?|strict(?:ly)?|absolutely|really|severe|"
    r"of any kind|any(?: (?:kind|type|form|sort)s? of)?|"
    r"(?:the )?other (?:options?|choices)|options?)\b"
)
_LIGHT_VERB = re.compile(
    r"^(?:(?:engag|participat)\w+ in|comfortable with|(?:watch|wear|eat|play|attend|visit|buy|consider|do)(?:ing)?|"
    r"(?:consum|purchas|us|tolerat|hav)(?:e|ing)|stand) (?=\w)(?!(?:and|or|out)\b)"
)
_RESTRICTION = re.compile(
    r" (?:(?:that|which) (?:are|is|have|has|(?:involve|contain|require|feature|include|use)s?)|that|which|with|"
    r"involving|containing|featuring|made (?:of|from|with)|based on) "
)


class Leanings(NamedTuple):
    wanted: tuple[str, ...] = ()
    unwanted: tuple[str, ...] = ()


class Offered(NamedTuple):
    has: str
    lacks: tuple[str, ...]


@lru_cache(maxsize=4096)
def leanings(text: str) -> Leanings:
    """ "I prefer trains over flying" -> wanted ("trains",), unwanted ("flying",). Nothing where no cue stands."""
    plain = text.lower().replace("\u2019", "'")
    scopes: dict[int, list[str]] = {1: [], -1: [], 0: []}
    sign = start = 0
    for cue in _CUE.finditer(f"{plain}."):
        scope = _trimmed(plain[start : cue.start()])
        subject_of_no = not sign and _TURNED_DOWN.match(plain, cue.end() - 3)
        if not (sign < 0 and cue.lastgroup == "lacking"):  # who hates rooms without a view does not hate rooms
            scopes[-1 if subject_of_no else sign].append(scope)
        sign, start = 0 if subject_of_no else _after(cue.lastgroup, sign, bool(scope)), cue.end()
    scopes[1] += _DIET.findall(plain)
    scopes[-1] += [thing for hit in _NAMED_FIRST.finditer(plain) if (thing := _trimmed(hit[1] or hit[2]))]
    return Leanings(tuple(filter(None, scopes[1])), tuple(filter(None, scopes[-1])))


def _after(cue: str | None, sign: int, named: bool) -> int:
    """The sign behind a cue. `named`: something stands between it and the cue before, unlike in "don't enjoy"."""
    match cue:
        case "against":
            return -1
        case "wanted":
            return -1 if sign < 0 and not named else 1
        case "contrast":
            return -sign
        case "lacking":
            return 1 if sign < 0 else -1
        case "negation":
            return 0 if sign < 0 and named else -1
        case _:
            return 0


def _trimmed(scope: str) -> str:
    bare = " ".join(_FILLER.sub(" ", scope).split()).strip(" ,.")
    bare = re.sub(r"^(?:to|of|for|in) | (?:and|that)$", "", bare)
    return _LIGHT_VERB.sub("", bare) if content_words(bare) else ""


def restriction(phrase: str) -> str:
    """What tells these things from others of their kind: of "films that feature clowns", "clowns"."""
    return _RESTRICTION.split(phrase, maxsplit=1)[-1]


def members(phrase: str) -> list[str]:
    """The phrase, and each thing that it enumerates."""
    return list(dict.fromkeys([phrase, *(part.strip() for part in _ENUMERATION.split(phrase) if content_words(part))]))


@lru_cache(maxsize=4096)
def offered(label: str) -> Offered:
    """ "Gluten-free pasta without cheese" has "pasta" and lacks ("gluten", "cheese")."""
    plain = label.lower()
    lacks = tuple(hit[1] or hit[2] or hit[3] for hit in _LACKS.finditer(plain))
    return Offered(" ".join(_LACKS.sub(" ", plain).split()) or plain, lacks)
