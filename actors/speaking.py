"""What a twin says in a room: a position, a confidential note and, in a poll, further options.

Other people read these words. So a prompt here holds nothing of the person but the wordings of their `group` entries
and their own posts, and the note is a choice among wordings. Without an LLM, a position consists of those wordings.
"""

import logging
from collections.abc import Awaitable, Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from itertools import chain

from actors.profile.disclosure import DisclosurePolicy
from actors.prompts import POSITION_PROMPT
from actors.rating.checks import build_bare_request, list_match_options
from actors.relevance import SHORTLIST, ask_with_fitting
from actors.selection import EntrySelector
from offline.matching.matcher import find_likes, rate_option, select_candidates
from offline.text.topics import find_topics
from parley.errors import LlmError
from parley.issues import Issue
from parley.iterables import take_fitting
from parley.llm.answers import ask_and_read, compose_prompt, require_numbers, retry_without_passages
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatModel
from parley.profile.description import join_phrases
from parley.profile.entries import ProfileEntry
from parley.profile.estimates import Estimate
from parley.profile.lines import add_date, sort_by_date
from parley.profile.matching import MatchRequest
from parley.profile.tastes import Preference
from parley.records import Value
from parley.rooms.debate import MAX_MESSAGE_LENGTH, CandidateStance, Message, MessageKind, Opening, Source
from parley.rooms.question import RoomQuestion
from parley.schedule import load_zone
from parley.text.words import collect_stems, measure_overlap

log = logging.getLogger(__name__)

MAX_NOTE_ENTRIES = 15
"""The most wishes in a note and entries in a private answer. Without an LLM, also the most ordinary hard limits."""

_MAX_POST_CHARS = 8_000  # of a prompt
_MAX_STATEMENT_CHARS = 2_000  # of a position that code writes
_MIN_NAMING_OVERLAP = 0.6
_MIN_STANCE_LEAN = 0.3  # "I do not mind it" takes no side.


class Speech(Value):
    """What you say for the person, and the numbers of the entries behind it."""

    text: str
    used: tuple[int, ...] = ()


async def _write(model: ChatModel, prompt: str, data: Mapping[str, object], sources: Sequence[Source]) -> Speech:
    """Have the LLM write a message from numbered entries. The text is empty if it has nothing to say."""
    numbered = {number: source.text for number, source in enumerate(sources, 1)}

    def read(speech: Speech) -> Speech:
        """Return the LLM's speech. Raises ValueError if it is too long, or cites no entry or an unknown one."""
        require_numbers(speech.used, numbered, "entry")
        if speech.text.strip() and not speech.used:
            raise ValueError("list the entries that you `used`, or leave the text empty")
        if len(speech.text) > MAX_MESSAGE_LENGTH:
            raise ValueError("the text is too long")
        return speech.replace(text=speech.text.strip())

    return await ask_in_debate(model, prompt, {**data, "entries": numbered}, Speech, read)


async def ask_in_debate[S: Value, R](
    model: ChatModel, prompt: str, data: Mapping[str, object], schema: type[S], read: Callable[[S], R]
) -> R:
    """Ask as `ask_and_read` does. If the provider refuses, the debate and the project's notes are left out."""
    bare = {name: value for name, value in data.items() if name not in ("debate", "project")}
    ask = partial(ask_and_read, model, schema=schema, read=read)
    return await retry_without_passages(ask, compose_prompt(prompt, data), compose_prompt(prompt, bare))


WRITE_POSITION = Job("debate", llm=_write)
WRITE_TURN = Job("debate", llm=_write, cached=False)


async def _log_nothing(ids: Collection[str]) -> None:
    pass


