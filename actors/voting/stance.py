"""Scoring an option against a preference card: a Stance, with its reasons and evidence (pure).

A score is 0..5 and 2.5 is "no opinion". A veto rests on a dealbreaker entry (a diet, an allergy, a limit) or on a
calendar fact, never on a nearness in meaning or a guess. The order of entries in the card changes nothing.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import timedelta

from actors.matching.availability import Availability, TimeRule, availability, span_of, statements, zone_of
from actors.matching.domains import Domain, occasions
from actors.matching.preference_match import Impression, Offer, Similarity, impression
from actors.matching.times import is_outright, only_time, patterns
from actors.prediction.crowd import predicted
from actors.prediction.precedents import Asking, Wording, after_decisions, after_wordings
from actors.voting.cues.weighing import with_cues, with_doubts
from actors.voting.frame import Frame, frame_of, is_a_time, names_a_time
from actors.voting.needs import is_about, is_for_another_purchase, is_of_another_scale
from actors.voting.tasks import asked_first, burdened, others_share, task_impressions
from actors.voting.yes_no import declined, thing_asked
from parley.ballots import (
    NO_OPINION,
    Candidate,
    Choice,
    Issue,
    IssueKind,
    IssueStance,
    Option,
    Proposal,
    Stance,
    Veto,
    score_of_set,
)
from parley.preferences import PreferenceCard, PreferenceKind

UNSURE = 0.1
"""Confidence of a stance that rests on nothing."""

_OVERNIGHT = timedelta(hours=26)  # beyond this one is away, and cannot slip out to an appointment

_HABIT = 8.0  # hours that it costs to give up a weekly habit, where times are found by least cost

_LEARNER = 0.3  # what wanting to learn a task counts for doing it

PASSED_BY = frozenset({"diet:animal", "diet:halal", "diet:kosher", "diet:alcohol", "meat", "alcohol"})
"""Slots of what a person goes without, and is not harmed by on the next plate."""

FAINT = 0.1
"""Weight below which an impression counts and is not worth a word."""


def take_stance(
    card: PreferenceCard, target: Candidate | Option, proposal: Proposal, similarity: Similarity, issue: str = ""
) -> Stance:
    """What the person thinks of a candidate of `issue`, or of a whole option (importance-weighted over its choices)."""
    if isinstance(target, Candidate):
        return judge(card, target, frame_of(card, proposal, _named_issue(proposal, issue)), similarity)
    return take_stances(card, [target], proposal, similarity)[0]


def take_stances(
    card: PreferenceCard,
    options: Sequence[Option],
    proposal: Proposal,
    similarity: Similarity,
    judged: Sequence[IssueStance] | None = None,
) -> tuple[Stance, ...]:
    """A stance on each option, in their order: what a ballot consists of. `judged`: of every issue, where known."""
    frames = {each.name: frame_of(card, proposal, each) for each in proposal.issues}
    judged = judged or [issue_stance(card, frame, similarity) for frame in frames.values()]
    weights = importance(judged)
    known = {(each.issue, stance.option): stance for each in judged for stance in each.stances}
    combined = [
        _combined(
            option.id,
            [
                (weights[choice.issue], _of_choice(card, choice, frames[choice.issue], known, similarity))
                for choice in option.choices
                if choice.issue in frames and frames[choice.issue].issue.concerns(card.person)
            ],
        )
        for option in options
    ]
    tasks = {name: frame for name, frame in frames.items() if frame.work}
    people = len(proposal.participants)
    return tuple(_with_load(card, option, each, tasks, people) for option, each in zip(options, combined, strict=True))


def _with_load(card: PreferenceCard, option: Option, stance: Stance, tasks: Mapping[str, Frame], people: int) -> Stance:
    """The stance after counting how many of the tasks would fall to the person."""
    hours = {name: frame.issue.hours or 1.0 for name, frame in tasks.items()}
    given = (each for each in option.choices if each.issue in tasks)
    mine = [hours[each.issue] for each in given if tasks[each.issue].falls_to(card, each.candidates[0])]
    score = round(burdened(stance.score, mine, list(hours.values()), people), 3)
    if score == stance.score:
        return stance
    reasons = ("would have more than a fair share to do", *stance.reasons)[:4]
    return stance.model_copy(update={"score": score, "reasons": reasons})


def issue_stance(
    card: PreferenceCard, frame: Frame, similarity: Similarity, said: Sequence[Wording] | None = None
) -> IssueStance:
    """Stances on all candidates of one issue: by the card's entries, the sentences `said`, decisions, the crowd.

    `said` is given for advice among described options, where a best guess is wanted; never in a room.
    """
    stances = tuple(_as_member(card, candidate, frame, similarity) for candidate in frame.issue.candidates)
    if frame.issue.concerns(card.person) and frame.issue.kind is not IssueKind.ASSIGNMENT:
        asking = Asking(frame.matter, [candidate.label for candidate in frame.issue.candidates], said is not None)
        stances = tuple(
            after_decisions(after_wordings(stances, said or (), asking, similarity), card, asking, similarity)
        )
        stances = tuple(map(predicted, stances, (card.chances.get((frame.matter, label)) for label in asking.labels)))
    return IssueStance(issue=frame.issue.name, stances=stances)


def importance(judged: Iterable[IssueStance]) -> dict[str, float]:
    """How much each issue matters, summing to 1: how far and how surely the card moves from "no opinion" on it."""
    raw: dict[str, float] = {}
    for each in judged:
        told = [abs(stance.score - NO_OPINION) / NO_OPINION * stance.confidence for stance in each.stances]
        raw[each.issue] = 0.2 + max(told, default=0.0)
    total = sum(raw[name] for name in sorted(raw))
    return {name: weight / total for name, weight in raw.items()} if total else {}


def judge(card: PreferenceCard, candidate: Candidate, frame: Frame, similarity: Similarity) -> Stance:
    """What the person thinks of one candidate of one issue."""
    return with_doubts(card, card.cues.get(frame.key(candidate)), lambda by: _judged(by, candidate, frame, similarity))


def _judged(card: PreferenceCard, candidate: Candidate, frame: Frame, similarity: Similarity) -> Stance:
    if not frame.issue.concerns(card.person):
        return Stance(option=candidate.id, score=NO_OPINION, confidence=UNSURE)
    if frame.work:
        return _of_assignment(card, candidate, frame, similarity)
    answer = frame.answers.get(candidate.id)
    if answer is None:
        return _of_offer(card, candidate, frame, similarity)
    asked = candidate.model_copy(update={"label": thing_asked(frame.issue, frame.question)[:300]})
    accepting = _of_offer(card, asked, frame, similarity)
    own_time = (each.replace(asked.label, "that time") for each in accepting.unknowns)
    accepting = accepting.model_copy(update={"unknowns": tuple(own_time), "engaged": False})  # no is no other time
    return accepting if answer == "yes" else declined(accepting, candidate.id)


def _as_member(card: PreferenceCard, candidate: Candidate, frame: Frame, similarity: Similarity) -> Stance:
    """On a menu that has room for more, a diet scores a dish 0 and leaves it to the others."""
    stance, issue = judge(card, candidate, frame, similarity), frame.issue
    has_room = issue.kind is IssueKind.SUBSET and issue.seats is None and issue.budget is None
    if stance.veto is None or not has_room or frame.domain is not Domain.FOOD:
        return stance
    others = tuple(each for each in card.current if each.preference.slot not in PASSED_BY)
    harmed = judge(card.model_copy(update={"preferences": others}), candidate, frame, similarity)
    return stance.model_copy(update={"veto": harmed.veto})


def _of_offer(card: PreferenceCard, candidate: Candidate, frame: Frame, similarity: Similarity) -> Stance:
    """What the card says of the candidate's time and of what it is."""
    found: list[Impression] = []
    cost = None
    if frame.issue.kind is IssueKind.DAY or candidate.start is not None or is_a_time(candidate, frame):
        at = availability(card, candidate, frame.said)
        cost = at.displaced if span_of(candidate, zone_of(card.timezone), frame.said) else None
        found += time_impressions(card, at, candidate)
        if cost is not None and at.status == "busy" and not any(each.veto for each in found):
            cost += _HABIT
        found += [Impression(-0.1, 0.0, "", "")] if candidate.fallback else []
    only_when = frame.issue.kind is IssueKind.DAY and patterns(candidate.label, frame.said)
    if thing := ", ".join(candidate.facts) if only_when else candidate.described:
        asked = f"{frame.issue.name} {frame.question}"
        told = _told(card, Offer(thing, frame.domain, asked, frame.issue.name, frame.people), similarity)
        found += [_unless_of_another_scale(each, card, frame) if each.veto else each for each in told]
    found = with_cues(found, card.cues.get(frame.key(candidate)), card, candidate.label)
    return _stance(candidate.id, found).model_copy(update={"cost": cost})


