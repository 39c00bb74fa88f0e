# ruff: noqa: E501  one predicate per line
"""The table of plain first-person statements, and how a clause is looked up in it.

A pattern matches a whole normalised clause (see `clauses`), so the past, hedges, reported speech and other subjects
fail to match without rules of their own. `X` is the object, and is the only part that a pattern leaves open. The first
row whose reader understands all of it wins.
"""

import re
from collections.abc import Iterator
from copy import replace
from functools import partial

from offline.extraction.clauses import (
    AUXILIARIES,
    PREPOSITIONS,
    PRONOUNS,
    Clause,
    make_clause,
    split_clauses,
    split_items,
)
from offline.extraction.privacy import requests_secrecy
from offline.extraction.scopes import read_scoped_limits
from offline.extraction.values import (
    MAX_PHRASE_CHARS,
    SEVERITIES,
    ExtractionContext,
    Finding,
    Reader,
    deny,
    read_allergies,
    read_budget,
    read_capacity,
    read_comparison,
    read_conditions,
    read_eaten_foods,
    read_excluded_foods,
    read_known_foods,
    read_known_skills,
    read_limits,
    read_maximum,
    read_occupation,
    read_preferences,
    read_price_limit,
    read_skills,
    read_times,
    read_wishes,
)
from parley.profile.access import AccessNeed
from parley.profile.conditions import Conditional, TextLimit
from parley.profile.food import Diet
from parley.profile.tastes import Opinion
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.text.words import split_words

LOVE = partial(read_preferences, 1.0)
LIKE = partial(read_preferences, 0.6)
TOLERATE = partial(read_preferences, 0.1)
DISLIKE = partial(read_preferences, -0.6)
HATE = partial(read_preferences, -1.0)
FREE = partial(read_times, "available")
BUSY = partial(read_times, "unavailable")
SKILLED = partial(read_skills, "competent")
UNSKILLED = partial(read_skills, "none")

_LAST_REMARK = re.compile(r"\(| - |, (?!.*\b(?:and|or)\b)")


def _state(value: ProfileValue) -> Reader:
    """Return a reader that always finds this value."""
    return lambda _text, _context: [Finding(value)]


def _read_access(text: str, context: ExtractionContext) -> list[Finding]:
    """Read access needs such as "a wheelchair". The result is empty if the text names anything else."""
    findings = read_conditions(text, context)
    return findings if all(isinstance(finding.value, AccessNeed) for finding in findings) else []


def _read_opinion(agreement: float, text: str, _: ExtractionContext) -> list[Finding]:
    """Read a claim as an opinion that the author holds (`agreement` 1) or rejects (-1).

    The result is empty if it is very short or long, starts with a word such as "it" or "my", may end in a remark, or
    asks for secrecy.
    """
    parts = [word.partition("'")[0] for word in split_words(text)]
    non_subjects = (PRONOUNS | AUXILIARIES | PREPOSITIONS | {"my", "your", "maybe", "if"}) - {"we", "there"}
    is_claim = len(parts) >= 3 and parts[0] not in non_subjects and len(text) <= MAX_PHRASE_CHARS
    if not is_claim or _LAST_REMARK.search(text) or requests_secrecy(text):
        return []
    return [Finding(Opinion(statement=text, agreement=agreement))]


def _read_conditional(text: str, context: ExtractionContext) -> list[Finding]:
    """Read what is possible only on a condition: "(I can only join) dinners if there is childcare"."""
    subject, _, condition = text.replace(" unless ", " if ").partition(" if ")
    if not (condition and {"only", "unless"} & {*split_words(context.clause)}):
        return []
    return [Finding(Conditional(subject=item, condition=condition)) for item in split_items(subject)]


_CAN = "(?:can |will |must |could )"
_AM = "i (?:am|have been|became|have become|went|have gone)"
_HAVE = "i (?:have|have had|(?:have )?developed|suffer from|was born with|(?:was|have been|got) diagnosed (?:with|as))"
_ALLERGY = "(?:allergy|allergies|intolerances?|sensitivity)"
_AT_MOST = "(?:more than|over|above|beyond)"
_WANT = partial(read_wishes, 0.6)
_REJECT = partial(read_wishes, -0.6)
_NO_ALCOHOL = _state(Diet(name="alcohol_free"))
_STEP_FREE = _state(AccessNeed(need="step_free"))
_NO_FLYING = _state(TextLimit(text="No flying", topic="travel", excludes=("flying",)))
_NO_SWIMMING = _state(TextLimit(text="No swimming", excludes=("swimming",)))

