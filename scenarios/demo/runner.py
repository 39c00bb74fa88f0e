"""Run a story against a server through the public HTTP API, and check the result."""

from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from pydantic import ValidationError
from rich.console import Console

from parley.client import Client, ClientError, Timeouts
from parley.client.models import DecisionRecord, FileStatus, RoomState
from scenarios.consent import choose_mode, opt_in
from scenarios.demo.checks import (
    DemoCheck,
    check_answer,
    check_graph_votes,
    check_participation,
    check_privacy,
    check_result,
    check_uploads,
)
from scenarios.demo.meeting import Meeting
from scenarios.demo.narration import Narrator
from scenarios.demo.story import Story, StoryProject

_PROJECTION_TIMEOUT_S = 30.0
_MESSAGE_ID = "first-question"  # Fixed, so that a repeated run does not store the question twice.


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
            markdown = client.get_record_markdown(room, sources=True)
    except (ClientError, ValidationError) as failure:
        narrator.print_line(f"\nThe demo failed: {failure}", "bold red")
        return 1
    file = out / "decision.md"
    out.mkdir(parents=True, exist_ok=True)
    file.write_text(markdown, encoding="utf-8")
    narrator.print_line(f"Decision record: {file}", "bold")
    narrator.print_line(f"Room: {_build_room_url(base_url, room)}", "bold")
    narrator.print_checks(run.checks)
    return 0 if all(check.kept for check in run.checks) else 1


def _build_room_url(base_url: str, room: str) -> str:
    return f"{base_url.rstrip('/')}/#/rooms/{room}"


