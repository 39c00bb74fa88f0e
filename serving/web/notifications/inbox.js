// The inbox, and its badge in the masthead.

import { get, poll, post } from "../lib/api.js";
import { fill, h, navigate } from "../lib/dom.js";
import { formatTime, joinParts } from "../lib/format.js";
import { actions, button, tag } from "../lib/widgets.js";
import { renderEmailSettings } from "./email.js";
import { renderQuestion } from "./questions.js";

const PAGE_SIZE = 20;
const POLL_SECONDS = 10;

/** @param {Session} me @param {Api.MarkReadIn} which */
const markRead = (me, which) => post("/people/{uid}/notifications/read", { uid: me.uid, body: which });

/**
 * The unread count, kept current until `signal` aborts. Notifications about the open `room` count as read.
 * @param {Session} me @param {string} room @param {AbortSignal} signal
 */
export function renderBadge(me, room, signal) {
  const badge = h("span.tag.chosen.unread", { hidden: true });
  const count = async () => (await get("/people/{uid}/notifications", { uid: me.uid, limit: 0 })).unread;
  const refresh = async () => {
    let unread = await count();
    if (unread && room && !signal.aborted) unread = await markRead(me, { room_id: room }).then(count);
    fill(badge, unread > 99 ? "99+" : unread, h("span.visually-hidden", " unread")).hidden = !unread;
  };
  refresh();
  // An open dialog covers the badge, and may have erased the account.
  poll(
    async () => document.querySelector("dialog[open]") ?? refresh(),
    () => POLL_SECONDS,
    signal,
  );
  return badge;
}

/** @param {Api.NotificationOut} notification */
const renderNotification = ({ heading, title, text, link, created_at, read }) =>
  h(
    "li",
    { "aria-label": `${heading}: ${title}` },
    h(
      "a.spread",
      { href: link },
      h("div", h("small", joinParts(heading, formatTime(created_at))), h("h3", title), h("p", text)),
      !read && tag("New", "chosen"),
    ),
  );

/**
 * An element that fills itself, since a conflict may need an LLM.
 * @param {Session} me
 */
function renderWaiting(me) {
  const element = h(".stack.questions", { "aria-live": "polite" });
  /** @param {Api.Question} question */
  const render = (question) => renderQuestion(question, () => navigate());
  get("/people/{uid}/questions", { uid: me.uid }).then((questions) => fill(element, questions.map(render)));
  return element;
}

/** @param {ViewContext} context */
export async function inboxView({ me }) {
  const [inbox, settings] = await Promise.all([
    get("/people/{uid}/notifications", { uid: me.uid, limit: PAGE_SIZE }),
    renderEmailSettings(me),
  ]);
  const [list, more] = [h("ul.rows"), actions()];
  const shown = new Set(); // A new notification shifts the pages.
  let offset = 0;
  /** @param {Api.Inbox} inbox */
  const append = ({ notifications }) => {
    list.append(...notifications.filter(({ id }) => !shown.has(id)).map(renderNotification));
    for (const { id } of notifications) shown.add(id);
    offset += PAGE_SIZE;
    fill(
      more,
      notifications.length === PAGE_SIZE &&
        button("Show older", () =>
          get("/people/{uid}/notifications", { uid: me.uid, limit: PAGE_SIZE, offset }).then(append),
        ),
    );
  };
  append(inbox);
  const [newest] = inbox.notifications;
  return [
    h(
      ".spread",
      h("h1", "Inbox"),
      newest &&
        inbox.unread > 0 &&
        button("Mark all as read", () => markRead(me, { up_to: newest.id }).then(() => navigate())),
    ),
    renderWaiting(me),
    h(
      ".columns",
      newest
        ? h(".stack", list, more)
        : h("p.lead", "Nothing yet. Invitations, questions for you and decisions appear here."),
      settings,
    ),
  ];
}
