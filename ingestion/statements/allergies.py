"""Allergies and diets that are plainly said, in any language of `parley/language/foods/`: "nie jem mięsa".

Somebody's health may not rest on what a tagger was trained on: where a sentence has a word for being allergic beside a
food of the table, or "I am" beside a diet, it is always noted, in the slot that the same words have in English.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ingestion.statements.denials import is_meant, stated_condition
from ingestion.statements.grammar.non_assertions import retracts
from ingestion.statements.grammar.noted import Noted, said_in
from ingestion.statements.grammar.objects import slot_of
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import KIN, Speaker, tells_of_other
from ingestion.statements.structure.speaker_turns import is_called, may_be_called
from parley.language.detect import language_of
from parley.language.foods import ENGLISH, Lexicon, Token, lexicons, spoken
from parley.language.locale import locales, one_of, people
from parley.language.sentences import errand_in
from parley.language.words import folded
from parley.preferences import PreferenceKind

_DIETS = {"vegetarian": "animal", "vegan": "animal", "pescatarian": "animal", "coeliac": "gluten"}
"""What a diet is about, where it is not called by it; all diets about animals are one slot."""
_OVER = (
    0.25  # strength of what is left when an allergy or a diet is denied: it is fine, and supersedes what was refused
)

_FOODS = r"F(?:[SP,]+X?F)*"
_BESIDE = re.compile(rf"{_FOODS}$")  # "Nussallergie"
_AFTER = re.compile(rf"[SPMX,]{{0,4}}?(?P<foods>{_FOODS})")
_BEFORE = re.compile(rf"(?P<foods>{_FOODS})[SPM]{{0,3}}$")
_MINE = re.compile(r"Y[SPF]*$")  # "my nut allergy", and not "my sister's"
_ANSWERS = re.compile(r"no (?!way |longer )(?:\w+ )?i(?:\W?m| am| have|\W?ve)\b")
""" "No thanks I'm vegan" lacks its comma, and denies nothing."""
_DENIED = re.compile(r"N[SPMX]{0,2}$")
_DENIED_AFTER = {ENGLISH: re.compile(r"[SP]*N[SP]*(?:,|$)"), "de": re.compile(r"[SPM]*N[SP]*(?:,|$)")}
_INSTEAD = re.compile(rf"N[SPF]{{0,6}}(?:A[SPF]{{0,8}}F|FA)(?P<but>,X|,?B(?=M*P))M*P*{_FOODS}(?=[.,]|$)")
"""An allergy is denied, and the next clause leaves its word out: "not allergic to nuts, but I am to eggs"."""
_ON_AN_ERRAND = re.compile(
    r"\W*(?:can|could|will|would) you (?P<errand>.+?)(?:,? (?:as|because|since)|,| -+) (?P<told>I\b[^?]*)\?\W*", re.I
)
_PASSED_ON = re.compile(
    r"\W*(?:(?:please )?(?:can|could|will|would) you (?:please )?"
    r"(?:let [\w ]{1,40} know|tell [\w ]{1,40}?|note|remember)|"
    r"did i mention) (?:that )?(?<!if )(?<!whether )(?<!why )(?P<told>I\b[^?]*)\?\W*",
    re.IGNORECASE,
)
_I_AM = re.compile(r"M[SPMN]*$")
_NEWS = r"(?:(?:good news|update|btw|\w+ly|gute nachrichten?|übrigens) (?:[:,!-] )?)?"
_THEN = r"(?: (?:now|as a (?:child|kid|teenager)|last year|years ago|als kind))?"
_GREW_OUT = r"(?:have )?(?:since |finally )?(?:(?:grew|grown) out of|outgrew|outgrown)"
_IT = r"(?P<what>[\w-]+?(?: [\w-]+?)??)"
_OUTGROWN = tuple(
    re.compile(rf"{_NEWS}{pattern}{_THEN}[ .!]*")
    for pattern in (
        rf"i (?:{_GREW_OUT} my|(?:no longer|do not(?=.* any ?more)) have an?) {_IT} allergy(?: any ?more)?",
        rf"i (?:used to be|was) allergic to {_IT}{_THEN}(?: ?[,.!])?(?: but| and)?(?: i)? {_GREW_OUT} (?:it|that)",
        rf"(?:my|meine) {_IT}[ -]?allerg(?:y|ie) (?:is gone|has gone|ist weg|hat sich verwachsen)",
        rf"ich (?:habe? keine|bin nicht mehr gegen) {_IT}(?:-?allergie mehr| allergisch)",
        rf"(?:früher|als kind) war ich allergisch gegen {_IT} ?[,.] (?:aber )?das (?:ist weg|hat sich verwachsen)",
    )
)
"""Whole sentences: with any more words it may be hoped, denied or somebody else's, and a veto would be lost."""

