"""Drive a real twin through its public methods, and return the text that each of its prompts holds."""

import asyncio
from collections.abc import Mapping, Sequence
from typing import cast

from actors.rating.recommendation import build_candidates
from evals.faithfulness.bench_twin import NOW
from evals.large_profile.cases import Question
from evals.large_profile.life import Said
from evals.large_profile.models import Recording, RecordingModel, record_requests
from negotiation.shared.parsing.interface import ParseRequest
from negotiation.shared.parsing.job import PARSE
from parley.chat import Answer
from parley.clock import FixedClock
from parley.events.chat import MessageSent
from parley.identity import derive_id
from parley.issues.choice import ChoiceIssue
from parley.issues.request import IssueRequest, OptionRequest
from parley.options import Candidate
from parley.ports import ChatModel, Embedder, MemoryStore
from parley.profile.conditions import TextLimit
from parley.profile.entries import Statement
from parley.profile.extraction import Author, ExtractedStatement, Extraction, PreferenceExtractor, SourceText
from parley.profile.facts import PersonalFact
from parley.rooms.ballots import Ballot
from parley.rooms.debate import MEDIATOR, Message, Source
from parley.rooms.proposals import Draft, Proposal, Resolution
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import RecommendationRequest
from scenarios.volatile_import import GivenFile
from scenarios.volatile_twin import PROJECT, VolatileTwin

_PERSON = Author(uid="haoran", name="Haoran")
_ISSUE = "choice"


class _PerfectExtractor:
    """Makes one entry of each message, in the same form whether it is planted or filler."""

    def __init__(self, life: Sequence[Said]) -> None:
        self._by_text = {said.text: said for said in life}

    async def extract(self, texts: Sequence[SourceText], *_: object) -> Extraction:
        """Return each text as a statement that an LLM has found."""
        found: list[ExtractedStatement] = []
        for number, source in enumerate(texts):
            said = self._by_text[source.own_text]
            statement = Statement(
                value=TextLimit(text=said.text) if said.is_limit else PersonalFact(text=said.text),
                quote=said.text,
                origin="llm",
                stated_at=source.written_at,
                valid_from=source.written_at,
                audience=said.audience,
                wording="" if said.audience == "self" else said.text,
            )
            start, end = source.own_bytes
            found.append(ExtractedStatement(statement=statement, source=number, start=start, end=end))
        return Extraction(statements=tuple(found))


