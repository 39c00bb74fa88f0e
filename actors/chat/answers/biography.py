"""What somebody does for a living and where they are from, in whatever words they let it fall (pure)."""

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from actors.card.attribution import told
from actors.chat.finding.excerpts import not_sure
from actors.chat.finding.outline import APPOINTMENT, Sentence, outline
from actors.chat.question import other_subject
from actors.chat.question_context import QuestionContext, Reply
from actors.chat.reported_speech import is_of_another
from actors.matching.similarity import Meaning, Similarity
from memory.encoders.foreign import is_foreign
from memory.recall.query import first_person
from parley.language.quotation import quoted, unquoted
from parley.language.words import words
from parley.ports import Reader
from parley.records import Evidence

TRADE, HOME = 0.1, 0.5
"""Scores from which a sentence tells of somebody's working life, and of where they are from."""

ASKS_TRADE = 0.76
"""Nearness to one of `_ASKING` from which somebody's work is asked for."""

_ASKING = (
    *("What do I do for a living?", "What's my job?", "What is my profession?", "How do I earn my living?"),
    *("Was mache ich beruflich?", "Was bin ich von Beruf?"),
)
_STATIONS, _READ = 3, 8
_READING, _EVEN = 1 / 3, -0.6  # what the reader's log odds add to a score, and from where on
_MOST_ADDED = 0.4  # or what it cannot read would never be told
_LONGEST = 240  # characters
_USUAL = 0.4  # what it adds to a score that a sentence is built as people tell their work
_OF_CAREER = re.compile(
    r"\bmy (?:career|working life|(?:work|job) history|(?:professional|work) background)(?: been| so far| look|,|\W*$)|"
    r"\bmein\w* (?:\w+ )?(?:werdegang|laufbahn|beruflich\w+ weg)",
    re.IGNORECASE,
)
_STATES_WORK = re.compile(
    r"\b(?:I work|I've worked|ich arbeite) (?:as|at|for|in|als|bei)\b|\bI (?:teach|study)\b|"
    r"^(?:my |mein )?(?:occupation|profession|job|role|position|headline|bio|beruf)\b[\w /()]{0,15}:|"
    r"\b(?:I'm|I am|^Still) (?:an?|the) (?:[\w-]+ ){0,2}"
    r"\w*(?:\w{3}er|or|ist|ian|ant|ent|nurse|chef|ect|yst|ic|wife)\b|"
    r"\bich bin (?:\w+ )?(?-i:[A-Z])[\w-]+(?:er|in|ist|eur)\b",
    re.IGNORECASE,
)
_STATES_HOME = re.compile(
    r"\b(?:I live|I'm based|I'm from|I come from|[Ii]ch (?:wohne|lebe|komme))(?: in| aus| near)? [A-Z]"
)
_ROLE = r"(?:[\w-]+ ){0,2}\w*(?:\w\wer|or|ist|ian|ant|ent|nurse|chef|cook|ect|yst|ic|wife|man|lead|head|vet|clerk|in)\b"
_MAY_BE_WORK = re.compile(
    rf"\b(?:(?:as|i'?m|am|I was|became|been|being) (?:an?|the)|former|freelance|als|bin|war|gelernter?) {_ROLE}|"
    rf"^[^a-z]*(?:(?:present|now|heute|since|seit)[^a-z]+)?{_ROLE}(?:,| at | bei | by trade| \(| [|\u2013\u2014-] |$)|"
    r"\byears? (?:of|at|with|as|in|on|an?|\w+ing) \w|\bfor \S+ years\b|\bjahren? (?:als|bei|im|in|(?-i:[A-Z]))|"
    r"\b(?:retired|taught|for a living|my (?:day )?job is|"
    r"I (?:run|manage|lead|own|trained|worked)|studiere|unterrichte)\b",
    re.IGNORECASE,
)
"""How it is said in passing or in a CV. Far too wide to decide anything."""

_CLAUSE_END = re.compile(r"[;,:] | (?:and|but|so|und|aber|[-\u2013\u2014]) ")
_MAY_BE_OWN = re.compile(r"\bI\b|^(?:She|He)\b")  # a short biography calls its owner so
_OF_ONESELF = re.compile(r"(?:i|we|ich|wir) \w", re.IGNORECASE)


class OwnSentence(NamedTuple):
    sentence: Sentence
    evidence: Evidence

    @property
    def told(self) -> str:
        return told(self.sentence.text, self.evidence)

    @property
    def states_work(self) -> bool:
        return _STATES_WORK.search(unquoted(self.sentence.text)) is not None

    @property
    def sounds_like_work(self) -> bool:
        return self.states_work or _MAY_BE_WORK.search(unquoted(self.sentence.text)) is not None

    @property
    def clauses(self) -> list[str]:
        """Its parts that may name its writer's trade: of what is said in passing, the whole's vector shows little."""
        text = unquoted(self.sentence.text)
        parts = [*filter(_OF_ONESELF.match, _CLAUSE_END.split(text)), *_MAY_BE_WORK.findall(text)]
        return [each for each in parts if len(each.split()) >= 3] + [self.sentence.text] * self.sounds_like_work


