"""Every sentence that may answer a question, once, with what stands around it (pure)."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from actors.card.attribution import may_answer_for_owner, sentences
from actors.chat.finding.outline import Sentence, outline, sentence
from actors.chat.question_context import HOUSEKEEPING, Asked, QuestionContext, recorded
from actors.chat.reported_speech import own_parts, speaks
from memory.recall.word_vectors import StemmedWord, content
from parley.language.locale import people
from parley.language.quotation import FIRST_PERSON
from parley.language.words import PIECE
from parley.preferences import PreferenceKind
from parley.records import Evidence, Fact

LEANS_BACK = re.compile(
    r"\W*(?:(?:it|its|he|his|she|her|they|that|this|those|there|so|but|and|then|which|er|sie|es|das|da)\b|"
    r"(?:yes|no|ja|nein)[,.])",
    re.IGNORECASE,
)
_YOU = re.compile(r"\byour?s?\b", re.IGNORECASE)
_I = re.compile(r"\b(?:i|my)\b", re.IGNORECASE)
_KIN = re.compile(rf"\b(?:{people('en')}|family)s?\b", re.IGNORECASE)
_OWN_WORK = re.compile(r"\b(?:my (?:job|profession|occupation)|I do for (?:a living|work))\W*$", re.IGNORECASE)
_PLAIN = (PreferenceKind.FACT, PreferenceKind.RELATION, PreferenceKind.SKILL)
_OF_A_TRAIT = ("", "allergic to", "afraid of", "scared of", "like", "love", "hate", "eat", "drink")  # "": "am I vegan?"
_STATED = 60  # of the card's plain statements, the latest; recall finds the others
_UNRANKED = 5  # the rank at which a statement counts that recall did not bring
_LABEL = 30  # characters of a heading; a longer one drowns its sentence
_BRIEF = 8  # words
_MESSAGE_HEAD = 60  # bytes between one message of a chat and the next


class Place(NamedTuple):
    """The sentence `at` of a `section`. `rank`: its text's in recall, from 0. `prompt`: what it replies to or ends."""

    evidence: Evidence
    rank: int
    section: Sequence[Sentence]
    at: int
    prompt: Sentence | None = None
    author: str = ""  # where the question names them

    @property
    def sentence(self) -> Sentence:
        return self.section[self.at]

    @property
    def words(self) -> tuple[StemmedWord, ...]:
        """Its own, and those of the question before it on the same line: "Allergies? None." is one statement."""
        inline = self.prompt if self.at and self.prompt and self.prompt.block == self.sentence.block else None
        return self.sentence.words + (inline.words if inline else ())

    @property
    def bare(self) -> str:
        """What two places have in common if they say the same: a "Yes" to another question does not."""
        return (
            self.sentence.bare
            if self.sentence.states or not self.prompt
            else f"{self.prompt.bare} {self.sentence.bare}"
        )

    @property
    def labelled(self) -> str:
        """As networks are given it: with what it is not understood without."""
        said = self.sentence
        heading = said.heading if len(said.heading) <= _LABEL and ": " not in said.text else ""
        prompt = f"{self.prompt.text} " if self.prompt else ""
        return prompt + ": ".join(filter(None, (self.author, heading, said.text)))

    @property
    def in_context(self) -> str:
        """As it is embedded: "It was awful" means what stands before it."""
        said, before = self.sentence, self.section[self.at - 1]
        leans = LEANS_BACK.match(said.text) or (len(said.words) < 3 and said.block == before.block)
        return f"{before.text} {self.labelled}" if leans and self.at and not self.prompt else self.labelled


def places(context: QuestionContext) -> list[Place]:
    """In the order of their sections. Of a sentence that was recalled twice, the place that has most around it."""
    texts = [(each, rank, _sentences(each)) for each, rank in _quotable(context)]
    asking = [(each, said[-1]) for each, _, said in texts if said and _invites_reply(said[-1])]
    found, asked = list[Place](), content(context.own_question)
    for evidence, rank, said in texts:
        prompt = next((question for other, question in asking if _follows(evidence, other)), None)
        if evidence.source_file is None and evidence.whose == "own" and len(said) == 1:
            prompt = next((sentence(old) for at, old in context.asked.replaced if at == evidence.valid_from), None)
        name = tuple(word for word in content(evidence.speaker or "") if word in asked)
        author = (evidence.speaker or "").title() if name else ""
        signed = [each._replace(words=each.words + name) for each in said] if name else said
        for section in _sections(context, evidence, signed):
            prompts = [prompt, *(each if each.asks else None for each in section)]
            stating = (at for at, each in enumerate(section) if _states(each, prompts[at]))
            found += [Place(evidence, rank, section, at, prompts[at], author) for at in stating]
    best: dict[tuple[bool, str], Place] = {}
    for place in sorted(found, key=lambda each: (not each.sentence.above, -len(each.section))):
        key = (may_answer_for_owner(place.evidence), place.bare)
        if best.setdefault(key, place).rank > place.rank:
            best[key] = best[key]._replace(rank=place.rank)
    found = [place for (own, bare), place in best.items() if own or (True, bare) not in best]
    return _of_the_named(found, context)


