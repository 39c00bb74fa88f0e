"""Questions about what a person likes, rules out, can do, and whom they know: lists and their classes (pure)."""

import re
from collections.abc import Sequence

from actors.card.supersession import family
from actors.chat.answers.card_sentences import listed
from actors.chat.question_context import QuestionContext, Reply, unknown
from actors.matching.concepts import bare, excluded_by, is_food_object, is_place_object, match
from actors.matching.domains import Domain
from actors.matching.preference_match import sign_of, speaks_of_showing
from actors.matching.taxonomy import Kinds
from actors.matching.words import content_words, stems, vocabulary
from parley.language.amounts import limit_of
from parley.language.words import words
from parley.preferences import KnownPreference, PreferenceKind

_LISTED = 6
_NOTHING_REFUSED = "I don't know: I haven't ruled anything out."
_HEALTH = re.compile(r"allergy:|diet:(?:gluten|lactos|dairy|sugar|fodmap)")
_UNWELL = re.compile(r"\b(?:allerg|anaphyla|intoleran|coeliac|celiac)", re.IGNORECASE)
_UNWILLING = re.compile(r"\b(?:won.?t|will not|don.?t|do not|never|avoid|refuse)\b", re.IGNORECASE)
_TASTES = (PreferenceKind.LIKE, PreferenceKind.INTEREST, PreferenceKind.DISLIKE)
_EATING = vocabulary("eating")
_PASTIMES = vocabulary("pastimes")
_NEAR = 0.5
"""Cosine from which a taste counts as of a class that no table knows."""


def dealbreakers(context: QuestionContext) -> Reply | None:
    """What the person rules out; only food and diets when the question is about eating.

    What they will not eat is also what they dislike; what they cannot eat is not.
    """
    hard = [known for known in context.card.current if known.preference.kind is PreferenceKind.DEALBREAKER]
    if re.search(r"\b(?:allerg|intoleran)", context.question.lower()):
        return _allergies(context, hard)
    if _EATING & set(words(context.question)):
        disliked = [known for known in context.card.current if _is_taste(known, -1) and _is_of_eating(known)]
        hard = [known for known in hard if _is_of_eating(known)]
        hard += disliked[:_LISTED] if _UNWILLING.search(context.question) else []
    return context.told(context.words.told(hard), hard) if hard else unknown(_NOTHING_REFUSED)


def _allergies(context: QuestionContext, hard: Sequence[KnownPreference]) -> Reply:
    """Allergies, whatever they are to; without one, what food is refused is told as just that."""
    allergies = [
        known for known in hard if _HEALTH.match(known.preference.slot) or _UNWELL.search(known.preference.quote)
    ]
    if allergies:
        return context.told(context.words.told(allergies), allergies)
    refused = [known for known in hard if _is_of_eating(known)]
    if refused:
        return context.told(f"I haven't mentioned an allergy. {context.words.told(refused)}", refused)
    return unknown("I don't know: I haven't mentioned an allergy.")


def _is_of_eating(known: KnownPreference) -> bool:
    slot, thing = known.preference.slot, known.preference.object
    return slot.startswith("diet:") or is_food_object(thing)


def budget(context: QuestionContext) -> Reply | None:
    found = [
        known
        for known in context.card.current
        if (limit := limit_of(known.preference.object, known.preference.polarity >= 0)) is not None
        and limit.amount.is_money
    ]
    return context.told(context.words.told(found), found) if found else None


def tastes(context: QuestionContext, sign: int) -> Reply | None:
    """What the person likes (+1) or dislikes (-1) of the class that was asked about."""
    found = [known for known in context.card.current if _is_taste(known, sign) and _is_about(context, known)]
    found = [known for known in found if sign < 0 or not _is_ruled_out(context, known)]
    found = sorted(found, key=lambda known: (-known.preference.strength, known.evidence_id))[:_LISTED]
    if not found:
        return None
    things = listed([known.preference.object.split(" (")[0] for known in found])
    if len(found) == 1 and "favo" in context.question.lower() and sign > 0:
        own = context.words.told(found)
        return context.told(own if "favo" in own.lower() else f"I like {things}.", found)
    return context.told(f"I like {things}." if sign > 0 else f"I don't like {things}.", found)


def skills(context: QuestionContext) -> Reply | None:
    found = [
        k for k in context.card.current if k.preference.kind is PreferenceKind.SKILL and k.preference.polarity >= 0
    ]
    found = sorted(found, key=lambda known: (-known.preference.strength, known.evidence_id))[:_LISTED]
    return context.told(context.words.told(found), found) if found else None


