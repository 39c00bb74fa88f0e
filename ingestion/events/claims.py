"""Keep a file that is read again from undoing what its person has corrected. All imported text passes through here.

A correction holds for its sentence, which is not interpreted again, and for its claim in any other words, until the
person says it anew: in a later message, or in other words in a document of a later date. An allergy or an access need
in a new sentence always counts, because missing one is worse. If they had taken it back, nobody hears of it.
What an LLM has found private stays so in a repetition, until the person releases it.
"""

from collections import ChainMap, defaultdict
from collections.abc import Collection, Mapping, Sequence
from copy import replace
from datetime import datetime, timedelta
from itertools import filterfalse
from typing import cast

from ingestion.events.upload import build_event
from ingestion.events.versions import hash_parts
from parley.events.imports import NEVER, TextImported
from parley.events.twin import Corrected, Forgotten, PreferenceStated, RestrictionsKept, Retracted
from parley.journal import NewEvent, StoredEvent, select_events
from parley.profile.claims import fingerprint_claim, identify_claim
from parley.profile.entries import Correction, DatedBy, Statement
from parley.profile.extraction import Author, ExtractedStatement, SourceText
from parley.profile.withheld import LocatedSentence, fingerprint_statements, fingerprint_texts, locate_sentences

_MIN_WORDS = 3  # A shorter line, such as "Thai food", means something else under another heading.