def _states(said: Sentence, prompt: Sentence | None) -> bool:
    return said.states or (prompt is not None and speaks(said.text, replying=True))


def _of_the_named(found: list[Place], context: QuestionContext) -> list[Place]:
    """ "What does Ana love?" is not answered by anybody else's "I love ...", where words of hers are at hand.

    What she is allergic to, or when she is free, never is.
    """
    names = {word for name in (context.another, *(each.author for each in found)) for word in content(name)}
    if not context.another and (not names or FIRST_PERSON.search(context.own_question)):
        return found
    return [each for each in found if names & set(each.sentence.words) or not _I.match(each.sentence.text)]


def _quotable(context: QuestionContext) -> Iterator[tuple[Evidence, int]]:
    """What was superseded is not told as if it still held; somebody else's words never answer for "you"."""
    asked, card = context.asked, context.card
    gone = {known.evidence_id for known in card.preferences if known.superseded_at is not None}
    plain = [known.evidence_id for known in card.current if known.preference.kind in _PLAIN][-_STATED:]
    facts = [recorded(fact) for fact in asked.facts if _tells(fact, asked)]
    yield from ((each, min(_UNRANKED, len(asked.evidence))) for each in (*context.words.evidence(plain), *facts))
    of_you = _is_of_you(context)
    for rank, each in enumerate(asked.evidence):
        if each.id not in gone and (not of_you or may_answer_for_owner(each)):
            yield each, min(rank, _UNRANKED) if each.source in ("context", "chat") else rank  # may be appended


def _tells(fact: Fact, asked: Asked) -> bool:
    """What the card has is told in the person's own words, not in the graph's."""
    stated = any(known.evidence_id == fact.evidence_id for known in asked.card.preferences)
    return not stated and fact.relation not in HOUSEKEEPING and (fact.invalid_at is None or fact.invalid_at > asked.now)


def _is_of_you(context: QuestionContext) -> bool:
    """Whether "you" is the twin's person. Who asks "do you know where I parked?" means the twin."""
    to_twin = context.asked.asker == context.card.person and _I.search(context.question)
    return _asks_own_trait(context) or (_YOU.search(context.question) is not None and not to_twin)


def _asks_own_trait(context: QuestionContext) -> bool:
    """Of what only its bearer can answer for: "Do I have any allergies?", not "Who mended my roof?"."""
    if _OWN_WORK.search(context.question):
        return True
    kind, _, verb = context.reading
    trait = kind in ("dealbreakers", "likes", "dislikes", "skills") or (kind == "judgement" and verb in _OF_A_TRAIT)
    return trait and not context.another and re.search(r"(?i)\b(?:do|can|am|would) i\b", context.question) is not None


def _sentences(evidence: Evidence) -> Sequence[Sentence]:
    if evidence.whose != "record":
        return outline(evidence.quote, evidence.whose != "other")
    return [each for whole in sentences(evidence) if len(said := outline(whole, True)) == 1 for each in said]


def _invites_reply(last: Sentence) -> bool:
    """In chats few type the question mark."""
    return last.text.endswith("?") or (last.text[-1].isalnum() and len(last.words) <= _BRIEF)


def _follows(reply: Evidence, question: Evidence) -> bool:
    if reply.span is None or question.span is None or reply.speaker == question.speaker:
        return False
    return reply.span.document == question.span.document and 0 <= reply.span.start - question.span.end < _MESSAGE_HEAD


def _sections(context: QuestionContext, evidence: Evidence, said: Sequence[Sentence]) -> list[list[Sentence]]:
    you = _is_of_you(context) and re.search(r"(?i)\byou\b", context.question)
    alone = (you or _asks_own_trait(context)) and not _KIN.search(context.question)
    found: dict[int, list[Sentence]] = {}
    for each in said:
        if (told := _own_part(context, each, evidence) if alone else each) is not None:
            found.setdefault(each.section, []).append(told)
    return list(found.values())


def _own_part(context: QuestionContext, said: Sentence, evidence: Evidence) -> Sentence | None:
    """Without what it says of somebody whom the question does not name."""
    stated = any(each.preference.kind is not PreferenceKind.RELATION for each in context.words.of([evidence.id]))
    if stated and re.match(r"(?:She|He|They|Her|His|Their)\b", said.text):
        return said  # of the owner, whom the text calls so
    parts = own_parts(said.text, context.card.name)
    named = set(re.findall(r"(?<= )[A-Z]\w+", context.question)) & set(PIECE.findall(said.text)[:4])
    if named or parts == [said.text]:
        return said
    own = ", ".join(part for part in parts if re.match(r"(?:I|My|We|Our)\b", part))
    return sentence(own, said.block, said.section, said.heading, said.dated) if own else None