# (pattern, reader if affirmed, reader if negated)
_TABLE: list[tuple[str, Reader | None, Reader | None]] = [
    (f"i {_CAN}(?:go to|come to|get to|do|join|make) X", _read_conditional, _read_conditional),
    # Allergies, diets and access
    (f"{_AM} (?:allergic|intolerant|anaphylactic) (?:to|of) X", read_allergies, deny(read_allergies)),
    (f"{_HAVE} (?:an? |any )?(?:(?:{'|'.join(sorted(SEVERITIES))}|food) )?{_ALLERGY} to X", read_allergies, deny(read_allergies)),
    (f"{_HAVE} X {_ALLERGY}", read_allergies, deny(read_allergies)),
    (f"{_AM} X[ -]intolerant", read_allergies, deny(read_allergies)),
    (f"i have (?:any )?{_ALLERGY} (?:, )?(?:except|apart from|other than) X", None, read_allergies),
    (f"my {_ALLERGY} (?:is|are(?= .* and ))(?: to|(?<=are)) X", read_allergies, None),
    ("i (?:have )?(?:outgrew|outgrown|grew out of|grown out of) my X allergy", deny(read_allergies), None),
    (f"(?:{_AM}(?: in| on)?|i (?:keep|follow|(?:will )?need|require)|{_HAVE}(?= co?eliac)) X", read_conditions, deny(read_conditions)),
    (f"(?:i (?:use|rely on|walk with|get around (?:in|on|with))|{_HAVE}) X", _read_access, deny(_read_access)),
    ("i (?:must )?eat X", read_conditions, None),
    ("i can eat X", lambda text, context: read_conditions(text, context) if "only" in context.clause else [], None),
    ("i (?:stopped|quit|gave up) being X", deny(read_conditions), None),
    (f"i {_CAN}?drink(?: alcohol)?", deny(_NO_ALCOHOL), _NO_ALCOHOL),
    ("i (?:have )?(?:stopped|quit|gave up|given up) drinking(?: alcohol)?", _NO_ALCOHOL, None),
    (f"i {_CAN}?(?:eat|drink|digest) X", read_eaten_foods, read_excluded_foods),
    ("i (?:have )?(?:stopped|quit|gave up|given up) (?:eating|drinking) X", read_excluded_foods, None),
    (f"i (?:{_CAN}have|{_CAN}?(?:touch|tolerate)) X", None, read_known_foods),
    ("i (?:have to |must |need to )?(?:avoid|am sensitive to|gave up|have given up) X", read_known_foods, None),
    ("i can (?:climb|manage|use|take|handle|do|(?:walk|go|get) up) (?:any )?(?:stairs|steps)", deny(_STEP_FREE), _STEP_FREE),
    ("i can (?:walk|stand) (?:far|(?:for )?long(?: distances)?)", None, _state(AccessNeed(need="limited_walking"))),
    (f"i {_CAN}?(?:fly|(?:take|get on) (?:a )?(?:planes?|flights?))", deny(_NO_FLYING), _NO_FLYING),
    ("i can swim", deny(_NO_SWIMMING), _NO_SWIMMING),
    # Money and workload
    ("(?:my|our) budget is X", read_budget, None),
    ("my (?:limit|max|maximum|ceiling|cap) is X", read_maximum, None),
    (f"i (?:{_CAN}|want to )?(?:afford to )?(?:spend|pay|afford) (?:anything )?{_AT_MOST} X", None, read_budget),
    (f"i (?:{_CAN}|want to )go {_AT_MOST} X", None, read_price_limit),
    ("i (?:can (?:spend|afford|go up to|stretch to)|have a budget of|(?:can|will|want to) (?:pay|spend)(?=.* (?:most|max|tops|up to|no more))) X", read_price_limit, None),
    ("X is my (?:limit|max|maximum|budget|ceiling)", read_maximum, None),
    ("i (?:can (?:spare|spend|give|offer|do|take(?: on)?|(?:help|work)(?: for)?|commit|manage|put in)|have(?=.* (?:at most|hours (?:a|per) week))) X", read_capacity, None),
    (f"i can (?:spare|spend|give|offer|do|take(?: on)?|work|manage) {_AT_MOST} X", None, read_capacity),
    ("i have X to spare", read_capacity, None),
    # Times
    ("i (?:am (?:free|available|around)|have time) X", FREE, BUSY),
    ("i am (?:busy|unavailable|away|booked|abroad|out of town|travell?ing|working|on (?:holiday|vacation|leave|call|duty)) X", BUSY, None),
    ("i (?:have to )?(?:work|teach) X", BUSY, deny(BUSY)),
    ("i have (?:an? )?(?:class(?:es)?|lessons?|meetings?|appointments?|plans|training|practice|work) X", BUSY, None),
    ("i can (?:do|make(?: it)?|come|meet|attend|join|manage|be there|(?:take|get) time off) X", FREE, BUSY),
    ("X (?:works?|suits?|is|are) (?:me (?:best|better)|(?:best|better|ideal) for me)", partial(read_times, "preferred"), None),
    ("X (?:will |would )?(?:suits? me|(?:works?|(?:is|are) (?:fine|good|ok|possible)) for me)", FREE, BUSY),
    ("X (?:is|are) (?:out|impossible) for me", BUSY, None),
    ("i can do X", None, read_limits),
    ("X (?:is|are) (?:a deal-?breaker|out of the question|a no-go|a hard no) for me", read_limits, None),
    # Tastes
    ("i (?:(?:would |much )*prefer|(?:like|love|enjoy)(?=.* (?:more|better) than )) X", read_comparison, None),
    ("i (?:like|love|enjoy|am (?:fine|ok|okay|happy) with) (?:anything|everything) except X", DISLIKE, None),
    ("i (?:love|adore|have loved|am (?:crazy|passionate) about|am obsessed with) X", LOVE, DISLIKE),
    ("i (?:like|enjoy|have liked|am (?:into|fond of|keen on|interested in|(?:much of )?(?:an? )?(?:big |huge )?fan of)) X", LIKE, DISLIKE),
    ("i am an? (?:big |huge )?X (?:fan|lover|enthusiast)", LIKE, DISLIKE),
    ("i am an? X person", _WANT, _REJECT),
    ("i (?:want|would (?:love|like|rather)|am up for|(?:would )?vote(?: for)?)(?: to)?(?: go to| go| visit| see| have| take| try| use| do)? X", _WANT, _REJECT),
    ("i (?:would )?mind X", None, TOLERATE),
    ("i am (?:(?:fine|ok|okay|happy) with|open to) X", TOLERATE, None),
    ("i (?:hate|detest|loathe|despise|have hated)(?! to ) X", HATE, TOLERATE),
    ("i (?:dislike|am (?:afraid|scared|terrified|sick|tired) of) X", DISLIKE, TOLERATE),
    ("i can (?:stand|bear|abide) X", None, HATE),
    (r"my (?:favou?rite(?: \w+)?|hobby|hobbies|top priority) (?:is|are) X", LOVE, None),
    (r"X (?:is|are) (?:one of )?my (?:favou?rites?(?: \w+)?|thing|cup of tea|go-to|first choice|top priority)", LOVE, DISLIKE),
    ("i care about X", LIKE, None),
    ("X (?:matters?(?: most)?|(?:is|are) (?:most )?important) to me", LIKE, None),
    # Skills and opinions
    ("i am (?:an expert|expert|excellent|great|brilliant|fluent) (?:at|in) X", partial(read_skills, "expert"), partial(read_skills, "beginner")),
    ("i (?:am (?:good at|(?:skilled|experienced|handy) (?:at|in|with))|know how to|speak|have (?:(?:[^ ]+ )?years (?:of )?)?experience (?:in|with|of)) X", SKILLED, UNSKILLED),
    ("i (?:know|(?:code|program) in) X(?: well)?", partial(read_known_skills, "competent"), partial(read_known_skills, "none")),
    ("i (?:am|work as) an? X", read_occupation, None),
    ("i am (?:bad|terrible|hopeless|useless|awful|rubbish) (?:at|with) X", UNSKILLED, None),
    ("i am (?:learning|a beginner (?:at|in)) X", partial(read_skills, "beginner"), None),
    ("i can (?=(?:cook|drive|code|ski|sing|bake|draw)$)X", SKILLED, UNSKILLED),
    ("(?:i (?:think|believe)(?! of )(?: that)?|in my (?:opinion|view)(?: ,)?) X", partial(_read_opinion, 1), partial(_read_opinion, -1)),
    ("(?=(?:(?!says |thinks |said |i )[^ ]+ ){1,6}(?:should|ought to) (?!have been))X", partial(_read_opinion, 1), None),
]  # fmt: skip
_PREDICATES = [(re.compile(pattern.replace("X", "(?P<object>.+?)")), *readers) for pattern, *readers in _TABLE]

