"""Run a story through the public HTTP API, narrate it in the terminal, and check what the API returned."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import cycle
from pathlib import Path

from pydantic import ValidationError
from rich.console import Console
from rich.table import Column, Table
from rich.text import Text

from parley.client import Client, ClientError, Timeouts
from parley.client.models import ChatOut, DecisionRecord, RoomState, VoteOut
from scenarios.demo.story import Expectation, Story, StoryPerson

_MESSAGE_ID = "first-question"  # Fixed, so that a repeated run does not store the question twice.
_SPEAKER_WIDTH = 14
_COLOURS = ("cyan", "yellow", "green", "magenta", "blue", "red")


def opt_in(client: Client, person: str, project: str) -> None:
    """Choose `speak_for_me` in a project, and let the group hear each `self` entry that is not private."""
    kept = {each.id for each in client.change_disclosure(person, project, mode="speak_for_me").kept}
    for entry in client.get_profile(person).entries:
        if entry.id in kept and not entry.private:
            client.correct_entry(person, entry.id, change="group")


# --- Terminal output of a demo run. User content is printed as plain text, never as markup or control codes.


def strip_control_characters(text: str) -> str:
    """Remove control characters except tab and newline, so that user content cannot move the cursor."""
    return re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", "", text)


class Narrator:
    """Prints the steps of a demo run, with one colour per person."""

    def __init__(self, story: Story, console: Console) -> None:
        self._console = console
        self._colours = dict(zip(story.members, cycle(_COLOURS)))

    def print_heading(self, title: str) -> None:
        """Print a section heading."""
        self._console.print()
        self._console.rule(_plain(title, "bold"), align="left", style="dim")

    def print_line(self, text: str, style: str = "") -> None:
        """Print plain text in a Rich style."""
        self._console.print(_plain(text, style))

    def print_row(self, label: str, text: str, person: str = "", width: int = _SPEAKER_WIDTH) -> None:
        """Print text beside a label, which gets the colour of the person with this ID."""
        row = Table.grid(Column(width=width), Column(), padding=(0, 1))
        row.add_row(_plain(label, f"bold {self._colours.get(person, '')}"), _plain(text))
        self._console.print(row)

    def print_record(self, record: DecisionRecord) -> None:
        """Print a decision record, without the section that repeats the debate."""
        self.print_heading("The record")
        self.print_line(record.headline, "bold")
        self.print_line(record.count)
        for section in (each for each in record.sections if each.name != "positions"):
            self.print_line(section.title, "bold green")
            for line in section.lines:
                self.print_row("-", line, width=1)


def _plain(text: str, style: str = "") -> Text:
    return Text(strip_control_characters(text), style=style)


def run_story(story: Story, base_url: str, out: Path, console: Console, timeouts: Timeouts | None = None) -> int:
    """Run a story, print its progress and the room's record, and save the record as decision.md in `out`.

    Args:
        base_url: The address of the Parley server to run it on.

    Returns:
        The exit code: 0 if every check passed, 1 if a check or a request failed.
    """
    narrator = Narrator(story, console)
    try:
        with Client(base_url, timeouts=timeouts) as client:
            run = _StoryRun(story, client, narrator, client.get_server().model)
            room = run.play()
            markdown = client.get_record_markdown(room)
    except (ClientError, ValidationError) as failure:
        narrator.print_line(f"\nThe demo failed: {failure}", "bold red")
        return 1
    file = out / "decision.md"
    out.mkdir(parents=True, exist_ok=True)
    file.write_text(markdown, encoding="utf-8")
    narrator.print_line(f"\nRecord: {file}\nRoom: {_build_room_url(base_url, room)}", "bold")
    for problem in run.problems:
        narrator.print_line(f"✗ {problem}", "red")
    return 1 if run.problems else 0


def _build_room_url(base_url: str, room: str) -> str:
    return f"{base_url.rstrip('/')}/#/rooms/{room}"


@dataclass
class _StoryRun:
    """The steps of one run. Each adds what is wrong to `problems`. `model` names the server's LLM, if it has one."""

    story: Story
    client: Client
    narrator: Narrator
    model: str | None
    problems: list[str] = field(default_factory=list)

    def play(self) -> str:
        """Run all steps, and return the room's ID. Raise `ClientError` if a request fails."""
        self.narrator.print_heading(self.story.title)
        self.narrator.print_line(self.story.summary, "italic")
        offline = "There is no LLM, so twins repeat plain statements and code writes the record."
        self.narrator.print_line(f"The twins and the mediator use {self.model}." if self.model else offline, "dim")
        self._create_project()
        self._teach_twins()
        self._ask_twins()
        room = self._follow(self._open_room())
        while self._answer_question(room.room_id):
            room = self.client.wait_for_result(room.room_id)
        self.narrator.print_record(room.record)
        self.problems += check_room(self.story.expect, room, is_offline=self.model is None)
        self._read_votes(room)
        return room.room_id

    def _create_project(self) -> None:
        story = self.story
        project = self.story.project
        for person in story.people:
            timezone = person.timezone or story.timezone
            self.client.put_person(person.id, name=person.name, aliases=person.aliases, timezone=timezone)
        self.client.put_project(project.id, title=project.title, description=project.description, members=story.members)
        for text in project.context:
            self.client.add_context(project.id, text=text)

    def _teach_twins(self) -> None:
        """Import files and fill in forms. Without an LLM to judge audiences, people release their statements."""
        self.narrator.print_heading("What each person gives their own twin")
        uploads = []
        for person in self.story.people:
            self.narrator.print_row(person.name, ", ".join(Path(each).name for each in person.files), person.id)
            if person.files:
                upload = self.client.upload(person=person.id, files=[*map(self.story.resolve_file, person.files)])
                uploads.append(str(upload.upload_id))
            if person.entries:
                for entry in self.client.add_entries(person.id, entries=person.entries).entries:
                    self.narrator.print_row("", f"By form: {entry.description}")
        for upload in uploads:
            failed = [each for each in self.client.wait_for_upload(upload).files if each.state != "ingested"]
            self.problems += [f"{each.name} was not imported: {each.reason}" for each in failed]
        for person in self.story.people:
            if self.model is None:
                opt_in(self.client, person.id, self.story.project.id)
            self.client.change_disclosure(person.id, self.story.project.id, mode=person.mode)
        if self.model is None:
            self.narrator.print_line(
                "They let the group hear their plain statements, but no hard limit or secret.", "dim"
            )

    def _ask_twins(self) -> None:
        people = [person for person in self.story.people if person.ask]
        if people:
            self.narrator.print_heading("In private, with their own twin")
        for person in people:
            session = f"{self.story.name}:{person.id}"
            reply = self.client.chat(person.id, message=person.ask, session_id=session, message_id=_MESSAGE_ID)
            self.narrator.print_row(person.name, person.ask, person.id)
            self.narrator.print_row(f"{person.name}'s twin", reply.answer, person.id)
            self.problems += check_answer(person, reply, is_offline=self.model is None)

    def _open_room(self) -> str:
        """An earlier run's room is cancelled first, to free the time that it booked."""
        project = self.story.project.id
        plan = self.story.room
        for earlier in self.client.list_rooms(project=project):
            if earlier.winner and earlier.question.split() == plan.question.split():
                self.client.change_room(earlier.room_id, cancelled=True)
        self._wait_for_stores()
        self.narrator.print_heading("The debate")
        self.narrator.print_line(plan.question, "bold")
        request = plan.model_dump(exclude_none=True, exclude_defaults=True)
        room = self.client.open_room(project=project, participants=self.story.members, **request).room_id
        self.narrator.print_line(f"Watch it live: {_build_room_url(str(self.client.http.base_url), room)}\n", "dim")
        return room

    def _follow(self, room: str) -> RoomState:
        """Print the messages as they come, until the room has its result."""
        printed: dict[str, str] = {}  # the kind of each, by ID
        deadlock = "Deadlock: no listed option suits everybody, so the twins propose others."
        delays = self.client.timeouts.iter_delays("the room's result")
        while True:
            self.client.timeouts.sleep(next(delays))
            state = self.client.get_room(room)
            for message in (each for each in state.conversation if each.id not in printed):
                if message.kind == "reply" and "reply" not in printed.values():
                    self.narrator.print_line(f"\n{'The twins reply.' if self.model else deadlock}", "italic")
                self.narrator.print_row(message.label, message.text, message.author)
                printed[message.id] = message.kind
            if state.phase == "done":
                return state

    def _answer_question(self, room: str) -> bool:
        """Settle one twin's doubt about a hard limit, and return whether the story had an answer to any."""
        for person in self.story.people:
            for question in self.client.list_questions(person.id, room=room):
                answers = ["yes" if x else "no" for words, x in person.possible.items() if words in question.text]
                if question.kind == "unknown" and answers:
                    self.narrator.print_line(f"\n{person.name}'s twin is unsure, and asks in private.", "italic")
                    self.narrator.print_row(f"{person.name}'s twin", question.text, person.id)
                    self.narrator.print_row(person.name, f"{answers[0].title()}.", person.id)
                    self.client.answer_question(person.id, question=question.id, answer=answers[0])
                    return True
        return False

    def _read_votes(self, room: RoomState) -> None:
        self.narrator.print_heading("The votes, as read back from Graphiti")
        self.narrator.print_line("Only its person can read a ballot. The demo acts as each of them in turn.", "dim")
        self._wait_for_stores()
        winner = room.result.winner.id if room.result and room.result.winner else ""
        for person in self.story.people:
            votes = self.client.get_proposal_status(room.config.proposal.id, person=person.id).votes
            self.problems += check_vote(person, votes, self.client.get_room(room.room_id, person=person.id))
            for vote in votes:
                self.narrator.print_row(f"{person.name}'s twin", _describe_vote(vote, winner), person.id)

    def _wait_for_stores(self) -> None:
        delays = self.client.timeouts.iter_delays("the memory and the graph")
        while self.client.get_health().lag.rows:
            self.client.timeouts.sleep(next(delays))


