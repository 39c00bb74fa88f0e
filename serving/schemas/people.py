"""Schemas for people, projects and sign-in."""

from datetime import date
from typing import Annotated, Self

from pydantic import ConfigDict, Field, model_validator

from memory.journal.membership import Invitation
from parley.context import ContextValue
from parley.cost import Cost
from parley.identity import MAX_MEMBERS, UID_PATTERN, PersonId, ProjectId, Title
from serving.schemas.base import FreeText, Schema


class PersonIn(Schema):
    """A person. `aliases` are other names under which they appear in their files."""

    model_config = ConfigDict(
        json_schema_extra={"examples": [{"name": "Ana Sousa", "aliases": ["Ana"], "timezone": "Europe/Lisbon"}]}
    )
    name: Title = Field(max_length=120)
    aliases: list[Annotated[Title, Field(max_length=120)]] = Field(default_factory=list, max_length=20)
    timezone: str = Field("UTC", description="IANA time zone, used for times that have none in the person's files.")


class PersonOut(PersonIn):
    """A stored person."""

    uid: PersonId


class ConfidentialProjects(Schema):
    """The projects in whose rooms a person's confidential entries may count."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"projects": ["bbq"]}]})
    projects: list[ProjectId] = Field(max_length=200)


class ProjectIn(Schema):
    """A group of people who decide together."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"title": "Summer barbecue", "members": ["ana", "ben"]}]})
    title: Title = Field(max_length=200)
    members: list[PersonId] = Field(min_length=1, max_length=MAX_MEMBERS)


class ProjectOut(ProjectIn):
    """A stored project."""

    id: ProjectId
    invited: list[PersonId] = Field([], description="People who have not accepted their invitation yet.")


class ContextIn(Schema):
    """An entry that all members can read: free `text`, which needs an LLM to bind, a typed `value`, or both."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"text": "Ana's garden seats eight people."}]})
    text: FreeText | None = Field(None, min_length=1, max_length=20_000, description="What verdicts quote.")
    value: ContextValue | None = None
    supersedes: str | None = Field(None, pattern=UID_PATTERN, description="The ID of an entry that this one replaces.")

    @model_validator(mode="after")
    def _check(self) -> Self:
        if not (self.text or self.value):
            raise ValueError("give text or value")
        if self.value and len(self.text or "") > 500:
            raise ValueError("the text of a typed entry can have at most 500 characters")
        if self.value and "\\u0000" in self.value.model_dump_json():
            raise ValueError("remove the NUL character from value")
        return self


class ContextOut(Schema):
    """The ID of a stored note."""

    id: str


class ModelUsage(Schema):
    """A person's LLM usage and daily budget."""

    tokens_per_day: int = Field(description="The budget. Once it is spent, the twin works offline until 00:00 UTC.")
    tokens_left: int
    today: Cost
    days: dict[date, Cost] = Field(description="Usage over the last 31 days. Days without any are omitted.")


class AuthSettingsOut(Schema):
    """How to sign in to this server."""

    required: bool = Field(description="If false, any request from the server's machine has full access.")
    issuer: str | None = Field(description="The token issuer. `local` means built-in sign-in and `parley token`.")
    audience: str
    client_id: str | None = Field(description="The web page's OAuth client ID, for the code flow with PKCE.")
    has_session: bool = Field(default=False, description="The request has a valid cookie of built-in sign-in.")
    needs_setup: bool = Field(default=False, description="The server is shared, but nobody has used a set-up link.")
    sends_email: bool = Field(default=False, description="Sign-in links can be sent by e-mail.")


class CallerOut(Schema):
    """The caller's identity, roles and projects."""

    person: str | None = Field(description="Your UID. Null for a program or the local owner.")
    registered: bool = Field(description="If false, call PUT /people/{uid} first.")
    owner: bool
    operator: bool
    plans: list[str] = Field(description="Projects for which you have a `plan:` role and have been admitted.")
    awaiting_admission: list[str] = Field(description="Projects for which you have the role but no admission yet.")
    planner_id: str | None = Field(description="The ID under which members admit you. Null without a `plan:` role.")
    projects: list[str] = Field(description="Projects that you can access.")
    invitations: list[Invitation]


class ImportOut(Schema):
    """The result of importing an export."""

    person: str
    files: int = Field(description="Number of new files.")
    events: int = Field(description="Number of new journal events.")
    done: bool = Field(description="False while the twin is still processing. The profile's `stats` show progress.")


class JoinedProject(Schema):
    """A project as one of its members sees it."""

    id: ProjectId
    title: str
    members: dict[PersonId, str] = Field(description="Names by UID, in the order in which they joined.")
    invited: list[PersonId] = Field(description="Pending invitations. Omit one in a PUT of the project to withdraw it.")
    confided: bool = Field(description="Whether the person's confidential entries count in its rooms.")
