// Who has to attend, and accepting a decision so that it no longer moves by itself.

import { post, put } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { button, checkbox, openFormDialog, quietButton, submitButton, toast } from "../lib/widgets.js";
import { formatNames, withSearch } from "../lib/people.js";
import { canManage } from "./issues.js";

const announceChange = () => dispatchEvent(new Event("room-changed"));

/** @param {string} uid @param {string} name @param {boolean} checked */
export const optionalCheckbox = (uid, name, checked = false) =>
  checkbox(`${name} is optional`, { name: "optional", value: uid, checked });

/** @param {Room} state */
export function renderAttendance(state) {
  const { participants, optional, name, me } = state;
  const editable = participants.filter((uid) => canManage(state) || (uid === me.uid && !optional.includes(uid)));
  return h(
    ".spread",
    h("small", optional.length ? `Optional: ${formatNames(optional.map(name))}` : "Everybody is required."),
    editable.length > 0 && quietButton("Set who is optional", () => openAttendanceDialog(state, editable)),
  );
}

/** @param {Room} state @param {string[]} people */
function openAttendanceDialog({ room_id, optional, name }, people) {
  /** @param {Fields} data */
  const save = async (data) => {
    for (const uid of people) {
      const isOptional = data.getAll("optional").includes(uid);
      if (isOptional !== optional.includes(uid))
        await put("/rooms/{id}/participants/{uid}", { id: room_id, uid, optional: isOptional });
    }
    announceChange();
  };
  openFormDialog(
    "Who is optional?",
    save,
    h("p", "Their scores count, but the room may choose a time at which they are busy."),
    withSearch(
      people.map(name),
      h(
        "div",
        people.map((uid) => optionalCheckbox(uid, name(uid), optional.includes(uid))),
      ),
    ),
    submitButton("Save"),
  );
}

/** @param {Room} state */
export function acceptButton(state) {
  const accept = async () => {
    await post("/rooms/{id}/actions", { id: state.room_id, body: { status: "accepted" } });
    toast("It now changes only if all required people agree.");
    announceChange();
  };
  return state.winner && !state.action && canManage(state) && button("Accept the decision", accept);
}