def _describe_vote(vote: VoteOut, winner: str) -> str:
    sentences = []
    if winner in vote.scores:
        sentences.append(f"Rates the result {vote.scores[winner]:.1f} of 5.")
    if not sentences or vote.scores[winner] < max(vote.scores.values()):
        sentences.append(f"First choice: {vote.label}.")
    return " ".join(sentences)


def check_answer(person: StoryPerson, reply: ChatOut, *, is_offline: bool) -> Iterator[str]:
    """Check a twin's answer to its person's question. An LLM need not use the expected words."""
    if reply.missing_sources or not (reply.answer.strip() and reply.evidence):
        yield f"{person.name}'s twin did not answer from all of its evidence."
    for word in person.names:
        if is_offline and word.casefold() not in reply.answer.casefold():
            yield f"{person.name}'s twin did not mention {word}."


def check_room(expect: Expectation, room: RoomState, *, is_offline: bool) -> Iterator[str]:
    """Check what the room decided and published. With an LLM, any result will do."""
    published = room.model_dump_json().casefold()
    yield from (f"The room shows the private words {x!r}." for x in expect.private if x.casefold() in published)
    if room.result is None or room.result.winner is None:
        yield "The room has no result."
    elif room.result.llm_failure:
        yield "The LLM gave no usable answer. Test it with: parley doctor"
    elif is_offline:
        label = room.result.winner.label.casefold()
        if room.result.outcome != expect.outcome:
            yield f"The outcome is {room.result.outcome}, not {expect.outcome}."
        yield from (f"The result lacks {word}." for word in expect.chosen if word.casefold() not in label)
        yield from (f"The result includes {word}." for word in expect.never_chosen if word.casefold() in label)
        for task, person in expect.assigned.items():
            if [x.candidates[0].id for x in room.result.winner.choices if task in x.issue.casefold()] != [person]:
                yield f"The {task} did not go to {person}."


def check_vote(person: StoryPerson, votes: Sequence[VoteOut], room: RoomState) -> Iterator[str]:
    """Check that the graph has a person's ballot, once. Both must have been read as that person."""
    ballot = room.you.ballot
    if ballot is None or [vote.scores for vote in votes] != [{each.option: each.score for each in ballot.ratings}]:
        yield f"The graph does not have {person.name}'s ballot as it was counted."
