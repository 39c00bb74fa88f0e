// Privacy in one project: how the twin speaks, and what it has used.

import { Problem, get, path } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { section } from "../lib/widgets.js";
import { formatNames } from "../lib/people.js";
import { formatDate, joinParts } from "../lib/format.js";
import { listGuestProjects } from "../projects/guest-rooms.js";
import { renderChoice } from "./choice.js";

const MAX_LOGGED_ROOMS = 50;

/** @param {ViewContext} context */
export async function privacyView({ me, id }) {
  const memberships = await get("/people/{uid}/projects", { uid: me.uid });
  const projects = [...memberships, ...(await listGuestProjects(me, memberships))];
  const project = id ? projects.find((each) => each.id === id) : projects[0];
  if (id && !project) throw new Problem({ detail: "You are not a member of this project." });
  const log = await get("/people/{uid}/disclosures", { uid: me.uid, limit: MAX_LOGGED_ROOMS });
  const inFormerProjects = log.filter((each) => !projects.some(({ id }) => id === each.project));
  const former =
    inFormerProjects.length > 0 && section("In projects that you have left", "", renderLog(inFormerProjects));
  if (!project) {
    return [
      h("h1", "Privacy"),
      h(
        "p.lead",
        "You choose what your twin shares in each project, and you have none yet. ",
        h("a", { href: "#/projects" }, "Create or join one"),
        ".",
      ),
      former,
    ];
  }
  /** @param {{id: string, title: string}} project */
  const projectLink = ({ id, title }) =>
    h("a", { href: path`#/privacy/${id}`, "aria-current": id === project.id && "page" }, title);
  const logged = log.filter((each) => each.project === project.id);
  return [
    h("h1", `Privacy in ${project.title}`),
    h(
      "p.lead",
      "Only you see this page. Restricting an entry also hides what was written from it in earlier rooms. ",
      memberships.some(({ id }) => id === project.id) && [
        h("a", { href: path`#/projects/${project.id}` }, "Go to the project"),
        ".",
      ],
    ),
    projects.length > 1 && h("nav.tabs.projects", { "aria-label": "Projects" }, projects.map(projectLink)),
    h(
      ".columns.privacy",
      h("div", h(".card", await renderChoice(me, project.id, "Save"))),
      h(
        "aside",
        h("h2", "What your twin has used"),
        logged.length ? renderLog(logged, project.names) : h("p.hint", "Nothing in this project lately."),
        log.length === MAX_LOGGED_ROOMS && h("p.hint", `From your latest ${MAX_LOGGED_ROOMS} rooms in all projects.`),
        former,
      ),
    ),
  ];
}

/** @param {Api.LoggedDisclosure[]} log @param {Record<string, string>} names */
function renderLog(log, names = {}) {
  /** @param {string} title @param {string[]} subset */
  const items = (title, subset) =>
    subset.length > 0 &&
    h(
      "div",
      h("small", title),
      h(
        "ul",
        subset.map((text) => h("li", text)),
      ),
    );
  /** @param {Api.LoggedDisclosure} disclosure */
  const row = ({ room_id, at, question, brief, audience, named, checked }) =>
    h(
      "li.stack.entry",
      h(
        "h3",
        brief && (question ? `Your twin was asked: ${question}` : "A planner’s brief"),
        !brief && (question === null ? "A deleted room" : h("a", { href: path`#/rooms/${room_id}` }, question)),
      ),
      h(
        "small",
        joinParts(
          formatDate(at),
          audience.length && `to ${formatNames(audience.map((uid) => (Object.hasOwn(names, uid) ? names[uid] : uid)))}`,
        ),
      ),
      items("Read to write for you", named),
      items("Checked against the options, in your sealed ballot", checked),
    );
  return h("ul.rows.log", log.map(row));
}
