// The chat view: streamed answers with evidence and ratings.

import { Problem, get, path, post, streamEvents } from "../lib/api.js";
import { fill, h, navigate, randomId } from "../lib/dom.js";
import {
  actions,
  avatar,
  button,
  field,
  form,
  openFormDialog,
  quietButton,
  select,
  submitButton,
  toast,
} from "../lib/widgets.js";
import { formatList } from "../lib/format.js";
import { renderQuotes } from "./evidence.js";
import { INTERVIEW, proposeToGroup, renderTools } from "./tools.js";

/**
 * The `id` names the session. The session "interview" begins by itself.
 * @param {ViewContext} context
 */
export async function chatView({ me, id, signal }) {
  /** @type {[Api.ChatSessionPreview[], Api.TurnOut[], Api.ServerOut]} */
  const [sessions, turns, { model }] = await Promise.all([
    get("/twin/{uid}/sessions", { uid: me.uid, limit: 12 }),
    id ? get("/twin/{uid}/sessions/{session_id}", { uid: me.uid, session_id: id }) : [],
    get("/server"),
  ]);
  /** @type {RunTool} */
  const runTool = (label, name, values = {}) => void sendMessage(label, name && { name, arguments: values });
  /** @type {Conversation["pick"]} */
  const pick = (number) => void sendMessage(String(number));
  const conversation = { me, signal, pick, session: id || randomId(), log: h(".stack", { role: "log" }) };
  fill(
    conversation.log,
    turns.map((turn) =>
      turn.role === "twin" ? renderBubble(me, renderAnswer(conversation, turn)) : renderMessage(turn.content),
    ),
  );
  /** @param {string} message @param {Api.ToolIn} [tool] */
  const sendMessage = (message, tool) => {
    greeting.hidden = true;
    history.replaceState(null, "", path`#/chat/${conversation.session}`);
    const reply = renderBubble(me);
    conversation.log.append(renderMessage(message), reply);
    return streamAnswer(
      conversation,
      { message, tool, session_id: conversation.session, message_id: randomId() },
      reply,
    );
  };
  const greeting = h(
    "div",
    { hidden: turns.length > 0 },
    h("h1", `Hello, ${me.name}.`),
    h("p.lead", "I am your twin. Tell me what you like and what never works for you, or ask me something."),
  );
  const isInterview = id === "interview";
  const hint =
    isInterview &&
    h(
      "p.lead",
      "Stop whenever you like. Then ",
      h("a", { href: "#/profile" }, "check what your twin has learned"),
      ".",
    );
  const tools = renderTools(me, Boolean(model), runTool);
  const element = h(".conversation", greeting, hint, conversation.log, tools, renderComposer(sendMessage));
  if (turns.length) requestAnimationFrame(() => scrollToEnd(conversation));
  else if (isInterview) runTool(INTERVIEW);
  return h(".columns.chat", element, h("aside.stack", renderSessions(sessions, id)));
}

/** @param {string} message */
const renderMessage = (message) => h("p.message", { dir: "auto" }, message);
/** @param {string} text */
const renderText = (text) => h("p.answer-text", { dir: "auto" }, text);
/** @param {Session} me @param {Child} [children] */
const renderBubble = (me, children) =>
  h("article.answer", { "aria-label": "Your twin" }, avatar(me.name), h(".stack", children));

/** @param {Conversation} conversation */
function scrollToEnd({ log }) {
  const below = log.parentElement.getBoundingClientRect().bottom - innerHeight;
  if (below > 0) scrollBy(0, below);
}

/** @param {(message: string) => unknown} sendMessage */
function renderComposer(sendMessage) {
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    text.form.requestSubmit();
  };
  const text = h("textarea", {
    rows: 1,
    maxlength: 8000,
    "aria-label": "Message",
    placeholder: "Ask or tell your twin",
    onkeydown,
  });
  const send = async () => {
    const message = text.value.trim();
    text.value = "";
    if (message) await sendMessage(message);
  };
  return h(".composer", form(send, text, h("button.primary", "Send")));
}

/**
 * Tokens are provisional: the committed answer replaces them. A retry has the same id, so it is kept once.
 * @param {Conversation} conversation @param {Api.ChatIn} body @param {HTMLElement} reply
 */
