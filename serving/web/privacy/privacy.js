// The part of the twin's page on what it could say, how it speaks in each project, and what it has used.

import { get, path } from "../lib/api.js";
import { fill, h, redraw } from "../lib/dom.js";
import { fold } from "../lib/widgets.js";
import { formatNames } from "../lib/people.js";
import { formatDate, joinParts } from "../lib/format.js";
import { listGuestRooms } from "../projects/guest-rooms.js";
import { renderAudiences } from "./audiences.js";
import { renderModes } from "./choice.js";

const MAX_LOGGED_ROOMS = 50;
const VISIBLE = 3; // wordings, and projects

/**
 * Return the `element`, `show(profile)`, and the folded `log`, which loads when it is opened.
 * @param {Session} me @param {Action} reload
 */
export async function createSharing(me, reload) {
  const memberships = await get("/people/{uid}/projects", { uid: me.uid });
  const guestRooms = await listGuestRooms(me, memberships);
  const seats = guestRooms.map(({ project, question, room_id }) => ({
    id: project,
    title: `“${question}”`,
    room: room_id,
  }));
  const wordings = h(".stack.spoken");
  const rooms = h(".stack");
  /** @param {Api.ProfileOut} profile */
  const show = ({ group, mediator }) =>
    redraw(wordings, [group, mediator], () => renderAudiences(me, { group, mediator }, reload, VISIBLE));
  const modes = renderModes(me, [...memberships, ...seats], reload);
  const element = h(
    ".card.stack",
    h("h2", "What your twin could say"),
    wordings,
    h("h3", "How your twin speaks for you"),
    modes.length
      ? fold(modes, VISIBLE, "more-modes", "ul.lines")
      : h("small", "You choose that when you join a project."),
  );
  const ontoggle = async () => {
    const used = await get("/people/{uid}/disclosures", { uid: me.uid, limit: MAX_LOGGED_ROOMS });
    const names = new Map(memberships.flatMap((project) => Object.entries(project.names)));
    const note = used.length ? `Your latest rooms, ${MAX_LOGGED_ROOMS} at most. Only you see this.` : "Nothing yet.";
    fill(
      rooms,
      h("small", note),
      used.map((disclosure) => renderUse(disclosure, names)),
    );
  };
  return { element, show, log: h("details.card", { ontoggle }, h("summary", h("h2", "What it has used")), rooms) };
}

/** @param {Api.LoggedDisclosure} disclosure @param {Map<string, string>} names */
function renderUse({ room_id, at, question, brief, audience, named, checked }, names) {
  const readers = audience.length > 0 && `to ${formatNames(audience.map((uid) => names.get(uid) ?? uid))}`;
  return h(
    ".stack.entry",
    brief && h("b", question ? `Your twin was asked: ${question}` : "A planner’s brief"),
    !brief && (question === null ? h("b", "A deleted room") : h("a", { href: path`#/rooms/${room_id}` }, question)),
    h("small", joinParts(formatDate(at), readers)),
    named.length > 0 && h("p", h("small", "Used for its position, or its note to the mediator: "), joinParts(...named)),
    checked.length > 0 && h("p", h("small", "Checked in your sealed ballot: "), joinParts(...checked)),
  );
}
