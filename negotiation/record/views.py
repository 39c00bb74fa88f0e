"""The points that give people's views: from an LLM's notes where there are any, and otherwise in quotes."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from parley.drafts import is_idea_line
from parley.minutes import Minutes, Note

from negotiation.record.counts import count_sides, describe_dissent, describe_obstacle, describe_rejection, name_option
from negotiation.record.proceedings import Proceedings
from negotiation.results.sides import Reason, Sides
from negotiation.results.wording import MAX_LISTED, join_all, quote_briefly
from parley.public.conversation import Remark
from parley.public.record import RecordPoint
from parley.questions.yes_no import Motion

_MAX_QUOTES = 8
_NO_MINUTES = Minutes(fingerprints=(), reasons=(), alternatives=(), dissent=(), open_points=())


class Views:
    """Writes the sections of one record. It quotes nothing twice, so `list_other_remarks` comes last."""

    def __init__(self, proceedings: Proceedings, minutes: Minutes | None) -> None:
        self._proceedings, self._minutes = proceedings, minutes or _NO_MINUTES
        self._quoted = set[tuple[str, str]]()

    def list_reasons(self) -> Iterator[RecordPoint]:
        """Yield why people want the winner. If it has several parts, each gets a point with its count."""
        proceedings, notes = self._proceedings, self._minutes.reasons
        parts = [*proceedings.chosen, *proceedings.optional]
        if len(parts) > 1:
            for sides in parts:
                own = [each for each in notes if each.options == (sides.key,)]
                notes = [each for each in notes if each not in own]
                yield self._justify_part(sides, own)
        elif parts and not notes:
            for reason in parts[0].list_reasons(is_for=True)[:_MAX_QUOTES]:
                yield from self._quote([reason])
            yield _join("", self._quote_mentions(parts[0]))
        yield from map(self._attribute, notes)

    def _justify_part(self, sides: Sides, notes: Sequence[Note]) -> RecordPoint:
        subject = name_option(self._proceedings, sides)
        views = list(map(self._attribute, notes)) or self._quote(sides.list_reasons(is_for=True))
        if sides.issue.subject_kind == "task":
            return _join(sides.issue.name, views)
        if not sides.is_chosen:
            subject += " (not for everybody)"
        if not (sides in self._proceedings.adopted or notes):
            views += self._quote(sides.list_reasons(is_for=False))
        count = RecordPoint(text=count_sides(self._proceedings, sides))
        return _join(subject, [*views, count, *self._quote_mentions(sides)])

    def list_alternatives(self) -> Iterator[RecordPoint]:
        """Yield each rejected candidate with what spoke against it. Near-identical ones share a point."""
        proceedings, notes = self._proceedings, self._minutes.alternatives
        is_written = any(each.candidate.text for each in proceedings.chosen)
        for note in notes:
            group = [each for each in proceedings.rejected if each.key in note.options]
            obstacle = self._find_obstacle(group, is_written=is_written)
            subject = note.title or "; ".join(name_option(proceedings, each) for each in group)
            yield _join(subject, [self._attribute(note), RecordPoint(text=obstacle)])
        if not (notes and is_written):  # or it has absorbed the others
            covered = {key for note in notes for key in note.options}
            yield from self._quote_alternatives([each for each in proceedings.rejected if each.key not in covered])

    def _find_obstacle(self, group: Sequence[Sides], *, is_written: bool) -> str:
        """Return what the LLM could not know. An idea that a written proposal has replaced was not ruled out."""
        if len(group) != 1 or group[0].opponents:
            return ""
        if is_written and group[0].key not in self._proceedings.explanation.ruled_out.parts:
            return ""
        return describe_obstacle(self._proceedings, group[0])

    def _quote_alternatives(self, rejected: Iterable[Sides]) -> Iterator[RecordPoint]:
        others = []
        for sides in sorted(rejected, key=lambda each: (-len(each.reasons), -len(each.supporters))):
            quotes = [*self._quote(sides.list_reasons(is_for=False)), *self._quote_mentions(sides)]
            votes = RecordPoint(text=describe_rejection(self._proceedings, sides))
            point = _join(name_option(self._proceedings, sides), [*quotes, votes])
            if point.text:
                yield point
            else:
                others.append(point.subject)
        if others:
            yield RecordPoint(text=f"Also considered: {'; '.join(others)}.")

    def list_dissent(self) -> Iterator[RecordPoint]:
        """Yield everybody whose public vote dissents, and those who argued for something else."""
        proceedings, people = self._proceedings, dict[RecordPoint, list[str]]()
        for person in proceedings.config.proposal.participants if proceedings.chosen else ():
            dissent = proceedings.dissent.get(person)
            notes = [each for each in self._minutes.dissent if person in each.people]
            views = [RecordPoint(text=each.text, remarks=each.remarks) for each in notes]
            views = views or self._quote_dissenter(person)
            if dissent and notes:
                vote = describe_dissent(proceedings, replace(dissent, preferred=[]))  # the note says what they wanted
            elif dissent:
                vote = describe_dissent(proceedings, dissent)
            elif notes:
                vote = ""
            elif views:
                vote = "Objected in the discussion."
            else:
                continue
            people.setdefault(_join("", [RecordPoint(text=vote), *views]), []).append(person)
        for point, holders in people.items():
            yield point.replace(subject=proceedings.config.format_names(holders))

    def _quote_dissenter(self, person: str) -> list[RecordPoint]:
        dissent, reasons = self._proceedings.dissent.get(person), list[Reason]()
        for sides in self._proceedings.adopted:
            reasons += sides.list_reasons(is_for=False)
        for sides in dissent.preferred if dissent else ():
            reasons += sides.list_reasons(is_for=True)
        own = [each for each in reasons if each.person == person]
        return self._quote(own, with_names=False)

    def list_open_points(self) -> Iterator[RecordPoint]:
        """Yield what the conversation left open. Code can tell only which questions got no reply."""
        if self._minutes is not _NO_MINUTES:
            yield from map(self._attribute, self._minutes.open_points)
            return
        remarks = self._proceedings.remarks.values()
        answered = {id for each in remarks for id in each.replies_to}
        for remark in remarks:
            if remark.kind == "ask" and remark.text and remark.id not in answered:
                text = f"{remark.label} asked, and got no answer: {quote_briefly(remark.text)}"
                yield RecordPoint(text=text, remarks=(remark.id,))
            elif remark.kind == "comment" and remark.text.endswith("?") and remark.id not in answered:
                yield from self._quote([Reason(remark.author, True, remark.text.splitlines()[-1], remark.id)])

    def list_other_remarks(self) -> Iterator[RecordPoint]:
        """Yield people's own words that code could not assign to a side, one point per person."""
        if self._minutes is not _NO_MINUTES:
            return
        said = dict[str, list[Reason]]()
        for remark in self._proceedings.remarks.values():
            for words in self._list_lines(remark) if remark.voice == "person" else remark.quotes:
                if remark.author:
                    said.setdefault(remark.author, []).append(Reason(remark.author, True, words, remark.id))
        for person in list(said)[:_MAX_QUOTES]:
            yield _join(self._proceedings.get_name(person), self._quote(said[person], with_names=False))

    def _quote_mentions(self, sides: Sides) -> list[RecordPoint]:
        """Quote the lines of sent positions that name this candidate and no other. Their side is not known."""
        if self._minutes is not _NO_MINUTES or isinstance(sides.issue, Motion):
            return []
        mentions = []
        for remark in self._proceedings.remarks.values():
            if remark.kind == "position":
                lines = [each for each in self._list_lines(remark) if self._proceedings.list_named(each) == [sides]]
                mentions += [Reason(remark.author, True, line, remark.id) for line in lines]
        quotes = self._quote(mentions)
        return [RecordPoint(text="On this,"), *quotes] if quotes else []

    def _list_lines(self, remark: Remark) -> list[str]:
        """Return what a person wrote, without the ideas that the record already lists as options."""
        lines = filter(None, map(str.strip, remark.text.splitlines()))
        return [line for line in lines if not (is_idea_line(line) and self._is_listed(line))]

    def _is_listed(self, idea: str) -> bool:
        return any(idea.endswith(f": {each.candidate.label}") for each in self._proceedings.sides)

    def _quote(self, reasons: Iterable[Reason], *, with_names: bool = True) -> list[RecordPoint]:
        points = []
        for reason in reasons:
            if (reason.person, reason.words) in self._quoted or len(points) == MAX_LISTED:
                continue
            self._quoted.add((reason.person, reason.words))
            text = reason.attribute(self._proceedings.get_name(reason.person))
            if reason.remark and not with_names:
                text = quote_briefly(reason.words)
            points.append(RecordPoint(text=text, remarks=(reason.remark,) if reason.remark else ()))
        return points

    def _attribute(self, note: Note) -> RecordPoint:
        """Add whose view it is, unless the note names them."""
        text, names = note.text, list(map(self._proceedings.get_name, note.people))
        if note.is_suggestion:
            text = f"{text.removesuffix('.')} (Parley's suggestion)."
        elif names and not any(name in text for name in names):
            text = f"{text.removesuffix('.')} (raised by {join_all(names)})."
        return RecordPoint(subject=note.title, text=text, remarks=note.remarks)


def _join(subject: str, parts: Sequence[RecordPoint]) -> RecordPoint:
    remarks = dict.fromkeys(id for each in parts for id in each.remarks)
    return RecordPoint(subject=subject, text=" ".join(each.text for each in parts if each.text), remarks=tuple(remarks))
