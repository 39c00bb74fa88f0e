// What a link shows to somebody whose seat awaits the organiser's approval.

import { poll } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";

/** @param {() => Promise<Api.InvitationOut>} reload @param {Api.InvitationOut} invitation @param {AbortSignal} signal */
export function renderWaiting(reload, { title, mode }, signal) {
  const check = async () => {
    const isWaiting = await reload().then(
      (invitation) => invitation.is_waiting,
      (error) => error.retryable,
    );
    if (!isWaiting && !signal.aborted) navigate();
  };
  poll(check, () => 4, signal);
  return h(
    ".narrow",
    h("h1", title),
    h(
      ".card.stack",
      { role: "status" },
      h("h2", "Waiting for the organiser"),
      h(
        "p",
        "They have been asked to let you in. ",
        mode === "debate"
          ? "No answer of yours is kept, so please agree or object once you are in."
          : "Any answer that you gave counts if they do so before the question closes.",
      ),
      h("small", "You can close this page. Your inbox will tell you when you are in."),
    ),
  );
}
