"""Keep a file that is read again from undoing what its person has corrected. All imported text passes through here.

A correction holds for the claim, in any file and in any words, until the person says it anew: in a later message or
diary entry, or in other words in a document of a later date. A corrected sentence is not interpreted again.
"""

from collections import ChainMap, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta

from ingestion.events.chunking import find_provenance
from ingestion.events.upload import build_event
from ingestion.events.versions import hash_parts
from parley.events.imports import NEVER, TextImported
from parley.events.twin import Corrected, Forgotten, PreferenceStated, Retracted
from parley.journal import NewEvent, StoredEvent
from parley.profile.claims import fingerprint_claim, identify_claim
from parley.profile.entries import Correction, DatedBy, Statement
from parley.profile.extraction import Author, ExtractedStatement, SourceText
from parley.profile.unread import Unread
from parley.profile.withheld import LocatedSentence, fingerprint_sentence, fingerprint_statements, locate_sentences

_MIN_WORDS = 3  # A shorter line, such as "Thai food", means something else under another heading.


class ClaimHistory:
    """What a person has stated and corrected, from the `events` of `FileQueries.read_claims`."""

    def __init__(self, author: Author, events: Sequence[StoredEvent], now: datetime) -> None:
        self._author = author
        self._now = now
        self._stated, self._corrected = dict[str, Statement](), dict[str, Statement]()  # by journal ID
        self._requests = dict[str, StoredEvent[Forgotten]]()
        self._discarded = set[str]()
        for stored in events:
            self._apply(stored)
        self._silenced = dict[str, datetime]()
        self._newly_silenced = dict[str, datetime]()
        for request in self._requests.values():
            self._apply_request(request.event, request.occurred_at)
        self._unshared = dict[str, datetime]()  # like `_silenced`, for what was ended or made private
        self._by_claim = defaultdict[object, list[Statement]](list)
        self._by_sentence = defaultdict[str, dict[str, list[Statement]]](dict)  # and then by file
        self._messages = defaultdict[str, list[Statement]](list)  # by each key that they state or end
        for id, stated in self._stated.items():
            if id not in self._discarded:
                self._index(stated, self._corrected.get(id, stated))

    def _apply(self, stored: StoredEvent) -> None:
        match event := stored.event:
            case PreferenceStated(statement=statement) if not statement.is_unread:
                self._stated[str(stored.id)] = statement
                if event.copy_of:  # Only the words of the original were forgotten.
                    self._discarded.add(event.copy_of)
            case Corrected():
                correction = Correction(change=event.change, at=stored.occurred_at)
                for id in self._stated.keys() & event.ids:
                    before = self._stated[id]
                    self._corrected[id] = before.revise(event.statements.get(id, before)).replace(correction=correction)
            case Forgotten(undoes=str(request)):
                self._requests.pop(request, None)
                self._discarded = self._discarded.union(event.ids).difference(event.restores)
            case Forgotten():
                self._requests[str(stored.id)] = stored.narrow(Forgotten)
            case Retracted(sha256=None, item=None):  # A better reading has replaced them.
                self._discarded.update(event.ids)

    def _apply_request(self, request: Forgotten, at: datetime) -> None:
        self._silenced |= dict.fromkeys(request.silenced, at)
        for id in self._stated.keys() & request.ids:
            if self._stated[id].span:
                self._corrected[id] = self._stated[id].replace(correction=Correction(change="not_me", at=at))
            elif id not in self._corrected:  # An edited message or a withdrawn post disowns no claim.
                self._discarded.add(id)

    def _index(self, stated: Statement, current: Statement) -> None:
        self._by_claim[identify_claim(stated)].append(current)
        if stated.span:
            for sentence in stated.sentences or fingerprint_statements([stated]):
                self._by_sentence[sentence].setdefault(stated.span.document, []).append(current)
                if current.correction and (current.private or _is_taken_back(current)):
                    self._unshared[sentence] = current.correction.at
        if stated.dated_by == "message" and not _is_removed(current):
            for key in {stated.key, *stated.supersedes}:
                self._messages[key].append(current)

    def settle(self, source: SourceText, found: Sequence[ExtractedStatement]) -> list[ExtractedStatement]:
        """Return what a file's text states: what its corrected sentences gave before, and the rest of `found`."""
        if not (found or self._by_sentence):
            return []
        sentences = locate_sentences(source.own_text, source.own_bytes[0])
        since = _get_known_time(source.written_at, source.dated_by)
        settled = [each for each in sentences if self._is_settled(each, since)]
        result = list(self._repeat_entries(settled, source)) if settled else []
        for each in found:
            quoted = [x for x in sentences if x.start < each.end and each.start < x.end]
            statement = each.statement.replace(sentences=[x.fingerprint for x in quoted])
            earlier = [entry for x in quoted if x in settled for entry in self._list_entries(x.fingerprint)]
            if has_new_words := any(x not in settled for x in quoted):
                earlier = [entry for entry in earlier if entry.value.disclosure == statement.value.disclosure]
            if statement.is_unread:
                kept = each.statement if has_new_words else None
            else:
                kept = self._add_missed_limit(statement, earlier) if earlier else self.apply_corrections(statement)
            if kept:
                result.append(each.replace(statement=kept))
        for index, each in enumerate(result):
            if any(x in self._newly_silenced for x in each.statement.sentences) and not each.statement.is_unread:
                result[index] = each.replace(statement=each.statement.hide_words(self._author.timezone))
        return result

    def _list_entries(self, sentence: str) -> list[Statement]:
        """List what the sentence with this fingerprint gave in the last file that had it."""
        return next(reversed(self._by_sentence.get(sentence, {}).values()), [])

    def _find_correction_time(self, entry: Statement) -> datetime:
        """Return when it was last corrected, or contradicted in a message or a form. Otherwise `NEVER`."""
        messages = self._messages.get(entry.key, ()) if entry.dated_by != "message" else ()
        later = (each for each in messages if each.stated_at >= entry.stated_at)
        times = [each.stated_at for each in later if identify_claim(each) != identify_claim(entry)]
        return max([*times, entry.correction.at if entry.correction else NEVER])

    def _is_lifted(self, entry: Statement) -> bool:
        is_contradicted = self._find_correction_time(entry.replace(correction=None)) > NEVER
        return _is_taken_back(entry) or entry.unused or is_contradicted

    def _needs_question(self, entry: Statement, day: datetime) -> bool:
        """Whether a lifted limit stands under a new date, on or after the day on which it was lifted."""
        is_limit = entry.is_vital if _is_removed(entry) else entry.value.is_hard and self._is_lifted(entry)
        return is_limit and day > max(entry.stated_at, self._find_correction_time(entry) - timedelta(days=1))

    def _is_settled(self, sentence: LocatedSentence, since: datetime) -> bool:
        if sentence.words > 1 and self._silenced.get(sentence.fingerprint, NEVER) > since:
            return True
        times = map(self._find_correction_time, self._list_entries(sentence.fingerprint))
        return sentence.words >= _MIN_WORDS and max(times, default=NEVER) > since

    def _repeat_entries(self, settled: Sequence[LocatedSentence], source: SourceText) -> Iterator[ExtractedStatement]:
        """A date may have moved. So a sentence is new only if it also stands under a date before its correction."""
        dates = [(0, NEVER if source.dated_by == "upload" else source.written_at)]
        dates += find_provenance(source, self._author, self._now.date()).entries
        places = {each.fingerprint: each for each in settled}
        days = defaultdict[str, list[datetime]](list)
        for each in settled:
            days[each.fingerprint].append(next(day for start, day in reversed(dates) if start <= each.start))
        entries = {(identify_claim(x), x.wording): (x, places[key]) for key in places for x in self._list_entries(key)}
        for entry, place in entries.values():
            copy = entry.hide_words(self._author.timezone) if place.fingerprint in self._silenced else entry
            first = min(days[place.fingerprint])
            last = max(days[place.fingerprint])
            copies = [] if _is_removed(entry) else [_date_like(copy, entry, max(source.written_at, last))]
            is_lasting = entry.was_ended or not entry.valid_until
            if is_lasting and self._is_lifted(entry) and first < self._find_correction_time(entry) < last:
                copy = copy.replace(stated_at=last, dated_by="header", valid_from=last, valid_until=None)
                copies = [copy.replace(was_ended=False, unused=False, correction=Correction(change="use", at=last))]
            elif self._needs_question(entry, last):
                copies.append(_ask_about(copy))
            start = min([place.start, *(places[each].start for each in entry.sentences[:-1] if each in places)])
            yield from (ExtractedStatement(statement=each, source=0, start=start, end=place.end) for each in copies)

    def _add_missed_limit(self, statement: Statement, earlier: Sequence[Statement]) -> Statement | None:
        """A new reading of a corrected sentence counts only if it finds another hard limit there."""
        if not statement.value.is_hard or any(each.key == statement.key for each in earlier):
            return None
        statement = statement.inherit_privacy(earlier)
        if any(each.value.is_hard and self._is_lifted(each) for each in earlier):  # It may be that one.
            return _ask_about(statement) if statement.is_vital else None
        return self.apply_corrections(statement)

    def apply_corrections(self, statement: Statement) -> Statement | None:
        """Return a file's statement as its claim stands. None if that was taken back, and this does not say it anew."""
        known = self._by_claim.get(identify_claim(statement), [])
        sentences = fingerprint_statements([statement])
        unchanged = [each for each in known if each.span and sentences & fingerprint_statements([each])]
        since = _get_known_time(statement.stated_at, statement.dated_by)
        if statement.is_dated and not unchanged:
            since = statement.stated_at
        statement = statement.inherit_privacy(each for each in known if each.correction and each.confidential)
        last = max(reversed(known), key=self._find_correction_time, default=None)
        if last and self._find_correction_time(last) > since:
            is_reworded = statement.is_vital and not unchanged and self._is_lifted(last)
            is_redated = statement.is_dated and self._needs_question(last, statement.stated_at)
            may_be_new = statement.dated_by != "message" and (is_reworded or is_redated)
            return _ask_about(statement) if may_be_new else self._follow(statement, last)
        line = max(statement.sentences[-1:] or sentences, default="")
        claim = fingerprint_claim(statement)
        silenced = [self._silenced.get(each, NEVER) for each in (line, claim)]
        if not known and max(silenced) > since:
            is_doubtful = statement.is_vital and min(silenced) <= since  # Either the words or the claim are new.
            return _ask_about(statement) if is_doubtful else self._silence(statement, max(silenced))
        if unchanged and since == NEVER and not (statement.is_vital and statement.is_dated):
            return _date_like(statement, max(unchanged, key=lambda each: each.stated_at), statement.stated_at)
        return statement

    def _silence(self, statement: Statement, at: datetime) -> None:
        self._newly_silenced |= dict.fromkeys(fingerprint_statements([statement]) - self._silenced.keys(), at)

    def _follow(self, statement: Statement, corrected: Statement) -> Statement | None:
        """Give a statement the corrections of its claim. Only words that the person saw get a wider audience."""
        if _is_removed(corrected):
            return self._silence(statement, self._find_correction_time(corrected))
        copy = statement.replace(unused=corrected.unused, correction=corrected.correction).restrict(corrected.audience)
        if _is_taken_back(corrected):
            copy = copy.revise(copy.replace(valid_until=corrected.valid_until))
            self._unshared |= dict.fromkeys(statement.sentences, self._find_correction_time(corrected))
        if corrected.span and corrected.correction:
            copy = copy.replace(status=corrected.status, value=corrected.value)
        if corrected.quote == statement.quote:
            copy = copy.replace(audience=corrected.audience, wording=corrected.wording)
        return _date_like(copy, corrected, statement.stated_at) if corrected.span or corrected.was_ended else copy

    def build_silencing_events(self) -> list[NewEvent]:
        """Build the event that withholds the sentences in which this reading has found a removed claim, if any."""
        if not (sentences := sorted(self._newly_silenced)):
            return []
        key = f"silenced:{hash_parts(*sentences)}"
        at = max(self._newly_silenced.values())
        return [build_event(self._author, key, at, Forgotten(silenced=tuple(sentences)))]

    def blank_text(self, text: str, written_at: datetime, dated_by: DatedBy) -> str:
        """Overwrite forgotten, erased and disowned sentences with spaces, so that byte offsets stay valid."""
        return _blank(text, self._silenced, _get_known_time(written_at, dated_by))

    def blank_event[D: NewEvent](self, new: D, *, is_shared: bool = False) -> D:
        """Blank those sentences in a chunk's or a message's event and, if it `is_shared`, ended and private ones."""
        event = new.event
        hidden = ChainMap(self._silenced, self._newly_silenced, self._unshared if is_shared else {})
        if not (hidden and isinstance(event, TextImported)):
            return new
        since = _get_known_time(new.occurred_at, event.dated_by)
        passages = [each.replace(text=_blank(each.text, hidden, since)) for each in event.passages]
        return new.replace(event=event.replace(text=_blank(event.text, hidden, since), passages=passages))