_ASSERTING_PREFIX = re.compile(
    r"(?:(?:(?:can|could) you )?(?:note|remember)|you (?:should )?know|(?:it )?turns out|(?:a )?reminder|keep in mind|my (?:doctor|allergist|gp) (?:says|said|confirmed))(?: that)?"
)


def is_lead_in(text: str) -> bool:
    """Check whether words only introduce a statement or ask for secrecy: "Please note", "Between us"."""
    clauses = split_clauses(text)
    return all(_ASSERTING_PREFIX.fullmatch(clause.normalized) for clause in clauses) or requests_secrecy(text)


def read_clause(clause: Clause, context: ExtractionContext) -> list[Finding]:
    """Return what a clause states, with any scope, or nothing unless all of it is understood."""
    findings = _read_variants(clause, context)
    if all(isinstance(found.value, Availability) for found in findings):  # "For lunch" can be read as a time too.
        return read_scoped_limits(clause, context, partial(_read_variants, context=context)) or findings
    return findings


def _read_variants(clause: Clause, context: ExtractionContext) -> list[Finding]:
    """Read a clause as it stands or, failing that, rearranged to start with "I"."""
    for variant in _list_variants(clause, context):
        if findings := _look_up(variant, context):
            return findings
    return []


def _look_up(clause: Clause, context: ExtractionContext) -> list[Finding]:
    """Return what a clause states, by the first pattern of `_TABLE` that fits. Questions and hedges give nothing."""
    if clause.has("?", "maybe", "perhaps", "probably"):
        return []

    context = replace(context, clause=clause.text[:MAX_PHRASE_CHARS])
    for pattern, if_affirmed, if_negated in _PREDICATES:
        if match := pattern.fullmatch(clause.normalized):
            text, is_negated = _take_object(clause, match)
            reader = if_negated if is_negated else if_affirmed
            if reader and (findings := reader(text, context)):
                return findings
    return []


