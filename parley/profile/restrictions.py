"""What a person had kept back of a file that is now erased, as hashes, so that it holds for a new copy too."""

from collections.abc import Iterable
from copy import replace
from typing import Self

from parley.profile.claims import fingerprint_claim
from parley.profile.entries import Statement
from parley.profile.withheld import fingerprint_statements
from parley.records import Value


class Restrictions(Value):
    """The fingerprints of restricted entries.

    Attributes:
        for_mediator: The claims that only the mediator may hear.
        for_nobody: The claims that nobody may hear.
        unused: Those of them that count in no room. A hard limit is never among them, so that none is lost in silence.
        sentences: The sentences of all these. An LLM may read another claim from them next time.
    """

    for_mediator: tuple[str, ...] = ()
    for_nobody: tuple[str, ...] = ()
    unused: tuple[str, ...] = ()
    sentences: tuple[str, ...] = ()

    @classmethod
    def collect(cls, corrected: Iterable[Statement]) -> Self | None:
        """Return the restrictions among entries that their person has corrected, or None if there are none."""
        restricted = [entry for entry in corrected if entry.confidential or entry.unused]
        if not restricted:
            return None

        heard = [entry for entry in restricted if entry.audience == "mediator" and not entry.unused]
        unheard = [entry for entry in restricted if entry not in heard]
        return cls(
            for_mediator=tuple(map(fingerprint_claim, heard)),
            for_nobody=tuple(map(fingerprint_claim, unheard)),
            unused=tuple(fingerprint_claim(entry) for entry in unheard if entry.unused and not entry.value.is_hard),
            sentences=tuple(sorted(fingerprint_statements(restricted))),
        )

    def apply(self, statement: Statement) -> Statement:
        """Return a newly read statement, restricted if it has one of these claims or sentences."""
        claim = fingerprint_claim(statement)
        secret = statement.make_private(confidential=True)
        if claim in self.for_nobody:
            return replace(secret, audience="self", unused=statement.unused or claim in self.unused)
        if claim in self.for_mediator:
            return replace(secret, audience="mediator")
        return statement if fingerprint_statements([statement]).isdisjoint(self.sentences) else secret