def _blank(text: str, hidden_at: Mapping[str, datetime], since: datetime) -> str:
    data = bytearray(text.encode())
    for each in locate_sentences(text) if hidden_at else ():
        if each.words > 1 and hidden_at.get(each.fingerprint, NEVER) > since:
            data[each.start : each.end] = b" " * (each.end - each.start)
    return data.decode()


def _get_known_time(written_at: datetime, dated_by: DatedBy) -> datetime:
    """Only a message shows when its sentences were written. A document's date moves with every change."""
    return written_at if dated_by == "message" else NEVER


def _is_removed(entry: Statement) -> bool:
    return entry.correction is not None and entry.correction.change == "not_me"


def _is_taken_back(entry: Statement) -> bool:
    return entry.was_ended or (entry.correction is not None and entry.correction.change in ("not_me", "not_any_more"))


def _ask_about(statement: Statement) -> Statement:
    """Put its sentence on the list of those that the person is asked to enter or dismiss."""
    return statement.replace(value=Unread(fingerprint=fingerprint_sentence(statement.quote)), supersedes=())


def _date_like(copy: Statement, original: Statement, latest: datetime) -> Statement:
    """Date a copy just after its original, whose place it then takes in the profile, but not after `latest`."""
    at = min(original.stated_at + timedelta(microseconds=1), latest)
    valid_from = at if copy.valid_from == copy.stated_at else copy.valid_from
    valid_until = min(at, copy.valid_until) if copy.valid_until and copy.is_ending else copy.valid_until
    dated_by = copy.dated_by if at == latest else original.dated_by
    return copy.replace(stated_at=at, dated_by=dated_by, valid_from=valid_from, valid_until=valid_until)