_CONDITION = (
    r"(?:(?!my |mein|i |ich |[au]nd )[\w-]+ ){0,2}?"
    r"(?:[\w-]*(?:allerg|intoleran|unverträglich)\w*(?: (?:to|gegen|auf) [\w-]+)?|"
    r"co?eliac|zöliakie|veg(?:an|etari|gie)\w*|\w+[ -]fre[ei]\b)"
)
_SOMEBODY = rf"(?:{KIN}|{people('de')})(?: \(\d+\))?"
_OF_ANOTHER = re.compile(
    rf"\b(?:an?|one|my|our|(?:m?ein|unser)\w*) (?:\w+ )?{_SOMEBODY} (?:with|mit) (?:an? |einer )?{_CONDITION}|"
    rf"(?:^\W*|[,;:] ){_SOMEBODY} (?=\S*(?:allerg|veg|co?eliac)){_CONDITION}|"
    rf"(?:^\W*|[,;:] )(?P<name>(?-i:[A-Z])\w+) \((?:\d+, )?{_CONDITION}",
    re.IGNORECASE,
)
_ONESELF_TOO = re.compile(
    r"\b(?:i'?m|am|me|myself|as|being|been|too|also|both|same|(?:do|have) i|i need|"
    r"bin|als|auch|beide|eben\w+|genauso)\b",
    re.IGNORECASE,
)


class _Clause(NamedTuple):
    """Words up to the next full stop or "but", and what each does, a letter each (parley/language/foods.py)."""

    tokens: Sequence[Token]
    roles: str


def plainly_said(block: Passage, person: Speaker) -> Iterator[Noted]:
    """The allergies, intolerances and diets that the sentences of the owner's own words state of them."""
    told = [stated_condition(_without_errand(each)) for each in block.sentences()]
    for number, sentence in enumerate(told):
        after = "".join(each.text for each in told[number + 1 : number + 2])
        stated = _ended(sentence, told[number + 1 : number + 2]) or _stated(sentence.text, after)
        if stated and not retracts(after) and is_meant(sentence) and not tells_of_other(sentence.text, person):
            yield from said_in(sentence, stated)


def is_anothers_condition(sentence: str, thing: str, person: Speaker) -> bool:
    """Whether it is named only in what no verb gives to somebody else: "a son with a nut allergy", "Leo (vegan)"."""

    def unless_own(found: re.Match[str]) -> str:
        if not (name := found["name"]):
            return ""
        return found[0] if may_be_called(name, person) or not is_called(name) or name.lower() in named else ""

    named = thing.partition(" (")[0].lower()
    rest = _OF_ANOTHER.sub(unless_own, sentence).lower()
    return named in sentence.lower() and named not in rest and not _ONESELF_TOO.search(sentence)


def _without_errand(sentence: Passage) -> Passage:
    """ "Can you find me a cake, as I'm allergic to nuts?" asks for the cake, and tells the rest."""
    asked = _ON_AN_ERRAND.fullmatch(sentence.text)
    if asked is None or not errand_in(asked["errand"]):
        asked = _PASSED_ON.fullmatch(sentence.text)
    return sentence if asked is None else sentence.named(asked, "told")


