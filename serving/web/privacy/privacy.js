// The part of the twin's page on what it could say, how it speaks in each project, and what it has said.

import { get } from "../lib/api.js";
import { h, navigate, redraw } from "../lib/dom.js";
import { fold, quietButton } from "../lib/widgets.js";
import { listGuestRooms } from "../projects/guest-rooms.js";
import { createWordings } from "./audiences.js";
import { renderModes } from "./choice.js";
import { renderLog } from "./log.js";

const VISIBLE_PROJECTS = 3;

/**
 * Return the `element`, `show(profile)`, and the folded `log`, which loads when it is opened.
 * @param {Session} me @param {Action} reload
 */
export async function createSharing(me, reload) {
  const memberships = await get("/people/{uid}/projects", { uid: me.uid });
  const guestRooms = await listGuestRooms(me, memberships);
  const seats = guestRooms.map(({ project, title, room_id }) => ({
    id: project,
    title: `“${title}”`,
    room: room_id,
  }));
  const places = [...memberships, ...seats];
  const modes = h("div");
  const nothing = h("small", "Nothing yet. What your twin knows still counts in its secret vote.");
  const review = quietButton("Review your imports", () => navigate("#/profile/sources"));
  const keptBack = h("small", "A secret in a chat also keeps back the messages around it. ", review);
  const group = createWordings(me, "group", reload);
  const mediator = createWordings(me, "mediator", reload);
  const kept = createWordings(me, "self", reload);
  /** @param {Api.ProfileOut} profile */
  const show = (profile) => {
    nothing.hidden = profile.group.length > 0;
    keptBack.hidden = nothing.hidden || !profile.entries.some((entry) => entry.private && entry.evidence.source_file);
    group.show(profile);
    mediator.show(profile);
    kept.show(profile);
    // Allowing a new file in a project also lets the twin speak there.
    redraw(modes, profile.group, () =>
      fold(renderModes(me, places, reload), VISIBLE_PROJECTS, "more-modes", "ul.lines"),
    );
  };
  const element = h(
    ".card.stack",
    h("h2", "What your twin could say"),
    h(".stack.spoken", nothing, keptBack, group.element, mediator.element, kept.element),
    h("h3", "How your twin speaks for you"),
    places.length ? modes : h("small", "You choose that when you join a project."),
  );
  return { element, show, log: renderLog(me, memberships) };
}