@dataclass
class _StoryRun:
    """The steps of one run. Each adds its checks to `checks`. `model` names the server's LLM, if it has one."""

    story: Story
    client: Client
    narrator: Narrator
    model: str | None
    checks: list[DemoCheck] = field(default_factory=list)

    def play(self) -> str:
        """Run all steps, and return the room's ID. Raise `ClientError` if a request fails."""
        self.narrator.print_opening(self.model)
        self._create_people()
        self._upload()
        self._ask_twins()
        self._fill_in_forms()
        self._choose_modes(self.story.project.id)
        self.narrator.print_choices(is_offline=self.model is None)
        self._call_off_rooms(self.story.project.id)
        poll = self._poll() if self.story.expect.differs_from_poll else None
        room = self._decide()
        record = self._wait_for_record(room)
        self.narrator.print_decision(room, record, poll)
        self.checks += check_result(self.story, room, poll, is_offline=self.model is None)
        self.checks.append(check_privacy(self.story, room, record))
        self.checks.append(check_participation(room))
        self._check_final_votes(room)
        self._check_first_votes(room)
        return room.room_id

    def _create_people(self) -> None:
        for person in self.story.people:
            timezone = person.timezone or self.story.timezone
            self.client.put_person(person.id, name=person.name, aliases=person.aliases, timezone=timezone)
        self._create_project(self.story.project)

    def _create_project(self, project: StoryProject) -> None:
        members = [person.id for person in self.story.people]
        self.client.put_project(project.id, title=project.title, description=project.description, members=members)
        for text in project.context:
            self.client.add_context(project.id, text=text)

    def _upload(self) -> None:
        """Upload everyone's files and wait until they are processed."""
        files = {person.id: [self.story.resolve_file(name) for name in person.files] for person in self.story.people}
        uploads: dict[str, str] = {}
        with self.narrator.create_progress() as progress:
            total = sum(map(len, files.values()))
            ingested = progress.add_task("Importing their files", total=total)
            for person, paths in files.items():
                if paths:
                    uploads[person] = str(self.client.upload(person=person, files=[*paths]).upload_id)
            finished = self._wait_for_uploads(uploads, lambda count: progress.update(ingested, completed=count))
        self.checks.append(check_uploads(self.story, finished))

    def _wait_for_uploads(
        self, uploads: dict[str, str], on_progress: Callable[[int], object]
    ) -> list[tuple[str, FileStatus]]:
        """Poll upload IDs (by person) until all files are finished, reporting their count to `on_progress`."""
        timeouts, waiting = self.client.timeouts, list[str]()
        started = timeouts.monotonic()
        while timeouts.monotonic() - started < timeouts.wait_s:
            files = [(person, file) for person, id in uploads.items() for file in self.client.get_upload(id).files]
            waiting = [f"{file.name} ({file.state})" for _, file in files if file.state not in ("ingested", "failed")]
            on_progress(len(files) - len(waiting))
            if not waiting:
                return files
            timeouts.sleep(timeouts.pause_s)
        raise ClientError(f"not ingested after {timeouts.wait_s:.0f} s: {', '.join(waiting)}")

    def _ask_twins(self) -> None:
        """Let each person who has a question put it to their own twin."""
        people = [person for person in self.story.people if person.ask]
        if people:
            self.narrator.print_heading("Asking your own twin")
        for person in people:
            session = f"{self.story.name}:{person.id}"
            reply = self.client.chat(person.id, message=person.ask, session_id=session, message_id=_MESSAGE_ID)
            self.narrator.print_answer(person, reply)
            self.checks.append(check_answer(person, reply, is_offline=self.model is None))

    def _fill_in_forms(self) -> None:
        people = [person for person in self.story.people if person.entries]
        if people:
            self.narrator.print_heading("Entered in a form, and known only to their own twin")
        for person in people:
            for entry in self.client.add_entries(person.id, entries=person.entries).entries:
                self.narrator.print_for(person.id, entry.description)

    def _choose_modes(self, project: str) -> None:
        """Apply each person's choice to what their twin has learned by now."""
        for person in self.story.people:
            if person.mode == "speak_for_me" and person.releases == "all":
                opt_in(self.client, person.id, project)
            elif person.mode:
                choose_mode(self.client, person.id, project, person.mode, release=person.releases == "unknown")

    def _poll(self) -> RoomState:
        """Ask without a debate, in a copy of the project, so that the result does not bind the real room."""
        project = self.story.project.replace(id=f"{self.story.project.id}-poll", title="A plain poll")
        self._create_project(project)
        self._choose_modes(project.id)
        plan = self.story.room.model_dump(exclude_defaults=True, exclude={"wait_for_people"})
        room = self.client.open_room(project=project.id, mode="poll", **plan).room_id
        poll = self.client.wait_for_room(room)
        self._call_off_rooms(project.id)
        return poll

    def _call_off_rooms(self, project: str) -> None:
        """Free the time that earlier answers to the story's question have booked."""
        for room in self.client.list_rooms(project):
            if room.winner and room.question.split() == self.story.room.question.split():
                self.client.change_room(room.room_id, cancelled=True)

    def _decide(self) -> RoomState:
        """Put the question to the room, and follow it until its verdict."""
        self.narrator.print_heading(self.story.room.question)
        plan = self.story.room.model_dump(exclude_none=True, exclude_defaults=True)
        room = self.client.open_room(project=self.story.project.id, **plan).room_id
        self.narrator.print_line(f"Watch it live: {_build_room_url(str(self.client.http.base_url), room)}", "dim")
        return Meeting(self.story, self.client, self.narrator, room).hold()

    def _wait_for_record(self, room: RoomState) -> DecisionRecord:
        """Return the decision record, which an LLM writes after the room has closed."""
        delays = self.client.timeouts.iter_delays("the decision record")
        while True:
            self.client.timeouts.sleep(next(delays))
            record = self.client.get_record(room.room_id)
            if not record.is_pending:
                return record

    def _check_final_votes(self, room: RoomState) -> None:
        """Give the graph some time to catch up with the journal."""
        timeouts = self.client.timeouts
        deadline = timeouts.monotonic() + _PROJECTION_TIMEOUT_S
        while True:
            votes = self.client.get_proposal_status(room.proposal_id).votes
            check = check_graph_votes("the graph's votes match the final ballots", votes, room)
            if check.kept or timeouts.monotonic() >= deadline:
                break
            timeouts.sleep(timeouts.pause_s)
        self.checks.append(check)

    def _check_first_votes(self, room: RoomState) -> None:
        """Read the graph and the room as they were at the first count."""
        first_count = next((step.at for step in room.timeline if step.kind == "unsealed"), None)
        earlier = self.client.get_room(room.room_id, as_of=first_count)
        votes = self.client.get_proposal_status(room.proposal_id, as_of=first_count).votes
        promise = "the graph's votes before the debate match the first ballots"
        self.checks.append(check_graph_votes(promise, votes, earlier))
