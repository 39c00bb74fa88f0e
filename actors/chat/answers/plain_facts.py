# ruff: noqa: E501  patterns are read as one line
"""Where somebody lives and what they work as, from the card (pure)."""

import re

from actors.chat.question_context import QuestionContext, Reply
from parley.preferences import PreferenceKind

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
