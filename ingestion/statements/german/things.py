# ruff: noqa: E501, SIM905  patterns are read as one line
"""What German words name: short phrases, their slots, and the things of a list."""

import re
from collections.abc import Sequence
from functools import lru_cache

from ingestion.statements.grammar.availability import listed_times
from ingestion.statements.grammar.lexicon import Attitude, refuses
from ingestion.statements.grammar.noted import Noted, budget
from ingestion.statements.grammar.passage import Passage
from parley.language.amounts import PRICE
from parley.language.locale import people
from parley.language.numerals import in_digits
from parley.language.stemming import stem
from parley.language.words import TOKEN, Word, spelled
from parley.preferences import PreferenceKind

DIETS: dict[str, tuple[str, str]] = {
    "vegetarier": ("vegetarian", "diet:animal"), "vegetarierin": ("vegetarian", "diet:animal"),
    "vegetarisch": ("vegetarian", "diet:animal"), "veggie": ("vegetarian", "diet:animal"),
    "vegan": ("vegan", "diet:animal"), "veganer": ("vegan", "diet:animal"), "veganerin": ("vegan", "diet:animal"),
    "pescetarier": ("pescatarian", "diet:animal"), "pescetarierin": ("pescatarian", "diet:animal"),
    "pescetarisch": ("pescatarian", "diet:animal"), "pescatarisch": ("pescatarian", "diet:animal"), "halal": ("halal", "diet:halal"),
    "koscher": ("kosher", "diet:kosher"), "glutenfrei": ("gluten-free", "diet:gluten"), "zöliakie": ("coeliac", "diet:gluten"),
    "laktosefrei": ("dairy-free", "diet:dairy"), "flexitarier": ("flexitarian", "diet:animal"), "flexitarierin": ("flexitarian", "diet:animal"),
    "antialkoholiker": ("teetotal", "diet:alcohol"), "antialkoholikerin": ("teetotal", "diet:alcohol"), "abstinent": ("teetotal", "diet:alcohol"),
}  # fmt: skip
NEGATORS = re.compile(
    r"(?:nicht|nich|net|nie|niemals|kein\w{0,2}|nichts|nix|ungern|weder|null|kaum|keinesfalls|keineswegs)$"
)
NOISE = frozenset(
    "früher damals einst bisher seither kürzlich neulich ich wir mir mich uns i es sich sehr wirklich total echt so auch noch immer schon gerade eigentlich halt eben ja doch mal einfach "
    "absolut ganz richtig überhaupt gar besonders meistens oft manchmal inzwischen jetzt mittlerweile leider persönlich ehrlich gesagt "
    "übrigens dafür wahnsinnig unglaublich furchtbar meisten alles bitte danke aber und oder also naja tja na ach lol haha ne nee da dann "
    "denn wohl sowieso definitiv generell grundsätzlich nur selbst beide beiden alle zusammen dazu davon damit dabei darauf daran drauf "
    "seit neuestem neuerdings wieder mehr am liebsten gerne gern lieber sogar zwar nämlich mega voll super ziemlich recht eher über etwas "
    "ok okay sondern trotzdem deshalb deswegen nun allerdings hingegen genauso ebenfalls auf jeden keinen fall keinem hab habe hat haben bin ist sind wäre "
    "wären hätte hätten wird werde werden würde würden will wollen möchte möchten kann können könnte muss müssen soll war waren zu stets".split()
)
EDGE = frozenset(
    "der die das den dem des ein eine einen einem einer eines kein keine keinen keinem keiner keins mein meine meinen meinem meiner unser unsere alle allen viel viele jede "
    "jeden jeder jedes so etwas bisschen lauter solche solchen solch irgendwelche irgendein irgendeine ner nen ne dieses diese diesen diesem dieser jegliche jeglichen "
    "in im an am auf aufs bei beim mit von vom zu zum zur für fürs gegen nach über um ins ans als wie".split()
)
NO_OBJECT = frozenset(
    "weg raus rein hin zurück leben es das dies er sie ihn ihm ihr ihnen sie dich euch mich uns etwas was alles nichts nix dann da so hier dort damit dazu daran darauf davon dafür dagegen sowas beides beide selber selbst einfach ganz andere anderes zeit heute morgen immer jemand viel mehr weniger wenig zwar das".split()
)
_KIN = re.compile(rf"(?:{people('de')}|hund|katze)$")
_ASIDE = re.compile(
    r"(?:sonst|ansonsten|die|der|das|weil|denn|bring|bringt|kriege?|egal|nicht|außer|wegen|obwohl|falls|da|dann|also|danke|aber)$"
)
"""What stands after a comma and is no further thing: "kein Fleisch, sonst Krankenhaus"."""


