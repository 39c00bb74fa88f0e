# ruff: noqa: E501  patterns are read as one line
"""A question and its reply as the statement that they make: "Are you vegan? Yes" is "I am vegan."

What that statement says is left to those who read any other.
"""

import re
from collections.abc import Iterator

from ingestion.statements.conditions.replies import CONDITION, FormReply
from ingestion.statements.german.things import DIETS as GERMAN_DIETS
from ingestion.statements.grammar.lexicon import DIET
from ingestion.statements.grammar.noted import ASIDE
from ingestion.statements.grammar.speakers import KIN
from ingestion.statements.structure.lists import NOTHING
from parley.language.foods import ENGLISH, FOOD, LIST, SMALL, STOP, WITH, lexicons
from parley.language.words import folded

_ITSELF = (
    rf"{CONDITION}(?: disease| diet| user)?(?: (?:to|or|and|at|as|of|that|we|too|now|yourself|gegen|auf|oder|und)\b.*)?"
)
"""And no thing that is called after it: "vegan dishes", "a vegan chef"."""
_IS = rf"(?:(?:an?|on|in|im|\w+ly|still|strict|streng|stark) )*(?:(?:gegen|auf) .+ |\w+ (?=intoleran))?{_ITSELF}"
_SORT = r"(?:(?!with |for |mit |für )\S+ ){0,4}"
_HAS, _NEEDS = _SORT + _ITSELF, rf"{_SORT}{CONDITION}.*"
_FOODS = r"(?!out\b|breakfast|lunch|dinner|\w+ly\b)(?:any |red )?\w+(?:(?:,| or| oder) \w+)*(?: foods?| products)?"
"""Without how much or when: who does not eat meat every day eats meat."""
_AFFIRMED = (
    (rf"(?:are you|you're|you are) (?P<what>{_IS}?)(?:,? right)?", "I am {}"),
    (rf"(?:do you have|have you got|have you(?= an?y? )|do you suffer from) (?:any )?(?P<what>{_HAS})", "I have {}"),
    (rf"(?:do|will|would) you (?:need|require) (?P<what>{_NEEDS})", "I need {}"),
    (rf"do you (?P<what>(?:use|follow|only eat|eat only|(?:eat|keep)(?= \S+$)) {_NEEDS})", "I {}"),
    (rf"(?:bist du|sind sie) (?P<what>{_IS})", "Ich bin {}"),
    (rf"(?:hast du|haben sie|besteht|leide(?:st du|n sie) (?:an|unter)) (?P<what>{_HAS})", "Ich habe {}"),
    (rf"(?:ernährst du dich|ernähren sie sich|(?:lebst|isst) du|(?:leben|essen) sie) (?P<what>{_IS})", "Ich lebe {}"),
    (rf"(?:brauch|benötig)(?:s?t du|en sie) (?P<what>{_NEEDS})", "Ich brauche {}"),
    (r"(?:sitzt du|sitzen sie) (?P<what>im rollstuhl)", "Ich sitze {}"),
    (r"(?:any )?(?P<what>(?:\w+[ -]){0,2}\w*(?:allergy|allergies|intolerance|disease))", "I have {}"),
    (r"(?P<what>\w+(?:allergie|intoleranz|unverträglichkeit))", "Ich habe {}"),
    (r"(?P<what>allergisch (?:gegen|auf) .+|rollstuhlfahrer(?:in)?)", "Ich bin {}"),
    (r"(?:known )?(?P<what>allergy to .+)", "I have an {}"),
    (rf"(?P<what>{CONDITION}(?: \w+)?) (?:required|needed)", "I need {}"),
    (r"(?P<what>wheelchair user)", "I am a {}"),
    (rf"(?P<what>allergic to .+|(?:\w+ (?=intolerant))?{CONDITION})", "I am {}"),
)
_DENIED = (
    (rf"do you (?P<what>drink|(?:eat|drink) {_FOODS})", "I do not {}"),
    (rf"(?:can you|are you able to) (?P<what>(?:eat|drink) {_FOODS}|\w+ stairs)", "I can not {}"),
    (rf"(?:isst du|essen sie) (?P<what>{_FOODS})", "Ich esse kein {}"),
    (rf"(?:trinkst du|trinken sie) (?P<what>{_FOODS})", "Ich trinke keinen {}"),
    (r"(?:verträgst du|vertragen sie) (?P<what>.+)", "Ich vertrage kein {}"),
)
_BY_THE_WAY = r"(?:(?:and|so|also|btw|oh|hey|wait|sorry|und),? )*"
_OF_ALLERGIES = re.compile(r"allergies|allergien|unverträglichkeiten|intolerances|allergic to any", re.IGNORECASE)
_OF_ANY = re.compile(
    r"(?:^|\b(?:an?|any|have|eine?) )(?:(?:known|other|food|drug|severe|serious|lebensmittel|nahrungsmittel)[ -]?)*(?:allerg(?:y|ie)|intoleran(?:ce|z))\w?(?! (?:to|gegen))\b",
    re.IGNORECASE,
)
"""It names no allergen: "Any food allergies?"."""
_OF_DIETS = re.compile(r"diet|veg[ae]|allerg|ernähr|verpfleg", re.IGNORECASE)
_OF_HEALTH = re.compile(r"(?:any )?(?:medical|health)(?: (?:conditions?|info|information|notes))?", re.IGNORECASE)
_OF_OTHERS = re.compile(rf"\b(?:{KIN}s?|child\w*|guests?|he|she|they|his|her|kind\w*)\b|\w's\b", re.IGNORECASE)
_ONLY = re.compile(r"^(?:just|only|nur) |[.! ]+$", re.IGNORECASE)
_HOW_MUCH = re.compile(r"sever|mild|schwer|leicht|\b(?:see|some|several|a few|siehe|mehrere)\b", re.IGNORECASE)
_AT_TIMES = re.compile(r"sometimes|occasionally|manchmal|ab und zu", re.IGNORECASE)
_TAKEN_BACK = re.compile(
    r"(?:my |mein\w* )?(?!it |that |das |es )\w+ (?:is|has|ist|hat)\W*$|until \d|(?:i )?used to be\W*$|said |no,|.*\bi outgrew it",
    re.IGNORECASE,
)
"""After a yes: it is somebody else's, over, or the first of the answers on offer."""
_FEW = 4  # words of a reply that only names things