def _unless_of_another_scale(vetoing: Impression, card: PreferenceCard, frame: Frame) -> Impression:
    """Such a limit still speaks against each of them, and the room may ask."""
    said = next(known.preference for known in card.current if known.evidence_id == vetoing.evidence)
    offers = [each.described for each in frame.issue.candidates]
    asked = " ".join([frame.issue.name, frame.question, *offers])
    plain = frame.domain is not Domain.OTHER or bool(occasions(asked))
    if not (is_of_another_scale(said, offers, frame.people, plain=plain) or is_for_another_purchase(said, asked)):
        return vetoing
    return Impression(-0.3, 0.3, vetoing.evidence, "is not sure about the cost", "whether a limit holds for this")


def _told(card: PreferenceCard, offer: Offer, similarity: Similarity) -> list[Impression]:
    about_time = {statement.known.evidence_id for statement in statements(card)}
    concerned = (known for known in card.current if is_about(known.preference, offer, similarity))
    said = (impression(known, offer, similarity) for known in concerned if known.evidence_id not in about_time)
    return [each for each in said if each is not None]


def time_impressions(card: PreferenceCard, at: Availability, candidate: Candidate) -> list[Impression]:
    """What the calendar and the statements about time say of a candidate's time."""
    found: list[Impression] = []
    first = at.evidence[0] if at.evidence else ""
    if at.status == "busy":
        found += _when_busy(card, at.evidence, candidate.label)
    elif at.status == "partly" and candidate.start and candidate.end and candidate.end - candidate.start > _OVERNIGHT:
        found.append(Impression(-0.3 - 0.6 * (1 - at.share), 0.8, first, "has something else on for a part of it"))
    elif at.status == "partly":
        found.append(Impression(-0.6 * (1 - at.share), 0.8, first, "has something else on for a part of it"))
        found.append(Impression(0.3 * at.share, 0.8, first, "has enough time left"))
    elif at.status == "free":
        found += [Impression(0.4 if each == first else 0.0, 0.8, each, "is free then") for each in at.evidence]
    else:
        unknown = f"whether {candidate.label} is possible"
        found.append(Impression(0.0, 0.0, "", "", unknown))
    if at.leaning and at.status != "busy":
        reason = "likes that time" if at.leaning > 0 else "would rather have another time"
        weight = 0.8 * at.leaning / len(at.leanings)
        found += [Impression(weight, 0.7, each, reason) for each in at.leanings]
    return found


