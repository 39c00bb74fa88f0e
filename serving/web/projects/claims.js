// The offer to claim one's lines in a chat that another member has shared.

import { del, get, post } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { formatList, pluralise } from "../lib/format.js";
import { actions, button, openFormDialog, quietButton, toast } from "../lib/widgets.js";

/** @param {Session} me @param {string} id @param {boolean} isOwner They may undo anybody's claim. */
export function renderClaims(me, id, isOwner) {
  const element = h("div");
  const load = async () => {
    const authors = await get("/people/{uid}/projects/{id}/claims", { uid: me.uid, id });
    const listed = authors.filter((each) => each.may_claim || each.claimed_by);
    redraw(element, listed, () => listed.length > 0 && renderCard(listed));
  };
  /** @param {Api.ChatAuthor} author */
  const claim = async ({ name, up_to }) => {
    await post("/people/{uid}/projects/{id}/claims", { uid: me.uid, id, body: { name, up_to } });
    toast("Your twin is reading your lines. Check your profile: whoever shares a chat can edit it.");
    await load();
  };
  /** @param {Api.ChatAuthor} author */
  const undo = ({ name, claimed_by }) =>
    openFormDialog(
      `Undo the claim to “${name}”?`,
      () => del("/people/{uid}/projects/{id}/claims", { uid: claimed_by, id, name }).then(load),
      h("p", "The twin forgets what it learned from these lines, including any hard limit. The name is free again."),
      actions(h("button.primary.bad", "Undo claim")),
    );
  /** @param {Api.ChatAuthor} author */
  const renderAuthor = (author) => {
    const { name, claimed, claimed_by, unclaimed, shared_by, sample, may_claim } = author;
    const isMine = claimed_by === me.uid;
    return h(
      "li.stack",
      h("b", name),
      claimed_by && h("p.hint", `${pluralise(claimed, "line")} claimed by ${isMine ? "you" : claimed_by}`),
      may_claim && h("p.hint", `${pluralise(unclaimed, "unclaimed line")}, shared by ${formatList(shared_by)}`),
      may_claim && sample.map((text) => h("p", h("q", { dir: "auto" }, text))),
      actions(
        may_claim && button("These lines are mine", () => claim(author)),
        claimed_by && (isMine || isOwner) && quietButton("Undo", () => undo(author)),
      ),
    );
  };
  /** @param {Api.ChatAuthor[]} authors */
  const renderCard = (authors) =>
    h(
      "details.card",
      { id: "claims", open: authors.some((each) => each.is_suggested && each.may_claim) },
      h("summary", "Your lines in shared chats"),
      h("p", "If you claim your lines, your twin learns from them, and may quote them in this project’s rooms."),
      h("ul.rows", authors.map(renderAuthor)),
    );
  load();
  return element;
}