def relations(context: QuestionContext) -> Reply | None:
    """Whom the question names, by most of its words: my sister is not "my sister's dentist"."""
    asked = stems(context.reading.subject)
    found = [
        known
        for known in context.card.current
        if known.preference.kind is PreferenceKind.RELATION
        and 2 * len(asked & (stems(known.preference.object) | stems(known.preference.quote))) > len(asked)
    ]
    return context.told(context.words.told(found[:2]), found[:2]) if found else None


def meal(context: QuestionContext) -> Reply | None:
    """What to cook for the person: what they must not eat first, then what they like."""
    eaten = [known for known in context.card.current if _is_of_eating(known)]
    hard = [known for known in eaten if known.preference.kind is PreferenceKind.DEALBREAKER]
    liked = [known for known in eaten if _is_taste(known, 1) and not _is_ruled_out(context, known)]
    liked = sorted(liked, key=lambda known: (-known.preference.strength, known.evidence_id))[:_LISTED]
    if not (hard or liked):
        return None
    said = [context.words.told(hard)] if hard else []
    said += [f"I like {listed([known.preference.object.split(' (')[0] for known in liked])}."] if liked else []
    return context.told(" ".join(said), [*hard, *liked])


def past(context: QuestionContext) -> Reply | None:
    """What was so once and is no longer: by what is so now, where the person said it, else as past."""
    subject = context.reading.subject
    domain = Domain.FOOD if is_food_object(subject) else Domain.OTHER
    gone = [known for known in context.card.preferences if known.superseded_at is not None]
    for known in sorted(gone, key=lambda each: (each.preference.valid_from, each.evidence_id), reverse=True):
        hit = match(subject, known.preference.object, domain) if subject else None
        if hit is not None and hit.certain:
            now = [each for each in context.card.current if family(each.preference) == family(known.preference)]
            if now:
                return context.told(now[-1].preference.quote, now[-1:])
            if any(each.valid_from == known.superseded_at for each in context.asked.evidence):
                return None  # what ended it says more
            when = f"{known.preference.valid_from:%B %Y}"
            return context.told(f"I can't say how it is now; in {when} I said: {context.words.told([known])}", [known])
    return None


def _is_taste(known: KnownPreference, sign: int) -> bool:
    preference = known.preference
    if preference.is_an_ending:
        return False
    return preference.kind in _TASTES and sign_of(preference) == sign and not speaks_of_showing(preference)


def _is_ruled_out(context: QuestionContext, liked: KnownPreference) -> bool:
    """Whether a dealbreaker has overtaken the liking: who gave up pork no longer tells of ribs."""
    domain = Domain.FOOD if is_food_object(liked.preference.object) else Domain.OTHER
    for known in context.card.current:
        preference = known.preference
        if preference.kind is PreferenceKind.DEALBREAKER and (
            preference.polarity < 0 or is_food_object(preference.object)
        ):
            hit = excluded_by(liked.preference.object, preference.object, domain)
            if hit is not None and hit.certain:
                return True
    return False


def _is_about(context: QuestionContext, known: KnownPreference) -> bool:
    """Whether the taste is of the class that was asked about; any is, when none was named."""
    asked = [word for word in content_words(context.reading.subject) if word not in vocabulary("asking words")]
    thing = known.preference.object
    question = set(words(context.question))
    if question & {"drink", "drinks", "drinking"} and not question & {"eat", "food"}:
        return _is_drink(thing)
    if question & {"where"}:
        return is_place_object(thing)
    if "doing" in question or {"fun"} & question:
        return not is_food_object(thing)
    if _EATING & set(words(context.question)) and not set(asked) - _EATING:
        return is_food_object(thing)
    if not asked:
        return True
    if set(asked) <= _PASTIMES:
        return not is_food_object(thing)
    return _is_one_of(context, thing, " ".join(asked))


def _is_drink(thing: str) -> bool:
    kinds = Kinds.shipped()
    term = kinds.familiar(bare(thing))
    return any(kinds.is_a(term, drink, edible=True) for drink in ("beverage", "alcohol", "soft drink"))


def _is_one_of(context: QuestionContext, thing: str, wanted: str) -> bool:
    """Whether a thing is one of a class: by its bracket ("ramen (food)"), by kind, else by meaning."""
    kinds = Kinds.shipped()
    bracketed = re.search(r"\(([^)]*)\)", thing)
    if bracketed and stems(wanted) & stems(bracketed[1]):
        return True
    hit = match(thing, wanted, Domain.FOOD if is_food_object(wanted) else Domain.OTHER)
    if hit is not None and hit.certain:
        return True
    return context.similarity(thing, wanted) >= _NEAR and not kinds.knows(kinds.term(wanted))
