"""Speak for a person in a poll, by repeating the wordings that the group may hear."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import override

from actors.rating.checks import build_bare_request, list_match_options
from actors.speaking import Proposed, Speaker, fit_sources, word_proposed
from offline.matching.matcher import find_likes, rate_option, select_candidates
from offline.text.topics import find_topics_by_issue
from parley.issues import Issue
from parley.options import Candidate
from parley.profile.entries import ProfileEntry
from parley.profile.estimates import Estimate
from parley.profile.matching import MatchRequest
from parley.profile.tastes import Preference
from parley.rooms.debate import CandidateStance, Message, Opening, Source
from parley.rooms.proposals import Proposal
from parley.text.words import collect_stems, measure_overlap

_MAX_STATEMENT_CHARS = 2_000
_MIN_NAMING_OVERLAP = 0.6
_MIN_STANCE_LEAN = 0.3  # "I do not mind it" takes no side.


class OfflineSpeaker(Speaker):
    """States a position and proposes likes. Without an LLM there is no mediator, so it has no note or answer."""

    @override
    async def answer_openly(self, asked: Sequence[Message]) -> list[Message]:
        return []

    @override
    async def answer_privately(self, asked: Sequence[str]) -> list[Source]:
        return []

    @override
    async def write_objection(self, proposal: Proposal, entry_ids: Sequence[str]) -> Message | None:
        return None

    @override
    async def _fill_opening(self, opening: Opening) -> Opening:
        rated = {id for _, _, estimate in self._rate_listed(self._entries) for id in estimate.evidence}
        proposed, liked = await self._propose_likes()
        used = {*rated, *liked}
        entries = [entry for entry in self._entries if entry.id in used or self._names_topic(entry)]
        entries = [entry for entry in entries if not self._is_given_up(entry)]
        entries.sort(key=lambda entry: entry.id not in rated)

        said = fit_sources([Source(id=entry.id, text=entry.wording) for entry in entries], _MAX_STATEMENT_CHARS)
        sources = [*(source.id for source in said), *liked]
        await self.log_sources(sources)

        sentences = dict.fromkeys(source.text if source.text[-1] in ".!?…" else f"{source.text}." for source in said)
        text = " ".join([*sentences, word_proposed(proposed, self._entries)]).strip()
        position = self._build_message("position", text, sources, proposed)
        return opening.replace(position=position and position.replace(stances=self._list_stances(said)))

    @override
    async def _propose_likes(self) -> tuple[Proposed, list[str]]:
        proposed = {}
        sources = []
        for issue in self.proposal.open_issues:
            if issue.subject_kind != "option":
                continue

            listed = [option for other in self.proposal.issues for option in list_match_options(other).values()]
            request = self._request.replace(options=listed)
            liked = find_likes(self._entries, issue.name, self.proposal.text, self.proposal.issues)
            new = [like for like in liked if not _is_listed(like, issue)]
            if candidates := select_candidates(request, issue.name, new, issue.max_suggestions):
                proposed[issue.name] = candidates
                sources += [liked[candidate] for candidate in candidates]
        return proposed, sources

    @cached_property
    def _request(self) -> MatchRequest:
        """The request, still without options, with which the offline matcher judges for this room."""
        request = build_bare_request(self.policy.profile, self.proposal)
        return request.replace(topics=find_topics_by_issue(self.proposal))

    @cached_property
    def _labels(self) -> list[str]:
        """The labels of all that the room's issues offer to choose from."""
        return [subject.original.label for issue in self.proposal.issues for subject in issue.list_subjects()]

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
        topic = collect_stems(self.proposal.text) - collect_stems(" ".join(self._labels))
        if collect_stems(entry.value.to_edge().object) & topic:
            return True
        return any(measure_overlap(label, entry.wording) >= _MIN_NAMING_OVERLAP for label in self._labels)


def _is_listed(like: Candidate, issue: Issue) -> bool:
    """Return whether an option of the issue has all the words of a like, as "grilled sardines" has for "sardines"."""
    stems = collect_stems(like.label)
    return any(stems < collect_stems(candidate.label) for candidate in issue.candidates)