def _ended(sentence: Passage, following: Sequence[Passage]) -> list[Noted]:
    """The end of an allergy that a sentence tells, alone or with the next; none where that says "still" or "back"."""
    if "allerg" not in sentence.text.lower():
        return []
    after, code = (
        " ".join(each.norm for each in following),
        "de" if re.search("allergi[es]", sentence.norm) else ENGLISH,
    )
    found = (each.fullmatch(text) for text in (sentence.norm, f"{sentence.norm} {after}") for each in _OUTGROWN)
    told = next(filter(None, found), None)
    if told is None or re.search(rf"\b{one_of(lexicons()[code].still)}\b", folded(after)):
        return []
    foods = list(lexicons()[code].read(folded(told["what"])))
    name = foods[0].names[0] if len(foods) == 1 and foods[0].names else told["what"]
    return [Noted(PreferenceKind.LIKE, 0, _OVER, told["what"], f"allergy:{slot_of(name)}")]


def _stated(sentence: str, after: str) -> list[Noted]:
    """What a sentence states, in the likeliest of the languages in which it states any."""
    plain = folded(sentence)
    for code in spoken(plain):
        lexicon = lexicons()[code]
        clauses = (each for each in _clauses(lexicon, plain) if not _is_outgrown(each, lexicon, plain, after))
        found = [noted for clause in clauses for noted in _needs(clause, lexicon, sentence, code)]
        if found:
            return list(dict.fromkeys(found))
    return []


def beside[D](needs: Sequence[tuple[Noted, D]], noted: Sequence[tuple[Noted, D]]) -> list[tuple[Noted, D]]:
    """Both, in the order of the text, without what says something else of the same food in the same sentence."""
    said = [(need.start, need.end, need.object.partition(" (")[0]) for need, _ in needs]
    rest = [
        pair
        for pair in noted
        if not any(start <= pair[0].start < end and food in pair[0].object for start, end, food in said)
    ]
    return sorted([*needs, *rest], key=lambda pair: pair[0].start)


def _clauses(lexicon: Lexicon, plain: str) -> Iterator[_Clause]:
    tokens = [
        each._replace(role=",") if each.role == "N" and _ANSWERS.match(plain, each.start) else each
        for each in lexicon.read(plain)
    ]
    roles = "".join(token.role for token in tokens)
    instead = _INSTEAD.search(roles)
    turns = instead and plain[(turn := tokens[instead.end("but") - 1]).start : turn.end] in lexicon.instead
    if instead and turns and _is_own(_Clause(tokens, roles), place := roles.index("A", instead.start())):
        tokens[slice(*instead.span("but"))] = [tokens[place]._replace(role="B"), tokens[place]]
        roles = "".join(token.role for token in tokens)
    for part in re.finditer(r"[^.B]+", roles):
        yield _Clause(tokens[part.start() : part.end()], part.group())


def _is_outgrown(clause: _Clause, lexicon: Lexicon, plain: str, after: str) -> bool:
    """ "I used to be allergic to eggs": all it tells is past, and neither its sentence nor the next says "still"."""
    needs = [token for token in clause.tokens if token.role in "ARD"]
    if len(needs) != 1 or not lexicon.once:
        return False
    once = re.compile(rf"\b{one_of(lexicon.once)}\b").search(plain, clause.tokens[0].start, needs[0].start)
    if once is None or re.search(rf"\b{one_of(lexicon.still)}\b", f"{plain} {folded(after)}"):
        return False
    return all(each.role in "SPF" for each in clause.tokens if once.end() <= each.start < needs[0].start)


def _needs(clause: _Clause, lexicon: Lexicon, text: str, code: str) -> Iterator[Noted]:
    for place, token in enumerate(clause.tokens):
        if token.role == "D":
            yield from _diet(clause, place, lexicon, text, code)
        elif token.role in "AR" and _is_own(clause, place):
            if token.role == "A" and _is_denied(clause.roles, place, code):
                yield from _denial(clause, place, lexicon, text, code)
            else:
                yield from (
                    _noted(x, text, code, allergic=token.role == "A", denied=False) for x in _foods(clause, place)
                )


