"""A person in a few sentences, for who asks what they are like (pure)."""

import re
from collections.abc import Iterator, Sequence
from functools import partial

from actors.card.attribution import told as as_told
from actors.chat.answers.card_sentences import listed
from actors.chat.finding.outline import Sentence, outline
from actors.chat.question import read
from actors.chat.question_context import QuestionContext, Reply
from actors.matching.preference_match import sign_of
from actors.matching.similarity import Meaning, Similarity
from memory.recall.query import first_person
from memory.recall.word_vectors import content
from parley.language.detect import language_of
from parley.language.quotation import unquoted
from parley.language.words import words
from parley.preferences import KnownPreference, PreferenceKind
from parley.records import Evidence

type Said = tuple[Sentence, Evidence]

TRADE = -0.15
"""Score from which a sentence tells of somebody's working life."""

_STATIONS = 3
_OF_CAREER = re.compile(
    r"\bmy (?:career|working life|(?:work|job) history|(?:professional|work) background)(?: been| so far| look|,|\W*$)|"
    r"\bmein\w* (?:\w+ )?(?:werdegang|laufbahn|beruflich\w+ weg)",
    re.IGNORECASE,
)
_ASKING = {
    "en": (0.38, ("Describe me.", "Who am I?", "What kind of person am I?", "Tell me about myself.")),
    "de": (
        0.6,
        (
            *("Beschreib mich.", "Wer bin ich?", "Was für ein Mensch bin ich?", "Erzähl mir etwas über mich."),
            *("Was weißt du über mich?", "Wie würdest du mich beschreiben?"),
        ),
    ),
}
"""By language: mean nearness to the two closest from which a portrait is asked for."""

NAMED = 0.55
"""Mean nearness to `_NAMING` from which only the name is asked for."""

_NAMING = ("What's my name?", "What am I called?")
_NAME_ALONE = ({"name"}, {"call"}, {"full", "name"}, {"know", "name"}, {"rememb", "name"}, {"tell", "name"})
_MUCH = 25  # sentences: of who wrote so many, a portrait without a stated trade is none, and says so
_ONLY_PIECES = "I'm not sure how to sum myself up, but I know this much:"
_LONGEST = 120  # characters of a statement: what is longer tells a story, not a trait
_PARTS = (
    ((PreferenceKind.FACT,), 1, 2),
    ((PreferenceKind.SKILL,), 1, 2),
    ((PreferenceKind.LIKE, PreferenceKind.INTEREST), 1, 4),
    ((PreferenceKind.DISLIKE,), -1, 2),
    ((PreferenceKind.DEALBREAKER,), None, 4),
)
"""Kinds of statement, their sign where it matters, and how many of them a portrait has."""


ABOUT_ONESELF = "I am, I work as, my job and profession, I live in, my hobby. Beruf, ich bin, arbeite, wohne."
"""What is recalled for a portrait: the question's own words find nothing."""

_PLAINLY = re.compile(
    r"\b(?:describe|introduce|summari[sz]e|characteri[sz]e) (?:me|myself|I)\b|\bsum (?:me|myself|I) up\b|"
    r"\bwhat am I like\b|\bwho am I(?:\W*$|,)|\b(?:kind|sort) of (?:an? )?\w+ (?:am I|I am)(?:\W*$|[,?]| at all)|"
    r"\bmich\b.*\b(?:beschreiben|vorstellen)\b|^stell mich\b.*\bvor\b|\bwer bin ich\b",
    re.IGNORECASE,
)
_TRAITS = (
    re.compile(
        r"\b(?:I work|I've worked|ich arbeite) (?:as|at|for|in|als|bei)\b|\bI (?:teach|study)\b|"
        r"^(?:occupation|profession|job|role|position|headline|bio|beruf)\b[\w /()]{0,15}:|"
        r"\b(?:I'm|I am|^Still) (?:an?|the) (?:[\w-]+ ){0,2}"
        r"\w*(?:\w{3}er|or|ist|ian|ant|ent|nurse|chef|ect|yst|ic|wife)\b|"
        r"\bich bin (?:\w+ )?(?-i:[A-Z])[\w-]+(?:er|in|ist|eur)\b",
        re.IGNORECASE,
    ),
    re.compile(r"\b(?:I live|I'm based|I'm from|I come from|[Ii]ch (?:wohne|lebe|komme))(?: in| aus| near)? [A-Z]"),
)
"""How people say what they do, and where they are at home."""

_ROLE = r"(?:[\w-]+ ){0,2}\w*(?:\w\wer|or|ist|ian|ant|ent|nurse|chef|cook|ect|yst|ic|wife|man|lead|head|vet|clerk|in)\b"
_MAY_BE_WORK = re.compile(
    rf"\b(?:(?:as|i'?m|am|I was|became|been|being) (?:an?|the)|former|freelance|als|bin|war|gelernter?) {_ROLE}|"
    rf"^[^a-z]*(?:(?:present|now|heute|since|seit)[^a-z]+)?{_ROLE}(?:,| at | bei | by trade| \(| [|\u2013\u2014-] |$)|"
    r"\byears? (?:of|at|with|as|in|on|an?|\w+ing) \w|\bfor \S+ years\b|\bjahren? (?:als|bei|im|in|(?-i:[A-Z]))|"
    r"\b(?:retired|taught|for a living|my (?:day )?job is|"
    r"I (?:run|manage|lead|own|trained|worked)|studiere|unterrichte)\b",
    re.IGNORECASE,
)
"""How it is said in passing or in a CV. Far too wide: it only chooses what is judged."""


