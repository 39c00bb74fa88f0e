"""What the tagger of wishes makes of a sentence: which words name what its writer wants, refuses, can, or is.

The network is trained by tools/train_statements.py on sentences written for it. It says what is wanted; whose words
they are, since when, and what is asked, quoted or dreamt of is decided by the rules before it is asked.
"""

import logging
import re
import threading
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import chain, takewhile
from operator import attrgetter
from pathlib import Path

from ingestion.statements.denials import may_be_meant
from ingestion.statements.grammar.coreference import names_a_thing
from ingestion.statements.grammar.non_assertions import names_a_topic
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.grammar.speakers import Speaker
from ingestion.statements.keywords import Keywords
from ingestion.statements.spans import SIDES, TaggedSpan, spans_of
from ingestion.tagging.gate import SentenceGate
from ingestion.tagging.irony import IRONIC, PLAINLY_IRONIC, IronyDetector
from ingestion.tagging.word_tagger import WordTagger
from memory.encoders.foreign import is_foreign
from parley.errors import RetrievalError
from parley.language.temporal.phrases import names_a_day

MODEL = Path(__file__).parent.parent / "tagging" / "statement_model"
GATE, IRONY, ENGLISH, MULTILINGUAL = "gate.npy", "irony.npy", "english", "multilingual"  # in it
PRAISE = ("like", "interest")
"""The kinds that irony can turn round."""
PROMISING, IMPERSONAL = -2.0, -0.5
"""The gate's log odds from which a sentence is read; the second where `worth_asking` sees nobody in it."""
OWNER = "@me"
"""How the owner's name is written for the tagger: it has never seen the name, and must not care."""
SEPARATOR = "|"
"""Stands between the sentence before, which is only context, and the one that is read."""
BEFORE = 120  # chars of the sentence before that are shown
NEEDY = 60  # chars: a sentence that is longer is understood without the one before it
RUN = 170  # chars of neighbouring sentences that are read together
LONGEST = 700  # chars of a sentence that are read; what is longer is a list, a table, or no sentence

log = logging.getLogger(__name__)
_LOADING = threading.Lock()  # or two threads would load a tagger each


@dataclass(frozen=True, slots=True)
class SentenceInContext:
    """A sentence that may be its owner's own words.

    `before`: the sentence or heading before it. `lead`: the mark of a list's item. `pronouns`: "she" is the owner.
    `follows`: it goes on from the one asked before it.
    """

    sentence: Passage
    before: str = ""
    lead: str = ""
    pronouns: bool = False
    follows: bool = False

    @property
    def meant(self) -> bool:
        return may_be_meant(self.sentence)

    @property
    def complete(self) -> bool:
        """It names who, the verdict and the thing, "I love rowing": its neighbours could only disturb."""
        return _COMPLETE.search(self.sentence.text) is not None

    @property
    def prompted(self) -> bool:
        """A question or a heading stands before it. Any other line there costs a third more, and tells nothing."""
        heading = not self.follows and len(self.before) < _HEADING and not self.before.endswith((".", "!"))
        return heading or "?" in self.before[-BEFORE:] or self.before.rstrip().endswith(":")

    @property
    def topic(self) -> bool:
        """It only names what the next sentence is about: "Karaoke?", "Are there nuts in it? I'm allergic." """
        text = self.sentence.text
        return names_a_topic(text) or (
            text.endswith("?") and bool(_ALLERGIC.match(self.sentence.flat, self.sentence.end))
        )


@dataclass(slots=True)
class _Shown:
    """What the tagger is shown, and where its chars stand in the flattened text."""

    text: str
    skip: int
    places: list[tuple[int, int]] = field(default_factory=list[tuple[int, int]])  # (char shown, char of the text)

    def only_names(self, span: TaggedSpan) -> bool:
        """Nothing stands beside the thing that could tell a taste: a title, an item of a shopping list."""
        rest = self.text[: span.start] + self.text[span.end :]
        return span.kind in chain(*SIDES) and not rest.strip(f" .-{SEPARATOR}")

    def place(self, at: int) -> int:
        shown, old = max((each for each in self.places if each[0] <= at), default=self.places[0])
        return old + at - shown


