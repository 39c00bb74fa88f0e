"""Keep an accepted decision in force until its people agree to the result of a recount."""

from collections.abc import Collection
from itertools import takewhile

from negotiation.people.submissions import NO, YES
from negotiation.state import RoomHistory, RoundRecord
from negotiation.tally.explanation import describe_alternative, describe_pending, format_result, state_outcome
from parley.identity import derive_id
from parley.outcomes import PendingCheck, Question
from parley.rooms.submissions import ConfirmationAnswer
from parley.verdicts import Certificate, RoundResult, Verdict


def keep_accepted(history: RoomHistory, counted: Verdict, members: Collection[str]) -> Verdict:
    """Return the verdict to commit: the counted one, or the accepted decision with a question to its people.

    Args:
        history: The room.
        counted: The result of its current round.
        members: Who is still in the project, and so can answer.
    """
    accepted = _find_accepted(history)
    if accepted is None or counted.outcome == "cancelled" or not _is_change(accepted, counted):
        return counted
    questions = _ask_to_change(history, accepted, counted, members)
    given = {
        each.question: each.confirms for each in history.get_submissions(history.current).select(ConfirmationAnswer)
    }
    answers = [given.get(each.id) for each in questions]
    config = history.get_config(history.current)
    needed = len(answers) // 2 + 1 if config.is_large else max(1, len(answers))
    if answers.count(True) >= needed:
        return counted
    is_refused = len(answers) - answers.count(False) < needed
    pending = _list_obstacles(accepted, counted, history.current)
    kept = RoundResult(
        outcome=accepted.outcome,
        winner=accepted.winner,
        subgroups=accepted.subgroups,
        members=accepted.members,
        commitments=accepted.commitments,
        turnout=accepted.turnout,
        remedy=accepted.remedy,
        before_debate=accepted.before_debate,
        provisional=bool(pending),
        pending=pending,
        questions=() if is_refused else tuple(each for each in questions if each.id not in given),
        alternative=format_result(config, counted),
        certificate=_count_overruled(history, accepted, counted.certificate),
        without_opinion=counted.without_opinion,
        fallbacks=counted.fallbacks,
        rejected=counted.rejected,
        context=counted.context,
        claims=counted.claims,
    )
    sentences = [state_outcome(config, kept), *describe_pending(config, kept), describe_alternative(config, kept)]
    return Verdict(**dict(kept), explanation=" ".join(sentences))


def _find_accepted(history: RoomHistory) -> Verdict | None:
    """Acceptance carries over to a change that everybody agreed to, and ends when the decision is withdrawn."""
    if history.action is None or history.status == "cancelled":
        return None
    for record in reversed(history.completed_rounds):
        if not _identify(record.verdict):
            break
        if _precedes_action(record, history):
            return history.completed_rounds[-1].verdict
    return None


def _precedes_action(record: RoundRecord, history: RoomHistory) -> bool:
    verdict, action = record.verdict_episode, history.action
    return verdict is not None and action is not None and verdict.version < action.version


def _is_change(accepted: Verdict, counted: Verdict) -> bool:
    """Subgroups may gain and lose people, as long as nobody moves from one to another."""
    if not (accepted.subgroups and counted.subgroups):
        return _identify(accepted) != _identify(counted)
    before, now = (
        {person: (each.option, each.label) for each in verdict.subgroups for person in each.people}
        for verdict in (accepted, counted)
    )
    return any(before[person] != now[person] for person in before.keys() & now.keys()) or (
        set(before.values()) != set(now.values())
    )


def _identify(verdict: Verdict | None) -> list[str]:
    """A correction can give a candidate another time under the same ID."""
    if verdict is None or verdict.winner is None:
        return sorted(each.model_dump_json() for each in verdict.subgroups) if verdict else []
    return sorted(
        f"{choice.issue} {each.fingerprint} {[x and x.timestamp() for x in (each.start, each.end)]} {each.series}"
        for choice in verdict.winner.choices
        for each in choice.candidates
    )


def _ask_to_change(
    history: RoomHistory, accepted: Verdict, counted: Verdict, members: Collection[str]
) -> list[Question]:
    """Missing votes or a failure are no reason to ask. Answers hold until the decision changes or is accepted again."""
    config = history.get_config(history.current)
    if result := format_result(config, counted):
        text = f"A recount gives “{result}”. Do you agree to change it?"
    elif counted.outcome == "all_vetoed":
        text = "No option is possible for everybody any more. Do you agree to call it off?"
    else:
        return []

    def is_unchanged(record: RoundRecord) -> bool:
        return _identify(record.verdict) == _identify(accepted)

    *_, first = takewhile(is_unchanged, reversed(history.completed_rounds))
    change = (first.number, history.action and history.action.version, *_identify(counted))
    standing = format_result(config, accepted)
    people = [each for each in config.proposal.participants if each in members]
    exempt = set(config.optional) - _list_required_at_acceptance(history)
    return [
        Question(
            id=derive_id("question", person, *change).hex[:16],
            person=person,
            kind="change",
            text=f"“{standing}” was accepted. {text}",
            answers=(YES, NO),
        )
        for person in [each for each in people if each not in exempt] or people
    ]


def _list_required_at_acceptance(history: RoomHistory) -> set[str]:
    """Making these people optional afterwards must not take away their say."""
    *_, record = (each for each in history.completed_rounds if _precedes_action(each, history))
    config = history.get_config(record)
    return set(config.proposal.participants) - set(config.optional)


def _count_overruled(history: RoomHistory, accepted: Verdict, certificate: Certificate) -> Certificate:
    """Report the vetoes against the decision that stands, not those against its alternative."""
    if (rule := certificate.veto_rule) is None:
        return certificate
    overruled = len(history.list_overruled(history.current, accepted))
    return certificate.replace(veto_rule=rule.replace(overruled=overruled))


def _list_obstacles(accepted: Verdict, counted: Verdict, record: RoundRecord) -> tuple[PendingCheck, ...]:
    """Say for whom the accepted decision may be impossible. An earlier doubt stays unless a ballot settles it."""
    winner, ballots = accepted.winner, record.ballots
    groups = {person: each.option for each in accepted.subgroups for person in each.people}
    stances = {x: each.find_stance(winner.id if winner else groups.get(x, "")) for x, each in ballots.items()}
    candidates = {id for _, id in winner.parts} if winner else set[str]()
    people = {each.person for each in counted.certificate.vetoes if each.option in candidates}
    people |= {person for person, each in stances.items() if each and each.status != "met"}
    unchecked = {None, *(person for person, each in stances.items() if each is None)}
    earlier = (each for each in accepted.pending if each.person in unchecked)
    return tuple(dict.fromkeys([*(PendingCheck(kind="constraint", person=x) for x in sorted(people)), *earlier]))
