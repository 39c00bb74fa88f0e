# ruff: noqa: RUF001  people write in many scripts
"""Recognise and translate foods, allergies and diets with the lexicons in `foods/<code>.toml`.

A restriction stated in one language must count in a room held in another. To add a language, add a file. In its word
lists, `*` matches any letters, a trailing `?` marks an ambiguous word that counts only next to another word of that
language (Spanish "pan"), and a trailing `!` marks a first-person form.
"""

import re
import tomllib
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache, lru_cache
from pathlib import Path
from typing import NamedTuple

from parley.text.words import fold_text

FOLDER = Path(__file__).parent / "foods"

# Token roles. Each is one character, so that a sentence's roles can be searched as a string.
FOOD = "F"
DIET = "D"
ALLERGIC = "A"
REFUSE = "R"
ME = "M"
MY = "Y"
OTHERS = "O"
NOT = "N"
BUT = "B"
SMALL = "S"
WITH = "P"
WITHOUT = "W"
FREE = "Z"
UNKNOWN = "X"
LIST = ","
STOP = "."

ENGLISH = "en"
_MAX_DISH_WORDS = 5
_KEY_LENGTH = 4  # letters by which entries are looked up
_KEY_LENGTHS = range(1, _KEY_LENGTH + 1)
_MAX_SIMPLE_WORD_LENGTH = 10  # a longer word may be a compound: "nussallergie"

_ROLES = {
    "allergic": ALLERGIC, "refuse": REFUSE, "i_refuse": REFUSE, "me": ME, "my": MY, "others": OTHERS,
    "not": NOT, "but": BUT, "and": SMALL, "with": WITH, "without": WITHOUT, "free": FREE,
}  # fmt: skip
_LETTER = r"[^\s!-/:-@\[-`{-~،؛؟।、。・！？，「」…·\u200c]"
_TOKEN = re.compile(rf"(?P<list>[,:،、，/&+・])|(?P<stop>[.;!?()।。！？؟…|])|{_LETTER}+")
_PATTERN = re.compile(rf"(?:{_LETTER}|\*)+")
_UNSPACED = re.compile(r"[\u0e00-\u0e7f\u3040-\u30ff\u3400-\u9fff]")
"""Thai, Japanese and Chinese characters, which are written without spaces between words."""


class FoodToken(NamedTuple):
    """A word or phrase at characters [start, end) of a folded text.

    Attributes:
        names: The English names of the food or diet, broadest first.
        own: It is a first-person form.
        unambiguous: It counts even without another word of its language.
    """

    role: str
    start: int
    end: int
    names: tuple[str, ...] = ()
    own: bool = False
    unambiguous: bool = True


class _Entry(NamedTuple):
    """One listed form in a lexicon: its `words`, with wildcards, and the English `name` of a food or diet."""

    role: str
    name: str
    words: tuple[str, ...]
    own: bool
    unambiguous: bool