class ProbedTwin(VolatileTwin):
    """The twin of a person who has said all of `life`. Call `import_life` first.

    A method's `llm` answers the requests that a grade depends on. A script answers all others.
    """

    def __init__(self, life: Sequence[Said], embedder: Embedder, memory_store: MemoryStore | None = None) -> None:
        super().__init__(_PERSON, embedder, FixedClock(NOW), RecordingModel(), memory_store=memory_store)
        self.life = life
        self._extractor = cast(PreferenceExtractor, _PerfectExtractor(life))

    async def import_life(self, llm: ChatModel | None = None) -> None:
        """Import the statements as a chat export, so that the twin has each as a text and as an entry."""
        lines = [f"[{said.at:%Y-%m-%d, %H:%M:%S}] {_PERSON.name}: {said.text}\n" for said in self.life]
        export = GivenFile("WhatsApp Chat with Sam.txt", "".join(lines).encode())
        await self.activate()
        with record_requests(llm):
            await self.import_files([export])

    async def probe_room(self, question: Question, llm: ChatModel | None = None) -> tuple[dict[str, str], Ballot]:
        """Take part in one pass, in which Sam asks for the worse option. Return the prompts by name, and the ballot."""
        asked = _build_room_question(question, question.listed)
        with record_requests(llm) as position:
            opening = await self.twin.write_position(asked)

        worse = question.options.worse
        comment = Message(id=str(derive_id("comment", worse)), person="sam", text=f"My suggestion: {worse}.")
        posted = Message(kind="question", id="question", person=MEDIATOR, text=question.text, by_twin=True)
        with record_requests() as reply:
            await self.twin.answer_openly(asked.replace(messages=[comment, posted]), [posted])

        cited = [*(opening.position.used if opening.position else ()), *(source.id for source in opening.note)]
        debated = _build_room_question(question, sorted(question.options)).replace(messages=[comment], cited=cited)
        with record_requests(llm) as rating:
            ballot = await self.twin.cast_ballot(debated)

        resolution = Resolution(headline=f"We have decided: {worse}.", decision=worse).identify()
        with record_requests() as check:
            await self.twin.check_proposal(debated, Draft(proposal=Proposal(resolution=resolution)))

        prompts = {"position": position.text, "reply": reply.text, "ballot": rating.text, "check": check.text}
        return prompts | _describe_choice("note", opening.note, position), ballot

    async def probe_advice(self, question: str, options: Sequence[str], searches: Sequence[str]) -> dict[str, str]:
        """Return the prompts of a recommendation: the one that suggests options, and the one that rates these."""
        id = derive_id("advice", question, *searches).hex
        request = RecommendationRequest(
            id=id, context=question, options=None, project=None, asked_at=NOW, searches=tuple(searches)
        )

        with record_requests() as suggesting:
            await self.twin.adviser.suggest(request)
        with record_requests() as rating:
            await self.twin.recommend(
                request.replace(options=sorted(options), candidates=build_candidates(sorted(options)))
            )
        return {"suggest": suggesting.text, "recommend": rating.text}

    async def probe_brief(self, question: Question, llm: ChatModel | None = None) -> dict[str, str]:
        """Return the words of a planner's brief, and what they were chosen from."""
        with record_requests(llm, question.searches) as recording:
            brief = await self.twin.brief(PROJECT.id, question.message)
        return _describe_choice("brief", brief.list_sources(), recording)

    async def probe_chats(
        self, questions: Mapping[str, Sequence[str]], llm: ChatModel | None = None
    ) -> list[tuple[str, Answer]]:
        """Ask each question, given with its searches, in a session of its own. Return its first prompt and its answer.

        All are journaled before any is answered, so that no prompt depends on the order of the answers.
        """

        async def reply(sent: MessageSent) -> tuple[str, Answer]:
            with record_requests(llm, questions[sent.content]) as recording:
                answer = await self.twin.reply(sent.session_id, sent.message_id)
            return recording.requests[0], answer

        messages = []
        for text, searches in questions.items():
            messages.append(await self.build_message(text, derive_id("session", text, *searches).hex, NOW))
        await self.append(messages)
        return await asyncio.gather(*(reply(new.event) for new in messages))


async def write_searches(llm: ChatModel, question: str, options: Sequence[str] = ()) -> tuple[str, ...]:
    """Return the searches that the product's reader of questions writes. Raises LlmError."""
    issue = IssueRequest(name=_ISSUE, options=tuple(OptionRequest(label=label) for label in options))
    parsed = await PARSE.run(llm, ParseRequest(question=question, issues=(issue,), asked_at=NOW))
    return parsed.searches


def _describe_choice(name: str, chosen: Sequence[Source], recording: Recording) -> dict[str, str]:
    """Return the text of a note or a brief by its `name`, and that of any request that chose its entries.

    The script cannot choose. So where it was asked to, only the candidates are returned.
    """
    texts: dict[str, str] = {}
    if recording.shortlists:
        texts[f"{name} candidates"] = "\n".join(recording.shortlists)
    if recording.llm or not recording.shortlists:
        texts[name] = "\n".join(source.text for source in chosen)
    return texts


def _build_room_question(question: Question, options: Sequence[str]) -> RoomQuestion:
    """Put a question to the person and Sam, as one choice among options whose IDs are their labels."""
    room = derive_id("room", question.text, *question.searches).hex
    candidates = tuple(Candidate(id=label, label=label) for label in options)
    return RoomQuestion(
        id=room,
        room=room,
        project=PROJECT.id,
        question=question.text,
        issues=(ChoiceIssue(name=_ISSUE, candidates=candidates),),
        participants=(_PERSON.uid, "sam"),
        asked_at=NOW,
        searches=question.searches,
    )
