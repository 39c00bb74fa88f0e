"""Project journal events to graph facts. The result does not depend on how events are batched.

A person's group holds their statements, choices, documents and availability. A project's group holds its proposals,
votes, outcomes, messages and shared documents, with journal IDs as evidence.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime

from graph.ontology import Label, Relation, document, named_entity, proposal, topic, twin, user, vote
from graph.rows import AS_OF, PRECEDENCE
from parley.events.base import Event
from parley.events.chat import MessageSent
from parley.events.imports import (
    AppointmentImported,
    CalendarCovered,
    DocumentImported,
    EntitiesFound,
    FileEvent,
    LocatedEntity,
)
from parley.events.project import DocumentShared, MessagePosted
from parley.events.room import (
    BallotCounted,
    PoolBuilt,
    ProposalMade,
    ResultReached,
    RoomOpened,
    Submitted,
    VerdictGiven,
)
from parley.events.twin import ChoiceMade, Corrected, PreferenceStated
from parley.identity import person_group, project_group, twin_address
from parley.journal import StoredEvent, select
from parley.profile.base import Edge, EdgeKind
from parley.profile.calendars import Busy
from parley.profile.conditions import TextLimit
from parley.profile.decisions import OwnChoice
from parley.profile.entries import Statement
from parley.profile.tastes import Preference
from parley.records import Attribute, Entity, Fact
from parley.rooms.ballots import CastBy, CountedBallot
from parley.rooms.proposals import Verdict
from parley.rooms.question import RoomQuestion
from parley.rooms.submissions import Agreed, Objected
from parley.text.quotation import escape_label

EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
"""The start of `HAS_TWIN` facts, which are always valid."""

_RELATIONS: dict[EdgeKind, Relation] = {
    "like": Relation.LIKES,
    "dislike": Relation.DISLIKES,
    "dealbreaker": Relation.DEALBREAKER,
    "skill": Relation.SKILLED_IN,
    "availability": Relation.AVAILABLE,
    "relation": Relation.KNOWS,
    "fact": Relation.KNOWS,
}

_VERBS = {
    Relation.LIKES: ("likes", "likes"),
    Relation.DISLIKES: ("dislikes", "dislikes"),
    Relation.DEALBREAKER: ("insists on", "rules out"),
    Relation.SKILLED_IN: ("can do", "cannot do"),
    Relation.AVAILABLE: ("is available", "is not available"),
    Relation.KNOWS: ("knows", "does not know"),
}
"""Each relation's verb for non-negative and for negative polarity."""

_BALLOT_TEXTS: dict[CastBy, str] = {
    "twin": "{name}'s twin, not {name} in person, favoured {options}",
    "person": "{name} voted for {options}",
    "both": "{name} answered in part, and with their twin's ratings that favoured {options}",
}

_VERDICT_TEXTS = {"for": "was for", "against": "was against", "neutral": "did not mind", "": "could not judge"}
_ANSWER_TEXTS = {"for": "agreed in person to", "against": "objected in person to"}

_MAX_TIED_LABELS = 3
_MAX_QUESTION_CHARS = 200
_HARD_LIMIT_PRECEDENCE = 1 << 40  # above any offset into a document


def build_personal_facts(person: str, name: str, events: Iterable[StoredEvent]) -> list[Fact]:
    """Convert events of `twin/<person>` to facts of the group `person-<person>`, in order."""
    owner = twin(person, name)
    facts: list[Fact] = []
    for stored in events:
        event = stored.event
        match event:
            case PreferenceStated(statement=statement):
                facts += _build_preference_facts(owner, stored, statement)
            case ChoiceMade(decision=decision) if decision.follows_advice:
                facts.append(_build_choice_fact(owner, str(stored.id), decision))
            case Corrected(decision=OwnChoice(follows_advice=True) as decision):
                facts.append(_build_choice_fact(owner, event.ids[0], decision))
            case Corrected(statements=corrected):
                for id, statement in corrected.items():
                    facts.append(_build_statement_fact(owner, id, statement))
            case AppointmentImported(busy=busy):
                facts.append(_build_busy_fact(owner, stored, busy))
            case CalendarCovered(live_id=None):  # A live one can become stale.
                facts.append(_build_free_fact(owner, stored, event))
            case DocumentImported():
                facts.append(_build_authored_fact(person_group(person), owner, stored, event))
            case EntitiesFound():
                facts += _build_mention_facts(person_group(person), stored, event)
            case MessageSent(is_follow_up=False):
                facts.append(_build_chat_fact(owner, stored, event))

    return [build_twin_fact(person, name), *facts] if facts else []


