"""Schemas for people, projects and sign-in."""

from datetime import date
from typing import Annotated, Self

from pydantic import ConfigDict, Field, model_validator

from memory.journal.membership import Invitation, Planner
from memory.subscriptions.webhooks import Webhook
from parley.context import ContextValue
from parley.cost import Cost
from parley.identity import MAX_MEMBERS, UID_PATTERN, PersonId, ProjectId, Title
from serving.schemas.base import FreeText, Schema
from serving.schemas.notifications import EmailSettingsOut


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


class ProjectIn(Schema):
    """A group of people who decide together."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"title": "Summer barbecue", "members": ["ana", "ben"]}]})
    title: Title = Field(max_length=200)
    description: FreeText | None = Field(
        None,
        max_length=2000,
        description="What the project is about. Twins and the mediator write proposals from it, which a room's guests "
        'see too. Omit it to keep it; "" erases it.',
    )
    members: list[PersonId] = Field(min_length=1, max_length=MAX_MEMBERS)


class ProjectOut(Schema):
    """A stored project."""

    id: ProjectId
    title: str
    members: list[PersonId] = Field(description="The owner, and then the others in order of succession.")
    invited: list[PersonId] = Field(
        [], description="Pending invitations, shown to members. Omit one in a PUT to withdraw it."
    )


class ProjectSummary(ProjectOut):
    """A project in a list."""

    owner: PersonId | None = Field(description="Null if everybody has left.")
    names: dict[str, str] = Field(description="The members' names by UID.")


class ProjectDetails(ProjectSummary):
    """A project with its guests, and the programs that it lets in."""

    description: str
    guests: dict[str, str] = Field(description="The names, by UID, of those who take part in single rooms.")
    planners: list[Planner]
    webhooks: list[Webhook] = Field(description="Without the paths of their URLs, which may be secret.")


class PromotionIn(Schema):
    """Which guests become members."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"guests": ["cleo"]}]})
    guests: list[PersonId] | None = Field(None, max_length=MAX_MEMBERS, description="Omit it for all of them.")


class OwnerIn(Schema):
    """The member who owns a project from now on."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"owner": "ben"}]})
    owner: PersonId


class ContextIn(Schema):
    """An entry that all members can read: free `text`, which needs an LLM to bind, a typed `value`, or both."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"text": "Ana's garden seats eight people."}]})
    text: FreeText | None = Field(None, min_length=1, max_length=20_000, description="What results quote.")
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
    """The LLM usage that a person caused. The part for rooms and other people's twins is rounded up."""

    tokens_per_day: int = Field(description="The budget. Once it is spent, they cannot use the LLM until 00:00 UTC.")
    tokens_left: int
    today: Cost
    days: dict[date, Cost] = Field(description="Usage over the last 31 days. Days without any are omitted.")


class AccountOut(PersonOut):
    """A person, with what only they may see."""

    email: EmailSettingsOut
    usage: ModelUsage


class CallerOut(Schema):
    """The caller's identity, roles and projects."""

    person: str | None = Field(description="Your UID. Null for a program or the local owner.")
    registered: bool = Field(description="If false, call PUT /people/{uid} first.")
    owner: bool
    operator: bool
    may_create_projects: bool
    may_invite: bool = Field(description="False if the operator forbids you to make invitation links.")
    plans: list[str] = Field(description="Projects for which you have a `plan:` role and have been admitted.")
    awaiting_admission: list[str] = Field(description="Projects for which you have the role but no admission yet.")
    planner_id: str | None = Field(description="The ID under which owners admit you. Null without a `plan:` role.")
    projects: list[str] = Field(description="Projects that you can access.")
    invitations: list[Invitation]


class ImportOut(Schema):
    """The result of importing an export."""

    person: str
    files: int = Field(description="Number of new files.")
    events: int = Field(description="Number of new journal events.")
    done: bool = Field(description="False while the twin is still processing. The profile's `stats` show progress.")
