// Cancelling and deleting a room, for whoever opened it.

import { del, patch } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { actions, openFormDialog, quietButton, section, toast } from "../lib/widgets.js";

/** @param {Room} state */
export const isCancelled = ({ verdict }) => verdict?.outcome === "cancelled";

/**
 * `remove(request)` runs the deletion, and shows its receipt in place of the room.
 * @param {Room} state @param {(request: () => Promise<Api.ErasureReceipt>) => unknown} remove
 */
export function manageButtons(state, remove) {
  /** @param {string} title @param {string} consequence @param {string} label @param {Action} action */
  const confirm = (title, consequence, label, action) =>
    openFormDialog(title, action, h("p", consequence), actions(h("button.primary.bad", label)));
  const cancel = async () => {
    await patch("/rooms/{id}", { id: state.room_id, body: { cancelled: true } });
    toast("The room is being cancelled.");
    dispatchEvent(new Event("room-changed"));
  };
  return h(
    "section.actions.corrections",
    !isCancelled(state) &&
      quietButton("Cancel the room", () =>
        confirm(
          "Cancel this room?",
          "Any decision is withdrawn, and nobody can vote again. The room stays in the project’s list.",
          "Cancel permanently",
          cancel,
        ),
      ),
    quietButton("Delete the room", () =>
      confirm(
        "Delete this room?",
        "Its question, ballots, debate and verdicts are erased for everybody.",
        "Delete permanently",
        () => remove(() => del("/rooms/{id}", { id: state.room_id })),
      ),
    ),
  );
}

/** @param {Api.ErasureReceipt} receipt */
export const renderDeletionReceipt = ({ remains }) => [
  h("h1", "The room is deleted"),
  remains.length > 0 &&
    section(
      "What may remain",
      "",
      h(
        "ul.rows",
        remains.map((where) => h("li", where)),
      ),
    ),
];