def _when_busy(card: PreferenceCard, evidence: Sequence[str], label: str) -> list[Impression]:
    """A veto, unless nothing but habits are in the way: then the person is `engaged`, and the room may ask."""
    said = {each.known.evidence_id: each for each in statements(card)}
    first = next((each for each in evidence if each not in said or not _is_a_habit(said[each])), None)
    if first is None:
        unknown = f"whether {label} is possible"
        return [
            Impression(-1.0, 0.8, each, "usually has something on then", unknown, engaged=True) for each in evidence
        ]
    kind = "dealbreaker" if first in said and not _is_calendar_like(said[first]) else "calendar"
    veto = Veto(kind=kind, evidence_id=first, reason="not free at that time")
    return [Impression(-1.0, 0.95, each, "is not free then", veto=veto if each == first else None) for each in evidence]


def _is_a_habit(rule: TimeRule) -> bool:
    """A weekly time that was told of and never refused: "Tuesdays at the gym". Such things move and end unannounced."""
    said = rule.known.preference
    inferred = said.strength < 1 and not only_time(said.quote, said.valid_from.date())
    return inferred and _is_calendar_like(rule) and not rule.dated and not is_outright(said.quote)


def _is_calendar_like(statement: TimeRule) -> bool:
    return statement.known.preference.kind.value == "availability"


def _of_assignment(card: PreferenceCard, candidate: Candidate, frame: Frame, similarity: Similarity) -> Stance:
    """Who does it: one's own skills, tastes and time; of others, that one would or would not rather do it oneself."""
    offer = Offer(frame.work, Domain.OTHER, frame.question)
    learning = {each.evidence_id for each in card.current if each.preference.kind is PreferenceKind.INTEREST}
    own = [asked_first(each) for each in _told(card, offer, similarity)] + task_impressions(
        card, offer, frame.tasks, similarity
    )
    own = [each._replace(weight=each.weight * _LEARNER) if each.evidence in learning else each for each in own]
    task = Candidate(id="task", label=frame.issue.name)
    if names_a_time(task.label, frame.said):
        at = availability(card, task, frame.said)
        own += [each for each in time_impressions(card, at, task) if each.evidence and each.weight < 0]
    stance = _stance(candidate.id, with_cues(own, card.cues.get(frame.key(candidate)), card, "the task"))
    return stance if frame.falls_to(card, candidate) else others_share(stance, candidate.id, frame.issue.name)


