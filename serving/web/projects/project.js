// The project view: the room form, rooms, members and context.

import { askQuestion, questionField } from "../question/ask.js";
import { Problem, get, poll } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { form, quietButton, section, submitButton } from "../lib/widgets.js";
import { renderChoiceOffer } from "../privacy/choice.js";
import { renderRoomRow } from "../room/list.js";
import { renderBrief } from "./brief.js";
import { renderContext } from "./context.js";
import { renderDecisions } from "./decisions.js";
import { renderMembers } from "./members.js";
import { renderMessages } from "./messages.js";
import { renderPlanners } from "./planners.js";
import { ownsProject } from "./projects.js";

const PAGE_SIZE = 10;

/** @param {ViewContext} context */
export async function projectView({ me, id, signal }) {
  const roomForm = h(
    ".card",
    form((data) => askQuestion(data.get("question"), id), questionField(""), submitButton("Continue")),
  );
  const rooms = h("div");
  const people = h("div");
  const planners = h("div");
  const load = async () => {
    const current = await get("/projects/{id}", { id }).catch((error) => {
      if (![403, 404].includes(error.status)) throw error;
    });
    if (!current || !current.members.includes(me.uid))
      throw new Problem({ detail: "You are not a member of this project." });
    redraw(people, current, () => renderMembers(me, current, load));
    redraw(planners, [current.planners, current.owner], () => renderPlanners(current, ownsProject(me, current), load));
    const latest = await fetchRooms(me, id, 0);
    redraw(
      rooms,
      latest,
      () => latest.length > 0 && section("Rooms", "", h("ul.rows", renderRoomRows(me, id, latest, 0))),
    );
    return current;
  };
  const project = await load();
  const contextCard = await renderContext(id);
  const { title, description } = project;
  const messages = await renderMessages({ me, id, signal }, project.members, ownsProject(me, project));
  poll(load, () => 4, signal);
  return [
    h("a.kicker.back", { href: "#/projects" }, "← All projects"),
    h("h1", title),
    description && h("p", description),
    h(
      ".columns",
      h("div", renderChoiceOffer(me, id), roomForm, rooms, messages, renderDecisions(id), renderBrief(id)),
      h("aside.stack", people, contextCard, planners),
    ),
  ];
}

/** @param {Session} me @param {string} id @param {number} offset */
const fetchRooms = (me, id, offset) => get("/rooms", { project: id, reader: me.uid, limit: PAGE_SIZE, offset });

/** @param {Session} me @param {string} id @param {Api.RoomSummary[]} rooms @param {number} offset */
function renderRoomRows(me, id, rooms, offset) {
  const rows = rooms.map(renderRoomRow);
  const next = offset + PAGE_SIZE;
  /** @type {HTMLElement} */
  const more = h(
    "li",
    quietButton("Older rooms", async () =>
      more.replaceWith(...renderRoomRows(me, id, await fetchRooms(me, id, next), next)),
    ),
  );
  return rooms.length === PAGE_SIZE ? [...rows, more] : rows;
}
