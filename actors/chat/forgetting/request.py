"""Which clauses of a message ask to forget, and what it says besides (pure)."""

import re
from collections.abc import Iterator, Sequence
from itertools import dropwhile
from typing import NamedTuple

from actors.card.asking import asks
from actors.chat.forgetting.retraction import bare
from actors.chat.question import asks_openly
from actors.matching.words import content_words, stems, vocabulary
from parley.language.quotation import QUOTATION, unquoted
from parley.language.sentences import sentences
from parley.language.words import words
from parley.preferences import Preference, PreferenceKind

CLAIM = re.compile(
    r"\b(?:that|dass|forget|said|told you) ((?:i|we|ich|wir)\b(?!.*\b(?:said|told|mentioned|about)\b).*)", re.I
)
LIKING = re.compile(r"\b(?:like[ds]?|love[ds]?|enjoy\w*|adore|prefer\w*|want\w*|favou?rite|mag|liebe)\b", re.I)

_FRAME = vocabulary("forgetting words") | vocabulary("forgetting verbs") | vocabulary("asking words")
_ASIDES = vocabulary("asides") | vocabulary("polite words")
_WHAT_I_SAID = re.compile(
    r"(forget|delete|erase) (what|everything|all) i.{0,5} (said|told|wrote)\b|(vergiss|losche?) (alles )?was ich\b"
)
_OPENING = re.compile(
    r"forget (that|my)\b|vergiss dass\b|vergiss meine?n?\b(?!.*\b(nicht|nie\w*)\b)"
    r"|(forget|delete|erase) everything (know )?about\b|(vergiss|losche?) das$|(scratch|strike|delete) that$"
)
_REPROACH = re.compile(r"(but |and )?you forget\b")
_KEEPING = frozenset({"keep", "save", "remember"})
_NOT_KEEPING = re.compile(
    r"(\b(do|did|should|need|must)n.?t|\b(not|never|no))( \w+){0,4} (keep|save|remember)\b|\bkeep\b.* out of your\b",
    re.I,
)
"""Verbs of keeping ask to forget only where they are denied: "keep this confidential" does not."""
_DO_NOT_KEEP = re.compile(r"(?:(?<!\bi )don.?t|don.?t want you to)(?= (?:keep|save|remember)\b)")
_ARTICLE = re.compile(r"\b(uber|vergiss|losche?) (?:d(?:er|ie|en)|mein\w*)\b")
_AND = r"(?:and|but|so|because|und|aber|denn|weil)"
_BORDER = re.compile(
    rf"(?:[,;:\u2026\u2013\u2014]|\.\.\.| -) +(?:{_AND} )?|[,;\u2014](?=[^\W\d])"
    rf"| {_AND} (?=(?:i|we|ich|wir|please|bitte|don.?t|forget|delete|vergiss|l.sche?)\b)",
    re.I,
)
_UNFINISHED = re.compile(
    r"\b(?:forget|delete|erase|remove|vergiss|losche?|following|folgendes"
    r"|(?:that|dass) (?:my |meine? )?\w+ (?:and|und))$"
)
"""No clause ends so: "forget, please, what ...", "forget that Ben and I ..."."""
_GOES_ON = re.compile(r"(?:dass|was ich|what i|that i|(?:the \w+ |das )?(?:about|uber|mit))\b")
_LIST = re.compile(r"(?:\w+(?: \w+)?, )*\w+(?: \w+)?,? (?:and|or|und|oder) \w+(?: \w+)?\W*")


class MessagePart(NamedTuple):
    """`opens`: nothing but an aside stands before it in its sentence."""

    text: str
    opens: bool = True


