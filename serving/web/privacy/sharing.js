// The step after joining a project, or after a guest's vote, in which a person chooses how their twin speaks.

import { get, path } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { renderChoice } from "./choice.js";

/** @param {ViewContext} context */
export async function sharingView(context) {
  const { id, title } = await get("/projects/{id}", { id: context.id });
  return renderStep(context, id, `Your twin in ${title}`, path`#/projects/${id}`);
}

/** @param {ViewContext} context */
export async function roomSharingView(context) {
  const { config } = await get("/rooms/{id}", { id: context.id });
  return renderStep(context, config.proposal.project, "Your twin in this group", path`#/rooms/${context.id}`);
}

/** @param {ViewContext} context @param {string} project @param {string} title @param {string} next */
async function renderStep({ me, signal }, project, title, next) {
  const leave = () => signal.aborted || location.replace(next);
  return h(
    ".first-run",
    h("h1", title),
    h("p.lead", "You can change this at any time under Privacy, or ", h("a", { href: next }, "decide later"), "."),
    h(".card", await renderChoice(me, project, "Continue", leave)),
  );
}