def restated(reply: FormReply) -> Iterator[str]:
    """What was spelt out first, then what was affirmed. A "no" states something only of what one might eat or manage."""
    at_times = _AT_TIMES.match(reply.more) and "veg" in reply.asked.lower()
    if at_times or _OF_OTHERS.search(reply.asked) or (reply.sign > 0 and _TAKEN_BACK.match(reply.more)):
        return
    more = _ONLY.sub("", reply.more)
    is_diet = DIET.fullmatch(more.lower()) or more.lower() in GERMAN_DIETS
    if is_diet and _OF_DIETS.search(reply.asked) and (reply.sign or _is_a_field(reply)):
        yield f"Diet: {more}" if DIET.fullmatch(more.lower()) else f"Ernährung: {more}"
    elif reply.sign >= 0 and _OF_HEALTH.fullmatch(reply.asked) and _is_a_field(reply):
        yield from (f"Diet: {each}" for each in more.lower().split(", ") if DIET.fullmatch(each))
    elif reply.sign >= 0 and _OF_ALLERGIES.search(reply.asked) and _names_allergens(reply, more):
        yield f"Allergies: {more}"
    if _OF_ANY.search(reply.asked):
        return
    if reply.sign > 0 or (reply.sign < 0 and not re.search(CONDITION, reply.asked, re.IGNORECASE)):
        for pattern, statement in _AFFIRMED if reply.sign > 0 else _DENIED:
            if asked := re.fullmatch(_BY_THE_WAY + pattern, reply.asked, re.IGNORECASE):
                yield f"{statement.format(asked['what'])}."
                return


def _is_a_field(reply: FormReply) -> bool:
    """Whether the reply belongs to what stands before it: it is of the same line, or that was a question."""
    return "\n" not in reply.whole.text or "?" in reply.whole.text


def _names_allergens(reply: FormReply, more: str) -> bool:
    """After a yes a few words do; without one, nothing but foods."""
    if not more or NOTHING.match(more) or _OF_OTHERS.search(more):
        return False
    roles = ({token.role for token in lexicons()[code].read(folded(more))} for code in (ENGLISH, "de"))
    if any(FOOD in each and each <= {FOOD, LIST, SMALL, STOP, WITH} for each in roles):
        return bool(reply.sign) or _is_a_field(reply)
    return reply.sign > 0 and len(more.split()) <= _FEW and not (ASIDE.match(more) or _HOW_MUCH.search(more))