class Lexicon:
    """One language's names of foods and diets, and the function words around them."""

    def __init__(
        self,
        words: Mapping[str, str],
        foods: Mapping[str, str],
        diets: Mapping[str, str],
        instead: str = "",  # "not allergic to nuts, just eggs"
        once: str = "",  # marks an allergy as past: "used to be"
        still: str = "",  # overrides `once`
    ) -> None:
        self.once = tuple(filter(None, fold_text(once).split(", ")))
        self.still = tuple(filter(None, fold_text(still).split(", ")))
        self.instead = frozenset(fold_text(instead).split(", "))
        self._starting: dict[str, list[_Entry]] = defaultdict(list)  # by their first letters
        self._ending: dict[str, list[_Entry]] = defaultdict(list)  # by their last

        suffixes = [f"{word}$" for word in fold_text(words.get("free", "")).split(", ") if word]
        suffixes += [word.strip("*!") for word in fold_text(words["allergic"]).split(", ") if " " not in word]
        self._suffix = re.compile("|".join(suffixes) or "(?!)")  # suffixes of any food: "äggfri", "nötallergi"

        tables = [(_ROLES[key], "", listed, key == "i_refuse") for key, listed in words.items()]
        tables += [(FOOD, name, listed, False) for name, listed in foods.items()]
        tables += [(DIET, name, listed, False) for name, listed in diets.items()]
        for table in tables:
            for entry in _parse_entries(*table):
                self._index_entry(entry)

    def _index_entry(self, entry: _Entry) -> None:
        """File an entry under the first letters of its first word or, after a wildcard, under the last."""
        first = entry.words[0]
        if first.startswith("*"):
            self._ending[first.strip("*")[-_KEY_LENGTH:]].append(entry)
        else:  # A function word's key includes the following space. A food may start a compound.
            is_whole_word = entry.role != FOOD and not first.endswith("*") and not _UNSPACED.match(first)
            key = f"{first} " if is_whole_word else first.rstrip("*")
            self._starting[key[:_KEY_LENGTH]].append(entry)

    @property
    def names(self) -> frozenset[str]:
        """The English names of all foods and diets in the lexicon."""
        listed = (*self._starting.values(), *self._ending.values())
        return frozenset(entry.name for entries in listed for entry in entries if entry.name)

    def list_keys(self, roles: str) -> Iterator[str]:
        """Yield the index keys of the entries with one of these roles: prefixes, or "*" and a suffix."""
        endings = [(f"*{suffix}", entries) for suffix, entries in self._ending.items()]
        for letters, entries in (*self._starting.items(), *endings):
            if any(entry.role in roles for entry in entries):
                yield letters

    def tokenise(self, text: str) -> list[FoodToken]:
        """Split a folded text into tokens with roles, by longest match. Compounds are split too."""
        parts = list(_TOKEN.finditer(text))
        tokens: list[FoodToken] = []
        index = 0  # of the current word
        consumed = 0  # how many of its characters
        while index < len(parts):
            part = parts[index]
            start = part.start() + consumed
            end = part.end()
            unspaced = _UNSPACED.match(text, start) is not None

            if part.lastgroup is not None:
                tokens.append(FoodToken(LIST if part.lastgroup == "list" else STOP, start, end))
            elif (found := self._match_longest(parts, index, start)) is not None:
                tokens.append(found)
                while part.end() < found.end:
                    index += 1
                    part = parts[index]
                end = found.end
            elif consumed and not unspaced:
                tokens[-1] = tokens[-1]._replace(end=end)  # an ending, or a part of a compound that is not a food
            else:
                end = start + 1 if unspaced else end
                tokens.append(FoodToken(UNKNOWN, start, end))

            if end < part.end():
                consumed = end - part.start()
            else:
                index += 1
                consumed = 0
        return tokens

    def _match_longest(self, parts: Sequence[re.Match[str]], index: int, start: int) -> FoodToken | None:
        """Return the token for the longest lexicon entry at the character offset `start`, or None if none matches.

        `parts` are the text's words and marks, and `index` is the one at `start`. One word may name several foods.
        """
        first = f"{parts[index].string[start : parts[index].end()]} "
        beginning = [entry for size in _KEY_LENGTHS for entry in self._starting.get(first[:size], ())]
        if start > parts[index].start() and not _UNSPACED.match(first):  # "res" is not a meat inside "pescadores"
            beginning = [entry for entry in beginning if entry.role == FREE or len(entry.words[0]) >= _KEY_LENGTH]
        ending = [entry for size in _KEY_LENGTHS for entry in self._ending.get(first[-size - 1 : -1], ())]

        for entries in (beginning, ending):
            tried = ((self._match_entry(entry, parts, index, start), entry) for entry in entries)
            ends = [(end, entry) for end, entry in tried if end is not None]
            if ends:
                longest = max(end for end, _ in ends)
                best = [entry for end, entry in ends if end == longest]
                role = best[0].role
                names = dict.fromkeys(entry.name for entry in best if entry.role == role and entry.name)
                return FoodToken(role, start, longest, tuple(names), best[0].own, best[0].unambiguous)
        return None

    def _match_entry(self, entry: _Entry, parts: Sequence[re.Match[str]], index: int, start: int) -> int | None:
        """Return the end offset of the entry if it matches at `start`, else None."""
        if index + len(entry.words) > len(parts):
            return None

        end = start
        for part, pattern in zip(parts[index:], entry.words, strict=False):
            begin = max(start, part.start())
            word = part.string[begin : part.end()]
            letters = pattern.strip("*")
            if pattern.startswith("*"):
                fits = word.endswith(letters)
                end = part.end()
            else:
                opened = pattern.endswith("*") or _UNSPACED.match(letters) is not None
                more = opened or len(word) == len(letters) or self._suffix.match(word, len(letters)) is not None
                fits = word.startswith(letters) and more
                end = begin + len(letters)
            if not fits:
                return None
        return end


