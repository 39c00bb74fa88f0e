"""Reconcile a late or repeated reading of a text with the entries that the twin has already."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime

from actors.knowing.profile.citations import spans_overlap
from actors.knowing.profile.corrections import build_correction
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.typed_links import contradicts
from parley.events.twin import Corrected, Forgotten, PreferenceStated, Retracted
from parley.journal import NewEvent, StoredEvent, select
from parley.profile.entries import Statement
from parley.profile.extraction import Author
from parley.profile.plain_views import widen_plain_view
from parley.profile.withheld import fingerprint_statements
from parley.text.words import split_words

_MIN_WORDS = 3  # A shorter line, such as "Yes", means something else in another text.


class FoldedEntries:
    """What some of an author's events state. It implements the import's `KnownEntries`."""

    def __init__(self, author: Author, events: Sequence[StoredEvent]) -> None:
        self._fold = ProfileFold(author.uid, author.name, author.timezone)
        self._fold.read(select(events, PreferenceStated, Corrected, Retracted, Forgotten))
        self.statements = self._fold.statements

    def merge(self, old: Mapping[str, Statement], found: Sequence[Statement]) -> tuple[list[Statement], list[str]]:
        """Compare a text's `found` statements with its `old` ones. Return those to add, and the IDs to retract.

        Entries that the person has corrected stay. A new statement is as private as the old ones from its place.
        """
        entries = old.values()
        new = []
        for statement in found:
            overlapping = (entry for entry in entries if spans_overlap(entry.span, statement.span))
            new.append(widen_plain_view(statement.inherit_privacy(overlapping)))  # as the old ones were stored

        added = [statement for statement in new if not any(_is_same(statement, entry) for entry in entries)]
        return added, [id for id in old if id not in self._fold.state.corrected and _is_replaced(old[id], entries, new)]

    def hide_successors(self, found: Sequence[Statement], now: datetime) -> Iterator[NewEvent]:
        """Yield the events that make known entries private if they give away a secret in `found`.

        Entries that the person has entered or corrected themselves are left alone.
        """
        secrets = [statement for statement in found if statement.private]
        sentences = _list_secret_sentences(found)
        for id, known in self.statements.items():
            is_exempt = known.private or known.origin == "form" or id in self._fold.state.corrected
            if not is_exempt and (_repeats(known, sentences) or any(_reveals(known, secret) for secret in secrets)):
                yield from build_correction(self._fold, [id], "private", f"inherited:{id}", now)


def _is_same(first: Statement, second: Statement) -> bool:
    """Return whether two statements are equal readings of the same place in a file."""
    fields = {"value", "valid_until", "supersedes", "private", "confidential", "audience", "wording", "reason", "scope"}
    if first.begins_later or second.begins_later:
        fields.add("valid_from")
    is_same_place = spans_overlap(first.span, second.span)
    return is_same_place and first.model_dump(include=fields) == second.model_dump(include=fields)


def _is_replaced(entry: Statement, old: Iterable[Statement], new: Sequence[Statement]) -> bool:
    """Return whether an entry of a text's `old` reading must go because of its `new` one.

    The LLM's reading replaces the offline one, but an omission never removes a hard limit.
    """

    def list_similar(statements: Iterable[Statement]) -> list[str]:
        """List the keys of the values that have the entry's type and place in the text, except soft limits."""
        overlapping = (statement.value for statement in statements if spans_overlap(statement.span, entry.span))
        return [value.key for value in overlapping if type(value) is type(entry.value) and not value.is_soft_limit]

    if any(_is_same(entry, statement) for statement in new):
        return False
    successors = list_similar(new)
    return not entry.value.is_hard or entry.value.key in successors or len(successors) >= len(list_similar(old))


def _list_secret_sentences(found: Sequence[Statement]) -> frozenset[str]:
    """Return the fingerprints of the sentences in which an LLM has found a secret, and nothing that is open."""
    secrets = [statement for statement in found if statement.is_secret and statement.origin == "llm"]
    return fingerprint_statements(secrets) - fingerprint_statements(other for other in found if not other.is_secret)


def _repeats(known: Statement, sentences: frozenset[str]) -> bool:
    """Return whether an imported entry rests on one of these sentences. An LLM may have read another claim from it."""
    return len(split_words(known.quote)) >= _MIN_WORDS and not sentences.isdisjoint(known.sentences)


def _reveals(later: Statement, secret: Statement) -> bool:
    """Return whether a later statement gives a secret away by ending or contradicting it."""
    if (secret.is_dated and later.stated_at < secret.stated_at) or not (secret.confidential or later.is_ending):
        return False
    return secret.key in (later.key, *later.supersedes) and (later.is_ending or contradicts(later, secret))
