"""Build the parts of a public verdict that concern single people, field by field."""

from collections.abc import Iterable, Iterator
from statistics import fmean

from negotiation.visibility import Visibility
from parley.ballots import Veto
from parley.disclosure import seal_veto
from parley.outcomes import Member, PendingCheck, Question
from parley.public.ballots import (
    PublicAbsence,
    PublicVeto,
)
from parley.public.verdicts import (
    PublicCertificate,
    PublicMember,
    PublicPendingCheck,
    PublicQuestion,
    PublicQuestionPart,
    PublicVetoRecord,
)
from parley.results import Tally, VetoRecord


def publish_pending(visibility: Visibility, check: PendingCheck) -> PublicPendingCheck:
    """Return why a verdict is provisional, without the person if that is a secret."""
    if check.kind == "unread":
        return PublicPendingCheck(
            kind="unread", person=check.person if check.person == visibility.reader.person else None
        )
    is_technical = check.kind in ("import", "absent") and visibility.names(check.person)
    is_named = is_technical or check.person not in visibility.hidden
    return PublicPendingCheck(kind=check.kind, person=check.person if is_named else None)


def publish_question(visibility: Visibility, question: Question) -> PublicQuestion | None:
    """Return the reader's own question, or one to a person with an open ballot. Others give None."""
    if question.person == visibility.reader.person:
        return PublicQuestion.pick(question)
    if not visibility.shows(question.person) or question.kind not in ("opinion", "unknown"):
        return None
    parts = []
    for part in question.parts:
        ids = visibility.keep_named(part.evidence)
        parts.append(PublicQuestionPart(issue=part.issue, candidate=part.candidate, label=part.label, evidence=ids))
    return PublicQuestion(
        id=question.id,
        person=question.person,
        kind=question.kind,
        text=question.text,
        answers=question.answers,
        issue=question.issue,
        candidate=question.candidate,
        disputed_evidence=question.disputed_evidence and visibility.mask(question.disputed_evidence),
        parts=tuple(parts),
    )


def publish_member(visibility: Visibility, member: Member) -> PublicMember:
    """Return the result for an item of a set, with the visible scores and vetoes."""
    hidden = visibility.hidden
    return PublicMember(
        issue=member.issue,
        id=member.id,
        label=member.label,
        status=member.status,
        contested=member.contested and visibility.total_step is not None,
        scores={person: score for person, score in member.scores.items() if person not in hidden},
        vetoed_by=tuple(person for person in member.vetoed_by if person not in hidden),
    )


def publish_certificate(visibility: Visibility, certificate: Tally) -> PublicCertificate:
    """Return a certificate without the figures that follow from hidden ballots."""
    hidden = visibility.hidden
    predicted_share = certificate.predicted_share
    if hidden:
        predicted = [each.predicted for each in visibility.record.counted.values() if each.person not in hidden]
        predicted_share = fmean(predicted or [0])
    return PublicCertificate(
        rule=certificate.rule,
        absences=PublicAbsence.pick_each(x for x in certificate.absences if visibility.names(x.person)),
        quorum=certificate.quorum,
        present=certificate.present,
        seed=certificate.seed,
        config_hash=certificate.config_hash,
        # Of the visible ballots:
        vetoes=tuple(_publish_vetoes(visibility, certificate.vetoes)),
        struck=tuple(_publish_vetoes(visibility, certificate.struck)),
        predicted_share=predicted_share,
        # What follows from every ballot:
        tied=() if visibility.total_step is None else certificate.tied,
    )


def _publish_vetoes(visibility: Visibility, records: Iterable[VetoRecord]) -> Iterator[PublicVetoRecord]:
    for record in records:
        if record.person not in visibility.hidden:
            veto = publish_veto(visibility, seal_veto(record.veto, visibility.get_permissions(record.person)))
            yield PublicVetoRecord(person=record.person, option=record.option, veto=veto, label=record.label)


def publish_veto(visibility: Visibility, veto: Veto) -> PublicVeto:
    """Return the veto of a visible ballot, with its evidence if that may be named."""
    evidence_id = visibility.mask(veto.evidence_id)
    return PublicVeto(kind=veto.kind, evidence_id=evidence_id, reason=veto.reason, late=veto.late)