def build_twin_fact(person: str, name: str) -> Fact:
    """Build the `HAS_TWIN` fact that links a person to their twin."""
    return Fact(
        group=person_group(person),
        source=user(person, name),
        relation=Relation.HAS_TWIN,
        target=twin(person, name),
        text=f"{name} has a digital twin",
        valid_at=EPOCH,
        evidence_id=twin_address(person),
    )


def _build_statement_fact(owner: Entity, evidence_id: str, statement: Statement) -> Fact:
    """Build the fact for something that a person has stated, without its reason.

    The slot ends nothing, but is part of the fact's ID. Of two with one ID, a hard limit wins, then the later quote.
    """
    statement = statement.hide_reason()
    value = statement.value
    edge = value.to_edge()

    precedence = statement.span.start if statement.span else 0
    if value.is_hard and not statement.is_ending:
        precedence += _HARD_LIMIT_PRECEDENCE

    attributes: dict[str, Attribute] = edge._asdict() | {
        "quote": statement.quote,
        "dated_by": statement.dated_by,
        "private": statement.private,
        PRECEDENCE: precedence,
    }
    if statement.source_file:
        attributes["source_file"] = statement.source_file
    if isinstance(value, Preference) and value.over:
        attributes["over"] = value.over

    slot = statement.key
    if value.is_soft_limit:
        slot += ":soft"
    if statement.is_temporary:
        slot += ":temporary"

    return Fact(
        group=person_group(owner.key),
        source=owner,
        relation=_RELATIONS[edge.kind],
        target=user(value.key, edge.object) if edge.kind == "relation" else topic(edge.object),
        text=statement.scope.qualify(_describe_statement(owner.name, statement, edge)),
        embedded_text=statement.describe_for_search(),  # as for Mem0, so the embedder has the vector already
        slot=slot,
        valid_at=statement.valid_from,
        invalid_at=statement.valid_until,
        evidence_id=evidence_id,
        attributes=attributes,
    )


def _describe_statement(name: str, statement: Statement, edge: Edge) -> str:
    """Word a statement as the searchable text of its fact, such as `Ana likes jazz ("I love jazz")`."""
    value = statement.value
    if edge.kind == "fact" or isinstance(value, TextLimit):
        return f'{name}: "{statement.quote}"'
    verb = _VERBS[_RELATIONS[edge.kind]][edge.polarity < 0]
    over = f" rather than {value.over}" if isinstance(value, Preference) and value.over else ""
    return f'{name} {verb} {edge.object}{over} ("{statement.quote}")'


def _build_preference_facts(owner: Entity, stored: StoredEvent, statement: Statement) -> list[Fact]:
    """Build a statement's fact, and a mention by its document, if any."""
    fact = _build_statement_fact(owner, str(stored.id), statement)
    if statement.span is None:
        return [fact]

    source = document(statement.span.document, statement.source_file or statement.span.document)
    mention = Fact(
        group=fact.group,
        source=source,
        relation=Relation.MENTIONS,
        target=fact.target,
        text=f"{source.name} mentions {fact.target.name}",
        valid_at=statement.valid_from,
        evidence_id=str(stored.id),
    )
    return [fact, mention]


def _build_choice_fact(owner: Entity, evidence_id: str, decision: OwnChoice) -> Fact:
    """Build the `CHOSE` fact for a person's own choice.

    The reason stays out: it can be forgotten apart from the choice.
    """
    quote = decision.replace(why="").description
    return Fact(
        group=person_group(owner.key),
        source=owner,
        relation=Relation.CHOSE,
        target=topic(decision.best.label),
        text=f"{owner.name}: {quote}",
        slot=decision.subject,
        valid_at=decision.at,
        invalid_at=decision.valid_until,
        evidence_id=evidence_id,
        attributes={"quote": quote, "polarity": decision.polarity},
    )


