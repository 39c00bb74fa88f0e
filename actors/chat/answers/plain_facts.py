# ruff: noqa: E501  patterns are read as one line
"""Plain questions: the own sentence that answers best, if one does (pure)."""

import re
from collections.abc import Iterator

from actors.card.attribution import may_answer_for_owner, sentences, told
from actors.chat.question_context import QuestionContext, Reply, recorded
from actors.chat.reported_speech import own_parts, speaks
from actors.matching.phrases import words_of
from actors.matching.taxonomy import Kinds
from actors.matching.words import content_words, stem, stems, vocabulary
from parley.language.amounts import amounts
from parley.language.locale import MONTH, SURE_MONTH, WEEKDAYS, one_of, people
from parley.preferences import PreferenceKind
from parley.records import Evidence

RELEVANT = 0.47
"""Mixed relevance (.6 cosine, .4 shared words, a little for the first person) from which a sentence answers."""

LONGEST = 240
"""Characters that are told at most: a place, not a page."""

_NEAR = 0.45
_YOU = re.compile(r"\byour?s?\b")
_OWN = 0.1
_PLAIN = (PreferenceKind.FACT, PreferenceKind.RELATION, PreferenceKind.SKILL)
_COUNTED = re.compile(
    r"\d(?!\d*(?:st|nd|rd|th)\b)|\b(?:one|two|three|four|five|six|seven|eight|nine|ten|twelve|dozen|no|single|half|both)\b"
)
_DATED = re.compile(
    rf"\d|\b(?:\w+days?|mornings?|evenings?|noon|nights?|{MONTH}|summer|winter|spring|autumn|always|never)\b"
)
_PERSON = re.compile(rf"(?<!^)(?<![.!?] )\b[A-Z][a-z]+|\b{people('en')}\b")
_NAME = re.compile(rf"(?<!^)(?<![.!?] )\b(?!(?i:{one_of(WEEKDAYS)}|{SURE_MONTH})\b)[A-Z][a-z]\w*")
_PRICED = re.compile(r"\b(?:costs?|prices?|pay|paid|kostet|kosten|preis)\b")
_KIN = re.compile(rf"\b(?:{people('en')}|family)s?\b")
_PLACED = re.compile(
    r"\b(?:in|at|near|from|to|on|of|around|outside|by|city|town|address|residence|lives?)\b:? (?:the )?[A-Z]"
)
_WORK = re.compile(
    r"\b(?:as|am|is|i'm|was) (?:\w+ly |currently )?an? (?!volunteer|member|fan|vegetarian|vegan|mother|father)|\b(?:job|occupation|profession|position|employer)\b|\bwork(?:s|ed|ing)? (?:as|for(?! me\b| us\b)|at|in)\b",
    re.IGNORECASE,
)
_WORK_SLOTS = re.compile(r"fact:(?:work as|work|(?:\w+ )?(?:job|job titl|occup|profess|role))")
_IS_A_WORKER = re.compile(
    r"(?:am|is) an? (?:(?!(?:at|in|of|for|with|from|on|and|a|an|the)\b)[a-z-]+ ){0,3}?(?!vegetarian|pescatarian|beginner|volunteer|member|lover|riser|sleeper|eater|drinker|runner|swimmer|climber|smoker|"
    r"(?:\w*(?:father|mother|brother|sister|daughter))|believer|hoarder|perfectionist|optimist|pessimist|minimalist|owner|player|dancer|reader|listener)"
    r"[a-z]*(?:er|or|ist|ian|eer|nurse|chef|cook|clerk|analyst|assistant|student|accountant|architect|consultant|agent|pilot|judge|vet)\b"
)
"""What somebody is by trade: "is a marine biologist from Faro"; not what they are by nature or by habit."""
_PLAINLY_ASKED = (
    (
        re.compile(
            r"\bwhere (?:do you|are you|is your home)\b.*\b(?:live|living|based|home)\b|\bwhich (?:city|town) do you\b"
        ),
        re.compile(r"fact:(?:lives?(?: in)?|(?:\w+ )?(?:locat|citi|town|resid|home|address|base))"),
    ),
    (
        re.compile(
            r"^\W*what do you do\W*$|\bdo you do for (?:work|a living)\b|\bwhat(?:'s| is) your (?:job|profession|occupation)\b"
        ),
        _WORK_SLOTS,
    ),
)
_WANTED = (
    (re.compile(r"\b(?:what|which) (?:day|date|month)\b|\bwann\b|\bwelche[mnrs]? (?:tag|datum|monat|jahr)\b"), _DATED),
    (re.compile(r"\bcalled\b|\bname\b|\bwie (?:hei(?:ß|ss)t|hie(?:ß|ss))\b"), _NAME),
    (re.compile(r"\bhow (?:many|much|old|long|far|tall|big)\b"), _COUNTED),
    (re.compile(r"^\W*when\b|\bwhat time\b|\bwhich year\b"), _DATED),
    (re.compile(r"^\W*who\b|\bwhose\b|\bname of\b"), _PERSON),
    (re.compile(r"^\W*where\b"), _PLACED),
    (re.compile(r"\bbudget\b|\bhow much (?:can|could|would|do) you (?:\w+ ){0,2}(?:spend|pay|afford)\b"), _COUNTED),
    (
        re.compile(r"\bdo you do for (?:work|a living)\b|\byour (?:job|profession|occupation)\b|\bwhere do you work\b"),
        _WORK,
    ),
)


