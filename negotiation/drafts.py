"""The room's side of a draft: what it is about, and the position that it becomes when it is sent."""

from negotiation.mediation.standing import Standing
from negotiation.options.amendments import list_amendable
from negotiation.state import RoomHistory
from parley.context_checks import fill_shortlists
from parley.drafts import DraftTopic, PositionDraft, split_lines
from parley.errors import RequestError
from parley.identity import derive_id
from parley.messages import Message
from parley.questions.base import ListIssue

_MAX_ALTERNATIVES = 3  # from one person, to a list that the organiser gave


def build_topic(history: RoomHistory, person: str) -> DraftTopic:
    """Return what a person's draft is about. `history` must be without withdrawn options."""
    asked, record = fill_shortlists(history.get_config().proposal), history.last_count
    version = history.get_submissions().version
    is_deadlocked = _has_been_deadlocked(history)
    limits = {}
    for issue in list_amendable(asked):
        if not (issue.takes_ideas and issue.concerns(person)):
            continue
        if issue in asked.open_issues:
            limits[issue.name] = issue.max_suggestions
        elif is_deadlocked and isinstance(issue, ListIssue) and not issue.needs_prices:
            limits[issue.name] = _MAX_ALTERNATIVES

    issues = {issue.name: issue for issue in asked.issues}
    if not history.is_withheld(record) and history.get_submissions(record).version == version:
        for issue in history.build_proposal(record).issues:
            issues[issue.name] = issues[issue.name].extend(issue.candidates)
    return DraftTopic(proposal=asked.with_issues(issues.values()), version=version, idea_limits=limits)


def _has_been_deadlocked(history: RoomHistory) -> bool:
    """Any ballot on the present issues counts, so that the quickest person's idea does not shut out the others'."""
    version = history.get_submissions().version
    for record in history.ballot_records:
        config = history.get_config(record)
        is_shown = (record.is_unsealed or record.tally) and not history.is_withheld(record)
        if not (config.has_debate and is_shown) or history.get_submissions(record).version != version:
            continue
        if Standing(config, record.options, record.counted).is_deadlocked:
            return True
    return False


def find_position(history: RoomHistory, person: str) -> Message | None:
    """Return the position that a person has sent, unless they have withdrawn it."""
    comments = history.get_config().proposal.comments
    return next((each for each in comments if each.is_position and each.person == person), None)


def choose_text(history: RoomHistory, person: str, edited: str | None, draft: PositionDraft) -> str:
    """Return the text to send: the person's own if they give one, or else the draft.

    Raises:
        RequestError: Their text is blank (422). There is no draft, or it would undo what they have sent (409).
    """
    if edited is not None:
        if not edited.strip():
            raise RequestError("The position is empty.", 422, "Write something, or discard the draft.")
        return edited.strip()
    sent = find_position(history, person)
    is_retry = sent is not None and sent.text == draft.text
    if history.get_submissions().has_sent_position(person) and not is_retry:
        raise RequestError("You have sent a position before.", 409, "Give the text of the new one.")
    if not draft.text:
        raise RequestError("There is no draft that you have read.", 409, "Read it first, or give your own text.")
    return draft.text


def build_position(history: RoomHistory, person: str, text: str, draft: PositionDraft) -> Message:
    """Return the position with this text. If nothing has changed, it is the one that the person has already sent.

    It releases the entries of `draft`, and of the position that it replaces, whose whole line is in the text.

    Raises:
        RequestError: It has too many ideas, or one is too long (422).
    """
    last, lines = find_position(history, person), split_lines(text)
    stated, evidence = list(draft.stated), set(draft.cited)
    if last:
        stated += last.released
        evidence.update(last.evidence)
    released = {each.id: each for each in stated if each.text in lines}
    room, earlier = history.get_config().proposal.room, len(history.get_submissions().select(Message))
    position = Message(
        id=str(derive_id("position", room, person, str(earlier), text)),
        person=person,
        text=text,
        is_position=True,
        is_unedited=lines == split_lines(draft.text),
        evidence=tuple(sorted(evidence)),
        released=tuple(released.values()),
        proposed=build_topic(history, person).parse_ideas(text),
    )
    if last and last == position.replace(id=last.id, is_unedited=last.is_unedited):
        return last
    return position