def _build_busy_fact(owner: Entity, stored: StoredEvent, busy: Busy) -> Fact:
    """Build the fact that a person is busy for the duration of an appointment."""
    start = busy.start.astimezone(UTC)
    end = busy.end.astimezone(UTC)
    status = "may be away" if busy.unsure else "is busy"
    return Fact(
        group=person_group(owner.key),
        source=owner,
        relation=Relation.AVAILABLE,
        target=topic(f"availability in {start:%Y-%m}"),  # A write reads all edges between its two nodes.
        text=f"{owner.name} {status} from {start:%Y-%m-%d %H:%M} to {end:%Y-%m-%d %H:%M} UTC: {busy.title}",
        slot=f"busy {start.isoformat()}/{end.isoformat()}",
        valid_at=start,
        invalid_at=end,
        evidence_id=str(stored.id),
        attributes={"kind": "busy", "polarity": -1, "title": busy.title, "all_day": busy.all_day},
    )


def _build_free_fact(owner: Entity, stored: StoredEvent, covered: CalendarCovered) -> Fact:
    """Build the fact that a person is free, unless busy, in the period that a calendar covers."""
    start = covered.start.astimezone(UTC)
    end = covered.end.astimezone(UTC)
    return Fact(
        group=person_group(owner.key),
        source=owner,
        relation=Relation.AVAILABLE,
        target=topic("availability"),
        text=f"{owner.name} is free from {start:%Y-%m-%d} to {end:%Y-%m-%d} except when busy",
        slot=f"calendar {start.isoformat()}/{end.isoformat()}",
        valid_at=start,
        invalid_at=end,
        evidence_id=str(stored.id),
        attributes={"kind": "free", "polarity": 1},
    )


def _build_authored_fact(group: str, author: Entity, stored: StoredEvent, file: FileEvent) -> Fact:
    """Build the `AUTHORED` fact that links a twin to an uploaded file."""
    return Fact(
        group=group,
        source=author,
        relation=Relation.AUTHORED,
        target=document(file.sha256, file.name),
        text=f"{author.name} shared the document {file.name}",
        valid_at=stored.occurred_at,
        evidence_id=str(stored.id),
    )


def _build_chat_fact(owner: Entity, stored: StoredEvent, message: MessageSent) -> Fact:
    """Build the fact that someone chatted with the twin, without the text."""
    sender = message.sender
    speaker = user(sender, owner.name if sender == owner.key else sender)
    session = message.session_id
    return Fact(
        group=person_group(owner.key),
        source=speaker,
        relation=Relation.CHATTED,
        target=owner,
        text=f"{speaker.name} talked with the twin of {owner.name}",
        slot=f"{session} {stored.occurred_at.astimezone(UTC).date()}",
        valid_at=stored.occurred_at,
        evidence_id=str(stored.id),
        attributes={"session": session},
    )


def build_project_facts(
    project: str, events: Iterable[StoredEvent], names: Mapping[str, str] | None = None
) -> list[Fact]:
    """Convert messages, shared documents and votes to facts of the group `project-<project>`.

    A secret poll gives no votes.

    Args:
        project: The project's ID.
        events: Events of the project, or of one room together with its opening, its pools and its proposals.
        names: Display names by person ID.
    """
    events = list(events)
    facts: list[Fact] = []
    for shared in select(events, DocumentShared):
        author = _build_twin_node(shared.event.person, names)
        facts.append(_build_authored_fact(project_group(project), author, shared, shared.event))

    for post in select(events, MessagePosted):
        if author_id := post.event.by:
            author = _build_twin_node(author_id, names)
            facts.append(_build_said_fact(project, author, post))

    for opening in select(events, RoomOpened):
        asked = opening.event.config.question
        labels = _label_options(asked, select(events, PoolBuilt))
        for ballot in () if asked.is_secret else select(events, BallotCounted):
            facts += _build_vote_facts(asked, ballot, labels, names)
        for stored in _list_debate_votes(events):
            facts += _build_debate_vote_facts(asked, stored, names)
    return facts


def find_voter(event: Event) -> str | None:
    """Return whose vote an event is: a poll's counted ballot, a twin's verdict, or a person's answer to a proposal."""
    match event:
        case BallotCounted(ballot=cast) | VerdictGiven(verdict=cast):
            return cast.person
        case Submitted(submission=Agreed(person=person) | Objected(person=person)):
            return person
        case _:
            return None


def name_answer_slot(proposal_id: str) -> str:
    """Return the slot of a person's own answers in a debate. Their twin's verdicts do not end them."""
    return f"{proposal_id}:person"


