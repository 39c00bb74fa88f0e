r"""Invents marked questions from the phrase books beside this file.

A book has sections (`## name`) of alternatives, parted by lines and by ` | `.

    $name, $name=1    one alternative of that section; with a number the same one each time
    <or item>         a list of `item`, joined as an alternative of `or` says: before~between~before the last~behind
    @o @s @d @t       a list begins: of which one is wanted, some, a time, tasks
    [Pottery] {€40}   an item, and a fact about it
    [p:] [a:] [r:]    a fact about the next item, one about all, an item named again
    [k:] [x:]         how many are wanted, a time that is beside the point
    [O:] [S:] [D:] [W:]   an ask without a list: for one, some, a time, yes or no
    _ ∅ ~ ¤ ¦ ≈ ⟦ ⟧   a space, nothing, nothing, $ | ~ [ ];  %1 %a %A number a list's items
"""

import re
from collections import defaultdict
from pathlib import Path
from random import Random
from typing import NamedTuple

from negotiation.framing.reader.tagger import KINDS, TAGS, WORD
from negotiation.framing.wording import pattern

BOOKS = Path(__file__).parent
NO_KIND = -100
_SIGNS = str.maketrans("¤¦≈⟦⟧", "$|~[]")
_ROLES = {"p": "ahead", "a": "of all", "r": "again", "k": "seats", "x": "aside"}
_KINDS = dict[str, int](zip("osdtw", range(len(KINDS)), strict=True))
_MARK = re.compile(r"@(?P<list>[osdt]) |\[(?:(?P<role>[parkxOSDW]):)?(?P<words>[^\]]*)\]|\{(?P<fact>[^}]*)\}|.", re.S)


class Example(NamedTuple):
    """For each word of the text its place in TAGS, and in KINDS."""

    text: str
    tags: list[int]
    kinds: list[int]


class Grammar:
    def __init__(self, language: str) -> None:
        self._sections = defaultdict[str, list[str]](list)
        for book in ("both", language):
            for section in (BOOKS / f"{book}.txt").read_text("utf-8").split("\n## ")[1:]:
                name, *lines = section.splitlines()
                self._sections[name] += [each for line in lines for each in line.split(" | ")]
        files = sorted((BOOKS.parent / "preference_sentences").glob(f"{language}_*.txt"))
        said = "\n".join(file.read_text("utf-8") for file in files)
        self._sections["wish"] = sorted(set(re.findall(r"\{(?:dis)?like\|([^\W\d]+(?: [^\W\d]+){0,2})\}", said)))
        remarks = re.findall(r"^[A-Z][a-zA-Zäöüß,' ]{15,60}[.!]$", said, re.MULTILINE)
        asking = pattern("<or>|<asks>|<weekday>|<month>|<somebody>|<wants>")
        self._sections["chatter"] = [each for each in remarks if not asking.search(each)]

    def invent(self, chance: Random, start: str = "$question") -> Example:
        marked = re.sub("[∅~]", "", self._expanded(start, chance, {})).replace("_", " ")
        example = parsed(re.sub(r"(?<!\.)\.(\]?)\.(?!\.)", r".\1", marked))
        text, manner = example.text, chance.random()
        if manner < 0.12:
            text = text.lower()
        elif manner < 0.9:
            text = re.sub(r"(?:^|[a-z)]{4}[.?!] +)[a-z]", lambda hit: hit[0][:-1] + hit[0][-1].upper(), text)
            text = re.sub(r"(?:,|[aAuU]nd) W(?:h|e[rl]|a[sn]|o|ie)", lambda hit: hit[0].replace("W", "w"), text)
        return example._replace(text=text)

    def vary(self, chance: Random, marked: str) -> Example:
        """A marked question with other things to choose from, among other sentences."""
        if not re.search(r"@[dt]|\[r:", marked):
            others = ("[$noun]", "[$thing]", "[$proper]", "[$wish]")
            marked = re.sub(r"\[\w+(?: \w+)?\]", lambda hit: chance.choice((hit[0], *others)), marked)
        return self.invent(chance, chance.choice(("", "$before ")) + marked + chance.choice(("", "$gap$after")))

    def _expanded(self, text: str, chance: Random, bound: dict[str, str]) -> str:
        def filled(hit: re.Match[str]) -> str:
            drawn = chance.choice(self._sections[hit[1]]) if hit[1] else self._list(hit[3], hit[4], chance)
            words = self._expanded(drawn, chance, bound)
            return bound.setdefault(hit[0], words) if hit[2] else words

        return re.sub(r"\$([a-z]+(?:_[a-z]+)?)(=\d)?|<(\w+) (\w+)>", filled, text)

    def _list(self, joined: str, of: str, chance: Random) -> str:
        """Mostly its items are of one form."""
        before, between, last, behind = self._expanded(f"${joined}", chance, {}).split("~")
        count = chance.choice((2, 2, 2, 3, 3, 3, 4, 5) if joined != "prose" else (2, 2, 2, 3, 3, 4))
        usual, text = chance.choice(self._sections[of]), ""
        for at, joint in enumerate([before, *[between] * (count - 2), last]):
            text += joint.replace("%1", str(at + 1)).replace("%a", "abcde"[at]).replace("%A", "ABCDE"[at])
            text += usual if chance.random() < 0.8 else chance.choice(self._sections[of])
        return text + behind


def parsed(marked: str) -> Example:
    """A small article is no part of an item."""
    marked = re.sub(r"\[((?:the|an?|that|der|die|das|den|eine?n?|ne) )", r"\1[", marked.replace(r"\n", "\n").strip())
    text, kind, begins = "", 0, True
    letters: list[tuple[str, int]] = []
    for hit in _MARK.finditer(marked):
        words, role = hit["words"] or hit["fact"] or hit[0], hit["role"]
        if hit["list"]:
            kind, begins = _KINDS[hit["list"]], True
            continue
        if role and role.isupper():
            first, rest, of = "ask", "asking", _KINDS[role.lower()]
        elif hit["words"] and not role:
            first, rest, of, begins = "first" if begins else "next", "item", kind, False
        else:
            first = rest = _ROLES[role] if role else "fact" if hit["fact"] else "other"
            of = NO_KIND
        text += words.translate(_SIGNS)
        letters += [(first, of), *[(rest, of)] * (len(words) - 1)]
    found = [letters[word.start()] for word in WORD.finditer(text)]
    return Example(text, [TAGS.index(tag) for tag, _ in found], [of for _, of in found])
