// The onboarding step in which a person chooses what their twin may share: on the first visit, and once per project.

import { get, patch, path } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { form, submitButton } from "../lib/widgets.js";
import { formatList } from "../lib/format.js";
import { readSettings, settingsFields } from "./controls.js";

/**
 * For the project `id`, or without one for every project that has no settings yet.
 * A newcomer has no project to save to. Their choice stays in this tab, and fills in the step of their first project.
 * @param {ViewContext} context
 */
export async function sharingView({ me, id, signal }) {
  const projects = (await get("/people/{uid}/projects", { uid: me.uid })).filter((each) => !id || each.id === id);
  const stored = await Promise.all(
    projects.map(
      async (each) => (await get("/people/{uid}/projects/{id}/disclosure", { uid: me.uid, id: each.id })).settings,
    ),
  );
  const unset = projects.filter(
    (_, index) => !stored[index].open_ballot && !Object.keys(stored[index].categories).length,
  );
  const draftKey = `sharing:${me.uid}`;
  const draft = JSON.parse(sessionStorage.getItem(draftKey)) ?? undefined;
  const leave = () => signal.aborted || location.replace(id ? path`#/projects/${id}` : "#/chat");
  if (!unset.length && (id || projects.length || draft)) {
    leave();
    return h("h1.visually-hidden", "Already chosen");
  }
  /** @param {Fields} data */
  const save = async (data) => {
    const settings = readSettings(data);
    for (const project of unset)
      await patch("/people/{uid}/projects/{id}/disclosure", { uid: me.uid, id: project.id, body: settings });
    if (unset.length) sessionStorage.removeItem(draftKey);
    else sessionStorage.setItem(draftKey, JSON.stringify(settings));
    leave();
  };
  const lead = unset.length
    ? `This applies to ${formatList(unset.map(({ title }) => title))}. You can change it at any time under Privacy.`
    : "Each project has its own settings. You confirm these when you create or join your first one.";
  return h(
    ".first-run",
    h("h1", "What may your twin share?"),
    h("p.lead", lead),
    h(".card", form(save, settingsFields(draft), submitButton("Continue"))),
  );
}
