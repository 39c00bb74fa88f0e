// Who has to attend.

import { put } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { openFormDialog, quietButton, submitButton } from "../lib/widgets.js";
import { formatNames, withSearch } from "../lib/people.js";
import { optionalCheckbox } from "../question/terms.js";
import { announceChange } from "./status.js";

/** @param {Room} state */
export function renderAttendance(state) {
  const { participants, optional, name, me } = state;
  // Being optional gives up a veto, so it is each person's own choice.
  const editable = participants.filter((uid) => (optional.includes(uid) ? state.may_manage : uid === me.uid));
  return h(
    ".spread",
    h("small", optional.length ? `Optional: ${formatNames(optional.map(name))}` : "Everybody is required."),
    state.status === "open" &&
      editable.length > 0 &&
      quietButton("Set who is optional", () => openAttendanceDialog(state, editable)),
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
    h("p", "Their scores count, but the group may choose a time at which they are busy."),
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
