// The sources view: uploads and connectors, with their progress.

import { del, get, poll, post, upload } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import {
  checkbox,
  confirmErasure,
  field,
  input,
  openFormDialog,
  quietButton,
  select,
  showErasureResult,
  submitButton,
  tag,
  toast,
} from "../lib/widgets.js";
import { capitalise, formatList, formatNumber, formatTime, joinParts, pluralise } from "../lib/format.js";
import { renderAddition } from "../privacy/list.js";
import { describeCost, renderRereading } from "../settings/rereading.js";
import { CONNECTORS, renderConnectors } from "./connectors.js";

/** @type {Record<string, TagStyle>} */
const STATES = {
  queued: ["waiting"],
  reading: ["reading", "fair"],
  ingested: ["read", "good"],
  failed: ["not read", "bad"],
};
const TIERS = {
  journal: "Storing",
  recent: "Reading recent messages",
  ranking: "Looking for constraints",
  likely: "Reading likely constraints",
  rest: "Checking the other messages",
  embedding: "Indexing",
};
const PAGE_SIZE = 20;

/** @param {ViewContext} context */
export async function sourcesView({ me, id, signal }) {
  const offset = Number(id) || 0;
  const [files, connected] = [h(".stack"), h("ul.rows")];
  let busy = false;
  const load = async () => {
    const [uploads, { connections }] = await Promise.all([
      get("/people/{uid}/uploads", { uid: me.uid, limit: PAGE_SIZE, offset }),
      get("/people/{uid}/ingestion", { uid: me.uid }),
    ]);
    busy = uploads.some(({ done }) => !done) || connections.some(({ polled_at }) => !polled_at);
    redraw(connected, connections, () => connections.map((each) => renderConnection(me, each, load)));
    redraw(files, uploads, () => [
      h(
        "ul.rows",
        uploads.map((each) => renderUpload(each, load)),
      ),
      uploads.length === PAGE_SIZE && h("a", { href: `#/sources/${offset + PAGE_SIZE}` }, "Older files"),
    ]);
  };
  const [projects, { connectors }, rereading] = await Promise.all([
    get("/people/{uid}/projects", { uid: me.uid }),
    get("/people/{uid}/ingestion", { uid: me.uid }),
    renderRereading(me, signal),
    load(),
  ]);
  poll(load, () => (busy ? 1 : 10), signal);
  return [
    h("h1", "What your twin reads"),
    h(
      "p.lead",
      "Preferences are learned only from what you wrote yourself. Nobody else sees a file unless you share it with a project. Where your twin speaks for you, each file shows what it may repeat.",
    ),
    h(
      ".columns",
      h(".stack", rereading, renderDropZone(me, projects, load), files),
      h(
        "aside.stack",
        h(".card.stack", h("h2.kicker", "Connect a source"), renderConnectors(me, connectors, load)),
        connected,
      ),
    ),
  ];
}

/** @param {Session} me @param {Api.ProjectSummary[]} projects @param {Action} reload */
function renderDropZone(me, projects, reload) {
  const audience = select("project", [
    ["", "My twin only"],
    ...projects.map(({ id, title }) => [id, `Also the members of ${title}`]),
  ]);
  const sending = h(".stack");
  /** @param {File} file @param {string} project */
  const sendOne = async (file, project) => {
    /** @type {Api.BodyUploadUploadPost} */
    const body = { person: me.uid, project, files: [file] };
    const progress = h("progress", { value: 0 });
    const row = sending.appendChild(field(`Sending ${file.name}`, progress));
    await upload("/upload", { body }, (share) => (progress.value = share)).then(
      () => row.remove(),
      (error) => row.replaceWith(h("p.error", { role: "alert" }, `${file.name}: ${error.message}`)),
    );
    await reload();
  };
  // Upload each file separately, so that it can be erased separately.
  /** @param {FileList} entry @param {string} project */
  const send = async ([...files], project = audience.value) => {
    picker.value = "";
    for (const file of files) await sendOne(file, project);
  };
  /** @param {DragEvent & { currentTarget: Element }} event */
  const drag = (event) => {
    event.preventDefault();
    event.currentTarget.classList.toggle("over", event.type === "dragover");
    if (event.type === "drop") send(event.dataTransfer.files);
  };
  const picker = input("files", {
    type: "file",
    multiple: true,
    class: "visually-hidden",
    onchange: () => send(picker.files),
  });
  return [
    projects.length > 0 && field("Who may read the next files", audience),
    h(
      "label.drop",
      { ondragover: drag, ondragleave: drag, ondrop: drag },
      h("b", "Choose files, or drop them"),
      h("small", "Documents, calendars, emails, scans, voice notes; exports of chats, posts and ratings"),
      picker,
    ),
    sending,
  ];
}