class ClaimHistory:
    """What a person has stated and corrected, from the `events` of `FileQueries.read_claims`."""

    def __init__(self, author: Author, events: Sequence[StoredEvent]) -> None:
        self._author = author

        self._stated: dict[str, Statement] = {}  # by journal ID
        self._corrected: dict[str, Statement] = {}  # by journal ID
        self._requests: dict[str, StoredEvent[Forgotten]] = {}
        self._discarded: set[str] = set()
        self._restrictions = [kept.restrictions for kept in select_events(events, RestrictionsKept)]
        for stored in events:
            self._apply(stored)

        self._silenced: dict[str, datetime] = {}
        self._newly_silenced: dict[str, datetime] = {}
        self._removed_limits: set[str] = set()  # the part of `_silenced` that is not left out unasked
        for request in self._requests.values():
            self._apply_request(request.event, request.occurred_at)

        self._unshared: dict[str, datetime] = {}  # like `_silenced`, for what was ended or made private
        self._by_claim: defaultdict[object, list[Statement]] = defaultdict(list)
        self._by_sentence: defaultdict[str, dict[str, list[Statement]]] = defaultdict(dict)  # and then by file
        self._messages: defaultdict[str, list[Statement]] = defaultdict(list)  # by each key that they state or end
        for id, stated in self._stated.items():
            if id not in self._discarded:
                self._index(stated, self._corrected.get(id, stated))

        self._fingerprints = {*self._silenced, *self._by_sentence}
        for restrictions in self._restrictions:
            self._fingerprints.update(restrictions.sentences)

    def _apply(self, stored: StoredEvent) -> None:
        """Fold one event into the statements, their corrections and the current requests to forget."""
        match event := stored.event:
            case PreferenceStated(statement=statement):
                self._stated[str(stored.id)] = statement
                if event.copy_of:  # Only the words of the original were forgotten.
                    self._discarded.add(event.copy_of)
            case Corrected():
                correction = Correction(change=event.change, at=stored.occurred_at)
                for id in self._stated.keys() & event.ids:
                    before = self._stated[id]
                    self._corrected[id] = replace(
                        before.revise(event.statements.get(id, before)), correction=correction
                    )
            case Forgotten(undoes=str(request)):
                self._requests.pop(request, None)
                self._discarded = self._discarded.union(event.ids).difference(event.restores)
            case Forgotten():
                self._requests[str(stored.id)] = stored.narrow(Forgotten)
            case Retracted(sha256=None, item=None):  # A better reading has replaced them.
                self._discarded.update(event.ids)

    def _apply_request(self, request: Forgotten, at: datetime) -> None:
        """Record a request to forget: hide its sentences, and mark its statements from files as "not me".

        Its other statements are discarded, unless they were corrected before.
        """
        self._silenced |= dict.fromkeys(request.silenced, at)
        self._removed_limits.update(self._list_removed_limits(request))
        for id in self._stated.keys() & request.ids:
            if self._stated[id].span:
                self._corrected[id] = replace(self._stated[id], correction=Correction(change="not_me", at=at))
            elif id not in self._corrected:  # An edited message or a withdrawn post disowns no claim.
                self._discarded.add(id)

    def _list_removed_limits(self, request: Forgotten) -> Collection[str]:
        """List the fingerprints of the sentences that were erased or forgotten, and may state a vital limit.

        Unlike "not me", neither says that the limit is untrue.
        """
        if not request.ids:  # The statements are erased.
            return () if request.is_harmless else request.silenced
        forgotten = [self._stated[id] for id in self._stated.keys() & request.restorable]
        vital = fingerprint_statements(statement for statement in forgotten if statement.is_vital)
        return vital.intersection(request.silenced)

    def hides_limit(self, text: str) -> bool:
        """Return whether a text has such a sentence. It stays out, so its person must confirm their limits."""
        return bool(self._removed_limits) and not self._removed_limits.isdisjoint(fingerprint_texts([text]))

    def _index(self, stated: Statement, current: Statement) -> None:
        """Index the `current` form of a statement by the claim, sentences and keys with which it was first `stated`."""
        self._by_claim[identify_claim(stated)].append(current)
        if stated.span:
            for sentence in stated.sentences or fingerprint_statements([stated]):
                self._by_sentence[sentence].setdefault(stated.span.document, []).append(current)
                if current.correction and (current.private or _is_taken_back(current)):
                    self._unshared[sentence] = current.correction.at
                elif _was_found_private(current):  # The next reading may find no entry in it.
                    self._unshared.setdefault(sentence, current.stated_at)

        if stated.dated_by == "message" and not _is_removed(current):
            for key in {stated.key, *stated.supersedes}:
                self._messages[key].append(current)

    def apply_to_text(self, source: SourceText, found: Sequence[ExtractedStatement]) -> list[ExtractedStatement]:
        """Return the statements `found` in a file's text, adjusted to what the person has corrected or forgotten.

        A corrected sentence gives its earlier entries again. New sentences that repeat a removed claim are noted for
        `build_silencing_events`.
        """
        if not (found or self._by_sentence):
            return []

        sentences = locate_sentences(source.own_text, self._fingerprints, source.own_bytes[0])
        since = _get_known_time(source.written_at, source.dated_by)
        corrected = [sentence for sentence in sentences if self._is_corrected(sentence, since)]

        result = self._repeat_entries(corrected, source.written_at)
        for extracted in found:
            quoted = [place for place in sentences if place.start < extracted.end and extracted.start < place.end]
            if kept := self._correct_statement(extracted.statement, quoted, corrected):
                result.append(replace(extracted, statement=kept))
        return [self._hide_if_silenced(extracted) for extracted in result]

    def _correct_statement(
        self, statement: Statement, quoted: Sequence[LocatedSentence], corrected: Sequence[LocatedSentence]
    ) -> Statement | None:
        """Apply the person's corrections to a statement newly found in the `quoted` sentences. None drops it.

        From the `corrected` sentences, which they have corrected, only a hard limit that was missed before is kept.
        """
        earlier: list[Statement] = []
        for sentence in quoted:
            if sentence in corrected:
                earlier += self._list_entries(sentence.fingerprint)
        if any(sentence not in corrected for sentence in quoted):
            earlier = [entry for entry in earlier if entry.value.disclosure == statement.value.disclosure]

        statement = replace(statement, sentences=[sentence.fingerprint for sentence in quoted])
        return self._keep_missed_limit(statement, earlier) if earlier else self.apply_corrections(statement)

    def _hide_if_silenced(self, extracted: ExtractedStatement) -> ExtractedStatement:
        """Hide a statement's quote if this import found a claim that the person has removed in the same sentence."""
        statement = extracted.statement
        if any(sentence in self._newly_silenced for sentence in statement.sentences):
            return replace(extracted, statement=statement.hide_words(self._author.timezone))
        return extracted

    def _list_entries(self, sentence: str) -> list[Statement]:
        """List the statements taken from the sentence with this fingerprint, in the last file that had it."""
        return next(reversed(self._by_sentence.get(sentence, {}).values()), [])

    def _find_correction_time(self, entry: Statement) -> datetime:
        """Return when an entry was last corrected, or contradicted in a message or a form. Otherwise `NEVER`."""
        messages = self._messages.get(entry.key, ()) if entry.dated_by != "message" else ()
        later = (message for message in messages if message.stated_at >= entry.stated_at)
        times = [message.stated_at for message in later if identify_claim(message) != identify_claim(entry)]
        return max([*times, entry.correction.at if entry.correction else NEVER])

    def _is_lifted(self, entry: Statement) -> bool:
        """Return whether an entry no longer applies: it was taken back, set to unused, or contradicted in a message."""
        is_contradicted = self._find_correction_time(replace(entry, correction=None)) > NEVER
        return _is_taken_back(entry) or entry.unused or is_contradicted

    def _is_corrected(self, sentence: LocatedSentence, since: datetime) -> bool:
        """Return whether the person forgot a sentence or corrected its entries after `since`, so it is not reread.

        Very short sentences do not count, since their meaning depends on their heading.
        """
        if sentence.words > 1 and self._silenced.get(sentence.fingerprint, NEVER) > since:
            return True
        times = map(self._find_correction_time, self._list_entries(sentence.fingerprint))
        return sentence.words >= _MIN_WORDS and max(times, default=NEVER) > since

    def _repeat_entries(self, corrected: Sequence[LocatedSentence], written_at: datetime) -> list[ExtractedStatement]:
        """Return copies of the entries that the `corrected` sentences gave before, placed in this text."""
        copies: dict[object, ExtractedStatement] = {}
        for place in corrected:
            for entry in filterfalse(_is_removed, self._list_entries(place.fingerprint)):
                copy = entry.hide_words(self._author.timezone) if place.fingerprint in self._silenced else entry
                copy = _date_like(copy, entry, written_at)
                extracted = ExtractedStatement(statement=copy, source=0, start=place.start, end=place.end)
                copies.setdefault((identify_claim(entry), entry.wording), extracted)
        return list(copies.values())

    def _keep_missed_limit(self, statement: Statement, earlier: Sequence[Statement]) -> Statement | None:
        """Keep a new reading of a corrected sentence only if it is a hard limit that the `earlier` ones missed.

        None means that it is dropped.
        """
        if not statement.value.is_hard or any(entry.key == statement.key for entry in earlier):
            return None
        statement = statement.inherit_privacy(earlier)
        if any(entry.value.is_hard and self._is_lifted(entry) for entry in earlier):  # It may be that one.
            return _keep_unheard(statement) if statement.is_vital else None
        return self.apply_corrections(statement)

    def apply_corrections(self, statement: Statement) -> Statement | None:
        """Return a statement from a file with the person's earlier corrections of the same claim applied.

        None means that they removed the claim and this does not say it anew; its sentences are then noted for hiding.
        """
        known = self._by_claim.get(identify_claim(statement), [])
        sentences = fingerprint_statements([statement])
        unchanged = [entry for entry in known if entry.span and sentences & fingerprint_statements([entry])]
        since = _get_known_time(statement.stated_at, statement.dated_by)
        if statement.is_dated and not unchanged:
            since = statement.stated_at
        if not any(entry.correction and entry.correction.change == "group" for entry in known):  # That lifts them.
            for restrictions in self._restrictions:
                statement = restrictions.apply(statement)
            # An LLM may read another claim from the same sentence.
            of_sentences = [entry for sentence in sentences for entry in self._list_entries(sentence)]
            for secret in filter(_was_found_private, unchanged or [*known, *of_sentences]):
                statement = statement.inherit_privacy([secret]).restrict(secret.audience)
        statement = statement.inherit_privacy(entry for entry in known if entry.correction and entry.confidential)

        last = max(reversed(known), key=self._find_correction_time, default=None)
        if last and self._find_correction_time(last) > since:
            is_new = last not in unchanged and statement.stated_at > self._find_correction_time(last)
            is_restated = statement.is_vital and is_new and self._is_lifted(last)
            return _keep_unheard(statement) if is_restated else self._follow(statement, last)

        line = max(statement.sentences[-1:] or sentences, default="")
        claim = fingerprint_claim(statement)
        silenced = [self._silenced.get(fingerprint, NEVER) for fingerprint in (line, claim)]
        if not known and max(silenced) > since:
            is_restated = statement.is_vital and min(silenced) <= since  # Either the words or the claim are new.
            return _keep_unheard(statement) if is_restated else self._silence(statement, max(silenced))

        if unchanged and since == NEVER and not (statement.is_vital and statement.is_dated):
            return _date_like(statement, max(unchanged, key=lambda entry: entry.stated_at), statement.stated_at)
        return statement

    def _silence(self, statement: Statement, at: datetime) -> None:
        """Note that a statement's sentences are to be withheld, because their claim was removed `at` that time."""
        self._newly_silenced |= dict.fromkeys(fingerprint_statements([statement]) - self._silenced.keys(), at)

    def _follow(self, statement: Statement, corrected: Statement) -> Statement | None:
        """Copy the corrections of an earlier statement of the same claim to a new one.

        If the claim was removed, note the new sentences for hiding and return None. Only words that the person saw get
        a wider audience.
        """
        if _is_removed(corrected):
            return self._silence(statement, self._find_correction_time(corrected))

        copy = replace(statement, unused=corrected.unused, correction=corrected.correction).restrict(corrected.audience)
        if _is_taken_back(corrected):
            copy = copy.revise(replace(copy, valid_until=corrected.valid_until))
            self._unshared |= dict.fromkeys(statement.sentences, self._find_correction_time(corrected))
        if corrected.span and corrected.correction:
            copy = replace(copy, status=corrected.status, value=corrected.value)
        if corrected.quote == statement.quote:
            copy = replace(copy, audience=corrected.audience, wording=corrected.wording)
        return _date_like(copy, corrected, statement.stated_at) if corrected.span or corrected.was_ended else copy

    def build_silencing_events(self) -> list[NewEvent]:
        """Build a `Forgotten` event for the newly read sentences that repeat a claim the person removed, if any."""
        if not (sentences := sorted(self._newly_silenced)):
            return []
        key = f"silenced:{hash_parts(*sentences)}"
        at = max(self._newly_silenced.values())
        return [build_event(self._author, key, at, Forgotten(silenced=tuple(sentences), is_harmless=True))]

    def blank_text(self, text: str, written_at: datetime, dated_by: DatedBy) -> str:
        """Overwrite forgotten, erased and disowned sentences with spaces, so that byte offsets stay valid."""
        return _blank(text, self._silenced, _get_known_time(written_at, dated_by))

    def blank_event[D: NewEvent](self, new: D, *, is_shared: bool = False) -> D:
        """Blank forgotten sentences in a chunk or an item and, if it `is_shared`, also ended and private ones."""
        event = new.event
        hidden = ChainMap(self._silenced, self._newly_silenced, self._unshared if is_shared else {})
        if not (hidden and isinstance(event, TextImported)):
            return new

        since = _get_known_time(new.occurred_at, event.dated_by)
        passages = [replace(passage, text=_blank(passage.text, hidden, since)) for passage in event.passages]
        blanked = replace(event, text=_blank(event.text, hidden, since), passages=passages)
        return cast("D", replace(new, event=blanked))


