"""What a clause asks for, by its question word and its noun: "which evening" a time, "which fields" a set. Pure."""

from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from negotiation.framing.wording import find, pattern, split, without
from parley.language.numerals import count_of

Wanted = Literal["one", "some", "time", "task", "tasks", "cost", "whether"]
"""`tasks`: its items are tasks, each an issue. `whether`: yes or no."""

_OPENING = r"^(?:<filler>,? )*(?:<preposition> )?"
_NOUN_ENDS = r" (?:<modal>|<verb>|<preposition>|<occasion>|<we>|that\b).*| ?[,(].*"
_SHARES_WORK = (
    r"<who> (?:<modal> )?<takes> <whatever>|<divide>.{0,25}<work>|<work>.{0,25}<divide>"
    r"|<how>.{0,12}<divide>|<divide>.{0,25} (?:among|between|unter) (?:us|uns)"
)
_SETS = {"<eat>": "menu", "<drink>": "drinks"}


class ListItem(NamedTuple):
    label: str
    facts: tuple[str, ...] = ()

    @property
    def text(self) -> str:
        return ", ".join((self.label, *self.facts))


@dataclass
class Ask:
    """One thing that a question wants settled, and the items that were found for it."""

    name: str
    wanted: Wanted
    clause: str = ""
    seats: int | None = None
    items: list[ListItem] = field(default_factory=list[ListItem])


def _is_asking(text: str) -> bool:
    return find(f"{_OPENING}(?:<asks>|<wants>)|{_SHARES_WORK}", text) is not None


def asks_in(text: str) -> list[Ask]:
    """In the order they are asked; none in a remark."""
    return [
        ask
        for clause in split(r"(?:[,:;]|<and>)(?: <and>)? (?=(?:<preposition> )?<asks>)", text)
        for ask in _asks(clause)
    ]


def named(noun: str, clause: str = "") -> Ask:
    """What is asked for by naming it: a heading, an issue's name, the noun behind "which"."""
    plain = without(r"^(?:(?:<article>|<praise>) )+", noun.lower())
    count = find(r"^(?:<number>|[1-9]\d?)(?= )", plain)
    seats = count and count_of(count[0])
    name = without(_NOUN_ENDS, without(r"^ (?:(?:<article>|<praise>) )*", plain[count.end() :]) if count else plain)
    if find("(?:<time>|<weekday>|<when>)$", name):
        return Ask("day" if name in ("date", "dates", "days") else name, "time", clause)
    if find("<cost>", name):
        return Ask(name, "cost", clause)
    several = seats > 1 if seats else find("(?:<plural>|<collection>)$", name) and not noun.startswith("of ")
    return Ask(name or "choice", "some", clause, seats) if several else Ask(name or "choice", "one", clause)


def _asks(clause: str) -> list[Ask]:
    if find(_SHARES_WORK, clause):
        return [Ask("tasks", "tasks", clause)]
    asking = find(
        f"{_OPENING}(<asks>)|(?:^|<to> |, )(<wants>)|(?:decide|know|settle|klären|entscheiden),? (<asks>)", clause
    )
    if asking is None:
        return []
    word, rest = next(filter(None, asking.groups())), without(r"^'s", clause[asking.end() :])
    if find("<who>", word):
        return [Ask(without(r"^<modal>(?! <article>)|[,(].*", rest) or "who", "task", clause)]
    if find("<when>", word):
        return [Ask("day", "time", clause)]
    if find("<where>", word):
        return [Ask("destination" if find("<travel>", clause) else "place", "one", clause)]
    if find("<how>", word):
        amount = find(r"^(?:many|much|long|often|far|big|viele?|lange|oft)\b", rest)
        name = f"{word} {without(_NOUN_ENDS, rest)}".lower() if amount else "way"
        return [Ask("cost", "cost", clause) if amount and find("<cost>", rest) else Ask(name, "one", clause)]
    if find("<wants>", word) and _is_asking(rest):
        return _asks(rest)
    return [_what(rest, clause)] if find("^(?:<modal>|<verb>|<to>|<we>)", rest) else _nouns(rest, clause)


def _nouns(rest: str, clause: str) -> list[Ask]:
    """ "the date and the menu" are two things; "snacks and drinks" are one set, "day and time" one time."""
    asks = [named(noun, clause) for noun in split("<and>", without(_NOUN_ENDS, rest))]
    apart = len(asks) > 1 and {ask.wanted for ask in asks} not in ({"some"}, {"time"})
    return asks if apart else [named(rest, clause)]


def _what(rest: str, clause: str) -> Ask:
    """Without a noun of its own: "what should be on the menu", "what do we cook"."""
    if find(r"<cost>(?! <article>)(?!.* on$)", rest):
        return Ask("cost", "cost", clause)
    if whole := find(
        r"(?:\b(?:be|put|have|include)|<verb>) (?:on|in|into|part of) <article> (\w+)"
        r"|^<modal> <article> (.+?) <contains>|<preposition> (?:<article> )?(<collection>)",
        rest,
    ):
        return Ask(next(filter(None, whole.groups())).lower(), "some", clause)
    if find("<do>", rest):
        return Ask("activity", "one", clause)
    if name := next((name for verbs, name in _SETS.items() if find(verbs, rest)), None):
        return Ask(name, "some", clause)
    if verb := find("<bring>", rest):
        return Ask(f"things to {verb[0] if verb[0] in ('pack', 'buy', 'plant') else 'bring'}", "some", clause)
    if noun := pattern(r"<modal> (?:be )?(<article> .+?)(?: be\b.*)?$").match(rest):
        return named(noun[1], clause)
    return Ask(without(r"^(?!\w+en wir)<modal> <we>", rest) or "answer", "one", clause)