def _take_object(clause: Clause, match: re.Match[str]) -> tuple[str, bool]:
    """Return the object as it was written, and whether the predicate around it is negated."""
    if match.lastgroup is None:
        return "", any(token.negated for token in clause.core[:4])

    first, last = (match.string.count(" ", 0, position) for position in match.span("object"))
    predicate = clause.core[: first + 1] if first else clause.core[last + 1 : last + 3]
    text = clause.quote(clause.core[first : last + 1]).removesuffix("-intolerant")
    return text, any(token.negated for token in predicate)


def _list_variants(clause: Clause, context: ExtractionContext) -> Iterator[Clause]:
    """Yield the clause and, if possible, a form that starts with "I".

    That drops a lead-in such as "Please note", moves an opening time to the end, or reads "we can't" as "I can't".
    """
    yield clause

    words = [token.word for token in clause.tokens]
    if "i" in words[1:]:
        subject = words.index("i", 1)
        lead = clause.quote(clause.tokens[:subject])
        rest = clause.quote(clause.tokens[subject:])
        if is_lead_in(lead):
            yield make_clause(rest)
        elif context.is_time(lead):
            yield make_clause(f"{rest} {lead}")
    elif clause.normalized.startswith(("we can ", "we eat ")) and any(token.negated for token in clause.core[:3]):
        yield Clause(clause.sentence, (clause.tokens[0]._replace(word="i"), *clause.tokens[1:]))  # a shared limit