def asks_for_trade(question: str, name: str, similarity: Similarity) -> bool:
    """For their own work, now or over the years."""
    asked = first_person(question, [name])
    if _OF_CAREER.search(asked):
        return True
    asking = (each for each in _ASKING if is_foreign(asked) or not is_foreign(each))  # English needs one encoder
    return not other_subject(asked, name) and max(similarity(asked, each) for each in asking) >= ASKS_TRADE


async def working_life(context: QuestionContext, meaning: Meaning, reader: Reader | None) -> list[OwnSentence]:
    """The sentences that tell best what they do or did for a living. Raises RetrievalError."""
    said = _of_oneself(context)
    if (judgements := await meaning.judgements()) is None:
        return [each for each in said if each.states_work][:1]
    texts = {each: each.clauses for each in said if each.clauses}
    if reader is not None:  # it sorts out what else would be too many
        texts |= {each: [*each.clauses, each.sentence.text] for each in said if not each.sentence.foreign}
    vectors = await meaning.vectors(text for some in texts.values() for text in some)
    trade = {text: judgements.trade(vector) for text, vector in vectors.items()}
    scores = {each: max(trade[text] for text in some) + _USUAL * each.sounds_like_work for each, some in texts.items()}
    scores = scores if reader is None else await _read(scores, reader)
    found: list[OwnSentence] = []
    for each in sorted(scores, key=lambda each: -scores[each]):
        known = {word for earlier in found for word in earlier.sentence.words}
        if scores[each] >= max(TRADE, max(scores.values()) / 3) and not known.issuperset(each.sentence.words):
            found.append(each)
    return found[:_STATIONS]


async def _read(scores: Mapping[OwnSentence, float], reader: Reader) -> dict[OwnSentence, float]:
    """Of those in English only the best, with what the reader thinks: forty years of picking out peas are no trade."""
    best = sorted((each for each in scores if not each.sentence.foreign), key=lambda each: -scores[each])[:_READ]
    thought = await reader.read(_ASKING[0], [f"- {each.sentence.text}" for each in best])
    unread = {each: score for each, score in scores.items() if each.sentence.foreign}
    added = (min(_MOST_ADDED, _READING * (odds - _EVEN)) for odds in thought)
    return unread | {each: scores[each] + more for each, more in zip(best, added, strict=True)}


async def home(context: QuestionContext, meaning: Meaning) -> list[OwnSentence]:
    """Where they say that they live, and the sentence that tells best where they are from. Raises RetrievalError."""
    said = [each for each in _of_oneself(context) if each.sentence.offers & {"name", "place"}]
    stated = [each for each in said if _STATES_HOME.search(unquoted(each.sentence.text))][:1]
    if (judgements := await meaning.judgements()) is None:
        return stated
    vectors = await meaning.vectors(each.sentence.text for each in said)
    scores = {each: judgements.home(vectors[each.sentence.text]) for each in said}
    return stated + [each for each in sorted(said, key=lambda each: -scores[each])[:1] if scores[each] >= HOME]


def career(context: QuestionContext, work: Sequence[OwnSentence]) -> Reply | None:
    """`work`: of `working_life`. It is told where several stations are asked for and found, else only shown."""
    stations = [each for each in work if each.sounds_like_work]
    if len(stations) > 1 and _OF_CAREER.search(context.own_question):
        return Reply(answer=" ".join(each.told for each in stations), evidence=_cited(stations))
    return not_sure((quoted(each.sentence.text) for each in work), _cited(work)) if work else None


def _cited(said: Sequence[OwnSentence]) -> tuple[Evidence, ...]:
    return tuple({each.evidence.id: each.evidence for each in said}.values())


def _of_oneself(context: QuestionContext) -> list[OwnSentence]:
    said, name = own_sentences(context), context.card.name
    return [x for x in said if _MAY_BE_OWN.search(x.sentence.text) or not is_of_another(x.sentence.text, name)]


def own_sentences(context: QuestionContext) -> list[OwnSentence]:
    """Each once, the best recalled first; none that the card holds in confidence."""
    private = " ".join(
        words(" ".join(each.preference.quote for each in context.card.current if each.preference.private))
    )
    found: dict[str, OwnSentence] = {}
    for evidence in (
        each for each in context.asked.evidence if each.whose == "own" and not APPOINTMENT.search(each.quote)
    ):
        for each in outline(evidence.quote, True):
            if each.states and len(each.text) <= _LONGEST and each.bare not in private:
                found.setdefault(each.bare, OwnSentence(each, evidence))
    return list(found.values())
