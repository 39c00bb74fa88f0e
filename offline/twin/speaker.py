"""Speak for a person in a poll, by repeating the wordings that the group may hear."""

from collections.abc import Sequence
from copy import replace
from typing import override

from actors.representing.judging.request import is_in_force
from actors.representing.speaking import Speaker, get_liked
from offline.matching.matcher import find_likes, is_ruled_out, weigh_entries
from offline.text.subjects import list_subjects
from parley.options import OptionList
from parley.profile.entries import ProfileEntry
from parley.rooms.debate import Message, Opening, Rejoinder
from parley.rooms.proposals import Proposal
from parley.text.words import collect_stems, measure_overlap

_MIN_NAMING_OVERLAP = 0.6


class OfflineSpeaker(Speaker):
    """States a position and proposes likes. Without an LLM there is no mediator, so it has no note or reply."""

    @override
    async def write_reply(self) -> Rejoinder:
        return Rejoinder()

    @override
    async def write_objection(self, proposal: Proposal, entry_ids: Sequence[str]) -> Message | None:
        return None

    @override
    async def _open_debate(self, opening: Opening) -> Opening:
        return replace(opening, position=await self._assemble_statement())

    @override
    async def _list_relevant_entries(self) -> list[ProfileEntry]:
        question = self.question
        subjects = [subject for listed in question.lists for subject in list_subjects(question, listed)]
        rated = set()
        for subject in subjects:
            in_force = [entry for entry in self._entries if is_in_force(entry, subject.option, question.asked_at)]
            rated |= {ground.id for ground in weigh_entries(in_force, subject, question)}

        labels = [subject.label for subject in subjects]
        entries = [entry for entry in self._entries if entry.id in rated or self._names_topic(entry, labels)]
        entries = [entry for entry in entries if not self._is_given_up(entry)]
        return sorted(entries, key=lambda entry: entry.id not in rated)

    @override
    async def _keep_safe_to_say(self, entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        return list(entries)

    @override
    async def _pick_likes(self, listed: OptionList, likes: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        labels = [collect_stems(option.label) for option in listed.options]  # "Grilled sardines" covers "sardines".
        new = [entry for entry in likes if not any(collect_stems(get_liked(entry)) < label for label in labels)]
        return find_likes(new, self.policy.profile, self.question, listed)

    def _is_given_up(self, entry: ProfileEntry) -> bool:
        """Return whether an entry is a like that the person's own limits rule out, so the twin must not ask for it."""
        liked = get_liked(entry)
        return bool(liked) and is_ruled_out(liked, self.policy.profile, self.question)

    def _names_topic(self, entry: ProfileEntry, labels: Sequence[str]) -> bool:
        """Return whether an entry shares a word with the question's topic, or names one of the options' `labels`."""
        topic = collect_stems(self.question.text) - collect_stems(" ".join(labels))
        if collect_stems(entry.value.to_edge().object) & topic:
            return True
        return any(measure_overlap(label, entry.wording) >= _MIN_NAMING_OVERLAP for label in labels)