def _stance(option: str, found: Sequence[Impression]) -> Stance:
    """Impressions weighed into one stance; independent ones of the same sign add up with diminishing returns."""
    ranked = sorted(set(found), key=lambda each: (-abs(each.weight), each.evidence, each.reason))
    vetoes = [each.veto for each in ranked if each.veto is not None]
    net = _together(each.weight for each in ranked) - _together(-each.weight for each in ranked)
    sure = _together(each.sure for each in ranked)
    return Stance(
        option=option,
        score=0.0 if vetoes else round(NO_OPINION + NO_OPINION * max(-1.0, min(1.0, net)), 3),
        confidence=round(max(UNSURE, sure), 3),
        reasons=tuple(dict.fromkeys(each.reason for each in ranked if each.reason and abs(each.weight) >= FAINT))[:4],
        evidence=tuple(dict.fromkeys(each.evidence for each in ranked if each.evidence)),
        unknowns=tuple(dict.fromkeys(each.unknown for each in ranked if each.unknown)),
        veto=vetoes[0] if vetoes else None,
        predicted={each.guess for each in ranked if each.weight} == {True},
        engaged=any(each.engaged for each in ranked),
    )


def _together(weights: Iterable[float]) -> float:
    rest = 1.0
    for weight in sorted(weight for weight in weights if weight > 0):
        rest *= 1.0 - min(weight, 1.0)
    return 1.0 - rest


def _of_choice(
    card: PreferenceCard,
    choice: Choice,
    frame: Frame,
    known: dict[tuple[str, str], Stance],
    similarity: Similarity,
) -> Stance:
    """A subset is worth what its members are together. A member's veto rules it out, as does having nothing to eat."""
    members = [
        known.get((choice.issue, candidate.id)) or _as_member(card, candidate, frame, similarity)
        for candidate in choice.candidates
    ]
    if frame.issue.kind is IssueKind.SUBSET and not any(each.score or each.veto for each in members):
        strictly = [judge(card, candidate, frame, similarity) for candidate in choice.candidates]
        members = strictly if all(each.veto for each in strictly) else members
    if not members:
        return Stance(option=choice.issue, score=NO_OPINION, confidence=UNSURE)
    merged = _merged(choice.issue, members)
    if merged.veto is not None:
        return merged
    return merged.model_copy(update={"score": round(score_of_set([member.score for member in members]), 3)})


def _combined(option: str, parts: Sequence[tuple[float, Stance]]) -> Stance:
    if not parts:
        return Stance(option=option, score=NO_OPINION, confidence=UNSURE)
    merged = _merged(option, [stance for _, stance in parts])
    total = sum(weight for weight, _ in parts) or 1.0
    score = sum(weight * stance.score for weight, stance in parts) / total
    sure = sum(weight * stance.confidence for weight, stance in parts) / total
    score = 0.0 if merged.veto is not None else round(score, 3)
    return merged.model_copy(update={"score": score, "confidence": round(min(1.0, sure), 3)})


def _merged(option: str, stances: Sequence[Stance]) -> Stance:
    """Everything the parts say, in one stance that scores 0: whoever merges sets the score."""
    ranked = sorted(stances, key=lambda each: (each.veto is None, -abs(each.score - NO_OPINION), each.option))
    costs = [stance.cost for stance in stances if stance.cost is not None]
    return Stance(
        option=option,
        score=0.0,
        confidence=max(stance.confidence for stance in stances),
        reasons=tuple(dict.fromkeys(reason for each in ranked for reason in each.reasons))[:4],
        evidence=tuple(dict.fromkeys(evidence for each in ranked for evidence in each.evidence)),
        unknowns=tuple(dict.fromkeys(unknown for each in ranked for unknown in each.unknowns)),
        veto=min((each.veto for each in ranked if each.veto), key=lambda veto: veto.doubt, default=None),
        cost=sum(costs) if costs else None,
        predicted=any(each.predicted for each in stances)
        and all(each.predicted or not each.evidence for each in stances),
        engaged=any(each.engaged for each in stances),
    )


def _named_issue(proposal: Proposal, name: str) -> Issue:
    for issue in proposal.issues:
        if issue.name == name or (not name and len(proposal.issues) == 1):
            return issue
    return Issue(name=name or proposal.question[:200] or "option")
