"""Keep track of the links between a person's entries, and of the secrets that they pass on.

`actors.profile.views` decides what else a link does.
"""

from collections import defaultdict
from collections.abc import Mapping
from datetime import datetime
from itertools import product

from pydantic import BaseModel, Field

from parley.events.twin import Corrected, EntriesLinked, LinkAnswered
from parley.journal import StoredEvent
from parley.profile.base import Audience
from parley.profile.claims import Claim, identify_claim
from parley.profile.entries import Correction, ProfileEntry, Statement


class LinkState(BaseModel):
    """A person's links, as folded from their journal. A link counts only while both of its entries exist.

    Attributes:
        found: What an LLM has found, unchecked and oldest first.
        answers: Whether the person lets a link hold, by the IDs of the entry that it changes and of the other.
        answered: The entries that those answers name, by ID, even if a newer file has replaced them.
        disowned: The entries of which they said "not me", by ID. A link can still name one.
        audience_chosen_at: When they last gave each entry to the group or the mediator.
    """

    found: list[EntriesLinked] = Field(default_factory=list)
    answers: dict[tuple[str, str], bool] = Field(default_factory=dict)
    answered: dict[str, Statement] = Field(default_factory=dict)
    disowned: dict[str, Statement] = Field(default_factory=dict)
    audience_chosen_at: dict[str, datetime] = Field(default_factory=dict)

    def apply(self, stored: StoredEvent, statements: Mapping[str, Statement]) -> tuple[str, ...]:
        """Change the state by the next event of the twin's stream. Return the IDs of the entries that it relinks."""
        match event := stored.event:
            case EntriesLinked():
                self.found.append(event)
                return event.earlier, event.later
            case LinkAnswered():
                self.answers[event.entry, event.other] = event.holds
                self.answered |= {id: statements[id] for id in (event.entry, event.other) if id in statements}
                return event.entry, event.other
            case Corrected(change="not_me"):
                correction = Correction(change="not_me", at=stored.occurred_at)
                for id in statements.keys() & event.ids:
                    self.disowned[id] = statements[id].replace(correction=correction)
            case Corrected(change="group" | "mediator", ids=[id, *_]):
                self.audience_chosen_at[id] = stored.occurred_at
        return ()

    def list_disowned(self) -> list[ProfileEntry]:
        """Return the disowned statements as entries that have never held."""
        return [
            ProfileEntry.model_construct(**dict(statement), id=id, superseded_at=statement.stated_at)
            for id, statement in self.disowned.items()
        ]

    def list_between(self, statements: Mapping[str, Statement]) -> list[EntriesLinked]:
        """Return the links of which both entries are among these, oldest first."""
        return [link for link in self.found if link.earlier in statements and link.later in statements]

    def find_answers(self, statements: Mapping[str, Statement]) -> dict[tuple[str, str], bool]:
        """Return the `answers` about these statements. An answer also holds for the same sentences in another file."""
        found: dict[tuple[str, str], bool] = {}
        for (entry, other), holds in self.answers.items():
            entries = self._list_copies(entry, statements, is_exact=holds)
            others = self._list_copies(other, statements, is_exact=False)
            found |= {pair: self.answers.get(pair, holds) for pair in product(entries, others)}
        return found

    def _list_copies(self, id: str, statements: Mapping[str, Statement], *, is_exact: bool) -> list[str]:
        """Return which of the statements are an answered entry, or read its sentence again in another file.

        An LLM may word the second reading differently. That counts unless the match `is_exact`, as to end a limit.
        """
        own = [id] if id in statements else []
        original = self.answered.get(id)
        if original is None:
            return own

        reread = [key for key, new in statements.items() if new.quote == original.quote and new.file != original.file]
        same = [key for key in reread if identify_claim(statements[key]) == identify_claim(original)]
        return own + (same if same or is_exact else reread)

    def list_linked_keys(self, statements: Mapping[str, Statement]) -> list[tuple[str, str]]:
        """Return the two keys of each link between these statements, or with a disowned one."""
        known = {**self.disowned, **statements}
        return [(known[link.earlier].key, known[link.later].key) for link in self.list_between(known)]

    def keep_secrets(self, statements: Mapping[str, Statement]) -> dict[str, Statement]:
        """Return the statements, with whatever repeats or ends a secret made as secret as that.

        Every link counts here, even one that code or the person has rejected: its entries may still give each other
        away. Only the person's choice of an audience lifts this.
        """
        known = {**self.disowned, **statements}
        links = self.list_between(known)
        if not links:
            return dict(statements)

        claims = {id: identify_claim(statement) for id, statement in known.items()}
        stating: dict[Claim, list[str]] = defaultdict(list)
        for id, claim in claims.items():
            stating[claim].append(id)

        revealing: dict[Claim, list[str]] = defaultdict(list)
        for link in links:
            revealing[claims[link.earlier]] += stating[claims[link.later]]
            if link.relation == "repeats":
                revealing[claims[link.later]] += stating[claims[link.earlier]]

        secrets = [id for id, statement in known.items() if statement.private and statement.audience != "group"]
        while secrets:
            secret = secrets.pop()
            for id in revealing[claims[secret]]:
                hidden = _hide_like(known[id], known[secret])
                if hidden != known[id] and not self._is_said_openly(id, known[id], known[secret]):
                    known[id] = hidden
                    secrets.append(id)
        return {id: known[id] for id in statements}

    def _is_said_openly(self, id: str, statement: Statement, secret: Statement) -> bool:
        """Whether the person posted a statement, or chose its audience and has not asked for secrecy since."""
        if statement.is_from_post:
            return True
        chosen_at = self.audience_chosen_at.get(id, statement.stated_at if statement.origin == "form" else None)
        confided_at = secret.correction.at if secret.correction else secret.stated_at
        return chosen_at is not None and not (secret.confidential and chosen_at < confided_at)


def _hide_like(statement: Statement, secret: Statement) -> Statement:
    """Return a statement that is as private as a secret.

    A limit or wish for the mediator is worded without its cause, so the mediator keeps it: a wish unless the person
    asked for secrecy, and a limit unless the secret is one too.
    """
    is_bare_limit = statement.value.is_hard and not secret.value.is_hard
    is_bare_wish = statement.audience == "mediator" and not secret.confidential
    audience = "mediator" if is_bare_limit or is_bare_wish else secret.audience
    return hide_statement(statement, audience, confidential=secret.confidential)


def hide_statement(statement: Statement, audience: Audience, *, confidential: bool) -> Statement:
    """Return a private statement with at most this audience. `confidential` means that the person asked for secrecy."""
    hidden = statement.make_private(confidential=confidential).restrict(audience)
    return hidden.replace(wording="") if statement.audience == "group" else hidden  # That wording gives the reason.
