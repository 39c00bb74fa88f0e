"""Explain a verdict's certificate in plain language."""

from typing import Literal

from parley.records import Value
from parley.verdicts import Certificate
from scenarios.demo.run_record import RunRecord

RULES = {
    "star": "STAR (scores first, then a runoff between the best two)",
    "schulze": "Schulze (every option against every other)",
    "approval": "Approval (how many accept it)",
    "least_cost": "Least cost (the least disruption to everyone's calendar)",
}

OUTCOMES: dict[str, str] = {
    "decided": "Decided",
    "decided_by_few": "Decided by few votes",
    "tied": "Tied: chosen at random",
    "split": "Split into subgroups",
    "no_opinion": "No decision: nobody has an opinion yet",
    "no_candidates": "Nothing to decide on: nobody proposed anything",
    "all_vetoed": "No decision: every option is ruled out for somebody",
    "no_quorum": "No decision: too few answered",
    "set_aside": "No decision: the room failed",
    "cancelled": "Cancelled",
}

VERBS: dict[str, str] = {
    "propose": "proposes",
    "amend": "amends",
    "inform": "reports",
    "ask": "asks",
    "answer": "answers",
    "object": "objects",
    "offer": "offers",
    "accept": "accepts",
}

Tone = Literal["good", "fair", "bad"]


class CertificateNote(Value):
    """One statement about a certificate. `tone` says whether it speaks for or against the result."""

    title: str
    text: str
    tone: Tone


def explain_certificate(record: RunRecord) -> list[CertificateNote]:
    """Return notes on the run's certificate, most important first. Empty if there is no verdict."""
    verdict = record.room.verdict
    if verdict is None:
        return []
    certificate = verdict.certificate
    notes = [_describe_quorum(record, certificate)]
    if verdict.winner is not None:
        notes += [
            _describe_agreement(certificate),
            _describe_condorcet(certificate, verdict.winner.id),
            _describe_margin(certificate),
        ]
        notes += [_describe_pareto(record, certificate), _describe_regret(record, certificate)]
    notes += [
        _describe_vetoes(record, certificate),
        _describe_tie_break(record, certificate),
        _describe_predictions(certificate),
    ]
    return [finding for finding in notes if finding is not None]


def get_option_label(record: RunRecord, option: str | None) -> str:
    """Return the label for an option ID: the ID itself if it is unknown, or "none" for None."""
    if not option:
        return "none"
    return next((each.label for each in record.room.options if each.id == option), option)


def _describe_quorum(record: RunRecord, certificate: Certificate) -> CertificateNote:
    text = f"{certificate.present} voted, {certificate.quorum} were needed."
    missing = sorted({record.get_name(absence.person) for absence in certificate.absences})
    if missing:
        text += f" Without an answer: {', '.join(missing)}."
    enough = certificate.present >= certificate.quorum
    return CertificateNote(title="Quorum", text=text, tone="bad" if not enough else "fair" if missing else "good")


def _describe_agreement(certificate: Certificate) -> CertificateNote:
    if certificate.contested:
        return CertificateNote(title="Contested", text="Other voting rules would have chosen differently.", tone="fair")
    return CertificateNote(title="Not contested", text="All voting rules that find a winner agree.", tone="good")


def _describe_condorcet(certificate: Certificate, winner: str) -> CertificateNote:
    best = certificate.winners.condorcet
    if best is None:
        return CertificateNote(
            title="No Condorcet winner", text="No option beats every other head to head.", tone="fair"
        )
    if best == winner:
        return CertificateNote(title="Condorcet winner", text="It beats every other option head to head.", tone="good")
    return CertificateNote(title="Not the Condorcet winner", text="Another option beats it head to head.", tone="bad")


def _describe_margin(certificate: Certificate) -> CertificateNote:
    if certificate.margin is None:
        return CertificateNote(
            title="Margin", text="It is not published, because some ballots are secret.", tone="fair"
        )
    if certificate.margin <= 0:
        return CertificateNote(
            title="Margin", text="The last comparison was a draw; the rule's next step decided.", tone="fair"
        )
    one = certificate.margin == 1
    units = {
        "star": f"{'vote' if one else 'votes'} in the runoff",
        "schulze": f"{'vote' if one else 'votes'} against the next best",
        "approval": f"{'approval' if one else 'approvals'} over the next best",
        "least_cost": "in cost to the next best",
    }
    text = f"Ahead by {certificate.margin:g} {units.get(certificate.rule, 'over the next best')}."
    return CertificateNote(title="Margin", text=text, tone="good")


def _describe_pareto(record: RunRecord, certificate: Certificate) -> CertificateNote | None:
    if certificate.pareto is None:
        return None
    if certificate.pareto:
        text = "No other option is better for someone without being worse for someone else."
        return CertificateNote(title="Pareto optimal", text=text, tone="good")
    witness = get_option_label(record, certificate.dominated_by)
    return CertificateNote(
        title="Dominated", text=f"Nobody likes this less and somebody likes it more: {witness}.", tone="bad"
    )


def _describe_regret(record: RunRecord, certificate: Certificate) -> CertificateNote | None:
    if not certificate.regrets:
        return None
    worst = max(certificate.regrets, key=lambda regret: regret.points)
    if worst.points <= 0:
        return CertificateNote(title="No regrets", text="It is everybody's own best option.", tone="good")
    text = f"{record.get_name(worst.person)} gave up most: {_format_points(worst.points)} below their own best option."
    return CertificateNote(title="Largest concession", text=text, tone="good" if worst.points <= 2 else "fair")


def _describe_vetoes(record: RunRecord, certificate: Certificate) -> CertificateNote:
    if not certificate.vetoes:
        return CertificateNote(title="No vetoes", text="Nobody had to rule anything out.", tone="good")
    options = {veto.option for veto in certificate.vetoes}
    people = sorted({record.get_name(veto.person) for veto in certificate.vetoes})
    count = "One option was" if len(options) == 1 else f"{len(options)} options were"
    text = f"{count} ruled out by {_join_names(people)}, with evidence."
    return CertificateNote(title="Vetoes", text=text, tone="fair")


def _describe_tie_break(record: RunRecord, certificate: Certificate) -> CertificateNote | None:
    if not certificate.lot:
        return None
    tied = _join_names([get_option_label(record, option) for option in certificate.lot])
    return CertificateNote(
        title="Random tie-break", text=f"These were tied: {tied}. The seed was fixed when the room opened.", tone="fair"
    )


def _describe_predictions(certificate: Certificate) -> CertificateNote | None:
    if certificate.predicted_share <= 0:
        return None
    share = f"{certificate.predicted_share:.0%}"
    text = f"{share} of the ballots depend on something the twin did not know and could not ask."
    return CertificateNote(title="Predicted ballots", text=text, tone="fair")


def _format_points(value: float) -> str:
    number = f"{value:.1f}".removesuffix(".0")
    return f"{number} point" if number == "1" else f"{number} points"


def _join_names(names: list[str]) -> str:
    return names[0] if len(names) == 1 else f"{', '.join(names[:-1])} and {names[-1]}"
