"""What a twin's judgement learns of a debate, and how far that may move it.

It gets facts and offers, but no prose, speaker or count. Each has an effect only as a `Shift`, which ties it to the
person's own evidence.
"""

from collections.abc import Iterator, Sequence

from parley.moves import add_facts
from parley.terms import Claim, Commitment, Need

from parley.attributes import ConstraintCheck
from parley.matching import MatchOption, News
from parley.profile.assessment import Assessment, Shift, build_check, is_in_force
from parley.profile.base import CheckContext
from parley.profile.conditions import Conditional, TextConstraint
from parley.profile.entries import Profile
from parley.proposals import Proposal


def list_news(profile: Profile, proposal: Proposal) -> list[News]:
    """Return other people's facts and offers that count, each once, in the order of their words."""
    own = {entry.id for entry in profile.entries}
    found = dict[tuple[str, object], News]()
    for term in (*proposal.claims, *proposal.commitments):
        news = _convert_term(term, profile, proposal)
        if news is None or term.person == profile.person or term.evidence_id in own:
            continue
        gist = news.text.casefold(), news.target
        first = found.get(gist, news)
        found[gist] = first.replace(promised_for=sorted({*first.promised_for, *news.promised_for}))
    return sorted(found.values(), key=lambda each: each.text)


def _convert_term(term: Claim | Commitment, profile: Profile, proposal: Proposal) -> News | None:
    subject = proposal.find_target(term)
    target = (term.issue, subject.id) if subject else None
    if isinstance(term, Claim):
        text = term.describe(proposal.timezone)
        if not text or (term.candidate and subject is None):
            return None
        return News(key=term.key, kind="fact", text=text, target=target, fact=term.fact)
    if subject is None:
        return None
    needs = (Need(issue=term.issue, candidate=term.candidate, evidence_id=entry.id) for entry in profile.current)
    scope = " or a proposal that builds on it" if term.drafts else ""
    return News(
        key=term.key,
        kind="offer",
        text=f"If “{subject.label}”{scope} is chosen, somebody will {term.text}",
        target=target,
        drafts=term.drafts,
        promised_for=tuple(need.evidence_id for need in needs if need.key == term.need),
    )


def derive_shifts(option: MatchOption, news: Sequence[News], profile: Profile, proposal: Proposal) -> Iterator[Shift]:
    """Yield what needs no matcher: an offer meets the constraint that it was made for, and a price may break one."""
    context = CheckContext(len(proposal.participants))
    for each in news:
        if not each.is_about(option):
            continue
        informed = add_facts(option.candidate, [each.fact] if each.fact else [])
        for entry in profile.constraints:
            finding = entry.constraint.check(informed, context)
            if entry.id in each.promised_for:
                finding = "met"
            elif finding is None or finding == entry.constraint.check(option.candidate, context):
                continue
            if is_in_force(entry, informed, proposal.asked_at):
                yield Shift(terms=(each.key,), reasons=(entry.id,), checks=(build_check(entry, informed, finding),))


def apply_shifts(
    option: MatchOption, assessment: Assessment, shifts: Sequence[Shift], news: Sequence[News], profile: Profile
) -> Assessment:
    """Return an assessment as the shifts leave it.

    They can make any check stricter, but "it has no nuts" is only hearsay. So only an offer that was made for a
    condition clears it. If other news meet a condition that is not sensitive, its veto becomes a question.
    """
    if not shifts:
        return assessment
    entries = {entry.id: entry for entry in profile.constraints}
    promised = {id for each in news if each.is_about(option) for id in each.promised_for}
    checks = {check.evidence_id: check for check in assessment.checks}
    suggested = [check for shift in shifts for check in shift.checks if check.evidence_id in entries]
    for check in sorted(suggested, key=lambda each: each.severity):
        entry = entries[check.evidence_id]
        before = checks.get(entry.id, ConstraintCheck(evidence_id=entry.id, status="met"))
        if check.severity > before.severity:
            checks[entry.id] = check
        elif check.status != "met" or before.status == "met":
            continue
        elif isinstance(entry.value, Conditional) and entry.id in promised:
            checks[entry.id] = check
        elif isinstance(entry.value, Conditional) and not entry.private:
            checks[entry.id] = build_check(entry, option.candidate, "unknown")
        elif isinstance(entry.value, TextConstraint) and entry.id in promised:  # they never said that help would do
            checks[entry.id] = before.replace(question="Is it possible for you with the help that was offered?")
    estimates = [assessment.estimate, *(shift.estimate for shift in shifts if shift.estimate)]
    return assessment.replace(checks=tuple(checks.values()), estimate=estimates[-1])