def asks_for_portrait(question: str, name: str, similarity: Similarity) -> bool:
    asked = first_person(question, [name])
    least, asking = _ASKING.get(language_of(question), _ASKING["en"])
    if _PLAINLY.search(asked):
        return True
    narrower = read(question, own=True).kind in ("skills", "likes", "dislikes", "dealbreakers")
    return not narrower and sum(sorted(similarity(asked, each) for each in asking)[-2:]) / 2 >= least


async def working_life(context: QuestionContext, meaning: Meaning) -> list[Said]:
    """The sentences that tell best what they do or did for a living, where that or a portrait is asked for.

    None with an embedder for which nothing was learned. Raises RetrievalError.
    """
    wanted = await meaning.judge(partial(asks_for_portrait, context.question, context.card.name))
    if not (wanted or _OF_CAREER.search(context.own_question)) or (judgements := await meaning.judgements()) is None:
        return []
    said = [each for each in _own_sentences(context) if len(each[0].text) <= 2 * _LONGEST]
    said = [each for each in said if _TRAITS[0].search(text := unquoted(each[0].text)) or _MAY_BE_WORK.search(text)]
    vectors = await meaning.vectors([sentence.text for sentence, _ in said])
    scores = {text: judgements.trade(vector) for text, vector in vectors.items()}
    found: list[Said] = []
    for sentence, evidence in sorted(said, key=lambda each: -scores[each[0].text]):
        known = {word for earlier, _ in found for word in earlier.words}
        if scores[sentence.text] >= TRADE and not known.issuperset(sentence.words):
            found.append((sentence, evidence))
    return found[:_STATIONS]


def career(context: QuestionContext, work: Sequence[Said]) -> Reply | None:
    """`work`: of `working_life`; one sentence of it is no career."""
    if len(work) < 2 or not _OF_CAREER.search(context.own_question):
        return None
    answer = " ".join(as_told(sentence.text, evidence) for sentence, evidence in work)
    return Reply(answer=answer, evidence=tuple({each.id: each for _, each in work}.values()))


def portrait(context: QuestionContext, work: Sequence[Said]) -> Reply | None:
    """Trade, home and the card's strongest; None when something else is asked or nothing is known."""
    name = sum(context.similarity(context.own_question, each) for each in _NAMING) / len(_NAMING)
    if name >= NAMED and {word.stem for word in content(context.own_question)} in _NAME_ALONE:
        return Reply(answer=f"I'm {context.card.name}.")
    if not asks_for_portrait(context.question, context.card.name, context.similarity):
        return None
    told: list[str] = []
    used: list[KnownPreference] = []
    for kinds, sign, most in _PARTS:
        found = _strongest(context, kinds, sign)[:most]
        if found:
            told.append(_sentence(context, kinds[0], found))
            used += found
    said = _own_sentences(context)
    traits = dict(_traits(said))
    stated = any(_TRAITS[0].search(sentence.text) for sentence, _ in work)
    doubt = [_ONLY_PIECES] if len(said) >= _MUCH and not stated else []
    worked = {as_told(sentence.text, evidence): evidence for sentence, evidence in work}
    traits = {text: evidence for text, evidence in (worked | traits).items() if text not in " ".join(told)}
    cited = (*traits.values(), *context.words.evidence(known.evidence_id for known in used))
    evidence = tuple({each.id: each for each in cited}.values())
    return Reply(answer=" ".join([*doubt, *traits, *told]), evidence=evidence) if evidence else None


def _own_sentences(context: QuestionContext) -> list[Said]:
    """Each once, the best recalled first; none that the card holds in confidence."""
    private = " ".join(
        words(" ".join(each.preference.quote for each in context.card.current if each.preference.private))
    )
    found: dict[str, Said] = {}
    for evidence in (each for each in context.asked.evidence if each.whose == "own"):
        for each in outline(evidence.quote, True):
            if each.states and each.bare not in private:
                found.setdefault(each.bare, (each, evidence))
    return list(found.values())


def _traits(said: Sequence[Said]) -> Iterator[tuple[str, Evidence]]:
    short = [(each.text, evidence) for each, evidence in said if len(each.text) <= 1.5 * _LONGEST]
    for trait in _TRAITS:
        yield from [(as_told(text, evidence), evidence) for text, evidence in short if trait.search(unquoted(text))][:1]


def _strongest(context: QuestionContext, kinds: tuple[PreferenceKind, ...], sign: int | None) -> list[KnownPreference]:
    held = [known for known in context.card.current if known.preference.kind in kinds and not known.preference.private]
    held = [known for known in held if len(context.words.told([known])) <= _LONGEST]
    if kinds == (PreferenceKind.FACT,):  # "we take one" is of a moment, and of others too
        held = [
            known
            for known in held
            if re.match(
                r"(?:I(?:'m| (?!said|had|was)\w+)|I've (?:been|got|lived|worked)|My)\b", context.words.told([known])
            )
        ]
    elif sign is not None:
        held = [known for known in held if sign_of(known.preference) == sign]
    return sorted(held, key=lambda known: (-known.preference.strength, known.evidence_id))


def _sentence(context: QuestionContext, kind: PreferenceKind, found: list[KnownPreference]) -> str:
    if kind in (PreferenceKind.FACT, PreferenceKind.SKILL, PreferenceKind.DEALBREAKER):
        return context.words.told(found)
    things = listed([known.preference.object.split(" (")[0] for known in found])
    return f"I like {things}." if kind is PreferenceKind.LIKE else f"I don't like {things}."