def _list_debate_votes(events: Sequence[StoredEvent]) -> list[StoredEvent]:
    """Return one room's answers and verdicts, without those on a proposal that was never posted."""
    votes = []
    is_posted = False
    for stored in sorted(events, key=lambda stored: stored.version):
        match stored.event:
            case ProposalMade(is_blocked=is_blocked):
                is_posted = not is_blocked
            case VerdictGiven() | Submitted(submission=Agreed() | Objected()) if is_posted:
                votes.append(stored)
    return votes


def _build_debate_vote_facts(asked: RoomQuestion, stored: StoredEvent, names: Mapping[str, str] | None) -> list[Fact]:
    """Build the facts of a verdict or an answer. A proposal can be withdrawn, so they hold none of its words."""
    event = stored.event
    voter = _build_twin_node(find_voter(event) or "", names)
    if isinstance(event, VerdictGiven):
        choice = _name_side(event.verdict)
        rating = event.verdict.rating
        scores = [] if rating is None else [("proposal", rating)]
        node = vote(voter.key, asked.id, stored.version, choice=choice, scores=scores)
        text = f"{voter.name}'s twin, not {voter.name} in person, {_VERDICT_TEXTS[choice]} a proposal"
        return _link_vote(asked, stored, voter, node, text, {"choice": choice, "predicted": True, "cast_by": "twin"})

    choice = "for" if isinstance(stored.narrow(Submitted).event.submission, Agreed) else "against"
    node = vote(voter.key, asked.id, stored.version, choice=choice, confidence=1)
    text = f"{voter.name} {_ANSWER_TEXTS[choice]} a proposal"
    attributes = {"choice": choice, "predicted": False, "cast_by": "person"}
    voted, on = _link_vote(asked, stored, voter, node, text, attributes)
    return [voted.replace(slot=name_answer_slot(asked.id)), on]


def _name_side(verdict: Verdict) -> str:
    """Return "for", "against" or "neutral", or "" if the twin does not know."""
    if verdict.vetoes or verdict.is_against:
        return "against"
    if verdict.rating is None:
        return ""
    return "for" if verdict.is_for else "neutral"


def _build_said_fact(project: str, author: Entity, post: StoredEvent[MessagePosted]) -> Fact:
    """Build the `SAID` fact for a posted message, with its text."""
    return Fact(
        group=project_group(project),
        source=author,
        relation=Relation.SAID,
        target=Entity(label=Label.MESSAGE, key=str(post.id), name="message"),
        text=f"{author.name} said: {post.event.text}",
        valid_at=post.occurred_at,
        evidence_id=str(post.id),
    )


def build_proposal_nodes(events: Sequence[StoredEvent]) -> list[Entity]:
    """Build a `Proposal` node for a room's opening and for each of its closings. `events` are of one room."""
    nodes = []
    for opening in select(events, RoomOpened):
        asked = opening.event.config.question
        nodes.append(_build_proposal_node(asked, opening, room=asked.room, status="open", people=asked.participants))
        for stored in select(events, ResultReached):
            if stored.event.closed_by is None:
                continue
            result = stored.event.result
            winner = result.winner.label if result.winner else ""
            nodes.append(_build_proposal_node(asked, stored, status=result.outcome, winner=winner))
    return nodes


def _label_options(asked: RoomQuestion, pools: Sequence[StoredEvent[PoolBuilt]]) -> dict[str, str]:
    """Return the labels of a room's options by ID, with a placeholder for those that were added in the room.

    They can be withdrawn, so the graph gets none of their words.
    """
    labels = {}
    for stored in pools:
        for option in stored.event.pool.options:
            is_listed = all(asked.find_candidate(*part) for part in option.parts)
            labels[option.id] = option.label if is_listed else "an option that was added in the room"
    return labels


def _build_proposal_node(asked: RoomQuestion, stored: StoredEvent, **attributes: Attribute) -> Entity:
    """Build the node of a room's question, with attributes that are dated by an event."""
    return proposal(asked.id, asked.text, **{AS_OF: stored.occurred_at.astimezone(UTC).isoformat()}, **attributes)


def _build_twin_node(person: str, names: Mapping[str, str] | None) -> Entity:
    """Build the node of a person's twin, with their display name from `names`, or else their ID."""
    return twin(person, (names or {}).get(person, person))