def asked_for(context: QuestionContext) -> Reply | None:
    """Where they live and what they work as: the statement that says just that, where there is one."""
    for wanted, slots in _PLAINLY_ASKED:
        if wanted.search(context.question.lower()):
            facts = [known for known in context.card.current if known.preference.kind is PreferenceKind.FACT]
            held = [known for known in facts if slots.fullmatch(known.preference.slot)]
            if not held and slots is _WORK_SLOTS:
                held = [known for known in facts if _IS_A_WORKER.match(known.preference.object)]
            held = sorted(held, key=lambda known: (known.preference.valid_from, known.evidence_id))[-1:]
            return context.told(context.words.told(held), held) if held else None
    return None


def best_sentence(context: QuestionContext) -> Reply | None:
    """The sentence that answers, from the card's plain statements and the graph's facts; None when none does.

    What was stated plainly needs less to be the answer than a place in some text (`passages`).
    """
    found = [
        (relevance, sentence, evidence)
        for evidence in stated(context)
        for whole in filter(None, map(unmarked, sentences(evidence)))
        for sentence in fit(context, whole, evidence)
        if len(sentence) <= LONGEST and (relevance := _relevance(context, sentence)) >= RELEVANT
    ]
    if not found:
        return None
    _, sentence, evidence = min(found, key=lambda each: (-round(each[0], 6), each[2].id, each[1]))
    return Reply(answer=told(sentence, evidence), evidence=(evidence,))


def stated(context: QuestionContext) -> Iterator[Evidence]:
    """What was noted as a plain statement and still holds."""
    for fact in context.asked.facts:
        if fact.invalid_at is None or fact.invalid_at > context.asked.now:
            yield recorded(fact)
    yield from context.words.evidence(
        known.evidence_id for known in context.card.current if known.preference.kind in _PLAIN
    )


def quotable(context: QuestionContext) -> Iterator[Evidence]:
    """Everything that may be quoted; what was superseded is not told as if it still held."""
    gone = {known.evidence_id for known in context.card.preferences if known.superseded_at is not None}
    yield from stated(context)
    yield from (evidence for evidence in context.asked.evidence if evidence.id not in gone)


def _relevance(context: QuestionContext, sentence: str) -> float:
    """0..1.1: how well the sentence answers. A sentence that lacks what the question word asks for does not."""
    if not speaks(sentence) or not has_what_is_asked(context.question, sentence):
        return 0.0
    shared = _shared(context.question, sentence)
    near = max(0.0, context.similarity(context.question, sentence))
    if shared == 0.0 and near < _NEAR:
        return 0.0
    own = _OWN if re.match(r"(?:I|I'm|I've|My|We|Our)\b", sentence) else 0.0
    return 0.6 * near + 0.4 * shared + own


def fit(context: QuestionContext, sentence: str, evidence: Evidence) -> list[str]:
    """What of the sentence may be told: not what it says of somebody else, when the question is about "you".

    Somebody else's words never answer for the owner.
    """
    if not may_answer_for_owner(evidence):
        return [] if _YOU.search(context.question.lower()) else [sentence]
    own = {known.evidence_id for known in context.card.current if known.preference.kind is not PreferenceKind.RELATION}
    if evidence.id in own and re.match(r"(?:She|He|They|Her|His|Their)\b", sentence):
        return [sentence]  # a statement of the owner, whom the text calls so
    parts = own_parts(sentence, context.card.name)
    if parts == [sentence] or not _is_about_you(context, sentence):
        return [sentence]
    return [part for part in parts if re.match(r"(?:I|I'm|I've|I'd|I'll|My|We|Our)\b", part)]


def _is_about_you(context: QuestionContext, sentence: str) -> bool:
    """Whether the question asks of the owner alone, not of somebody whom the sentence names."""
    question = context.question
    subject = {word.strip(",;:").removesuffix("'s") for word in sentence.split()[:4]}
    named = any(
        word.strip("?,.!").removesuffix("'s") in subject
        for word in question.split()[1:]
        if word[:1].isupper() and len(word) > 1
    )
    tied = _KIN.search(question.lower()) is not None
    return not (named or tied) and re.search(r"\byou\b", question.lower()) is not None


def _shared(question: str, sentence: str) -> float:
    """Share of the question's content words that the sentence has, as itself or as a kind of it: cats are pets."""
    kinds = Kinds.shipped()
    asked = [word for word in content_words(question) if word not in vocabulary("asking words")]
    told, singular = stems(sentence), words_of(sentence)
    hits = [
        stem(word) in told or any(kinds.is_a(other, kinds.hypernyms.singular(word)) for other in singular)
        for word in asked
    ]
    return sum(hits) / len(hits) if hits else 0.0


def has_what_is_asked(question: str, sentence: str) -> bool:
    """Whether there is a time, a name, a place, a number or a price where the question asks for one."""
    asked = question.lower()
    if _PRICED.search(asked) and re.search(r"\bhow much\b|\bwhat\b|\bwas\b|\bwie ?viel\b", asked):
        return any(amount.is_money for amount in amounts(sentence))
    for wanted, needed in _WANTED:
        if wanted.search(asked):
            return needed.search(sentence if needed in (_PERSON, _PLACED, _NAME) else sentence.lower()) is not None
    return True


def unmarked(part: str) -> str:
    """Without Markdown: emphasis, list marks, and a table's row as "key: value". "" for a heading or a quotation."""
    if part.lstrip().startswith(("#", ">")):
        return ""
    text = re.sub(r"\*\*|__|`", "", part).strip(" -*>\t")
    cells = [cell.strip() for cell in text.strip("|").split("|")] if text.startswith("|") else []
    return ": ".join(cell for cell in cells if cell) if cells else text
