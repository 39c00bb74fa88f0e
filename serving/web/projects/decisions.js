// A project's decisions in one list: those still to be made, and then the log, with its search and history.

import { get, path } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { formatDate } from "../lib/format.js";
import { renderMarkdown } from "../lib/markdown.js";
import { renderTypedText } from "../lib/typed-text.js";
import { actions, checkbox, field, form, input, quietButton, tag } from "../lib/widgets.js";
import { renderRoomRow } from "../room/list.js";

const PAGE_SIZE = 10;

/** @typedef {{ q?: string, as_of?: string, superseded?: boolean }} Filter */
/** @typedef {(offset: number) => Promise<HTMLElement[]>} FetchRows One page, with null for each row that is left out. */

/**
 * Return the `element`, `update(latestRooms, news)` and `countUnread()`.
 * An undecided room that waits for the reader is left out, because the project's home lists it above.
 * @param {Session} me @param {string} id
 */
export function createDecisions(me, id) {
  const list = h("ul.rows.decisions", { "aria-label": "Decisions" });
  /** @type {{ rooms: Api.RoomSummary[], waiting: string[], unread: string[] }} */
  let latest;
  /** @type {Filter | "all rooms" | undefined} */
  let search;
  /** @type {string} */
  let shown;
  const identify = () => JSON.stringify(search ?? latest);

  /** @param {Api.RoomSummary} room */
  const renderRoom = (room) => renderRoomRow(room, latest.unread.includes(room.room_id));
  /** @type {FetchRows} */
  const fetchRooms = async (offset) =>
    (await get("/rooms", { project: id, reader: me.uid, limit: PAGE_SIZE, offset })).map(renderRoom);
  /** @param {Filter} filter @param {string[]} listed The rooms to leave out. */
  const loadLog = (filter, listed = []) =>
    loadPage(async (offset) => {
      const decisions = await get("/projects/{id}/decisions", { id, ...filter, limit: PAGE_SIZE, offset });
      return decisions.map((decision) =>
        listed.includes(decision.room_id) ? null : renderDecision(decision, latest.unread.includes(decision.room_id)),
      );
    });
  const loadRows = async () => {
    if (search === "all rooms") return loadPage(fetchRooms);
    if (search) return loadLog(search);
    const undecided = latest.rooms.filter(isUndecided);
    const undecidedIds = undecided.map(({ room_id }) => room_id);
    const listed = undecided.filter(({ room_id }) => !latest.waiting.includes(room_id));
    return [...listed.map(renderRoom), ...(await loadLog({}, undecidedIds))];
  };
  const describeNothing = () => {
    if (search) return "Nothing was found.";
    return latest.waiting.length
      ? "Nothing besides what waits for you."
      : "What you decide is kept here, with its reasons.";
  };
  const show = async () => {
    const wanted = identify();
    if (wanted === shown) return; // The log reads each of its rooms, so it is not polled.
    const rows = await loadRows();
    if (wanted !== identify()) return;
    shown = wanted;
    redraw(list, wanted, () => (rows.length ? rows : h("li.empty", describeNothing())));
  };

  /** @param {Api.RoomSummary[]} rooms @param {Api.ProjectNews} news */
  const update = (rooms, news) => {
    latest = { rooms, waiting: news.waiting.map(({ room_id }) => room_id), unread: news.unread_rooms };
    return show();
  };
  const searching = renderSearch((wanted) => {
    search = wanted;
    return show();
  });
  const countUnread = () => list.querySelectorAll(".news").length;
  return { element: h("div", list, searching), update, countUnread };
}

/** @param {Api.RoomSummary} room */
const isUndecided = ({ status, winner }) => (status === "closed" ? !winner : status !== "cancelled");

/** Folding it ends the search. @param {(search?: Filter | "all rooms") => Promise<void>} show */
function renderSearch(show) {
  /** @param {Fields} data */
  const search = (data) => {
    const day = data.get("day");
    const as_of = day ? new Date(`${day}T23:59:59.999`).toISOString() : undefined;
    return show({ q: data.get("q"), as_of, superseded: data.has("superseded") });
  };
  const filters = form(
    search,
    h(
      ".grid",
      field("Search decisions", input("q", { type: "search" })),
      field("What held on", input("day", { type: "date" })),
    ),
    checkbox("Include superseded decisions", { name: "superseded" }),
    actions(
      h("button", "Search"),
      quietButton("List every room", () => show("all rooms")),
    ),
  );
  const element = h("details", h("summary", "Search and history"), h(".card", filters));
  element.addEventListener("toggle", () => element.open || show());
  return element;
}

/** @param {FetchRows} fetchRows @returns {Promise<HTMLElement[]>} */
async function loadPage(fetchRows, offset = 0) {
  const rows = await fetchRows(offset);
  const showMore = async () => more.replaceWith(...(await loadPage(fetchRows, offset + PAGE_SIZE)));
  /** @type {HTMLElement} */
  const more = h("li", quietButton("Show more", showMore));
  return [...rows, rows.length === PAGE_SIZE && more].filter(Boolean);
}

/** @param {Api.ExplainedDecision} decision @param {boolean} isUnread */
function renderDecision(decision, isUnread) {
  const { room_id, invalid_at } = decision;
  const outline = [
    h("div", h("h3", { dir: "auto" }, decision.title), h("p", { dir: "auto" }, decision.headline || decision.result)),
    isUnread && tag("New", "chosen news"),
    !decision.binding && tag("Not binding", "fair"),
    invalid_at && tag(`${decision.superseded_by ? "Superseded" : "Ended"} on ${formatDate(invalid_at)}`, "bad"),
  ];
  const origin = `Decided ${formatDate(decision.valid_at)}`;
  const details = renderDetails(decision).filter(Boolean);
  return h(
    "li",
    h("a.spread", { href: path`#/rooms/${room_id}` }, outline),
    details.length
      ? h("details", { id: `decision-${decision.id}` }, h("summary", `${origin} · Details`), details)
      : h("small", origin),
  );
}

/** @param {Api.ExplainedDecision} decision */
const renderDetails = ({ wording, items, reasons }) => [
  wording && renderMarkdown(wording),
  items.length > 0 &&
    h(
      "ul",
      items.map((item) => h("li", item)),
    ),
  reasons.map(renderTypedText), // They quote people.
];