def _parse_entries(role: str, name: str, listed: str, own: bool) -> Iterator[_Entry]:
    """Yield an entry for each form in a comma-separated word list. With `own`, all are first-person forms."""
    for form in filter(None, (part.strip() for part in listed.split(","))):
        words = tuple(_PATTERN.findall(fold_text(form.rstrip("?!"))))
        yield _Entry(role, name, words, own or form.endswith("!"), not form.endswith("?"))


@cache
def load_lexicons() -> Mapping[str, Lexicon]:
    """Return all food lexicons by language code. The files are read once."""
    tables = {path.stem: tomllib.loads(path.read_text(encoding="utf-8")) for path in sorted(FOLDER.glob("*.toml"))}
    return {code: Lexicon(**table) for code, table in tables.items()}


@cache
def _index_languages(roles: str) -> Mapping[str, frozenset[str]]:
    """Map each index key of the entries with one of these roles to the codes of the languages that have it."""
    found: dict[str, set[str]] = defaultdict(set)
    for code, lexicon in load_lexicons().items():
        for letters in lexicon.list_keys(roles):
            found[letters].add(code)
    return {letters: frozenset(codes) for letters, codes in found.items()}


def _find_languages(plain: str, roles: str = FOOD + DIET) -> frozenset[str]:
    """Return the languages that may have a word with one of these roles in a folded text."""
    return frozenset[str]().union(*(_find_token_languages(part.group(), roles) for part in _TOKEN.finditer(plain)))


@lru_cache(maxsize=20_000)
def _find_token_languages(token: str, roles: str) -> frozenset[str]:
    """Return the codes of the languages in which one word may be, or contain, an entry with one of these roles."""
    letters = _index_languages(roles)
    word = f"{token} "
    inside = _UNSPACED.match(word) is not None or len(word) > _MAX_SIMPLE_WORD_LENGTH
    starts = range(len(word) - 1 if inside else 1)
    beginnings = {word[start : start + size] for start in starts for size in _KEY_LENGTHS}
    beginnings.update(f"*{word[-size - 1 : -1]}" for size in _KEY_LENGTHS)
    return frozenset[str]().union(*(letters[key] for key in beginnings & letters.keys()))


def detect_restriction_languages(plain: str) -> list[str]:
    """List the codes of the languages in which a folded text may state an allergy or a diet, best first."""
    codes = _find_languages(plain, ALLERGIC + REFUSE + DIET)
    if codes:
        codes &= _find_languages(plain)
    if len(codes) < 2:
        return list(codes)

    known = {code: sum(token.role != UNKNOWN for token in load_lexicons()[code].tokenise(plain)) for code in codes}
    return sorted(known, key=lambda code: (-known[code], code))


def mentions_allergy(text: str) -> bool:
    """Return whether a text has both a food and a word for an allergy in some language, whatever it says of them."""
    plain = fold_text(text)
    readings = (load_lexicons()[code].tokenise(plain) for code in detect_restriction_languages(plain))
    return any({ALLERGIC, FOOD} <= {token.role for token in tokens} for tokens in readings)


class _Translation(NamedTuple):
    """The English replacement for characters [start, end) of a folded text."""

    start: int
    end: int
    english: str


