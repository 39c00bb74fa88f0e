// The rooms in which somebody is a guest. They have no project page to find them on.

import { get } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { section } from "../lib/widgets.js";
import { renderRoomRow } from "../room/list.js";

const MAX_ROOMS = 100;

/** @param {Session} me @param {Api.ProjectSummary[]} projects The projects of which they are a member. */
export async function listGuestRooms(me, projects) {
  const rooms = await get("/rooms", { person: me.uid, limit: MAX_ROOMS });
  return rooms.filter((room) => !projects.some(({ id }) => id === room.project));
}

/** @param {Api.RoomSummary[]} rooms */
export const renderGuestRooms = (rooms) =>
  rooms.length > 0 && section("Where you are a guest", "", h("ul.rows", rooms.map(renderRoomRow)));
