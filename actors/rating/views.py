"""Hold an LLM to what it has said in a room. It never repeats a rating exactly, and that must move nobody.

An assessment changes only with the person's own evidence, and a shift is added only for news.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cached_property

from parley.attributes import ConstraintCheck
from parley.identity import derive_id
from parley.matching import MatchOption, MatchResult, News, is_only_a_time
from parley.profile.assessment import Assessment, HeldView, Shift
from parley.profile.entries import Profile
from parley.proposals import Proposal

type Views = Mapping[str, HeldView]
"""A twin's views in one room, by a digest of the option."""


class ViewKeeper:
    """Compares a matcher's result with the earlier `views`, and keeps those up to date.

    Args:
        news: The facts and offers that stand.
        context: If any of this has changed, all earlier views lapse.
        writings: For a plan, the IDs of all passages that could be found.
    """

    def __init__(
        self,
        profile: Profile,
        proposal: Proposal,
        news: Sequence[News],
        views: Views,
        context: Sequence[object],
        writings: Sequence[str] = (),
    ) -> None:
        self._writings = writings
        self._profile, self._proposal, self._context = profile, proposal, _digest(*context)
        self.news, self._standing = news, {each.key for each in news}
        self.views = {key: view for key, view in views.items() if view.context == self._context}

    def recall(self, options: Sequence[MatchOption], passages: Collection[str]) -> dict[MatchOption, Assessment]:
        """Return the assessments for which nothing has changed, given the IDs of the passages that are found now."""
        profile, recalled = self._profile, dict[MatchOption, Assessment]()
        stated = (*profile.entries, *profile.account, *self._proposal.comments)
        available = {*passages, *profile.decisions, *(each.id for each in stated)}
        for option in options:
            view = self._find(option)
            if view is None or view.circumstances != self._circumstances or view.assessment.estimate is None:
                continue
            cited = view.assessment.evidence.union(*(each.reasons for each in view.shifts))
            if cited <= available and _has_read(view, passages):
                recalled[option] = view.assessment
        return recalled

    def recall_items(self, options: Sequence[MatchOption]) -> dict[MatchOption, Assessment]:
        """Like `recall` for a plan's items, which stand even if a revision's other items turn up further passages."""
        recalled = dict[MatchOption, Assessment]()
        for option in options:
            view = self._find(option)
            if (
                view
                and view.circumstances == self._circumstances
                and (view.assessment.estimate or is_only_a_time(option))
            ):
                recalled[option] = view.assessment
        return recalled

    def has_news_for(self, option: MatchOption) -> bool:
        """Return whether a fact or an offer is still to be weighed for an option."""
        view = self._find(option)
        return bool(self._list_unweighed(view) if view else self._standing)

    def hold_assessment(self, option: MatchOption, fresh: Assessment, result: MatchResult) -> Assessment:
        """Return the assessment that counts, given the `fresh` one from a matcher's `result`."""
        earlier = self._find(option)
        if not result.read:  # The offline matcher always gives the same answer.
            if earlier and result.llm_failure and earlier.circumstances == self._circumstances:
                return earlier.assessment
            self.views.pop(_identify(option), None)
            return fresh
        read = tuple(sorted(map(_digest, result.read | fresh.evidence)))
        view = HeldView(assessment=fresh, context=self._context, circumstances=self._circumstances, read=read)
        if earlier:
            view = self._merge(earlier, view)
        self.views[_identify(option)] = view
        return view.assessment

    def hold_shifts(self, option: MatchOption, fresh: Shift | None, result: MatchResult) -> list[Shift]:
        """Return the shifts that apply, oldest first. A reason is answered once, so repetition adds nothing."""
        view = self._find(option)
        if view is None:
            return [fresh] if fresh else []
        applying = self._list_applying(view)
        if not result.read:  # An offline guess replaces no rating, but what the tables find counts.
            return [*applying, fresh.replace(estimate=None)] if fresh and fresh.checks else applying
        if fresh and self._list_unweighed(view).intersection(fresh.terms):
            answered = {id for each in applying for id in each.reasons}
            if answered.issuperset(fresh.reasons):
                fresh = fresh.replace(estimate=None, checks=[each for each in fresh.checks if each.status != "met"])
            if fresh.estimate or fresh.checks:
                view = view.replace(shifts=(*view.shifts, fresh))
        self.views[_identify(option)] = view.replace(heard=sorted(self._standing.union(view.heard)))
        return self._list_applying(view)

    @cached_property
    def _circumstances(self) -> str:
        own = [each.id for each in self._proposal.list_comments(self._profile.person) if not each.is_unedited]
        known = self._profile.model_dump_json(include={"entries", "busy", "calendars", "decisions", "account"})
        return _digest(known, own, len(self._proposal.participants), *self._writings)

    def _find(self, option: MatchOption) -> HeldView | None:
        return self.views.get(_identify(option)) if self.views else None

    def _list_applying(self, view: HeldView) -> list[Shift]:
        return [each for each in view.shifts if self._standing.issuperset(each.terms)]

    def _list_unweighed(self, view: HeldView) -> set[str]:
        """A term that counted only together with one which is gone must be weighed on its own."""
        cited = {key for each in view.shifts for key in each.terms}
        counting = {key for each in self._list_applying(view) for key in each.terms}
        return self._standing - (set(view.heard) - cited) - counting

    def _merge(self, earlier: HeldView, fresh: HeldView) -> HeldView:
        """The earlier rating stands unless what it cites is gone, or the fresh one cites something new."""
        old, new = earlier.assessment, fresh.assessment
        checks = old.checks
        if (earlier.circumstances, earlier.read) != (fresh.circumstances, fresh.read) or old.estimate is None:
            checks = tuple(self._update_checks(old, new))
        cited = new.estimate.evidence if new.estimate else ()
        if not (old.estimate and _has_read(fresh, old.estimate.evidence) and _has_read(earlier, cited)):
            return fresh.replace(assessment=new.replace(checks=checks))
        return fresh.replace(
            assessment=new.replace(checks=checks, estimate=old.estimate),
            heard=earlier.heard if set(fresh.read) <= set(earlier.read) else (),
            shifts=[each for each in earlier.shifts if _has_read(fresh, each.reasons)],
        )

    def _update_checks(self, old: Assessment, new: Assessment) -> Iterator[ConstraintCheck]:
        """An LLM that has read the news cannot take back what it found about a constraint."""
        before = {each.evidence_id: each for each in old.checks if self._standing}
        for check in new.checks:
            yield max(check, before.get(check.evidence_id, check), key=lambda each: each.severity)


def _has_read(view: HeldView, ids: Collection[str]) -> bool:
    return all(_digest(id) in view.read for id in ids)


def _identify(option: MatchOption) -> str:
    return derive_id("view", option.model_dump_json()).hex


def _digest(*parts: object) -> str:
    return derive_id("view", *parts).hex[:10]
