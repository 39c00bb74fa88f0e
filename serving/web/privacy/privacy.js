// Privacy in one project: the settings, each entry's own level, and what the twin has disclosed.

import { Problem, get, path } from "../lib/api.js";
import { h, redraw } from "../lib/dom.js";
import { checkbox, input, quietButton, section, select, tag } from "../lib/widgets.js";
import { formatNames } from "../lib/people.js";
import { formatDate, joinParts } from "../lib/format.js";
import { listGuestProjects } from "../projects/guest-rooms.js";
import { renderChoice } from "./choice.js";
import { loadSettings } from "./settings.js";

/** The most private first, so that arrow keys never pass a permission on the way to another level. */
const LEVELS = { unused: "Not used", counts: "Counts, never named", named: "May be named", quoted: "May be quoted" };
const MAX_ROWS = 40; // the search finds the others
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
  const [settings, profile] = await Promise.all([
    loadSettings(me, project.id),
    get("/twin/{uid}/profile", { uid: me.uid }),
  ]);
  /** @param {{id: string, title: string}} project */
  const projectLink = ({ id, title }) =>
    h("a", { href: path`#/privacy/${id}`, "aria-current": id === project.id && "page" }, title);
  const logged = log.filter((each) => each.project === project.id);
  return [
    h("h1", `Privacy in ${project.title}`),
    h(
      "p.lead",
      "Only you see this page. Withdrawing a permission also applies to earlier rooms. ",
      memberships.some(({ id }) => id === project.id) && [
        h("a", { href: path`#/projects/${project.id}` }, "Go to the project"),
        ".",
      ],
    ),
    projects.length > 1 && h("nav.tabs.projects", { "aria-label": "Projects" }, projects.map(projectLink)),
    h(
      ".columns.privacy",
      h("div", h(".card", renderChoice(settings, "Save")), renderExceptions(settings, profile)),
      h(
        "aside",
        h("h2", "What your twin has disclosed"),
        logged.length ? renderLog(logged, project.names) : h("p.hint", "Nothing in this project lately."),
        log.length === MAX_LOGGED_ROOMS && h("p.hint", `From your latest ${MAX_LOGGED_ROOMS} rooms in all projects.`),
        former,
      ),
    ),
  ];
}

/** @param {import("./settings.js").Settings} settings @param {Api.ProfileOut} profile */
function renderExceptions(settings, profile) {
  const described = new Map(profile.entries.map((entry) => [entry.id, entry.description]));
  const list = h(".entries");
  /** @param {Api.EntryDisclosure} disclosure */
  const row = ({ id, level, sensitive }) => {
    const [text, chosen] = [described.get(id), settings.overview.settings.entries[id]];
    /** @param {{ target: { value: keyof typeof LEVELS | "" } }} event */
    const onchange = ({ target }) => settings.change({ entries: { [id]: target.value || null } });
    return h(
      "li.level",
      { "aria-label": text },
      h("div", text, " ", sensitive && tag("sensitive"), !chosen && h("small", LEVELS[level])),
      select("", [["", "No exception"], ...Object.entries(LEVELS)], {
        chosen,
        "aria-label": `Level of ${text}`,
        onchange,
      }),
    );
  };
  /** @param {[string, keyof typeof LEVELS]} restriction */
  const restriction = ([name, level]) => `${name}: ${LEVELS[level].toLowerCase()}`;
  /** @param {number} [version] */
  const draw = (version) => {
    const { entries, trusted } = settings.overview;
    const earlier = Object.entries(settings.overview.settings.categories).map(restriction).join("; ");
    const wanted = search.value.trim().toLowerCase();
    const found = entries.filter(({ id }) => described.get(id)?.toLowerCase().includes(wanted));
    redraw(list, [wanted, version], () => [
      earlier &&
        h(
          "p.spread",
          `Your earlier settings still hold (${earlier}).`,
          quietButton("Lift them", () => settings.change({ lift_categories: true })),
        ),
      found.length ? h("ul.rows", found.slice(0, MAX_ROWS).map(row)) : h("p.hint", "No entries."),
      found.length > MAX_ROWS && h("p.hint", `${MAX_ROWS} of ${found.length}: search for the others.`),
      checkbox("My private tastes and opinions may count here too, without being named", {
        checked: trusted,
        onchange: () => settings.change({ trusted: !trusted }),
      }),
    ]);
  };
  const search = input("search", {
    type: "search",
    placeholder: "Search",
    "aria-label": "Search entries",
    oninput: () => draw(),
  });
  settings.watch(draw);
  const lead =
    "These are saved at once. A private allergy or other limit still counts, unnamed. Only “Not used” turns it off.";
  return section("Exceptions", lead, search, list);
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
  const row = ({ room_id, at, question, brief, audience, open_ballot, named, checked }) =>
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
      !brief &&
        h(
          "p",
          open_ballot ? tag("open ballot", "fair") : tag("secret ballot", "good"),
          " ",
          !named.length && tag("nothing named", "good"),
        ),
      items("Named", named),
      items("Checked against the options, not named", checked),
    );
  return h("ul.rows.log", log.map(row));
}