_FIRST = Keywords(
    r"\b(?:i|i'm|i've|i'd|i'll|im|ive|id|my|me|mine|myself|we|we're|we'd|us|our|ich|mich|mir|mein\w*|wir|uns|unser\w*|hab|bin|i[sc]h)\b"
)
_HINT = 1.5  # log odds that a telling word or a day adds
_HEADING = 40  # chars
_MESSAGE = 3  # sentences
_AFTER = 2  # sentences in which irony may show
_SCRAP = 9  # words: what is shorter needs no "I" to be somebody's wish
_TELLING = Keywords(
    r"\b(?:lov(?:e|es|ed|ing)|luv|lik(?:e|es)|hat(?:e|es)|prefers?|rather|enjoys?|ador\w+|fan|keen|fond|allerg\w+|intoleran\w+|vegan|veggie|vegetarian|halal|kosher|lactose|favou?rites?|fave|avoids?|pls|plz|please|yay|nope|nah|nor|deal-?breakers?|"
    r"non-negotiable|unavailable|good at|fluent|hobb(?:y|ies)|interests?|obsess\w+|curious|passion\w*|vote|"
    r"lieb\w+|mag|mags|hass\w*|gern\w*|ungern|nervt|nerven|bitte|lust|bock|lieber|vertrag\w*|allergi\w*|unverträglich\w*|brauch\w*|möchte|interess\w*|leidenschaft|liebling\w*|no-?gos?)\b"
)
_ALLERGIC = re.compile(
    r" +(?:i'?m|i am|ich bin) (?:\w+ly |very |sehr )?allergi(?:c|sch)(?: to (?:it|them))?(?:[.!]|$)", re.I
)
_SINCERE = 0.9  # the tagger's score of a liking
_GUSHES = re.compile(r"\b(?:love|adore|enjoy|liebe) +$", re.IGNORECASE)
_COMPLETE = re.compile(
    r"\b(?:i|we|ich|wir) (?:[\w']+ ){0,2}(?:love|like|hate|dislike|enjoy|prefer|stand|need|mag|liebe|hasse|brauche) "
    r"(?!(?:it|that|this|them|those|both|to\W*$|es|das|sie|ihn)\b)\w",
    re.IGNORECASE,
)


def worth_asking(sentence: str, person: Speaker, *, named: bool = False) -> bool:
    """Whether a sentence can say anything about its writer: it names them, is a scrap, or has a word that tells."""
    if not 1 < len(sentence) <= LONGEST or not any(map(str.isalpha, sentence)):
        return False
    if named or len(sentence.split()) <= _SCRAP or _FIRST.search(sentence) or _TELLING.search(sentence):
        return True
    return _owner(person.names, False).search(sentence) is not None


def wishes(
    asked: Sequence[SentenceInContext], person: Speaker, *, addressed: bool = False
) -> list[list[TaggedSpan]] | None:
    """The wishes in each sentence, in order; None when there is no tagger here. Deterministic.

    `addressed`: the text is a message to the owner's twin, so their name in it is a greeting.
    """
    with _LOADING:
        tagger = shipped()
    if tagger is None:
        return None
    brief = len(asked) <= _MESSAGE and (addressed or all(len(each.sentence.text) < NEEDY for each in asked))
    runs = list(_runs(asked, [_promises(each, person, brief) for each in asked]))
    shown = [_shown([asked[at] for at in run], person, addressed) for run in runs]
    told = _tagged(shown, tagger)
    found: list[list[TaggedSpan]] = [[] for _ in asked]
    for run, each in zip(runs, shown, strict=True):
        for span in (span for span in told[each.text] if span.start >= each.skip and not each.only_names(span)):
            start = each.place(span.start)
            at = max(at for at in run if asked[at].sentence.start <= start)
            if not (asked[at].topic and at == run[-1]):
                found[at].append(replace(span, start=start, end=min(each.place(span.end), asked[at].sentence.end)))
    return [_without_irony(spans, asked[at : at + 1 + _AFTER]) for at, spans in enumerate(found)]


def _without_irony(spans: list[TaggedSpan], asked: Sequence[SentenceInContext]) -> list[TaggedSpan]:
    """`spans` are of the first of these sentences. Ironic praise notes nothing; a plainly ironic "I love" a dislike.

    Where the tagger has no doubt of the praise, only plain irony counts, and turns nothing round.
    """
    praise, sentence = [span for span in spans if span.kind in PRAISE], asked[0].sentence
    if not praise:
        return spans
    after = " ".join(each.sentence.text for each in takewhile(attrgetter("follows"), asked[1:]))
    odds, sure = _irony().log_odds(sentence.text, after[:RUN]), any(span.score >= _SINCERE for span in praise)
    if odds <= (PLAINLY_IRONIC if sure else IRONIC):
        return spans
    loved = (span for span in praise if _GUSHES.search(sentence.flat, sentence.start, span.start))
    mocked = [replace(span, kind="dislike", mocked=True) for span in loved if odds > PLAINLY_IRONIC and not sure]
    return [span for span in spans if span not in praise] + mocked


def _tagged(shown: Sequence[_Shown], tagger: WordTagger) -> dict[str, list[TaggedSpan]]:
    """By text, so that what is said twice is read once; each by the tagger of its language."""
    foreign = {each.text: is_foreign(each.text[each.skip :]) for each in shown}
    english = [text for text in foreign if not foreign[text]]
    heard = dict(zip(english, tagger.odds(english), strict=True))
    if others := [text for text in foreign if foreign[text]]:
        with _LOADING:
            multilingual = _multilingual()
        heard |= zip(others, multilingual.odds(others), strict=True)
    return {text: list(spans_of(words, odds)) for text, (words, odds) in heard.items()}


