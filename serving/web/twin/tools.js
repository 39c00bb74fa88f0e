// Buttons that call the twin's tools directly. They need no LLM.

import { get } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { splitItems } from "../lib/format.js";
import { actions, button, field, input, openDialog, openFormDialog, select, submitButton } from "../lib/widgets.js";
import { isActive } from "../room/status.js";

/**
 * `run(label, name, arguments)` sends a tool call as a chat message, and does not wait for the answer.
 * @param {Session} me @param {RunTool} run
 */
export function renderTools(me, run) {
  return h(
    ".actions.tools",
    { role: "group", "aria-label": "Things your twin can do" },
    button("What is waiting?", () => run("What is waiting for me?", "list_waiting")),
    button("Explain a decision", () => explainDecision(me, run)),
    button("Ask a group", () => navigate("#/ask")),
    button("Vote", () => navigate("#/inbox")),
    button("Recommend", () => recommend(me, run)),
    button("Check my calendar", () => checkCalendar(run)),
    button("Search", () => search(run)),
    button("Change or forget", () => navigate("#/profile")),
  );
}

/** The fields of a request for advice. @param {Session} me */
export async function renderAdviceFields(me) {
  const projects = await get("/people/{uid}/projects", { uid: me.uid });
  const choices = [["", "None"], ...projects.map(({ id, title }) => [id, title])];
  const question = input("question", { required: true, maxlength: 2000, placeholder: "Dinner on Friday" });
  return [
    field("What are you choosing?", question),
    field("Options", h("textarea", { name: "options", rows: 3 }), "One per line. Leave it empty to get proposals."),
    projects.length > 0 && field("Project", select("project", choices), "Its notes, decisions and budget apply."),
    submitButton("Ask for advice"),
  ];
}

/** @param {Session} me @param {RunTool} run */
async function explainDecision(me, run) {
  const title = "Explain a decision";
  const rooms = (await get("/rooms", { person: me.uid, limit: 20 })).filter(isActive);
  if (!rooms.length) {
    const leave = button("Go to my projects", () => navigate("#/projects"));
    return openDialog(title, h("p", "You are not part of a decision yet."), actions(leave));
  }
  openFormDialog(
    title,
    (data) => run("What was decided, and how did you vote?", "explain_decision", { room: data.get("room") }),
    field(
      "Decision",
      select(
        "room",
        rooms.map(({ room_id, question }) => [room_id, question]),
      ),
    ),
    submitButton("Explain"),
  );
}

/** @param {Session} me @param {RunTool} run */
async function recommend(me, run) {
  /** @param {Fields} data */
  const ask = (data) =>
    run(data.get("question"), "recommend", {
      question: data.get("question"),
      options: splitItems(data.get("options")),
      project: data.get("project") || null,
    });
  openFormDialog("Recommend", ask, await renderAdviceFields(me));
}

/** @param {RunTool} run */
function checkCalendar(run) {
  /** @param {Fields} data */
  const check = (data) => {
    const [first_day, last_day] = [data.get("first"), data.get("last") || data.get("first")].sort();
    run(`Am I free ${first_day === last_day ? "on" : `from ${first_day} to`} ${last_day}?`, "check_calendar", {
      first_day,
      last_day,
    });
  };
  openFormDialog(
    "Check my calendar",
    check,
    field("Day", input("first", { type: "date", required: true })),
    field("Until", input("last", { type: "date" }), "Optional. Up to a month later."),
    submitButton("Check"),
  );
}

/** @param {RunTool} run */
const search = (run) =>
  openFormDialog(
    "Search",
    (data) => run(`Search for: ${data.get("query")}`, "search_memory", Object.fromEntries(data)),
    field("Search for", input("query", { required: true, maxlength: 500 }), "In your notes, messages and projects."),
    submitButton("Find"),
  );
