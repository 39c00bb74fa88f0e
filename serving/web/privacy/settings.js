// One person's disclosure settings for one project, shared by the controls that change them.

import { get, patch } from "../lib/api.js";
import { toast } from "../lib/widgets.js";

/** @typedef {Awaited<ReturnType<typeof loadSettings>>} Settings */

/**
 * `change(body)` saves changes in the order they were made. `watch(draw)` calls `draw(version)` now, and whenever all
 * changes have been saved or have failed, so that the controls show what is stored.
 * @param {Session} me @param {string} project
 */
export async function loadSettings(me, project) {
  const address = { uid: me.uid, id: project };
  /** @type {((version: number) => void)[]} */
  const watchers = [];
  let [saving, unsaved, version] = [Promise.resolve(), 0, 0];
  /** @param {Api.DisclosureIn} body */
  const change = (body) => {
    unsaved++;
    const saved = saving.then(async () => {
      try {
        settings.overview = await patch("/people/{uid}/projects/{id}/disclosure", { ...address, body });
        toast("Saved.");
      } finally {
        version++;
        if (--unsaved === 0) for (const draw of watchers) draw(version);
      }
    });
    saving = saved.catch(() => {});
    return saved;
  };
  /** @param {(version: number) => void} draw */
  const watch = (draw) => {
    watchers.push(draw);
    draw(version);
  };
  const settings = { overview: await get("/people/{uid}/projects/{id}/disclosure", address), change, watch };
  return settings;
}