def _denial(clause: _Clause, place: int, lexicon: Lexicon, text: str, code: str) -> Iterator[Noted]:
    """A veto is lost by it, so it ends only bare foods beside it, not "peanut oil". An exception is an allergy."""
    if not (foods := _foods(clause, place)):
        return
    first, last = (clause.tokens.index(foods[at]) for at in (0, -1))
    between = [folded(text)[each.start : each.end] for each in clause.tokens[place + 1 : first] if each.role in "X,"]
    if any(each in lexicon.instead for each in between):
        yield from (_noted(food, text, code, allergic=True, denied=False) for food in foods)
    elif not (between or clause.roles[last + 1 : last + 2] == "X"):
        yield from (_noted(food, text, code, allergic=True, denied=True) for food in foods)


def _diet(clause: _Clause, place: int, lexicon: Lexicon, text: str, code: str) -> Iterator[Noted]:
    """ "Sono celiaca", "I am vegan"; not "I am a vegan chef"."""
    token, before, after = clause.tokens[place], clause.roles[:place], clause.roles[place + 1 : place + 2]
    own = _I_AM.search(before)
    denied = own is not None and "N" in before[max(0, own.start() - 2) :].rpartition(",")[2]
    follows = lexicon.adjectives_follow and language_of(text) != ENGLISH  # "me a kosher meal" is no Spanish
    name = token.names[0]
    theirs = after == "O" and _DIETS.get(name) == "animal"  # "I have a vegan sister"
    of_a_thing = (after in ("X", "F") or theirs) and not follows and not (denied and before.endswith("N"))
    if (own is None and not token.own) or (of_a_thing and not folded(text)[: token.end].endswith("disease")):
        return
    kind, strength = (PreferenceKind.LIKE, _OVER) if denied else (PreferenceKind.DEALBREAKER, 1.0)
    yield Noted(kind, int(not denied), strength, _object(token, text, code), f"diet:{_DIETS.get(name, name)}")


def _is_own(clause: _Clause, place: int) -> bool:
    """Whether who speaks is meant: the last person named before it, else the first after it, else nobody at all."""
    if clause.tokens[place].own or _MINE.search(clause.roles[:place]):
        return True
    before = re.findall(r"[MO]", clause.roles[:place])
    after = re.findall(r"[MO]", clause.roles[place:])
    who = before[-1] if before else after[0] if after else ""
    return who == "M" or (not who and re.search("[XY]", clause.roles[:place]) is None)


def _is_denied(roles: str, place: int, code: str) -> bool:
    """ "Nicht allergisch", "alerjim yok"; not "with a nut allergy I never ...", "nut allergy no pesto"."""
    before, after = roles[:place], roles[place + 1 :]
    if _DENIED.search(before):
        return True
    if code not in _DENIED_AFTER:
        return re.match(r"[SPM]*N", after) is not None
    return not _MINE.search(before) and _DENIED_AFTER[code].match(after) is not None


def _foods(clause: _Clause, place: int) -> Sequence[Token]:
    """The foods that go with the word at `place`: those written onto it, else those after it, else those before."""
    before, after = clause.roles[:place], clause.roles[place + 1 :]
    if (found := _BESIDE.search(before)) is not None:
        inside = clause.tokens[found.start() : found.end()]
    elif (found := _AFTER.match(after)) is not None:
        inside = clause.tokens[place + 1 + found.start("foods") : place + 1 + found.end("foods")]
    elif (found := _BEFORE.search(before)) is not None:
        inside = clause.tokens[found.start("foods") : found.end("foods")]
    else:
        return ()
    return [token for token in inside if token.role == "F"]


def _noted(food: Token, text: str, code: str, *, allergic: bool, denied: bool) -> Noted:
    slot = f"allergy:{slot_of(food.names[0])}" if allergic else slot_of(food.names[0])
    if denied:
        return Noted(PreferenceKind.LIKE, 0, _OVER, _object(food, text, code), slot)
    return Noted(PreferenceKind.DEALBREAKER, -1, 1.0 if allergic else 0.95, _object(food, text, code), slot)


def _object(token: Token, text: str, code: str) -> str:
    """The words as written; in a language that the house does not speak, with the English for them: "mięsa (meat)"."""
    places = [place for place, letter in enumerate(text) for _ in folded(letter)]
    written = text[places[token.start] : places[token.end - 1] + 1]
    plain = code == ENGLISH or (token.role == "F" and code in {locale.code for locale in locales()})
    return written if plain else f"{written} ({token.names[0]})"