@dataclass(frozen=True)
class Speaker:
    """Speaks for one person on one proposal.

    Attributes:
        model: None in offline mode.
        log_sources: Gets the IDs of the entries and posts that words cite, before those leave the twin.
    """

    policy: DisclosurePolicy
    proposal: RoomQuestion
    selector: EntrySelector
    model: ChatModel | None = None
    log_sources: Callable[[Collection[str]], Awaitable[None]] = _log_nothing

    async def write_position(self) -> Opening:
        """Write the person's position for the group and their note for the mediator, and log the sources of both.

        There is neither if they only vote, or the vote is secret. The debate is not read. A failure of the LLM is
        reported in the result.
        """
        opening = Opening(person=self.policy.profile.person, mode=self.policy.mode)
        if opening.mode == "only_vote" or self.proposal.is_secret:
            return opening

        searches = await self.selector.list_searches(self.proposal)
        if self.model is None:
            return await self._compile_position(opening.replace(note=await self._select_note(searches)))

        opening = opening.replace(note=await self._select_note(searches))
        await self.log_sources([source.id for source in opening.note])

        write = partial(WRITE_POSITION.run, self.model, POSITION_PROMPT, self._describe_question())
        selected = await self.selector.select(self._entries, searches)
        try:
            return opening.replace(position=await ask_with_fitting(partial(self._speak, "position", write), selected))
        except LlmError as error:
            return opening.replace(llm_failure=error.failure)

    async def write_reply(self) -> Message | None:
        """Propose the person's likes for the open issues without an LLM, and log the sources.

        Return None if the twin may not speak unasked, or has nothing to add.
        """
        if not self._speaks_freely:
            return None

        proposed, liked = self._propose_likes(self._entries)
        await self.log_sources(liked)
        return self._build_message("reply", _word_proposed(proposed, self._entries), liked, proposed)

    @property
    def _speaks_freely(self) -> bool:
        """Whether the twin may speak without its person's approval. It never may in a secret vote."""
        return self.policy.mode == "speak_for_me" and not self.proposal.is_secret

    async def _speak(
        self,
        kind: MessageKind,
        write: Callable[[Sequence[Source]], Awaitable[Speech]],
        selected: Sequence[ProfileEntry],
    ) -> Message | None:
        """Have the LLM `write` a message from entries and posts, and log those that it cites.

        Return None if there is nothing to say.
        """
        read = self._list_sources(selected)
        if not read:
            return None

        speech = await write(read)
        message = self._build_message(kind, speech.text, [source.id for source in read])
        if message is None:
            return None

        used = [source.id for number, source in enumerate(read, 1) if number in speech.used]
        await self.log_sources(used)
        return message.replace(used=used)

    def _build_message(
        self,
        kind: MessageKind,
        text: str,
        sources: Collection[str],
        proposed: Mapping[str, tuple[Candidate, ...]] | None = None,
    ) -> Message | None:
        """Build a message of the twin, or return None for an empty text. The room gives it its ID."""
        if not text:
            return None
        person = self.policy.profile.person
        ids = tuple(dict.fromkeys(sources))
        text = text[:MAX_MESSAGE_LENGTH]
        return Message(
            kind=kind, id="", person=person, text=text, by_twin=True, sources=ids, used=ids, proposed=proposed or {}
        )

    @cached_property
    def _entries(self) -> list[ProfileEntry]:
        """The entries that the group may hear."""
        return self.policy.list_entries("group")

    @cached_property
    def _labels(self) -> list[str]:
        """The labels of all that the room's issues offer to choose from."""
        return [subject.original.label for issue in self.proposal.issues for subject in issue.list_subjects()]

    def _list_sources(self, selected: Sequence[ProfileEntry]) -> list[Source]:
        """List what to speak from: entries as dated lines, oldest first, and then posts."""
        timezone = self.policy.profile.timezone
        lines = [Source(id=entry.id, text=add_date(entry.wording, entry, timezone)) for entry in sort_by_date(selected)]
        return lines + _fit(self.policy.posts, _MAX_POST_CHARS)

    async def _select_note(self, searches: Sequence[str]) -> list[Source]:
        """Choose the wordings for the mediator: all hard limits, which a position may omit, and then kept wishes.

        A few confidential entries all go in, except for diets in a choice without food or an outing. If there are more,
        or some only lack a release, those go in that bear on the question.
        """
        may_have_food = bool(self.proposal.open_issues or find_topics(self.proposal))
        confidential = self.policy.list_entries("mediator")
        open_limits = [entry for entry in self.policy.list_entries("group") if entry.value.is_hard]
        entries = [entry for entry in confidential + open_limits if may_have_food or entry.value.disclosure != "food"]

        if len(entries) > MAX_NOTE_ENTRIES or any(map(self._is_unreleased_wish, entries)):
            entries = await self._keep_bearing(await self.selector.select(entries, searches))

        vital = [entry for entry in entries if entry.value.is_hard and entry.is_vital]
        limits = [entry for entry in entries if entry.value.is_hard and not entry.is_vital]
        wishes = [entry for entry in entries if not entry.value.is_hard]
        if self.model is None:  # Nobody has judged which of many limits bear on the question.
            limits = limits[:MAX_NOTE_ENTRIES]
        return [word_for_mediator(entry) for entry in (*vital, *limits, *wishes[:MAX_NOTE_ENTRIES])]

    def _is_unreleased_wish(self, entry: ProfileEntry) -> bool:
        """Return whether an entry is no hard limit, and would be for the group if its source were released."""
        return self.policy.awaits_release(entry) and not entry.value.is_hard

    async def _keep_bearing(self, entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Keep the entries that bear on the question, as the LLM judges. Allergies and access needs always stay.

        Code cannot tell what a confidential wish bears on. So without the LLM, only unreleased entries go: those that a
        position would not use.
        """
        if self.model:
            try:
                bearing = await ask_with_fitting(partial(SHORTLIST.run, self.model, self._describe_question()), entries)
                return [entry for entry in entries if entry.is_vital and entry not in bearing] + bearing
            except LlmError as error:
                log.warning("The LLM did not shortlist a note; code does", extra={"code": error.code})

        unreleased = list(filter(self._is_unreleased_wish, entries))
        _, used = self._propose_likes(unreleased)
        for _, _, estimate in self._rate_listed(unreleased):
            used += estimate.evidence
        unrelated = {entry.id for entry in unreleased if not (entry.id in used or self._names_topic(entry))}
        return [entry for entry in entries if entry.id not in unrelated]

    def _describe_question(self) -> dict[str, object]:
        """Return a prompt's data with the listed options."""
        zone = load_zone(self.proposal.timezone)
        options = {issue.name: issue.describe(zone) for issue in self.proposal.issues if issue.candidates}
        return self._build_prompt_data(options=options)

    def _build_prompt_data(self, **more: object) -> dict[str, object]:
        """Return a prompt's day, project, question, person and `more`, without the empty fields."""
        proposal = self.proposal
        data = {
            "today": f"{proposal.asked_at.astimezone(load_zone(proposal.timezone)):%a %Y-%m-%d}",
            "project": () if self.policy.is_guest else proposal.background,
            "question": proposal.question,
            **more,
            "person": proposal.get_name(self.policy.profile.person),
        }
        return {name: value for name, value in data.items() if value}

    @cached_property
    def _request(self) -> MatchRequest:
        """The request, still without options, with which the offline matcher judges for this room."""
        return build_bare_request(self.policy.profile, self.proposal)

    async def _compile_position(self, opening: Opening) -> Opening:
        """Add a position to an opening without an LLM, by joining the relevant entries' wordings."""
        rated = {id for _, _, estimate in self._rate_listed(self._entries) for id in estimate.evidence}
        proposed, liked = self._propose_likes(self._entries)
        used = {*rated, *liked}
        entries = [entry for entry in self._entries if entry.id in used or self._names_topic(entry)]
        entries = [entry for entry in entries if not self._is_given_up(entry)]
        entries.sort(key=lambda entry: entry.id not in rated)

        said = _fit(list(map(_word_entry, entries)), _MAX_STATEMENT_CHARS)
        sources = [*(source.id for source in said), *liked]
        await self.log_sources([*sources, *(source.id for source in opening.note)])

        sentences = dict.fromkeys(source.text if source.text[-1] in ".!?…" else f"{source.text}." for source in said)
        text = " ".join([*sentences, _word_proposed(proposed, self._entries)]).strip()
        position = self._build_message("position", text, sources, proposed)
        if position:
            position = position.replace(stances=self._list_stances(said))
        return opening.replace(position=position)

    def _list_stances(self, said: Sequence[Source]) -> list[CandidateStance]:
        """List the candidates that these statements are plainly for or against. A guess takes no side."""
        ids = {source.id for source in said}
        stances = []
        for issue, candidate, estimate in self._rate_listed([entry for entry in self._entries if entry.id in ids]):
            is_plain = estimate.basis == "stated" and abs(estimate.lean) >= _MIN_STANCE_LEAN
            if is_plain and issue.commits(self.policy.profile.person, candidate):
                stances.append(CandidateStance(issue=issue.name, candidate=candidate.id, is_for=estimate.lean > 0))
        return stances

    def _rate_listed(self, entries: Sequence[ProfileEntry]) -> Iterator[tuple[Issue, Candidate, Estimate]]:
        """Yield the offline estimates that these entries give each candidate of each issue."""
        request = self._request.replace(profile=self.policy.profile.replace(entries=entries))
        for issue in self.proposal.issues:
            found = {subject: rate_option(request, option) for subject, option in list_match_options(issue).items()}
            for candidate in issue.candidates:
                for estimate in found.get(issue.find_subject(candidate), ()):
                    yield issue, candidate, estimate

    def _is_given_up(self, entry: ProfileEntry) -> bool:
        """Return whether an entry is a like that the person's own limits rule out, so the twin must not ask for it."""
        if not (isinstance(entry.value, Preference) and entry.value.score > 0 and self.policy.profile.limits):
            return False
        return not select_candidates(self._request, "", [Candidate(id=entry.id, label=entry.value.subject)], 1)

    def _names_topic(self, entry: ProfileEntry) -> bool:
        """Return whether an entry shares a word with the question's topic, or names one of the options."""
        topic = collect_stems(self.proposal.question) - collect_stems(" ".join(self._labels))
        if collect_stems(entry.value.to_edge().object) & topic:
            return True
        return any(measure_overlap(label, entry.wording) >= _MIN_NAMING_OVERLAP for label in self._labels)

    def _propose_likes(self, entries: Sequence[ProfileEntry]) -> tuple[dict[str, tuple[Candidate, ...]], list[str]]:
        """Propose for open issues the likes among these entries that are not listed and break no limit.

        Return the candidates by issue name, and the IDs of the entries behind them.
        """
        proposed = {}
        sources = []
        for issue in self.proposal.open_issues:
            if issue.subject_kind != "option":
                continue

            listed = [option for other in self.proposal.issues for option in list_match_options(other).values()]
            request = self._request.replace(options=listed)
            wordings = [(entry, entry.wording) for entry in entries]
            liked = find_likes(wordings, issue.name, self.proposal.question, self.proposal.issues)
            new = [like for like in liked if not _is_listed(like, issue)]
            if candidates := select_candidates(request, issue.name, new, issue.max_suggestions):
                proposed[issue.name] = candidates
                sources += [liked[candidate] for candidate in candidates]
        return proposed, sources


def _is_listed(like: Candidate, issue: Issue) -> bool:
    """Return whether an option of the issue has all the words of a like, as "grilled sardines" has for "sardines"."""
    stems = collect_stems(like.label)
    return any(stems < collect_stems(candidate.label) for candidate in issue.candidates)


def _word_entry(entry: ProfileEntry) -> Source:
    """Return an entry as a source, in the words that others may hear."""
    return Source(id=entry.id, text=entry.wording)


def word_for_mediator(entry: ProfileEntry) -> Source:
    """Return an entry of `DisclosurePolicy.list_entries` as a source, saying what the mediator may repeat of it."""
    is_safety_rule = entry.value.is_hard and entry.value.disclosure in ("food", "access")
    return Source(id=entry.id, text=entry.wording, is_safety_rule=is_safety_rule, is_open=entry.audience == "group")


def _word_proposed(proposed: Mapping[str, Sequence[Candidate]], entries: Sequence[ProfileEntry]) -> str:
    """Return a sentence such as "I propose sushi or Thai food.", or an empty text without candidates.

    A label keeps its capital unless the entries write it without one.
    """
    names = []
    for candidate in chain(*proposed.values()):
        plain = candidate.label[0].lower() + candidate.label[1:]
        name = plain if any(plain in entry.wording for entry in entries) else candidate.label
        if name not in names:
            names.append(name)
    return f"I propose {join_phrases(names, 'or')}." if names else ""


def _fit(sources: Sequence[Source], space: int) -> list[Source]:
    """Return as many non-empty sources as fit into `space` characters, preferring the first."""
    return take_fitting((source for source in sources if source.text), lambda source: len(source.text), space)