def _build_vote_facts(
    asked: RoomQuestion, stored: StoredEvent[BallotCounted], labels: Mapping[str, str], names: Mapping[str, str] | None
) -> list[Fact]:
    """Build a counted ballot's facts. One without ratings only ends the person's last vote."""
    ballot = stored.event.ballot
    node = _build_vote_node(ballot, asked.id, stored.version)
    voter = _build_twin_node(ballot.person, names)
    attributes = {"choice": ballot.choice, "predicted": ballot.predicted, "cast_by": ballot.cast_by}
    voted, on = _link_vote(asked, stored, voter, node, _describe_ballot(voter.name, ballot, labels), attributes)
    return [voted if ballot.ratings else voted.replace(invalid_at=stored.occurred_at), on]


def _link_vote(
    asked: RoomQuestion,
    stored: StoredEvent,
    voter: Entity,
    node: Entity,
    text: str,
    attributes: Mapping[str, Attribute],
) -> list[Fact]:
    """Build a vote's two facts: from the twin to the vote's `node`, and from that to the question."""
    group = project_group(asked.project)
    question = escape_label(asked.text[:_MAX_QUESTION_CHARS])
    evidence = str(stored.id)

    voted = Fact(
        group=group,
        source=voter,
        relation=Relation.VOTED,
        target=node,
        text=f"{text} on: {question}",
        slot=asked.id,
        valid_at=stored.occurred_at,
        evidence_id=evidence,
        attributes=dict(attributes),
    )

    on = Fact(
        group=group,
        source=node,
        relation=Relation.ON,
        target=proposal(asked.id),
        text=f"a vote of {voter.name}",
        valid_at=stored.occurred_at,
        evidence_id=evidence,
    )
    return [voted, on]


def _describe_ballot(name: str, ballot: CountedBallot, labels: Mapping[str, str]) -> str:
    """Say who favoured what in a ballot. A tie stays a tie."""
    favoured = [escape_label(labels.get(rating.option, rating.option)) for rating in ballot.favourites]
    if len(favoured) > _MAX_TIED_LABELS:
        options = f"{len(favoured)} options equally"
    elif len(favoured) > 1:
        options = f"{' and '.join(favoured)} equally"
    else:
        options = favoured[0] if favoured else "none of the options"
    return _BALLOT_TEXTS[ballot.cast_by].format(name=name, options=options)


def _build_vote_node(ballot: CountedBallot, proposal_id: str, number: int) -> Entity:
    """Build the node of a ballot, with its scores. `number` tells one person's ballots on the question apart.

    Its confidence is that in the chosen option, or the mean over all options if none was chosen.
    """
    chosen = ballot.find_rating(ballot.choice)
    considered = [chosen] if chosen else list(ballot.ratings)
    confidence = sum(rating.confidence for rating in considered) / max(1, len(considered))
    scores = [(rating.option, rating.score) for rating in ballot.ratings]
    return vote(ballot.person, proposal_id, number, choice=ballot.choice, confidence=confidence, scores=scores)


def _build_mention_facts(group: str, stored: StoredEvent, event: EntitiesFound) -> list[Fact]:
    """Build one `MENTIONS` fact for each distinct name that an event has found.

    Args:
        group: The graph partition of a person or project, such as "person-ana".
    """
    source = document(event.sha256, event.name)
    entities = [named_entity(mention.text, mention.type) for mention in event.mentions if _is_name(mention)]
    by_key = {entity.key: entity for entity in reversed(entities)}  # the first spelling wins
    return [
        Fact(
            group=group,
            source=source,
            relation=Relation.MENTIONS,
            target=entity,
            text=f"{source.name} mentions {entity.name}",
            valid_at=stored.occurred_at,
            evidence_id=str(stored.id),
            attributes={"kind": "mention", "type": str(entity.attributes["type"])},
        )
        for entity in reversed(by_key.values())
    ]


_NUMERIC_TYPES = frozenset({"DATE", "TIME", "PERCENT", "MONEY", "QUANTITY", "ORDINAL", "CARDINAL"})


def _is_name(mention: LocatedEntity) -> bool:
    """Return whether a mention is a name. Numbers and dates identify nothing that two documents could share."""
    return mention.type not in _NUMERIC_TYPES
