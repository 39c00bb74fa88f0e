"""Run a story against a server through the public HTTP API, and check the result."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from pydantic import ValidationError
from rich.console import Console
from rich.text import Text

from parley.client import Client, ClientError, Timeouts
from parley.public.record import DecisionRecord
from scenarios.consent import choose_mode, opt_in
from scenarios.demo.checks import compare_votes, run_checks
from scenarios.demo.meeting import Meeting
from scenarios.demo.narration import Narrator, describe_choice, strip_control_characters
from scenarios.demo.report import DECISION_FILE, write_report
from scenarios.demo.run_record import (
    FileState,
    GraphVote,
    Interview,
    RecordedRoom,
    RecordedUpload,
    RunRecord,
    TwinAnswer,
    VoteSnapshot,
)
from scenarios.demo.story import Story, StoryProject

_PROJECTION_TIMEOUT_S = 30.0
_MESSAGE_ID = "first-question"  # Fixed, so that a repeated run does not store the question twice.


def run_story(story: Story, base_url: str, out: Path, console: Console, timeouts: Timeouts | None = None) -> int:
    """Run a story, print its progress, and write report.html, decision.md and run.json into `out`.

    Args:
        base_url: The address of the Parley server to run it on.

    Returns:
        The exit code: 0 if every check passed, 1 if a check or a request failed.
    """
    narrator = Narrator(story, console)
    try:
        with Client(base_url, timeouts=timeouts) as client:
            record = _StoryRun(story, client, narrator).run()
    except (ClientError, ValidationError) as failure:
        console.print(Text(f"\nThe demo failed: {strip_control_characters(str(failure))}", style="bold red"))
        return 1
    narrator.print_checks(record.checks)
    narrator.print_line(f"Report: {write_report(record, out)}", "bold")
    narrator.print_line(f"Decision record: {out / DECISION_FILE}", "bold")
    narrator.print_line(f"Room: {_build_room_url(base_url, record.room.room_id)}", "bold")
    failed = [check for check in record.checks if not check.kept]
    if failed:
        message = "1 check failed" if len(failed) == 1 else f"{len(failed)} checks failed"
        console.print(Text(f"{message}: see ✗ above.", style="bold red"))
    return 1 if failed else 0


def _build_room_url(base_url: str, room: str) -> str:
    return f"{base_url.rstrip('/')}/#/rooms/{room}"


@dataclass
class _StoryRun:
    """The steps of one run."""

    story: Story
    client: Client
    narrator: Narrator

    def run(self) -> RunRecord:
        """Run all steps and checks. Raise `ClientError` if a request fails."""
        started = self.client.timeouts.monotonic()
        model = self.client.get_server().model
        self.narrator.print_opening(model)
        self._create_people()
        uploads = self._upload()
        interviews = self._interview()
        self._fill_in_forms()
        self._choose_modes(self.story.project.id)
        choices = {person.id: describe_choice(person, is_offline=model is None) for person in self.story.people}
        self.narrator.print_choices(choices)
        self._call_off_rooms(self.story.project.id)
        poll = self._poll() if self.story.expect.differs_from_poll else None
        room = self._decide()
        now = self._wait_for_votes(room)
        first_count = next((step.at for step in room.timeline if step.kind == "unsealed"), None)
        first = RecordedRoom.from_response(self.client.get_room(room.room_id, as_of=first_count))
        record = RunRecord(
            story=self.story.name,
            title=self.story.title,
            summary=self.story.summary,
            played_under=self.story.now,
            timezone=self.story.timezone,
            people={person.id: person.name for person in self.story.people},
            model=model,
            choices=choices,
            uploads=uploads,
            interviews=interviews,
            room=room,
            decision=self._wait_for_decision(room),
            poll=poll,
            first_ballots=first.final_ballots,
            sealed=self._read_snapshot(room, first_count),
            now=now,
            seconds=self.client.timeouts.monotonic() - started,
        )
        self.narrator.print_decision(record)
        return record.replace(checks=run_checks(self.story, record))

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

    def _upload(self) -> tuple[RecordedUpload, ...]:
        """Upload everyone's files and wait until they are processed."""
        files = {person.id: [self.story.resolve_file(name) for name in person.files] for person in self.story.people}
        uploads: dict[str, str] = {}
        with self.narrator.create_progress() as progress:
            total = sum(map(len, files.values()))
            ingested = progress.add_task("Importing their files", total=total)
            for person, paths in files.items():
                if paths:
                    uploads[person] = str(self.client.upload(person=person, files=[*paths]).upload_id)
            return self._wait_for_uploads(uploads, lambda count: progress.update(ingested, completed=count))

    def _wait_for_uploads(
        self, uploads: dict[str, str], on_progress: Callable[[int], object]
    ) -> tuple[RecordedUpload, ...]:
        """Poll upload IDs (by person) until all files are finished, reporting their count to `on_progress`."""
        timeouts, waiting = self.client.timeouts, list[str]()
        started = timeouts.monotonic()
        while timeouts.monotonic() - started < timeouts.wait_s:
            files = tuple(
                RecordedUpload(person=person, file=FileState.from_response(file))
                for person, upload in uploads.items()
                for file in self.client.get_upload(upload).files
            )
            waiting = [f"{each.file.name} ({each.file.state})" for each in files if not each.file.is_finished]
            on_progress(len(files) - len(waiting))
            if not waiting:
                return files
            timeouts.sleep(timeouts.pause_s)
        raise ClientError(f"not ingested after {timeouts.wait_s:.0f} s: {', '.join(waiting)}")

    def _interview(self) -> tuple[Interview, ...]:
        """Let each person who has a question put it to their own twin."""
        people = [person for person in self.story.people if person.ask]
        if people:
            self.narrator.print_heading("Asking your own twin")
        interviews: list[Interview] = []
        for person in people:
            session = f"{self.story.name}:{person.id}"
            reply = self.client.chat(person.id, message=person.ask, session_id=session, message_id=_MESSAGE_ID)
            interviews.append(Interview(person=person.id, question=person.ask, reply=TwinAnswer.from_response(reply)))
            self.narrator.print_interview(interviews[-1])
        return tuple(interviews)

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

    def _poll(self) -> RecordedRoom:
        """Ask without a debate, in a copy of the project, so that the result does not bind the real room."""
        project = self.story.project.replace(id=f"{self.story.project.id}-poll", title="A plain poll")
        self._create_project(project)
        self._choose_modes(project.id)
        plan = self.story.room.model_dump(exclude_defaults=True, exclude={"wait_for_people"})
        room = self.client.open_room(project=project.id, mode="poll", **plan).room_id
        poll = RecordedRoom.from_response(self.client.wait_for_room(room))
        self._call_off_rooms(project.id)
        return poll

    def _call_off_rooms(self, project: str) -> None:
        """Free the time that earlier answers to the story's question have booked."""
        for room in self.client.list_rooms(project):
            if room.winner and room.question.split() == self.story.room.question.split():
                self.client.change_room(room.room_id, cancelled=True)

    def _decide(self) -> RecordedRoom:
        """Put the question to the room, and follow it until its verdict."""
        self.narrator.print_heading(self.story.room.question)
        plan = self.story.room.model_dump(exclude_none=True, exclude_defaults=True)
        room = self.client.open_room(project=self.story.project.id, **plan).room_id
        self.narrator.print_line(f"Watch it live: {_build_room_url(str(self.client.http.base_url), room)}", "dim")
        return Meeting(self.story, self.client, self.narrator, room).hold()

    def _wait_for_decision(self, room: RecordedRoom) -> DecisionRecord:
        """Return the decision record, which an LLM writes after the room has closed."""
        delays = self.client.timeouts.iter_delays("the decision record")
        while True:
            self.client.timeouts.sleep(next(delays))
            decision = self.client.get_record(room.room_id)
            if not decision.is_pending:
                return DecisionRecord.model_validate(decision, from_attributes=True)

    def _wait_for_votes(self, room: RecordedRoom) -> VoteSnapshot:
        """Return the current votes once the graph has caught up with the journal, or after a timeout."""
        timeouts, votes = self.client.timeouts, self._fetch_votes(room, None)
        started = timeouts.monotonic()
        while compare_votes(votes, room.final_ballots) and timeouts.monotonic() - started < _PROJECTION_TIMEOUT_S:
            timeouts.sleep(timeouts.pause_s)
            votes = self._fetch_votes(room, None)
        return VoteSnapshot(at=None, votes=votes)

    def _read_snapshot(self, room: RecordedRoom, moment: datetime | None) -> VoteSnapshot:
        return VoteSnapshot(at=moment, votes=self._fetch_votes(room, moment) if moment else ())

    def _fetch_votes(self, room: RecordedRoom, moment: datetime | None) -> tuple[GraphVote, ...]:
        return tuple(
            map(GraphVote.from_response, self.client.get_proposal_status(room.proposal_id, as_of=moment).votes)
        )
