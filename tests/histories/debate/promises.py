"""The four promises of a debate to its people. The referee checks them at every step."""

from datetime import datetime
from typing import NamedTuple

from negotiation.debate.state import Debate
from negotiation.room_state.reader import Reader
from negotiation.view import RoomState, RoomView
from parley.events.room import PassStarted, ProposalMade
from parley.journal import select, select_events
from parley.rooms.submissions import CloseRequested, DeadlinePassed
from tests.histories.debate.model import Group, Text, find_words
from tests.histories.debate.players import read_text
from tests.histories.debate.system import System


class Post(NamedTuple):
    """A `text` that was posted `at` a time, with a stream `version`. None if the proposal was taken down."""

    text: Text | None
    version: int
    at: datetime


class Promises:
    """Follows what was posted, and what people have written."""

    def __init__(self, system: System, group: Group) -> None:
        self._system = system
        self._history = system.history
        self._group = group
        self._void = set[int]()  # the versions of the posts that a withdrawal may have hidden
        self._unread: dict[str, int] = {}  # by word, the stream version at which it was accepted
        self._excused = set[str]()  # the words that the mediator could not read
        self._absent = set[str]()  # whose twin has ever failed, so that the mediator may have left their words out

    def list_posts(self) -> list[Post]:
        posts = []
        for stored in select(self._history.events, ProposalMade):
            text = None
            if stored.event.proposal and not stored.event.is_blocked:
                resolution = stored.event.proposal.resolution
                text = read_text(resolution.label, resolution.details, resolution.facts)
            posts.append(Post(text, stored.version, stored.occurred_at))
        return posts

    # 1. A waiting room adopts only a resolution that was posted before the closing began.

    def check_closing(self, adopted: Text | None) -> None:
        kind = {"organiser": CloseRequested, "deadline": DeadlinePassed}.get(self._history.closed_by or "")
        if kind is None or not self._group.waits:
            return

        began = max(each.version for each in self._history.submissions if isinstance(each.event.submission, kind))
        posted = [post.text for post in self.list_posts() if post.version < began]
        assert adopted is None or adopted in posted, "adopted a text that was not posted before the closing began"
        assert not select_events(self._history.events[began:], PassStarted), "closing has called the mediator"

    # 2. No adoption passes over a person's own veto.

    def check_vetoes(self, adopted: Text) -> None:
        for uid in (*self._group.seated, *self._group.removed):
            assert not self._group.people[uid].find_answer(adopted).is_veto, "adopted over a person's own veto"

    # 3. An agreement outlives everything but a change of its resolution.

    def note_versions(self) -> None:
        """Tell the model which texts are hidden by now. `check_withdrawal` says which ones may be."""
        if self._void:
            posted = [version.resolution for version in Debate(self._history).versions]
            hidden = set(self._group.texts) - {read_text(one.label, one.details, one.facts) for one in posted}
            for person in self._group.people.values():
                person.hidden = hidden

    def check_agreements(self, state: RoomState, shown: Text | None) -> None:
        agreed = sum(person.find_response(shown) == "agreed" for person in self._group.list_seated())
        assert state.debate.agreed <= agreed, "an agreement holds for another text"
        assert state.debate.agreed == agreed, "an agreement is lost"

    def check_change(self, before: Text | None, after: Text | None) -> None:
        """Check that a text goes only if it is hidden, or if its author saw it and meant to change it."""
        if before in (None, after) or self._group.is_plan or before.word in self._system.mediator.revised:
            return
        hidden = [post.text for post in self.list_posts() if post.version in self._void]
        assert before in hidden, "the resolution changed, although nobody meant it to"

    def check_withdrawal(self, written: int, before: Text | None, after: Text | None) -> None:
        """Check that the withdrawal of words that were `written` at a stream version spares the earlier texts."""
        posts = [post for post in self.list_posts() if post.version not in self._void]
        earlier = [post.text for post in posts if post.version < written]
        is_taken_down = any(post.text is None for post in posts[len(earlier) - 1 :])  # for a veto
        if earlier and not is_taken_down and self._history.status == "open":
            assert after in (earlier[-1], before), "a withdrawal took down a resolution that is older than its words"
        self.note_hiding(written)

    def note_hiding(self, since: int = 0) -> None:
        self._void.update(post.version for post in self.list_posts() if post.version > since)

    # 4. Words that were accepted reach the mediator, or their author is told that they did not.

    def note_words(self, word: str) -> None:
        self._unread[word] = self._history.version

    def note_pass(self, start: int) -> None:
        """Note that the pass which began at this stream version has come to a good end."""
        heard = self._system.mediator.heard
        self._unread = {word: at for word, at in self._unread.items() if at > start or word not in heard}

    def list_unheard(self) -> list[str]:
        """Return the words that the mediator has not read, although nothing has kept it from that."""
        unheard = set(self._list_unread()) - self._excused - self._system.mediator.heard
        return [word for word in unheard if not self._has_excuse(word)]

    def check_words(self, view: RoomView, state: RoomState) -> None:
        """Check that each author of unheard words is told, and that the reader of this `state` is not misled."""
        group = self._group
        if group.is_plan or state.status == "cancelled":
            return

        unread = self._list_unread()
        self._excused.update(unread if state.status == "closed" else filter(self._has_excuse, unread))
        self._absent.update(self._system.weather.down, self._system.weather.confused)
        if view.reader.person not in self._absent | {group.words[word].person for word in unread}:
            assert not state.debate.you.notice, "somebody is told of unread words, but has none"

        for uid in {group.words[word].person for word in unread if word not in self._system.mediator.heard}:
            own = view.show_to(Reader(uid, insider=True, is_guest=uid in group.guests)).build_state()
            is_pass_coming = own.progress.next_pass_at or own.progress.waiting_for
            assert is_pass_coming or own.debate.you.notice, (
                f"words of {uid} never reached the mediator, and nobody was told"
            )

    def _list_unread(self) -> list[str]:
        group = self._group
        kept = self._unread.keys() - group.withdrawn - group.declined
        return [word for word in kept if group.words[word].person in group.seated]

    def _has_excuse(self, word: str) -> bool:
        """Return whether a rule lets the mediator go without a word. Another's failure or budget is no excuse."""
        kind, uid = self._group.words[word]
        is_left_out = word in self._group.refused or (kind == "private" and self._group.people[uid].has_missed_check)
        weather = self._system.weather
        return is_left_out or uid in weather.spent or weather.is_llm_down or self._system.mediator.has_failed

    def find_version(self, word: str) -> int:
        """Return the stream version at which a word entered the room. If it has not, it is that of the next event."""
        events = (stored for stored in self._history.events if word in find_words(stored.event.model_dump_json()))
        return next((stored.version for stored in events), self._history.version + 1)
