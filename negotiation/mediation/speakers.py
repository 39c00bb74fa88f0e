"""Who speaks next, after the Habermas Machine (Tessler et al. 2024).

    ballot -> positions, replies -> drafts -> ballot -> critiques -> revision -> ballot -> last words

Where people send their positions themselves, those replace the twins' first and last turns.

A speaker is called for *cues*: a position to state, a new ballot, a remark to answer. Each turn is journaled with its
cues, and no cue calls a speaker twice. So a restart or a recount repeats nothing, and a comment costs only its answers.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from negotiation.mediation.standing import Standing
from negotiation.mediation.thread import Thread
from negotiation.people.submissions import Submissions
from parley.ballots import Ballot, Move
from parley.debate import MEDIATOR, Stage
from parley.events.room import TurnTaken
from parley.identity import derive_id
from parley.proposals import Proposal
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import ConfirmationAnswer, ProfileChanged

# The limits on a room with an LLM. Offline, turns cost nothing.
_DRAFTING_TURNS = 2  # the drafts and their revision
_MAX_DRAFTING_TURNS = 10  # with one more whenever people add something
_MAX_REPLIES = 2  # second turns in a round, and answers to a comment
_MAX_CRITICS = 6  # on one version

# The cues that mark a turn in which the mediator could write.
_DRAFTING = "drafting"
_SEARCHING = "searching"  # with no words or scores to go by


class Call(NamedTuple):
    """A turn that is due."""

    speaker: str
    stage: Stage = "opening"
    cues: tuple[str, ...] = ()


@dataclass(frozen=True)
class Agenda:
    """The turns that are due at one moment of a debate.

    Attributes:
        twins: Those who can speak, in their order.
        has_mediator: There is something to mediate.
        may_write: The mediator may add candidates.
        is_amended: A move has made another ballot necessary.
    """

    thread: Thread
    config: RoomConfig
    proposal: Proposal
    submissions: Submissions
    positions: Mapping[str, Ballot]
    standing: Standing
    twins: Sequence[str]
    has_mediator: bool
    may_write: bool
    is_amended: bool

    def list_calls(self) -> list[Call]:
        """Return who has not spoken on this version, then replies, then the mediator, then who may meet a need."""
        first, replies, helpers = list[Call](), list[Call](), list[Call]()
        for person in self.twins:
            call = self._call_twin(person)
            if call is None or self._waits_for_drafts(call):
                continue
            if not self._count_turns(person):
                first.append(call)
            elif self._may_reply:
                replies.append(call)
            elif self._list_needs(person) and not self.is_amended:  # or else it is called on the next version
                helpers.append(call)
        mediator = [self._mediator_call] if self._mediator_call else []
        if self.config.proposal.open_issues and not (self.config.model or self.thread.current_turns):
            return [*mediator, *first]  # Offline it reads no arguments, and its draft gives twins something to answer.
        return [*first, *replies, *mediator, *helpers]

    @cached_property
    def is_closing(self) -> bool:
        """Whether the wording is final, so that nobody adds a candidate."""
        if not self.config.model:
            return False
        drafted = _count_cue(_DRAFTING, self._turns)
        if self.thread.debated_versions >= _DRAFTING_TURNS or drafted >= _MAX_DRAFTING_TURNS:
            return True
        if self._is_blind:  # Without a critique, a second try is worth its ballot only if nothing is possible yet.
            tries = 1 if self.standing.leader else _DRAFTING_TURNS
            return _count_cue(_SEARCHING, self._turns) + drafted >= tries
        may_revise = self._list_new_input() and not _count_cue(_DRAFTING, self.thread.new_turns)
        return drafted >= _DRAFTING_TURNS and not may_revise

    @property
    def has_only_searched(self) -> bool:
        """Whether the mediator wrote all its proposals before it had heard anybody, so that none is worth revising."""
        return bool(_count_cue(_SEARCHING, self._turns)) and not _count_cue(_DRAFTING, self._turns)

    # Twins

    def _call_twin(self, person: str) -> Call | None:
        if self._count_turns(person) >= self.config.speeches:
            return None
        cues = [
            *self._list_position(person),
            *self._list_news(person),
            *self._list_moves_to_answer(person),
            *self._list_comments(person),
            *self._list_needs(person),
            *self._list_facts_to_check(person),
        ]
        if not (cues or self._is_critic(person)):
            return None
        if self.standing.needs_debate:  # Whatever a twin is called for, it also answers the ballot.
            cues += [self._ballot_cue, self._leader_cue]
        return Call(person, self._choose_stage(person), tuple(cues))

    def _waits_for_drafts(self, call: Call) -> bool:
        """The mediator takes up a sent position at once, and twins then answer both in one turn.

        If it has only a revision left, the sender's twin goes first, so that one ballot also counts its facts.
        """
        is_last_chance = self._list_position(call.speaker) and _count_cue(_DRAFTING, self._turns)
        if call.stage == "opening" or (is_last_chance and self._mediator_call):
            return False
        cues = set(self._mediator_call.cues if self._mediator_call else ())
        if self.is_amended:
            cues.update(*(turn.cues for turn in self.thread.current_turns))
        senders = {each.person for each in self.proposal.comments if each.is_position and _make_cue(each.id) in cues}
        return any(map(self._has_only_sent_words, senders.intersection(self.twins)))

    def _has_only_sent_words(self, person: str) -> bool:
        """Whether the twin's LLM argues from a position that all have read, without scores that it could add."""
        has_sent = any(each.is_position for each in self.proposal.list_comments(person))
        return bool(self.config.model) and has_sent and self.standing.ballots[person].secret

    def _has_had_its_say(self, person: str) -> bool:
        """Such a twin argues once in a round. After that it only answers questions, people, needs and facts."""
        return self._has_only_sent_words(person) and any(turn.speaker == person for turn in self.thread.new_turns)

    def _choose_stage(self, person: str) -> Stage:
        is_new = self._list_position(person) or not self._has_had_turn(person)
        if is_new and not self._has_only_sent_words(person):
            return "opening"
        if not self._is_critic(person):
            return "reply"
        return "closing" if self.is_closing else "critique"

    def _list_position(self, person: str) -> list[str]:
        """A twin states its position again when its person sends a new one, or their profile changes."""
        if not self._has_argument(person):
            return []
        sent = [each.id for each in self.proposal.comments if each.is_position and each.person == person]
        return self._keep_unheard(person, [_make_cue("position", person, sent, self._count_profile_changes(person))])

    def _list_news(self, person: str) -> list[str]:
        has_news = person in self.positions and self.positions[person].has_news
        if not has_news or self._has_had_its_say(person):
            return []
        return self._keep_unheard(person, [_make_cue("news", self._contents, self.positions[person].terms_digest)])

    def _list_facts_to_check(self, person: str) -> list[str]:
        """An LLM looks for facts and offers in its person's comments, and may deny a fact that has moved somebody."""
        if not (self.config.model and self._has_argument(person)):
            return []
        cues = [_make_cue("own", each.id) for each in self.proposal.list_comments(person)]
        moving = {key for position in self.positions.values() for change in position.changes for key in change.terms}
        for turn in reversed(self.thread.new_turns):
            if turn.speaker == person:
                break
            cues += [move.id for move in self._list_moves(turn) if move.claim and move.claim.key in moving]
        return self._keep_unheard(person, cues)

    def _list_needs(self, person: str) -> list[str]:
        """An unmet need calls a twin again if it has something else to offer, or after somebody's "no"."""
        if person not in self.positions:
            return []
        moves, known = self.thread.record.moves, self.positions[person].terms_digest
        refusals = sum(not each.confirms for each in self.submissions.select(ConfirmationAnswer))
        met = {move.commitment.need for move in moves if move.commitment}
        unmet = [move.need.key for move in moves if move.need and move.speaker != person and move.need.key not in met]
        return self._keep_unheard(person, (_make_cue(key, known, refusals) for key in unmet))

    def _list_moves_to_answer(self, person: str) -> list[str]:
        """Return the replies to the person, the questions to all, and the drafts that need no new ballot."""
        own = self._collect_remarks(person)
        scored = {each.id for each in self.standing.options}
        ids = list[str]()
        for move in self._current_moves:
            if move.kind != "ask" and self._has_had_its_say(person):
                continue
            addressed = move.argument.replies_to if move.argument and move.speaker != MEDIATOR else ()
            asks_all = move.kind == "ask" and not (addressed or move.need)
            answers_person = not own.isdisjoint(addressed)
            if move.speaker != person and (answers_person or asks_all or move.package in scored):
                ids.append(move.id)
        return self._keep_unheard(person, ids)

    def _list_comments(self, person: str) -> list[str]:
        """A comment calls the twin that it answers, and otherwise the first few that have something to say."""
        if not self._has_argument(person):
            return []
        own, ids = self._collect_remarks(person), list[str]()
        signed = set[str]().union(*map(self._collect_remarks, self.twins))
        for comment in self.proposal.comments:
            is_for_all = comment.replies_to not in signed and _count_cue(comment.id, self._turns) < _MAX_REPLIES
            if comment.person != person and (comment.replies_to in own or is_for_all):
                ids.append(comment.id)
        return self._keep_unheard(person, ids)

    def _is_critic(self, person: str) -> bool:
        """Whether the ballot calls this twin. If its own is secret, that must not depend on its scores."""
        standing = self.standing
        cue = self._leader_cue if self.is_closing else self._ballot_cue
        if not (standing.needs_debate and self._keep_unheard(person, [cue])) or self._has_had_its_say(person):
            return False
        is_newcomer = not self._has_had_turn(person)
        if self._is_at_rest:
            return is_newcomer and standing.is_deadlocked
        if is_newcomer or not self.config.model:
            return True
        if sum(bool(turn.moves) for turn in self.thread.current_turns) >= _MAX_CRITICS:
            return False
        return standing.ballots[person].secret or not self._is_content(person)

    def _is_content(self, person: str) -> bool:
        """An acceptance lasts as long as its option. If no draft has ended a deadlock, both sides must say why."""
        standing, moves = self.standing, self.thread.record.moves
        if standing.leader is None:
            return False
        leader = standing.leader.id
        if standing.is_deadlocked and not self.is_closing and all(move.package != leader for move in moves):
            return False
        accepting = {move.speaker for move in moves if move.kind == "accept" and move.option == leader}
        return person in accepting | standing.list_content(leader)

    @property
    def _is_at_rest(self) -> bool:
        """Whether an earlier round has held the debate, and nothing has taken it up again."""
        return bool(self.thread.earlier_turns) and not (self.thread.new_turns or self._mediator_call)

    @cached_property
    def _may_reply(self) -> bool:
        """Whether a twin may speak a second time on one version."""
        turns = [(each.speaker, each.version) for each in self.thread.new_turns if each.speaker != MEDIATOR]
        second_turns = len(turns) - len(set(turns))
        return not self.config.model or second_turns < _MAX_REPLIES

    # The mediator

    @cached_property
    def _mediator_call(self) -> Call | None:
        if not self.has_mediator or self.is_closing or self._count_turns(MEDIATOR) >= self.config.speeches:
            return None
        if self.is_amended and self._count_turns(MEDIATOR):
            return None
        drafts = {move.package for move in self._current_moves if move.speaker == MEDIATOR}
        cues = [move.id for move in self._current_moves if move.kind == "object" and move.option in drafts]
        if self.standing.needs_debate:
            cues.append(_make_cue(self._contents, self.may_write))
        cues = [*self._keep_unheard(MEDIATOR, cues), *self._list_new_input()]
        if not cues:
            return None
        if self.may_write:
            cues.append(_SEARCHING if self._is_blind else _DRAFTING)
        return Call(MEDIATOR, cues=tuple(cues))

    @cached_property
    def _is_blind(self) -> bool:
        """Whether nobody has commented, has anything to argue from, or shows their scores."""
        is_any_known = any(each.has_argument or not each.secret for each in self.positions.values())
        return not (is_any_known or self.proposal.comments)

    def _list_new_input(self) -> list[str]:
        """Return the comments and positions that it has not read. A written leader can improve even if all like it."""
        leader = self.standing.leader
        can_improve = self.standing.needs_debate or (leader and leader.text)
        if not (self.config.model and self.may_write and can_improve):
            return []
        cues = [_make_cue(each.id) for each in self.proposal.comments]
        arguing = {move.speaker for move in self.thread.record.moves if move.argument} - {MEDIATOR}
        cues += [_make_cue(person, self._count_profile_changes(person)) for person in sorted(arguing)]
        return self._keep_unheard(MEDIATOR, cues)

    # Cues

    @cached_property
    def _contents(self) -> str:
        """What the ballot is about. No vote changes this."""
        candidates = sorted(each.id for issue in self.proposal.issues for each in issue.candidates)
        return _make_cue(candidates, sorted(str(move.key) for move in self.thread.record.changes))

    @property
    def _ballot_cue(self) -> str:
        return _make_cue(self._contents, self.standing.is_deadlocked)

    @property
    def _leader_cue(self) -> str:
        return _make_cue(self.standing.leader and self.standing.leader.id)

    @cached_property
    def _turns(self) -> list[TurnTaken]:
        return [*self.thread.earlier_turns, *self.thread.new_turns]

    @cached_property
    def _current_moves(self) -> list[Move]:
        return [move for turn in self.thread.current_turns for move in self._list_moves(turn)]

    def _list_moves(self, turn: TurnTaken) -> list[Move]:
        return [self.thread.record.moves[number - 1] for number in turn.moves]

    def _has_had_turn(self, person: str) -> bool:
        return any(turn.speaker == person for turn in self._turns)

    def _collect_remarks(self, person: str) -> set[str]:
        """Return the IDs of what has been said under the person's name."""
        moves = {move.id for move in self.thread.record.moves if move.speaker == person and not move.secret}
        return moves | {each.id for each in self.proposal.comments if each.person == person}

    def _count_turns(self, speaker: str) -> int:
        """Count those on the current version only."""
        return sum(turn.speaker == speaker for turn in self.thread.current_turns)

    def _count_profile_changes(self, person: str) -> int:
        return sum(isinstance(each, ProfileChanged) for each in self.submissions.get_own(person).values())

    def _has_argument(self, person: str) -> bool:
        return person in self.positions and self.positions[person].has_argument

    def _keep_unheard(self, speaker: str, cues: Iterable[str]) -> list[str]:
        """Return the cues for which the speaker has not been called yet."""
        heard = {cue for turn in self._turns if turn.speaker == speaker for cue in turn.cues}
        return [cue for cue in cues if cue not in heard]


def _make_cue(*parts: object) -> str:
    return derive_id("cue", *map(str, parts)).hex[:12]


def _count_cue(cue: str, turns: Iterable[TurnTaken]) -> int:
    return sum(cue in turn.cues for turn in turns)