class Request(NamedTuple):
    """`text` asks to forget; `rest` is all else that the message says. `told`: what it tells only to have it go.

    `after_question`: it names nothing, and a question stands right before it.
    """

    text: str
    rest: tuple[str, ...] = ()
    told: str = ""
    after_question: bool = False

    @classmethod
    def of(cls, said: Sequence[MessagePart], asking: Sequence[MessagePart]) -> "Request":
        """Where it names nothing, "that" is what stands right before it."""
        text = " ".join(each.text for each in asking)
        rest = [each for each in said if each not in asking and not is_aside(each.text)]
        before = [each for each in said[: said.index(asking[0])] if each in rest][-1:]
        if named(text) or not before or _ASIDES.issuperset(named(before[0].text)):
            return cls(text, tuple(each.text for each in rest))
        if asks(before[0].text):
            return cls(text, tuple(each.text for each in rest), after_question=True)
        told = before[0].text
        return cls(f"{text.rstrip('.!?')} {told}", tuple(each.text for each in rest if each.text != told), told)

    @property
    def guessed(self) -> bool:
        """Whether other words stand beside it that may say what is meant, and it does not say so in full itself."""
        in_full = named(self.text) and (CLAIM.search(self.text) or _WHAT_I_SAID.match(bluntly(self.text)))
        return bool(self.told or (self.rest and not in_full))

    @property
    def question(self) -> str:
        """What it asks besides. Not one that it waves away, nor a "will you?" or an "is that clear?"."""
        asked = (each for each in self.rest if asks(each) and (named(each) or asks_openly(each)) and not _is_tag(each))
        return "" if self.after_question else " ".join(asked)

    def spares(self, said: Preference) -> bool:
        """Whether a statement that was read from the message is of its rest. In doubt a dealbreaker is."""
        rest, about = " ".join(self.rest), stems(said.object)
        is_limit = said.kind is PreferenceKind.DEALBREAKER and not may_ask(said.object)
        if bare(said.quote) in bare(rest) or (is_limit and self.told):
            return True
        if not rest or bare(said.quote) in bare(self.text):
            return False
        claim = CLAIM.search(self.text)
        if is_limit:
            return not (claim and about <= stems(claim[1]) and not LIKING.search(claim[1]))
        return about <= stems(rest)


def named(request: str) -> list[str]:
    """The words of a request that say what is to be forgotten; none where it is "that"."""
    said = _ARTICLE.sub(r"\1", bluntly(_DO_NOT_KEEP.sub("", bare(request))))
    return [word for word in dropwhile(_ASIDES.__contains__, content_words(said)) if word not in _FRAME]


def _is_tag(question: str) -> bool:
    said = words(question)
    return len(said) <= 3 and not {"you", "that", "du", "das"}.isdisjoint(said)


def is_aside(text: str) -> bool:
    return _ASIDES.issuperset(words(text))


def may_ask(text: str) -> bool:
    """Whether it has a word like "forget", other than in a quotation or a reproach."""
    said = unquoted(text)
    has_verb = (vocabulary("forgetting verbs") - _KEEPING) & set(words(said)) or _NOT_KEEPING.search(said)
    return bool(has_verb) and not _REPROACH.match(bare(said))


def plainly_asks(clause: MessagePart) -> bool:
    """Begins a request whatever follows: an unusual topic must not talk the classifier out of it."""
    said = " ".join(dropwhile({"also", "und"}.__contains__, bluntly(clause.text).split()))
    return bool(_WHAT_I_SAID.match(said) or (clause.opens and _OPENING.match(said)))


def clauses(message: str) -> Iterator[MessagePart]:
    """Its sentences, those that speak of forgetting in their clauses. No quotation is parted."""
    for line in message.splitlines():
        hidden = QUOTATION.sub(lambda hit: hit[0][0] + re.sub(r"\W(?=..)", "_", hit[0][1:]), line)
        for start, end in sentences(hidden, 0, len(line)):
            begin = start
            for border in _BORDER.finditer(hidden, start, end) if may_ask(line[start:end]) else ():
                if _parts(line[begin : border.start()], border[0], line[border.end() : end]):
                    yield MessagePart(line[begin : border.start()], is_aside(line[start:begin]))
                    begin = border.end()
            yield MessagePart(line[begin:end], is_aside(line[start:begin]))


def _parts(before: str, border: str, after: str) -> bool:
    """Whether a clause ends at this comma, dash or "and"."""
    if not may_ask(before):
        return may_ask(after)
    blunt = bluntly(before)
    unfinished = _UNFINISHED.search(f"{blunt} {border.strip()}" if border.strip() in ("and", "und") else blunt)
    announces = border.startswith(":") and blunt.endswith(" this")
    listed = named(before) and border.startswith(",") and _LIST.fullmatch(after)
    return bool(bluntly(after)) and not (unfinished or announces or listed or _GOES_ON.match(bluntly(after)))


def bluntly(text: str) -> str:
    """In bare words, without the polite ones."""
    return " ".join(word for word in words(text) if word not in vocabulary("polite words"))