def words_of(passage: Passage) -> tuple[Word, ...]:
    """German words: nothing is contracted that would have to be undone."""
    return passage.cut(TOKEN)


def read_listed(item: Passage, attitude: Attitude) -> list[Noted]:
    """The things that a German list item or value names, each with its heading's attitude."""
    words = [word for word in words_of(_without_asides(item)) if word.norm != "\x00"]
    if attitude.axis == "availability":
        return listed_times(spelled(words), attitude.polarity, attitude.strength)
    if attitude.axis == "budget":
        money = PRICE.search(in_digits(" ".join(word.norm for word in words)))
        return [budget(money.group())] if money else []
    if attitude.axis == "diet":
        return _diets(words)
    if attitude.kind is PreferenceKind.RELATION:
        named = (word.raw for word in words if word.raw[:1].isupper() and word.raw.isalpha())
        names = [name for name in named if not _KIN.match(name.lower())]
        return [Noted(PreferenceKind.RELATION, 0, 0.6, name, f"relation:{german_slot(name)}") for name in names[:1]]
    cut = next((at for at, word in enumerate(words) if at and word.norm in (";", "weil", "aber", "denn", "wenn")), None)
    return objects(words[:cut], attitude)


def _diets(words: Sequence[Word]) -> list[Noted]:
    found: list[Noted] = []
    for member in _members(words):
        diet = next((word for word in member if word.norm in DIETS), None)
        if diet is not None:
            english, slot = DIETS[diet.norm]
            text = diet.raw if diet.norm == english else f"{diet.raw} ({english})"
            found.append(Noted(PreferenceKind.DEALBREAKER, 1, 1.0, text, slot))
        elif any(NEGATORS.match(word.norm) or word.norm == "ohne" for word in member):
            found += objects([word for word in member if word.norm != "ohne"], refuses(0.95))
    return found


def _without_asides(item: Passage) -> Passage:
    """The words with what stands in brackets among them blanked: "Polnisch (Muttersprache), Englisch"."""
    return Passage.whole(re.sub(r"\([^()]*\)", lambda mark: "\x00" * len(mark.group()), item.text))


def objects(words: Sequence[Word], attitude: Attitude) -> list[Noted]:
    """One note for each thing named: "Wandern, Wein und alte Karten"."""
    found: list[Noted] = []
    for member in _members(words):
        thing = phrase(member)
        if not thing or len(thing.split()) > 9:
            continue
        if found and _ASIDE.match(member[0].norm):
            break
        slot = german_slot(thing)
        slot = f"{attitude.axis}:{slot}" if attitude.axis else slot
        found.append(Noted(attitude.kind, attitude.polarity, attitude.strength, thing, slot))
    return found


def _members(words: Sequence[Word]) -> list[list[Word]]:
    members: list[list[Word]] = [[]]
    for word in words:
        if word.norm in (",", "und", "oder", "sowie", "bzw", "noch", "/", "+", "&"):
            members.append([])
        else:
            members[-1].append(word)
    return members


def phrase(words: Sequence[Word]) -> str:
    kept = list(words)
    while kept and (kept[0].norm in EDGE | NOISE or not kept[0].raw[:1].isalnum() or NEGATORS.match(kept[0].norm)):
        kept.pop(0)
    while kept and (kept[-1].norm in EDGE | NOISE or not kept[-1].raw[-1:].isalnum() or NEGATORS.match(kept[-1].norm)):
        kept.pop()
    if not kept or all(word.norm in NO_OBJECT for word in kept):
        return ""
    return " ".join(word.raw for word in kept).replace(" ,", ",")[:200]


@lru_cache(maxsize=4096)
def german_slot(thing: str) -> str:
    """Lower case, stem, without articles: "die gegrillten Pilze" and "gegrillter Pilz" are one."""
    parts = re.findall(r"[^\W_]+(?:[.'-][^\W_]+)*|[€£$₹¥]", thing.lower())
    kept = [part for part in parts if part not in EDGE] or parts
    return " ".join(stem(word, "german") for word in kept)[:200] or "?"