def _promises(asked: SentenceInContext, person: Speaker, brief: bool) -> bool:
    """`brief`: it is of a short text, where the gate would save little."""
    text = asked.sentence.text
    odds = _gate().log_odds(text) + _HINT * bool(_TELLING.search(text) or names_a_day(text.lower()))
    if odds >= IMPERSONAL or asked.pronouns or asked.complete:
        return True
    if _owner(person.names, False).search(text):  # the gate has never seen their name
        return True
    return (odds >= PROMISING or brief or asked.before.endswith("?")) and worth_asking(text, person)


def _runs(asked: Sequence[SentenceInContext], promising: Sequence[bool]) -> Iterator[list[int]]:
    """Places of sentences that are read together: those that promise something, and what a short one leans on."""
    heard = list(promising)
    tied = [each.follows and not (each.complete or asked[at - 1].complete) for at, each in enumerate(asked)]
    for at, each in enumerate(asked):
        if tied[at] and len(each.sentence.text) < NEEDY and (promising[at] or promising[at - 1]):
            heard[at - 1] = heard[at] = True
    run: list[int] = []
    for at in (at for at, is_heard in enumerate(heard) if is_heard and (asked[at].topic or asked[at].meant)):
        each = asked[at]
        if run and not (tied[at] and run[-1] == at - 1 and each.sentence.end - asked[run[0]].sentence.start <= RUN):
            yield run
            run = []
        run.append(at)
    if run:
        yield run


@lru_cache(maxsize=1)
def _gate() -> SentenceGate:
    return SentenceGate(MODEL / GATE)


@lru_cache(maxsize=1)
def _irony() -> IronyDetector:
    return IronyDetector(MODEL / IRONY)


@lru_cache(maxsize=1)
def _multilingual() -> WordTagger:
    return WordTagger(MODEL / MULTILINGUAL)


_LAST_WORD = re.compile(r"[^\W\d_]+(?=\s$)")


@lru_cache(maxsize=1)
def shipped() -> WordTagger | None:
    """One a process, made when first needed; None where it cannot be: then only what is certain is read."""
    try:
        return WordTagger(MODEL / ENGLISH)
    except (ImportError, RetrievalError) as error:
        log.warning("no tagger of wishes, only plain limits and lists are read: %s", type(error).__name__)
        return None


def _shown(run: Sequence[SentenceInContext], person: Speaker, addressed: bool) -> _Shown:
    first = run[0]
    needy = (run[-1] if first.follows else first).sentence.end - first.sentence.start < NEEDY
    led = needy and first.prompted and not first.complete
    before = " ".join(first.before.replace("\x00", " ").split())[-BEFORE:] if led else ""
    lead = f"{before} {SEPARATOR} {'' if first.complete else first.lead}".lstrip()
    shown = _Shown(lead, len(lead))
    for asked in run:
        shown.text += "" if asked is first else " "
        _show(shown, asked, person, addressed)
    return shown


def _show(shown: _Shown, asked: SentenceInContext, person: Speaker, addressed: bool) -> None:
    """Add a sentence, with `OWNER` for its owner."""
    start, sentence = asked.sentence.start, asked.sentence.text.replace("\x00", " ")
    at = 0
    if addressed and (greeted := _greeted(person.names).match(sentence)) is not None:
        shown.places.append((len(shown.text), start))
        shown.text += sentence[: greeted.start("name")].rstrip()  # "Hi Ana, I love fado": to the tagger somebody else
        at = greeted.end()
    own = None if addressed or _FIRST.search(sentence) else _owner(person.names, asked.pronouns)
    for found in own.finditer(sentence) if own is not None else ():
        before = _LAST_WORD.search(sentence[: found.start()])
        quoted = sentence[max(0, found.start() - 1) : found.start()] == sentence[found.end() : found.end() + 1] == '"'
        if quoted or (" " not in found.group() and before is not None and names_a_thing(before.group())):
            continue
        if not found.group()[:1].isupper() and found.group().lower() not in ("she", "he", "sie", "er"):
            continue
        shown.places.append((len(shown.text), start + at))
        shown.text += sentence[at : found.start()]
        shown.places.append((len(shown.text), start + found.start()))
        shown.text += OWNER
        at = found.end()
    shown.places.append((len(shown.text), start + at))
    shown.text += sentence[at:]


@lru_cache(maxsize=256)
def _greeted(names: frozenset[str]) -> re.Pattern[str]:
    called = "|".join(re.escape(name) for name in sorted(names, key=lambda name: (-len(name), name))) or "(?!)"
    return re.compile(rf"(?:\w+ ){{0,2}}(?P<name>{called})(?=\s*[,!.:])", re.IGNORECASE)


@lru_cache(maxsize=256)
def _owner(names: frozenset[str], pronouns: bool) -> re.Pattern[str]:
    words = [re.escape(name) for name in sorted(names, key=lambda name: (-len(name), name))]
    return re.compile(
        rf"\b(?:{'|'.join([*words, *(['she', 'he', 'sie', 'er'] if pronouns else [])])})\b", re.IGNORECASE
    )
