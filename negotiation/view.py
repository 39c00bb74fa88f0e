"""Build what one reader gets of a round: the only way from sealed records to those of `parley.public`.

Each record is built field by field, so a new field stays private until it is added here.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from statistics import fmean

from parley.moves import describe_move, order_moves
from parley.terms import Claim, Commitment

import parley.events.room as events
from negotiation.context.guests import hide_citations
from negotiation.context.supersession import describe_effects
from negotiation.conversation import Conversation
from negotiation.goals import describe_assumption
from negotiation.outcomes.changes import describe_recount
from negotiation.outcomes.open_questions import word_open_questions
from negotiation.outcomes.remedies import describe_shortfall
from negotiation.results.details import (
    publish_certificate,
    publish_member,
    publish_pending,
    publish_question,
    publish_veto,
)
from negotiation.results.headline import describe_lead, describe_wait
from negotiation.results.personal import PersonalResult
from negotiation.results.plan import reword_for_plan
from negotiation.results.ruled_out import RuledOut, find_ruled_out
from negotiation.results.sides import SideFinder, Sides
from negotiation.results.summary import (
    COUNTS_REMOVED,
    Explanation,
    cite_views,
    explain_count,
    suggest_next_step,
)
from negotiation.results.support import describe_reach
from negotiation.results.tasks import build_timeline, list_task_shares
from negotiation.results.votes import PublicVotes
from negotiation.state import RoomHistory, RoundRecord
from negotiation.tally.explanation import explain_published, name_doubts, state_outcome
from negotiation.outcomes.winner import TallyInput
from negotiation.visibility import Reader, RoomPermissions, Visibility
from parley.ballots import Ballot, CountedBallot, IssueRatings, Move, ProposalVersion, Rating
from parley.disclosure import Permissions, seal_ratings
from parley.journal import Episode
from parley.messages import WITHDRAWN, Message, Withdrawal
from parley.options import NO_OPINION, Option
from parley.outcomes import Attendance, Ineligible
from parley.proposals import Proposal, format_option
from parley.public import frames
from parley.public.ballots import (
    OptionTotal,
    PublicAbsence,
    PublicBallot,
    PublicGround,
    PublicIssueRatings,
    PublicRating,
)
from parley.public.conversation import Remark
from parley.public.grid import VoteGrid
from parley.public.moves import PublicClaim, PublicCommitment, PublicFact, PublicMove, PublicNeed, PublicVersion
from parley.public.rooms import PublicConfig
from parley.public.verdicts import (
    PublicAttendance,
    PublicIneligible,
    PublicRemedy,
    PublicResult,
    PublicVerdict,
    VerdictSummary,
)
from parley.results import Result
from parley.rooms.pool import Pool


class RoundView:
    """One round of a room as one reader may see it.

    A count that a secret poll withholds is replaced by an empty `record`, so that nothing here can reveal it.

    Args:
        history: The room.
        record: The round.
        permissions: What its participants allow now.
        reader: Who reads.
    """

    def __init__(self, history: RoomHistory, record: RoundRecord, permissions: RoomPermissions, reader: Reader) -> None:
        if history.is_withheld(record):
            record = RoundRecord(record.number, record.input_version)
        self._history, self.record, self._permissions, self._reader = history, record, permissions, reader
        self._config = history.get_config(record)
        self._submissions = history.get_submissions(record)
        self.visibility = Visibility(
            self._config, record, self._submissions, permissions.get(record.number, {}), reader
        )

    def publish_event(self, episode: Episode) -> frames.RoomFrame | None:
        """Return what the stream shows of one of this round's events. A kind that is not listed here is hidden."""
        at, visibility = episode.occurred_at, self.visibility
        if not is_observable(episode, self._history):
            return None
        match episode.event:
            case events.RoomOpened(config=config):
                shown_config = PublicConfig.pick(self._reader.restrict_config(config))
                return frames.OpenedFrame(at=at, hash=config.hash, **dict(shown_config))
            case events.CandidatesProposed(proposed=answer) if visibility.shows_answering(answer.person):
                candidates = answer.candidates if visibility.shows(answer.person) else {}
                return frames.CandidatesFrame(at=at, person=answer.person, candidates=candidates)
            case events.BallotCast(position=answer) | events.BallotCounted(ballot=answer):
                is_shown = visibility.shows_answering(answer.person)
                return frames.AnswerFrame(at=at, person=answer.person) if is_shown else None
            case events.BallotsUnsealed():
                return frames.UnsealedFrame(at=at, ballots=tuple(self.list_ballots()))
            case events.MoveMade(move=move):
                shown = self.publish_move(move)
                if shown is None:
                    return None
                return frames.MoveFrame(at=at, remark=self.conversation.publish_move(shown), **dict(shown))
            case events.ProposalAmended(version=version):
                return frames.VersionFrame(at=at, **dict(self.publish_version(version)))
            case events.VotesTallied(verdict=verdict):
                return frames.VerdictFrame(at=at, **dict(self.publish_verdict(verdict)))
            case events.ResultReached(verdict=verdict, closed_by=closed_by):
                return frames.VerdictFrame(at=at, closed_by=closed_by, **dict(self.publish_verdict(verdict)))
            case events.Submitted(submission=Message() as comment) if self.conversation.shows_comment(comment):
                remark = self.conversation.publish_comment(comment)
                return frames.SubmissionFrame(at=at, kind=comment.kind, person=comment.person, remark=remark)
            case events.Submitted(submission=Message(kind=kind) | Withdrawal(kind=kind)):
                return frames.SubmissionFrame(at=at, kind=kind, person=None)  # a withdrawn move may be anonymous
            case events.Submitted(submission=submission):
                person = submission.person if visibility.shows_author(submission) else None
                return frames.SubmissionFrame(at=at, kind=submission.kind, person=person)
            case _:
                return _publish_to_everybody(episode)

    def publish_config(self) -> PublicConfig:
        """Return the configuration as of this round."""
        return PublicConfig.pick(self._reader.restrict_config(self._config))

    # Ballots

    def list_absences(self) -> list[PublicAbsence]:
        """Return whose twins gave no answer."""
        return [PublicAbsence.pick(x) for x in self.record.absences.values() if self.visibility.names(x.person)]

    def publish_grid(self) -> VoteGrid | None:
        """Return the votes cast by hand, if the reader sees them."""
        if not self.visibility.shows_votes:
            return None
        return self.votes.build_grid()

    def list_ballots(self) -> list[PublicBallot]:
        """Return the visible ballots in the order in which they were cast, once all are in."""
        if not self.record.is_unsealed:
            return []
        ballots = self.record.counted.values()
        shown = (each for each in ballots if each.person == self._reader.person or self.visibility.is_open(each.person))
        return list(map(self.publish_ballot, shown))

    def publish_ballot(self, ballot: CountedBallot) -> PublicBallot:
        """Return a visible ballot, with the words and the evidence that may be named now."""
        permissions = self.visibility.get_permissions(ballot.person, secret=ballot.secret)
        members = []
        for issue in ballot.members:
            ratings = self._publish_ratings(issue.ratings, permissions)
            members.append(PublicIssueRatings(issue=issue.issue, ratings=tuple(ratings)))
        return PublicBallot(
            person=ballot.person,
            ratings=tuple(self._publish_ratings(ballot.ratings, permissions)),
            predicted=ballot.predicted,
            own=ballot.own,
            members=tuple(members),
            secret=not permissions.open_ballot,
        )

    def _publish_ratings(self, ratings: Iterable[Rating], permissions: Permissions) -> Iterator[PublicRating]:
        for rating in seal_ratings(ratings, permissions):
            yield PublicRating(
                option=rating.option,
                score=rating.score,
                confidence=rating.confidence,
                basis=rating.basis,
                reasons=rating.reasons,
                grounds=PublicGround.pick_each(rating.grounds),
                evidence=self.visibility.keep_named(rating.evidence),
                unknowns=rating.unknowns,
                veto=publish_veto(self.visibility, rating.veto) if rating.veto else None,
                predicted=rating.predicted,
                unknown_constraints=tuple(dict.fromkeys(map(self.visibility.mask, rating.unknown_constraints))),
                joint_constraints=tuple(dict.fromkeys(map(self.visibility.mask, rating.joint_constraints))),
                struck=publish_veto(self.visibility, rating.struck) if rating.struck else None,
            )

    def reseal_position(self, position: Ballot) -> Ballot:
        """Return a position's ratings under today's permissions. It is still not for other readers."""
        permissions = self.visibility.get_permissions(position.person, secret=position.secret)
        issues = (IssueRatings(issue=x.issue, ratings=seal_ratings(x.ratings, permissions)) for x in position.ratings)
        return Ballot(person=position.person, ratings=tuple(issues))

    def list_totals(self) -> list[OptionTotal]:
        """Return one total per option, once all ballots are in. Those of task splits would show who cannot do what."""
        if not self.record.is_unsealed or (self._config.proposal.tasks and self.visibility.hidden):
            return []
        return list(map(self._sum_option, self.record.options))

    def _sum_option(self, option: Option) -> OptionTotal:
        scores = []
        for person, ballot in self.record.counted.items():
            rating = ballot.find_rating(option.id)
            if rating and rating.veto:
                return OptionTotal(option=option.id, ruled_out=True)
            if rating and person not in self._config.removed:
                scores.append(rating.score)
        step = self.visibility.total_step
        if step is None or not scores:
            return OptionTotal(option=option.id, ruled_out=False, mean_score=self.votes.find_mean(option))
        return OptionTotal(option=option.id, ruled_out=False, mean_score=_round_score(fmean(scores), step), step=step)

    # The debate

    def list_moves(self) -> list[PublicMove]:
        """Return the visible part of the debate. Anonymous moves wait for its end, or their turn would name them."""
        record, moves = self.record, order_moves(self.record.moves)
        if not (record.is_debated or record.tally or record.verdict):
            moves = [move for move in moves if not move.secret or move.version < record.version]
        return list(filter(None, map(self.publish_move, moves)))

    def list_remarks(self) -> list[Remark]:
        """Return the visible part of the debate together with people's comments, oldest first."""
        return self.conversation.list_remarks(self.list_moves(), self.visibility)

    @cached_property
    def conversation(self) -> Conversation:
        """Words moves and comments as remarks for this reader."""
        return Conversation(self._history, self._reader)

    def publish_version(self, version: ProposalVersion) -> PublicVersion:
        """Return a version with the visible part of the moves that caused it."""
        changes = tuple(filter(None, map(self.publish_move, order_moves(version.changes))))
        leader = None if self._config.is_secret else version.previous_leader
        return PublicVersion(number=version.number, changes=changes, previous_leader=leader)

    def publish_move(self, move: Move) -> PublicMove | None:
        """Return a move with the name and the words that its speaker allows now, or None if it is hidden."""
        if move.is_withdrawn and self._reader.insider and not move.secret:
            return PublicMove(id=move.id, speaker=move.speaker, kind="argue", text=WITHDRAWN, version=move.version)
        if not self.visibility.shows_move(move):
            return None
        is_signed = self.visibility.shows_speaker(move)
        return PublicMove(
            id=move.id,
            speaker=move.speaker if is_signed else "",
            kind=move.kind,
            option=move.option,
            text=self._word_move(move),
            argument=self.visibility.get_argument(move),
            evidence=self.visibility.keep_named(move.evidence) if is_signed else (),
            candidates=move.candidates,
            against={option: self.visibility.mask(id) for option, id in move.against.items()},
            choices=move.choices,
            claim=self._publish_claim(move.claim, is_signed=is_signed) if move.claim else None,
            need=PublicNeed.pick(move.need) if move.need and is_signed else None,
            commitment=self._publish_commitment(move.commitment, is_signed=is_signed) if move.commitment else None,
            version=move.version,
            secret=move.secret,
        )

    def _word_move(self, move: Move) -> str:
        if move.term is None and self.visibility.shows_own_words:
            return move.text
        options = (option for each in (*self.record.earlier, self.record) for option in each.options)
        is_named = move.term is not None and self.visibility.may_name(move.term)
        return describe_move(move, self._listed, options, is_named=is_named)

    def _reduce_claim(self, claim: Claim) -> Claim:
        return claim if self.visibility.may_name(claim) else claim.redact(self._listed.find_target(claim))

    def _name_disputes(self, verdict: Result) -> tuple[str, ...]:
        claims = (self._reduce_claim(each) for each in verdict.claims if each.key in verdict.disputed)
        return tuple(sorted({each.describe(self._listed.timezone).rstrip(".") for each in claims} - {""}))

    def _publish_claim(self, claim: Claim, *, is_signed: bool = True) -> PublicClaim:
        settled = self.record.verdict.claims if self.record.verdict else ()
        claim = self._reduce_claim(next((each for each in settled if each.key == claim.key), claim))
        return PublicClaim(
            person=claim.person if is_signed and self.visibility.shows(claim.person) else "",
            issue=claim.issue,
            candidate=claim.candidate,
            evidence_id=self.visibility.mask(claim.evidence_id),
            fact=PublicFact.pick(claim.fact) if claim.fact else None,
            excerpt=claim.excerpt,
            status=claim.status,
        )

    def _publish_commitment(self, promise: Commitment, *, is_signed: bool = True) -> PublicCommitment:
        is_known = promise.status != "pending" or self.visibility.shows(promise.person)  # giving a promise is public
        return PublicCommitment(
            person=promise.person if is_signed and is_known else "",
            issue=promise.issue,
            candidate=promise.candidate,
            evidence_id=self.visibility.mask(promise.evidence_id),
            text=promise.text if self.visibility.may_name(promise) else promise.redact().text,
            status=promise.status,
        )

    @cached_property
    def _listed(self) -> Proposal:
        return self._history.merge_candidates(self.record)

    # The verdict

    def publish_verdict(self, verdict: Result) -> PublicVerdict:
        """Return this round's tally or verdict, with nothing that the visible ballots and the totals do not show."""
        if verdict.outcome in ("failed", "cancelled"):  # its events may be why it failed
            return self._publish_blank_verdict(verdict)
        inputs = self._collect_visible_inputs(verdict)
        secret = (each for each in verdict.certificate.vetoes if each.person in self.visibility.hidden)
        ruled_out = find_ruled_out(secret, inputs.proposal, inputs.options)
        result = self._publish_result(verdict, ruled_out)
        summary = self._summarise(inputs, verdict, result)
        if self._proposal.plan:
            summary = reword_for_plan(summary, verdict, is_open=self._is_open)
        explanation = " ".join([verdict.explanation, *result.earlier_decisions, name_doubts(result)]).strip()
        if self._is_open or self._reader.is_guest or not self.visibility.shows_everything:
            headline = summary.decision if self._is_open else state_outcome(self._config, result)
            opening = f"{headline} {summary.works_for}".strip()
            explanation = explain_published(inputs, result, opening, ruled_out.describe())
        return PublicVerdict(
            **dict(result),
            summary=summary,
            explanation=explanation,
            changed=self.describe_change(verdict),
            open_questions=word_open_questions(self._config, result.pending) if result.winner else (),
        )

    def explain_verdict(self, verdict: Result, published: PublicResult) -> Explanation:
        """Return all the sentences of which the summary of this round's `published` verdict has a few."""
        return self._explain(verdict, published, self._collect_visible_inputs(verdict))

    def list_lasting_lines(self, verdict: Result) -> list[str]:
        """Return the lines of the summary that may be stored elsewhere, because nobody can take their words back."""
        published = self.publish_verdict(verdict)
        if verdict.outcome == "failed":
            return published.summary.lines
        facts = (self.explain_verdict(verdict, published).report, name_doubts(published))
        quoting = {published.summary.wording, *facts, *self._cite_views(verdict)}
        return [line for line in published.summary.lines if line not in quoting]

    def _explain(self, verdict: Result, result: PublicResult, inputs: TallyInput) -> Explanation:
        ruled_out = find_ruled_out(verdict.certificate.vetoes, inputs.proposal, inputs.options)
        return explain_count(inputs, result, self.list_moves(), self.votes, ruled_out)

    def list_sides(self, verdict: Result, people: Sequence[str]) -> list[Sides]:
        """Return which of these people are publicly for and against each candidate of this round, and why."""
        proposal = self._listed if self.visibility.shows_prose else self._proposal
        return SideFinder(self.visibility, self.votes, self.list_remarks(), people).list_sides(proposal, verdict.winner)

    def _cite_views(self, verdict: Result) -> Iterator[str]:
        remarks, everybody = self.list_remarks(), self._config.proposal.participants
        return cite_views(self._config, self.list_sides(verdict, everybody), remarks)

    def describe_change(self, verdict: Result) -> str:
        """Say what has changed since the room last closed, and why. Empty until it has had a result."""
        earlier = [each for each in self._history.closings if each.number < self.record.number]
        if not any(each.verdict and each.verdict.winner for each in earlier):
            return ""
        before = RoundView(self._history, earlier[-1], self._permissions, self._reader).visibility
        return describe_recount(self._history, before, self.visibility, verdict)

    @property
    def _is_open(self) -> bool:
        """Whether the round left the room open, or is the latest count of a room that has been reopened."""
        is_reopened = self._history.status == "open" and self.record is self._history.published
        return is_reopened or self.record.closed_by is None

    @cached_property
    def _proposal(self) -> Proposal:
        verdict = self.record.verdict
        if verdict and verdict.outcome == "failed":
            return self._config.proposal
        return self._history.build_proposal(self.record)

    @cached_property
    def votes(self) -> PublicVotes:
        """The scores that are public."""
        return PublicVotes(self.visibility, self._proposal)

    def _publish_blank_verdict(self, verdict: Result) -> PublicVerdict:
        config, changed = self._config, self.describe_change(verdict)
        result = self._publish_result(verdict, RuledOut(config.proposal))
        next_step = suggest_next_step(config, result, is_open=self._is_open)
        decision = state_outcome(config, result)
        if self._is_open:
            decision = "The count failed, so nothing has changed."
        summary = VerdictSummary(decision=decision, next_step=next_step)
        return PublicVerdict(**dict(result), summary=summary, explanation=verdict.explanation, changed=changed)

    def _summarise(self, inputs: TallyInput, verdict: Result, result: PublicResult) -> VerdictSummary:
        config, person, is_open = self._config, self._reader.person, self._is_open
        decision, for_you = state_outcome(config, result, with_tasks=False), ""
        if is_open:
            wait = describe_wait(result.turnout, verdict.waiting_for)
            decision = f"{describe_lead(config, result)} {wait}"
        if is_open and verdict.outcome == "tied":
            return VerdictSummary(decision=decision)
        if person is not None and person in config.proposal.participants:
            for_you = PersonalResult(person, inputs, self._submissions, verdict).describe(is_open=is_open)
        explanation = self._explain(verdict, result, inputs)
        next_step = suggest_next_step(config, result, is_open=is_open)
        if self.record is self._history.current and self._history.list_late_removals():
            next_step = f"{next_step} {COUNTS_REMOVED}".strip()
        return VerdictSummary(
            decision=decision,
            wording=verdict.winner.text if verdict.winner else "",
            works_for=describe_reach(inputs, self.votes, verdict),
            why=explanation.summarise(self._cite_views(verdict)),
            assumption=self._describe_assumption(result, explanation.ruled_out),
            next_step=next_step,
            for_you=for_you,
            tasks=tuple(list_task_shares(inputs.proposal, verdict.winner)) if verdict.winner else (),
            timeline=build_timeline(inputs.proposal, verdict.winner) if verdict.winner else (),
        )

    def _describe_assumption(self, result: PublicResult, ruled_out: RuledOut) -> str:
        """People read the question themselves. Only a public poll may show that all of them have voted."""
        left_to_twins = set(self._config.proposal.participants).difference(
            self.visibility.public_voters, result.without_opinion
        )
        twins_count = bool(left_to_twins or ruled_out.list_labels())
        return describe_assumption(
            self._config.proposal.issues, is_guessed=self._config.is_read_offline and twins_count
        )

    def _collect_visible_inputs(self, verdict: Result) -> TallyInput:
        record, shows = self.record, self.visibility.shows
        positions = {person: self.reseal_position(each) for person, each in record.positions.items() if shows(person)}
        ballots = []
        for person, ballot in record.counted.items():
            if shows(person):
                permissions = self.visibility.get_permissions(person, secret=ballot.secret)
                ballots.append(CountedBallot(person=person, ratings=seal_ratings(ballot.ratings, permissions)))
        named = (each for each in verdict.certificate.absences if self.visibility.names(each.person))
        absences = [each for each in named if each.person not in record.counted]
        pool = record.pool or Pool(options=())
        return TallyInput(
            self._config, self._proposal, positions, pool.options, ballots, absences, pool.exact, tasks=pool.tasks
        )

    def _publish_result(self, verdict: Result, ruled_out: RuledOut) -> PublicResult:
        visibility, hidden, is_insider = self.visibility, self.visibility.hidden, self._reader.insider
        context = self._reader.restrict_config(self._config).proposal.project_context
        return PublicResult(
            outcome=verdict.outcome,
            winner=verdict.winner,
            certificate=publish_certificate(self.visibility, verdict.certificate),
            turnout=verdict.turnout,
            provisional=verdict.provisional,
            best_guess=verdict.is_best_guess,
            pending=tuple(dict.fromkeys(publish_pending(visibility, each) for each in verdict.pending)),
            without_opinion=tuple(person for person in verdict.without_opinion if person not in hidden),
            questions=tuple(filter(None, (publish_question(visibility, each) for each in verdict.questions))),
            members=tuple(publish_member(visibility, each) for each in verdict.members),
            remedy=self._publish_remedy(verdict),
            ineligible=PublicIneligible.pick_each(filter(self._is_impersonal, verdict.ineligible)),
            best_attended=tuple(map(self._publish_attendance, verdict.best_attended)),
            accepted=self._publish_attendance(verdict.accepted) if verdict.accepted else None,
            round=self.record.number,
            llm_failure=verdict.llm_failure,
            secret_ballots=len(hidden.intersection(self.record.counted).difference(self._config.removed)),
            ruled_out=tuple(ruled_out.list_labels()),
            context=hide_citations(verdict.context) if self._reader.is_guest else verdict.context,
            earlier_decisions=tuple(describe_effects(context, verdict)) if self.record.closed_by else (),
            claims=tuple(map(self._publish_claim, verdict.claims)) if is_insider else (),
            disputed_facts=self._name_disputes(verdict) if is_insider else (),
            commitments=tuple(map(self._publish_commitment, verdict.commitments)) if is_insider else (),
            before_debate=None if self._config.is_secret else verdict.before_debate,
        )

    def _publish_remedy(self, verdict: Result) -> PublicRemedy | None:
        visibility, pool = self.visibility, self.record.pool
        remedy = verdict.remedy if visibility.shows_everything else None
        shortfall = pool.tasks.shortfall if pool and verdict.outcome == "all_vetoed" else None
        if shortfall and visibility.shows_limits:
            remedy = describe_shortfall(shortfall, self._config, visibility.shows)
        return PublicRemedy.pick(remedy) if remedy else None

    def _is_impersonal(self, refused: Ineligible) -> bool:
        """The candidates of a task are people."""
        return all(refused.issue not in ("", task.name) for task in self._config.proposal.tasks)

    def _publish_attendance(self, attendance: Attendance) -> PublicAttendance:
        option, absent = self._history.get_option(attendance.option, self.record), attendance.cannot_come
        named = tuple(x for x in absent if self.visibility.is_open(x) or self.votes.has_refused_time(x, option))
        return PublicAttendance(
            option=option.id, label=attendance.label, cannot_come=named, misses_others=named != absent
        )