@lru_cache(maxsize=20_000)
def translate_foods(text: str, is_english: Callable[[str], bool] = lambda _: False) -> str:
    """Translate the foods and diets in a text into English, and leave its other words.

    Args:
        text: For example "Nudeln mit Erdnüssen", which becomes "nudeln mit peanut".
        is_english: Identifies folded names that must not be translated, such as "coq au vin".

    Returns:
        The folded, translated text, or the original if there is nothing to translate.
    """
    plain = fold_text(text)
    readings = [
        _translate_tokens(load_lexicons()[code].tokenise(plain), plain)
        for code in sorted(_find_languages(plain) - {ENGLISH})
    ]

    best = max((known for known, _ in readings), default=0)
    taken: list[_Translation] = []
    for known, found in sorted(readings, key=lambda pair: -pair[0]):
        if known >= best - 1:  # people mix two languages; a third only looks like it
            taken += [new for new in found if all(new.end <= old.start or old.end <= new.start for old in taken)]

    if re.search(r"\bnot\b", text, re.IGNORECASE):  # folded, it is also Swedish for a nut
        taken = [word for word in taken if plain[word.start : word.end] != "not"]
    changed = [word for word in sorted(taken) if not _is_english_too(plain, word, is_english)]
    if not changed:
        return text

    pieces: list[str] = []
    position = 0
    for start, end, english in changed:
        pieces += [plain[position:start], english]
        position = end
    return "".join([*pieces, plain[position:]])


def _is_english_too(plain: str, found: _Translation, is_english: Callable[[str], bool]) -> bool:
    """Return whether the word is also English, alone or in a dish name such as "coq au vin"."""
    is_claim = "without" in found.english or "-free" in found.english
    parts = list(_TOKEN.finditer(plain))
    for first, begin in enumerate(parts):
        for last in parts[first : first + _MAX_DISH_WORDS]:
            inside = begin.start() <= found.start and found.end <= last.end()
            starts_with_claim = is_claim and begin.start() == found.start
            if inside and not starts_with_claim and is_english(plain[begin.start() : last.end()]):
                return True
    return False


def _translate_tokens(tokens: Sequence[FoodToken], plain: str) -> tuple[int, list[_Translation]]:
    """Return the number of recognised tokens, and the translations of those that name a food or diet."""
    known = [token for token in tokens if token.role not in (UNKNOWN, LIST, STOP)]
    if not any(token.names for token in known):
        return 0, []

    has_language_context = any(
        token.unambiguous and plain[token.start : token.end] not in _load_english_words() for token in known
    )

    found: list[_Translation] = []
    is_absent = False
    for token, after in zip(tokens, [*tokens[1:], None], strict=True):
        free = after is not None and after.role == FREE and after.start == token.end
        is_absent = token.role == WITHOUT or (is_absent and token.role in (SMALL, FOOD))
        if token.names and (token.unambiguous or has_language_context):
            if free:
                template = " {}-free "
            elif is_absent:
                template = " , without {} , "
            else:
                template = " {} "
            english = "".join(map(template.format, token.names)) if token.role == FOOD else f" {token.names[0]} "
            found.append(_Translation(token.start, after.end if free and after else token.end, english))
    return len(known), found


@cache
def _load_english_words() -> frozenset[str]:
    """Return English function words. They are no evidence for another language that shares them."""
    words = tomllib.loads((FOLDER / f"{ENGLISH}.toml").read_text(encoding="utf-8"))["words"]
    return frozenset(word for listed in words.values() for word in fold_text(listed).split(", "))


def find_foods(text: str) -> list[FoodToken]:
    """Return the foods and diets that a text names in any language, as tokens of its English translation."""
    english = fold_text(translate_foods(text))
    return [token for token in load_lexicons()[ENGLISH].tokenise(english) if token.names]


def translate_food(name: str) -> str:
    """Return the English name of a food, such as "peanut" for "Erdnüsse".

    Any other name is returned unchanged.
    """
    plain = fold_text(name).strip()
    for code in (ENGLISH, *sorted(_find_languages(plain) - {ENGLISH})):
        tokens = [token for token in load_lexicons()[code].tokenise(plain) if token.role != SMALL]
        if len(tokens) == 1 and tokens[0].names and tokens[0].unambiguous and tokens[0].end == len(plain):
            return tokens[0].names[0]
    return name
