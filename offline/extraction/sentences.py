"""Read an English sentence clause by clause.

Each clause is either understood in full, or is a remark. No word of a remark enters a finding, and a finding counts
unless a remark could change its meaning (see `remarks`).
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from offline.extraction import remarks
from offline.extraction.clauses import CAUSES, CONTRASTS, Clause, has_preposition, split_clauses
from offline.extraction.predicates import is_lead_in, read_clause
from offline.extraction.short_forms import (
    read_ceiling,
    read_continuation,
    read_predicate,
    read_trait,
    read_verdict,
)
from offline.extraction.values import ExtractionContext, Finding, Reading, names_own_limit
from offline.text.commands import parse_command
from parley.profile.food import Allergy, Diet
from parley.profile.scope import Scope
from parley.profile.tastes import Opinion, Preference

_MAX_CUTS = 12
_MAX_ASIDE_TOKENS = 6


class _Part(NamedTuple):
    """A clause and what it states. Without findings, it is a remark."""

    clause: Clause
    findings: list[Finding]


def read_sentence(sentence: str, context: ExtractionContext) -> Reading:
    """Return what a sentence plainly states, and whether that accounts for all of it.

    An opinion never does: its words are copied, and may hold a limit, as in "I think prawns could kill me".
    """
    parts = _read_parts(sentence, context)
    stated = [finding for part in parts for finding in part.findings]
    if not stated or any(remarks.disowns_sentence(part.clause) for part in parts if not part.findings):
        return Reading()

    limits = [finding for finding in stated if finding.value.disclosure in ("time", "money", "work")]
    if len({limit.scope == Scope() for limit in limits}) > 1:
        return Reading()  # The scope of one limit may be meant for the other too.

    unambiguous = list(_select_unambiguous(parts, context))
    if remarks.has_laughter(sentence) or not all(part.findings for part in parts):
        # Only a sentence that is wholly understood ends a hard limit. Any remark may be a hedge: "I hope".
        unambiguous = [finding for finding in unambiguous if not (finding.denied and finding.value.is_hard)]

    has_opinion = any(isinstance(finding.value, Opinion) for finding in stated)
    is_whole = unambiguous == stated and all(part.findings for part in parts) and not has_opinion
    return Reading(_drop_implied_diets(unambiguous), is_whole)


def _read_parts(sentence: str, context: ExtractionContext) -> list[_Part]:
    """Divide a sentence into statements and remarks, in order. Asides such as "between us" are left out."""
    parts: list[_Part] = []
    for clause in split_clauses(sentence):
        rest: Clause | None = clause
        while rest:
            part, rest = _read_longest_start(rest, parts, context)
            if part.findings or not _is_aside(part.clause):
                parts.append(part)
    return parts


def _read_longest_start(
    clause: Clause, earlier: Sequence[_Part], context: ExtractionContext
) -> tuple[_Part, Clause | None]:
    """Return the longest start of a clause that is understood, or else the shortest as a remark, and what is left.

    Only reading tells whether a comma continues a list ("I love tea, cake") or ends it ("I love tea, always will").
    """
    cuts = clause.list_cuts()
    if len(cuts) > _MAX_CUTS or clause.has("?"):
        cuts = []

    divisions = [*cuts, (clause, None)]
    for start, rest in reversed(divisions):
        if findings := read_clause(start, context) or _read_short_form(start, earlier, context):
            return _Part(start, findings), rest

    start, rest = divisions[0]
    return _Part(start, []), rest


def _read_short_form(clause: Clause, earlier: Sequence[_Part], context: ExtractionContext) -> list[Finding]:
    """Read a clause that leaves words out, as far as the `earlier` parts or the kind of text supply them."""
    values = [finding.value for finding in earlier[-1].findings] if earlier else []
    if values and (findings := read_continuation(clause, values, context)):
        return findings

    if _is_author_subject(earlier, context):
        if findings := read_predicate(clause, context):
            return findings
        if context.is_description and (findings := read_ceiling(clause, context)):
            return findings
        if _expects_trait(clause, earlier, context) and (findings := read_trait(clause, context)):
            return findings

    follows_taste = clause.link not in CAUSES and any(isinstance(value, Preference) for value in values)
    if follows_taste or context.is_description:
        return read_verdict(clause, context, follows_taste=follows_taste)
    return []


def _is_author_subject(earlier: Sequence[_Part], context: ExtractionContext) -> bool:
    """Check whether the author is the subject that a clause after these parts leaves out."""
    for clause, findings in reversed(earlier):
        if findings:
            return not isinstance(findings[-1].value, Opinion)
        if remarks.changes_subject(clause):
            return False
        if clause.opening == "i":
            return True
    return context.is_description


def _expects_trait(clause: Clause, earlier: Sequence[_Part], context: ExtractionContext) -> bool:
    """Check whether a phrase would describe the author. In "I love coffee, no sugar" it describes the coffee."""
    if not earlier:
        return True

    previous, findings = earlier[-1]
    if any(finding.value.is_hard and not finding.denied for finding in findings):
        return True
    if not context.is_description:
        return False
    if previous.opening != "i" or (findings and clause.link in CONTRASTS):
        return True

    is_situation = has_preposition(previous.text) or previous.normalized.endswith("ing")
    return previous.has("am") and not previous.has("not") and not is_situation


def _is_aside(clause: Clause) -> bool:
    """Check whether a clause only introduces a statement, asks for secrecy, or says "forget it"."""
    if len(clause.core) > _MAX_ASIDE_TOKENS or names_own_limit(clause.text):
        return False
    command = parse_command(clause.text)
    return is_lead_in(clause.text) or bool(command and command.is_bare_forget)


def _select_unambiguous(parts: Sequence[_Part], context: ExtractionContext) -> Iterator[Finding]:
    """Yield the findings whose meaning no other part of the sentence could change."""
    before: Clause | None = None
    for index, (clause, findings) in enumerate(parts):
        if before and remarks.governs_rest(before, clause.link, context):
            return
        for finding in findings:
            if not _is_in_doubt(finding, clause, before, parts[index + 1 :], context):
                yield finding
        before = None if findings else clause


def _is_in_doubt(
    finding: Finding, clause: Clause, before: Clause | None, later: Sequence[_Part], context: ExtractionContext
) -> bool:
    """Check whether the remark just `before` a clause, or the `later` parts, could change one of its findings."""
    after = [part.clause for part in takewhile(lambda part: not part.findings, later)]
    if after and remarks.qualifies(after[0], clause, context):
        return True
    if any(remarks.makes_exception(remark, finding, context) for remark in after):
        return True

    if finding.denied:
        is_remedy = clause.link == "so" and clause.has("can")  # "I take pills so I can eat cheese"
        return is_remedy or remarks.has_degree(clause)
    if isinstance(finding.value, Allergy):
        return remarks.may_be_joke(finding.value, clause.sentence)
    if isinstance(finding.value, Diet):
        causes = [remark for remark in after if remark.link != "so"]
        if before and clause.link == "so":
            causes.append(before)
        return any(map(remarks.is_passing_cause, causes)) or _states_exception(later, finding.value)
    return isinstance(finding.value, Opinion) and before is not None  # Its subject may have begun there.


def _states_exception(parts: Sequence[_Part], diet: Diet) -> bool:
    """Check whether a part accepts food that a diet rules out, as in "I'm vegetarian but I eat fish"."""
    for clause, findings in parts:
        for finding in findings:
            is_accepted = finding.denied or (isinstance(finding.value, Preference) and finding.value.is_tolerance)
            if is_accepted and remarks.names_excluded_food(clause, diet):
                return True
    return False


def _drop_implied_diets(findings: Sequence[Finding]) -> list[Finding]:
    """Leave out "I can't eat nuts" beside an allergy to nuts."""
    affirmed = [finding.value for finding in findings if not finding.denied]
    implied = [Diet(excludes=(value.allergen,)) for value in affirmed if isinstance(value, Allergy)]
    return [finding for finding in findings if finding.value not in implied]
