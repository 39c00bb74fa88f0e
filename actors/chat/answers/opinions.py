"""Questions about one thing: "do you eat shrimp?", "what do you think of a boat trip?" (pure)."""

import re

from actors.chat.answers.time import suits
from actors.chat.question_context import QuestionContext, Reply
from actors.matching.concepts import excluded_by, is_food_object, match
from actors.matching.domains import Domain, domain_of
from actors.matching.preference_match import sign_of
from actors.matching.taxonomy import Kinds
from actors.matching.times import only_time
from actors.matching.words import overlap, stems, vocabulary
from actors.voting.frame import Frame
from actors.voting.stance import UNSURE, judge
from parley.ballots import NO_OPINION, Candidate, Issue
from parley.language.amounts import amounts, limit_of
from parley.language.locale import WEEKDAY
from parley.preferences import KnownPreference, PreferenceKind

_TASTES = (PreferenceKind.LIKE, PreferenceKind.INTEREST, PreferenceKind.DISLIKE)
_AGAINST = frozenset(["hate", "dislike", "mind", "afraid of", "scared of", "against", "allergic to"])
_AT = frozenset(["good", "skilled", "experienced"])
_TASTE_VERBS = vocabulary("taste verbs")
_ABLE = vocabulary("ability")
_SLIGHT = 0.2
_HOUR = re.compile(rf"\b(?:night|evening|morning|weekend|{WEEKDAY})")


def yes_or_no(context: QuestionContext) -> Reply | None:
    """Yes or no, with the statement that says so; None when nothing does."""
    reading = context.reading
    if reading.verb in _AT or reading.verb in _ABLE:
        doing = reading.subject if reading.verb in _AT else f"{reading.verb} {reading.subject}"
        if (answer := _skilled(context, doing)) is not None:
            return answer
    if only_time(reading.subject, context.said):
        return suits(context, reading.subject)
    subject = reading.subject or reading.verb
    settled = None
    if reading.verb not in _TASTE_VERBS and len(reading.verb.split()) == 1:
        settled = _settling(context, f"{reading.verb} {reading.subject}")
    settled = settled or _settling(context, subject)
    if settled is None:
        return None
    known, against = settled
    yes = against if reading.verb in _AGAINST else not against
    if known.preference.kind is PreferenceKind.DEALBREAKER and not reading.verb and _same_diet(known, subject):
        yes = True  # "are you vegetarian?"
    if re.search(r"\bor\b", reading.subject):
        return context.told(_told(context, known), [known])  # one of two: neither yes nor no
    return context.told(f"{'Yes' if yes else 'No'}: {_lowered(_told(context, known))}", [known])


def opinion(context: QuestionContext) -> Reply | None:
    """What the twin would think of it as an option, and its strongest reason."""
    subject = context.reading.subject[:200] or "it"
    frame = Frame(Issue(name=subject), context.question, context.said, domain_of("", "", [subject]))
    stance = judge(context.card, Candidate(id="asked", label=subject), frame, context.similarity)
    if stance.veto is not None:
        told = context.words.of([stance.veto.evidence_id])
        why = context.words.told(told) if told else "I'm not free then."
        return context.reply(f"That's out for me. {why}", [stance.veto.evidence_id])
    if not stance.evidence or stance.confidence <= max(UNSURE, _SLIGHT):
        return None
    view = "I could go either way"
    if abs(stance.score - NO_OPINION) > 0.25:
        view = "I like the idea" if stance.score > NO_OPINION else "I'm not so keen"
    told = context.words.of(stance.evidence[:1])
    why = f" {_view(context, told[0])}" if told else ""
    return context.reply(f"{view}.{why}", stance.evidence[:1])


def _view(context: QuestionContext, known: KnownPreference) -> str:
    """A whole sentence that begins with the thing says more than "I don't like it"."""
    said = " ".join(known.preference.quote.split())
    whole = re.fullmatch(rf"{re.escape(known.preference.object)} (?:is|are) [^\"]{{3,160}}[.!]", said, re.IGNORECASE)
    return said if whole else context.words.told([known])


def _settling(context: QuestionContext, subject: str) -> tuple[KnownPreference, bool] | None:
    """The entry that settles what one thinks of the subject, and whether it speaks against it."""
    eaten = context.reading.verb in ("eat", "drink") or is_food_object(subject)
    domain = Domain.FOOD if eaten else Domain.OTHER
    found: list[tuple[float, str, KnownPreference, bool]] = []
    for known in context.card.current:
        preference = known.preference
        if (beyond := _beyond(known, subject)) is not None:
            found.append((1.5, known.evidence_id, known, beyond))
        elif preference.kind is PreferenceKind.DEALBREAKER:
            hit = excluded_by(subject, preference.object, domain)
            if (hit is not None and hit.certain) or _same_diet(known, subject):
                required = preference.polarity > 0 and not is_food_object(preference.object)
                found.append((2.0, known.evidence_id, known, not required))
        elif preference.kind in _TASTES:
            hit = match(subject, preference.object, domain)
            if hit is not None and hit.certain:
                exact = 0.5 if stems(subject) == stems(preference.object) else 0.0
                found.append((hit.weight + exact, known.evidence_id, known, sign_of(preference) < 0))
            elif preference.over and stems(preference.over) == stems(subject):
                found.append((0.3, known.evidence_id, known, True))
    best = min(found, key=lambda each: (-each[0], each[1]), default=None)
    return (best[2], best[3]) if best is not None else None


def _beyond(known: KnownPreference, subject: str) -> bool | None:
    """Whether an amount in the question is beyond the limit this entry sets; None where the two do not compare."""
    limit = limit_of(known.preference.object, known.preference.polarity > 0)
    asked = [each for each in amounts(subject) if limit is not None and limit.amount.compares(each)]
    return not all(limit.allows(each) for each in asked) if limit is not None and asked else None


def _same_diet(known: KnownPreference, subject: str) -> bool:
    kinds = Kinds.shipped()
    own, asked = kinds.diet_of(known.preference.object), kinds.diet_of(subject)
    return own is not None and asked is not None and own.name == asked.name


def _skilled(context: QuestionContext, doing: str) -> Reply | None:
    for known in context.card.current:
        preference = known.preference
        if preference.kind is not PreferenceKind.SKILL:
            continue
        if (when := _HOUR.search(doing)) is not None and when.group() not in preference.object.lower():
            continue  # driving by day is not driving at night
        hit = match(doing, preference.object) or match(preference.object, doing)
        if (hit is not None and hit.certain) or overlap(doing, preference.object) > 0.5:
            yes = "Yes" if preference.polarity >= 0 else "No"
            return context.told(f"{yes}: {_lowered(_told(context, known))}", [known])
    return None


def _told(context: QuestionContext, known: KnownPreference) -> str:
    """The statement; with its date when it changed something that was so before."""
    text = context.words.told([known])
    changed = any(
        other.superseded_at == known.preference.valid_from and other.preference.slot == known.preference.slot
        for other in context.card.preferences
        if other.preference.valid_from < known.preference.valid_from
    )
    return f"{text.removesuffix('.')} (since {known.preference.valid_from:%B %Y})." if changed else text


def _lowered(sentence: str) -> str:
    first = sentence.split(" ", 1)[0]
    keeps = first.split("'")[0] == "I" or not first[1:].islower()
    return sentence if keeps else sentence[:1].lower() + sentence[1:]