def is_observable(episode: Episode, history: RoomHistory) -> bool:
    """Return whether readers may know that an event occurred. Of its counts, a secret poll shows only the closing."""
    match episode.event:
        case events.RoomOpened() | events.Submitted() | events.RoundStarted() | events.ActionRecorded():
            return True
        case events.PlanAdvised():
            return False
        case events.RecordWritten() | events.SupersessionConfirmed():  # a stream has ended by then
            return False
        case events.ResultReached(closed_by=str()):
            return True
        case events.MoveMade(move=Move(secret=True)):  # the signed moves of the same turn would name its speaker
            return False
        case events.BallotCounted(ballot=ballot) if not history.is_secret:  # a removed person has one only for a veto
            return ballot.person not in history.get_config(history.find_record(episode.version)).removed
        case _:
            return not history.is_secret


def label_options(history: RoomHistory, record: RoundRecord) -> dict[str, str]:
    """Return each option of a round in words, by ID."""
    issues = history.get_config(record).proposal.issues
    return {option.id: format_option(option, issues) for option in record.options}


def _publish_to_everybody(episode: Episode) -> frames.RoomFrame | None:
    at = episode.occurred_at
    match episode.event:
        case events.PoolBuilt(pool=pool):
            return frames.PoolFrame(at=at, options=pool.options, exact=pool.exact)
        case events.TwinAbsent(absence=absence):
            return frames.AbsenceFrame(at=at, **dict(PublicAbsence.pick(absence)))
        case events.DebateEnded(ended_by=reason):
            return frames.DebatedFrame(at=at, ended_by=reason)
        case events.RoundStarted(number=number):
            return frames.RoundFrame(at=at, number=number)
        case events.RoundFailed(code=code, error=error):
            return frames.FailureFrame(at=at, code=code, error=error)
        case events.ActionRecorded(status=status, note=note, person=person):
            return frames.ActionFrame(at=at, status=status, note=note, person=person)
        case events.ContextRead() | events.TurnTaken():
            return frames.Frame(at=at)
        case _:
            return None


def _round_score(score: float, step: float) -> float:
    return round(NO_OPINION + step * round((score - NO_OPINION) / step) if step else score, 3)