async function streamAnswer(conversation, body, reply) {
  const provisional = renderText("");
  const content = fill(reply.lastElementChild, provisional);
  reply.setAttribute("aria-busy", "true");
  scrollToEnd(conversation);
  try {
    const input = { uid: conversation.me.uid, body, signal: conversation.signal };
    for await (const { event, data } of streamEvents("post", "/twin/{uid}/chat", input)) {
      if (event === "error") throw new Problem(data);
      if (event === "done") return fill(content, renderAnswer(conversation, { ...data, content: data.answer }));
      provisional.append(data.text);
      scrollToEnd(conversation);
    }
    throw new Problem({ detail: "The answer was interrupted." });
  } catch (error) {
    if (!(error instanceof Problem) || error.status === 401) throw error;
    fill(
      content,
      h("p.error", error.message),
      actions(button("Try again", () => streamAnswer(conversation, body, reply))),
    );
  } finally {
    reply.removeAttribute("aria-busy");
    scrollToEnd(conversation);
  }
}

/** @param {Conversation} conversation @param {Partial<Api.TurnOut & Api.ChatOut>} chat */
function renderAnswer(
  { me, session, pick },
  { message_id, content, receipts, evidence, pick_list, links, group_question, missing_sources = [] },
) {
  /** @param {Partial<Api.RatingIn>} rating */
  const rate = async (rating) => {
    await post("/twin/{uid}/ratings", { uid: me.uid, body: { session_id: session, message_id, ...rating } });
    toast("Thank you. Your twin learns from that.");
  };
  /** @param {string} text */
  const omitPicks = (text) =>
    text
      .split("\n")
      .filter((line) => !pick_list.includes(line))
      .join("\n");
  return [
    content !== "" && renderText(omitPicks(content)),
    receipts.map(({ kind, text }) => h("p.receipt", { role: "note", "data-kind": kind }, omitPicks(text))),
    pick_list.length > 0 && renderPickList(pick_list, pick),
    group_question && actions(button("Propose to the group", () => proposeToGroup(me, group_question))),
    links.map(({ label, fragment }) => h("a", { href: fragment }, `Open “${label}”`)),
    missing_sources.length > 0 &&
      h("small", `Answered without ${formatList(missing_sources)}, which could not be reached.`),
    renderQuotes(
      me,
      evidence.filter(({ source }) => source !== "result" || !links.length),
      links.length ? 0 : 1,
    ),
    h(
      ".actions.corrections",
      quietButton("Just like me", () => rate({ content: 5, voice: 5 })),
      quietButton("Not quite", () => openRatingDialog(rate)),
    ),
  ];
}

/**
 * Only the next message can pick, so the style sheet hides these buttons on earlier answers.
 * @param {string[]} lines @param {Conversation["pick"]} pick
 */
const renderPickList = (lines, pick) =>
  h(
    ".stack.pick-list",
    lines.map((line, index) => button(line, () => pick(index + 1))),
  );

/** @param {(rating: Partial<Api.RatingIn>) => unknown} rate */
function openRatingDialog(rate) {
  /** @param {string} name @param {string[]} labels */
  const scale = (name, labels) =>
    select(name, [["", "No opinion"], ...labels.map((label, index) => [5 - index, label])]);
  const styles = [
    ["", "No change"],
    ["shorter", "Shorter"],
    ["longer", "Longer"],
    ["more_formal", "More formal"],
    ["more_casual", "More casual"],
  ];
  openFormDialog(
    "How was this answer?",
    (data) => rate(Object.fromEntries([...data].filter(([, value]) => value))),
    field("What it says", scale("content", ["Right", "Mostly right", "Half right", "Mostly wrong", "Wrong"])),
    field(
      "How it sounds",
      scale("voice", ["Just like me", "Much like me", "A little like me", "Hardly like me", "Not like me"]),
    ),
    field("Next time", select("style_change", styles)),
    field("I would have said", h("textarea", { name: "rewrite", rows: 2 })),
    submitButton("Rate"),
  );
}

/** @param {Api.ChatSessionPreview[]} sessions @param {string} current */
function renderSessions(sessions, current) {
  /** @param {Api.ChatSessionPreview} preview */
  const link = ({ session_id, opening }) =>
    h("li", h("a", { href: path`#/chat/${session_id}`, "aria-current": session_id === current && "page" }, opening));
  return (
    sessions.length > 0 &&
    h(
      ".card",
      h(
        ".spread",
        h("h2.kicker", "Earlier chats"),
        quietButton("New chat", () => navigate("#/chat")),
      ),
      h("ul.sessions", sessions.map(link)),
    )
  );
}
