"""Take a story's people through one room, with the steps that the page offers them."""

from parley.client import Client
from parley.client.models import RoomState
from parley.public.conversation import Remark
from scenarios.demo.narration import Narrator
from scenarios.demo.story import Story, StoryPerson


class Meeting:
    """Acts for the people in the room with the ID `room`, and prints its conversation as it grows."""

    def __init__(self, story: Story, client: Client, narrator: Narrator, room: str) -> None:
        self._client, self._narrator, self._room = client, narrator, room
        self._people = [each for each in story.people if each.id in story.room.participants]
        self._printed = set[str]()

    def hold(self) -> RoomState:
        """Send drafts, comment, answer cards and close the room. Raise `ClientError` if a request fails."""
        self._follow()
        for person in self._people:
            self._send_draft(person)
        for person in self._people:
            self._comment(person)
        for person in self._people:
            self._answer_card(person)
        if self._follow().status == "open":
            self._narrator.print_step("The organiser closes the room.")
            self._client.close_room(self._room)
        return self._follow()

    def _send_draft(self, person: StoryPerson) -> None:
        if not person.sends_draft:
            return
        draft = self._client.get_draft(self._room, person.id)
        if draft.status != "unsent":
            self._narrator.print_step(f"{person.name} has no draft to send.")
            return
        self._narrator.print_step(f"{person.name} reads the twin's private draft, and sends it.")
        self._client.send_draft(self._room, person.id)
        self._follow()

    def _comment(self, person: StoryPerson) -> None:
        if person.comment:
            self._narrator.print_step(f"{person.name} writes a comment.")
            self._client.post_comment(self._room, person=person.id, text=person.comment)
            self._follow()

    def _answer_card(self, person: StoryPerson) -> None:
        """Rate only what the story has an answer for: an LLM may have put anything on the card."""
        if not person.ratings:
            return
        known = {label.casefold(): answer for label, answer in person.ratings.items()}
        for card in self._client.list_room_questions(self._room, person.id):
            ratings = {x.label: known[x.label.casefold()] for x in card.parts if x.label.casefold() in known}
            if card.kind == "rating" and ratings:
                answers = ", ".join(f"{label}: {answer.replace('_', ' ')}" for label, answer in ratings.items())
                self._narrator.print_step(f"The twin is unsure, so {person.name} answers a card ({answers}).")
                self._client.answer_room(self._room, person.id, question=card.id, ratings=ratings)
                self._follow()

    def _follow(self) -> RoomState:
        """Print new remarks until all input is counted. The event stream would lack the anonymous ones."""
        delays = self._client.timeouts.iter_delays("the room's count")
        while True:
            self._client.timeouts.sleep(next(delays))
            state = self._client.get_room(self._room)
            for remark in state.conversation:
                if remark.id not in self._printed and not remark.part_of:
                    self._printed.add(remark.id)
                    self._narrator.print_remark(Remark.model_validate(remark, from_attributes=True))
            if state.phase == "done":
                return state