def _blank(text: str, hidden_at: Mapping[str, datetime], since: datetime) -> str:
    """Overwrite with spaces the sentences that were hidden after `since`, going by their fingerprints."""
    data = bytearray(text.encode())
    for sentence in locate_sentences(text, hidden_at) if hidden_at else ():
        if sentence.words > 1 and hidden_at.get(sentence.fingerprint, NEVER) > since:
            data[sentence.start : sentence.end] = b" " * (sentence.end - sentence.start)
    return data.decode()


def _get_known_time(written_at: datetime, dated_by: DatedBy) -> datetime:
    """Return when a text's sentences are known to have been written, or `NEVER` if that is unknown.

    Only a message shows when its sentences were written. A document's date moves with every change.
    """
    return written_at if dated_by == "message" else NEVER


def _was_found_private(entry: Statement) -> bool:
    """Return whether an entry is private by an LLM's reading. Offline rules only guess, and an LLM may know better."""
    return entry.private and entry.origin == "llm"


def _is_removed(entry: Statement) -> bool:
    """Return whether the person has marked an entry as "not me", or had it forgotten."""
    return entry.correction is not None and entry.correction.change == "not_me"


def _is_taken_back(entry: Statement) -> bool:
    """Return whether an entry was ended, or marked as "not me" or "not any more"."""
    return entry.was_ended or (entry.correction is not None and entry.correction.change in ("not_me", "not_any_more"))


def _keep_unheard(statement: Statement) -> Statement:
    """Return a limit that counts in its person's own checks, and of which not even the mediator hears."""
    return statement.make_private(confidential=True).restrict("self")


def _date_like(copy: Statement, original: Statement, latest: datetime) -> Statement:
    """Date a copy just after its original, whose place it then takes in the profile, but not after `latest`."""
    at = min(original.stated_at + timedelta(microseconds=1), latest)
    valid_from = at if copy.valid_from == copy.stated_at else copy.valid_from
    valid_until = min(at, copy.valid_until) if copy.valid_until and copy.is_ending else copy.valid_until
    dated_by = copy.dated_by if at == latest else original.dated_by
    return replace(copy, stated_at=at, dated_by=dated_by, valid_from=valid_from, valid_until=valid_until)
