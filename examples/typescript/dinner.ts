// Two people upload a note each, their twins choose dinner, and with an LLM they agree to the proposal.

import createClient from "openapi-fetch";
import type { BodyUploadUploadPost, Problem, RoomReport, paths } from "../../out/api.js";

declare const process: { argv: string[] };

const api = createClient<paths>({ baseUrl: process.argv[2] });

function unwrap<Data>({ data, error }: { data?: Data; error?: Problem }): Data {
  if (data === undefined) throw new Error(`${error?.code}: ${error?.detail} ${error?.what_to_do}`);
  return data;
}

function toForm({ person, files }: BodyUploadUploadPost): FormData {
  const form = new FormData();
  form.append("person", person);
  for (const file of files) form.append("files", file);
  return form;
}

async function createTwin(uid: string, name: string, note: string): Promise<void> {
  unwrap(await api.PUT("/people/{uid}", { params: { path: { uid } }, body: { name } }));
  const body = { person: uid, files: [new File([note], "note.md")] };
  const upload = unwrap(await api.POST("/upload", { body, bodySerializer: toForm }));
  const params = { path: { id: upload.upload_id! } }; // Only a dry run has no ID.
  while (!unwrap(await api.GET("/uploads/{id}", { params })).done) {
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}

async function readRoom(id: string): Promise<RoomReport> {
  const room = unwrap(await api.GET("/rooms/{id}", { params: { path: { id }, query: { wait_s: 50 } } }));
  return room.status === "counting" ? readRoom(id) : room;
}

await createTwin("tess", "Tess", "I love pizza.");
await createTwin("theo", "Theo", "I like pizza. I hate sushi.");

const reply = await api.POST("/twin/{uid}/chat", {
  params: { path: { uid: "tess" }, query: { stream: false } },
  body: { message: "What do I love?" },
});
const chat = unwrap(reply);
if ("answer" in chat) console.log(chat.answer); // The other type is a frame of the stream.

const project = "supper-club";
const members = ["tess", "theo"];
unwrap(await api.PUT("/projects/{id}", { params: { path: { id: project } }, body: { title: "Supper club", members } }));
const question = "Pizza or sushi?";
const { room_id: id } = unwrap(await api.POST("/rooms", { body: { project, question, wait_for_people: true } }));

const undecided = unwrap(await api.GET("/proposals/open", { params: { query: { project } } }));
for (const proposal of undecided) console.log(`Deciding: ${proposal.question}`);

const { conversation, proposal } = await readRoom(id);
for (const { speaker, text } of conversation) console.log(`${speaker}: ${text}`);

if (proposal) {
  const ended = proposal.ends.map((line) => `This ends: ${line.text}`);
  console.log([proposal.headline, proposal.decision, ...proposal.fact_lines, ...ended].join("\n"));
  const body = { proposal: proposal.id };
  for (const uid of members) {
    unwrap(await api.PUT("/rooms/{id}/agreements/{uid}", { params: { path: { id, uid } }, body }));
  }
} else {
  unwrap(await api.POST("/rooms/{id}/close", { params: { path: { id } } })); // Without an LLM, the room is a poll.
}

const { status, winner } = await readRoom(id);
console.log(`The room is ${status}. Winner: ${winner}`);