/** @param {Api.UploadStatus} status @param {Action} reload */
function renderUpload({ upload_id, files, left_out, added }, reload) {
  const label = files.length > 3 ? pluralise(files.length, "file") : formatList(files.map(({ name }) => name));
  const erase = () =>
    confirmErasure(
      label,
      "Everything your twin learned from it is erased too.",
      () => del("/uploads/{id}", { id: upload_id }),
      reload,
    );
  return h(
    "li.spread",
    { "aria-label": label },
    h(
      ".stack",
      files.map(renderFile),
      added?.map(renderAddition),
      left_out.map((why) => h("small", why)),
    ),
    quietButton("Erase", erase),
  );
}

/** @param {Api.FileStatus} status */
function renderFile({ name, state, source, items, done, found, owned, reason, warning, left_out, progress, not_sent }) {
  const contents =
    found > 1 && `${pluralise(found, "entry", "entries")}, ${owned === found ? "all" : formatNumber(owned)} your own`;
  return h(
    "div",
    h(
      ".spread",
      h("div", h("b", name), h("small", joinParts(capitalise(source.replaceAll("_", " ")), contents))),
      tag(...STATES[state]),
    ),
    left_out.map((why) => h("div", h("small", why))),
    state === "reading" &&
      h("progress", { max: items || null, value: done < items ? done : null, "aria-label": `Reading ${name}` }),
    progress && h("div", h("small", describeProgress(progress))),
    not_sent > 0 &&
      h("div", h("small", `Searchable, but not read by the LLM or shared: ${pluralise(not_sent, "older message")}.`)),
    h("p.error", reason ?? warning),
  );
}

/** @param {Api.ImportProgress} progress */
function describeProgress({ tier, seconds_left, tokens_left, cost_left }) {
  const time = seconds_left < 60 ? "less than a minute" : `about ${pluralise(Math.round(seconds_left / 60), "minute")}`;
  const tokens =
    tokens_left > 0 &&
    `about ${formatNumber(Number(tokens_left.toPrecision(2)))} more tokens, ${describeCost(cost_left)}`;
  return joinParts(TIERS[tier], `${time} left`, tokens);
}

/** @param {Session} me @param {Api.ConnectionOut} connection @param {Action} reload */
function renderConnection(me, { kind, name, polled_at, reason }, reload) {
  const disconnect = () =>
    openFormDialog(
      `Disconnect ${name}?`,
      (data) =>
        del("/people/{uid}/sources/{kind}/{name}", { uid: me.uid, kind, name, erase: data.has("erase") })
          .then(showErasureResult)
          .then(reload),
      checkbox("Also erase what was read from it", { name: "erase" }),
      submitButton("Disconnect"),
    );
  return h(
    "li",
    { "aria-label": name },
    h("p", h("b", name)),
    h(
      "small",
      joinParts(CONNECTORS[kind]?.title, polled_at ? `last checked ${formatTime(polled_at)}` : "being fetched"),
    ),
    h("p.error", reason),
    h(
      ".actions.corrections",
      quietButton("Sync now", () =>
        post("/people/{uid}/sources/{kind}/{name}", { uid: me.uid, kind, name }).then(() => toast("Sync started.")),
      ),
      quietButton("Disconnect", disconnect),
    ),
  );
}
