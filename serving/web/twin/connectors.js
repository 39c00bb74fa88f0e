// The dialogs that connect a remote source, and the return from Google's consent screen.

import { Problem, post, put } from "../lib/api.js";
import { h } from "../lib/dom.js";
import {
  actions,
  button,
  checkbox,
  field,
  input,
  openDialog,
  openFormDialog,
  submitButton,
  toast,
} from "../lib/widgets.js";
import { renderReleaseField } from "../privacy/releases.js";

/**
 * The connector kinds. `exportHint` says how to get the same data as a file.
 * @type {Record<string, { title: string, nameLabel?: string, example?: string, exportHint?: string }>}
 */
export const CONNECTORS = {
  website: { title: "Website", nameLabel: "Address", example: "your own site, with https in front" },
  ical: { title: "Calendar link", example: "Work" },
  caldav: { title: "CalDAV", example: "Home" },
  google_calendar: {
    title: "Google Calendar",
    exportHint: "In Google Calendar, open Settings, then Import & export, and choose Export.",
  },
  telegram: {
    title: "Telegram group",
    nameLabel: "Group",
    example: "@name",
    exportHint: "In Telegram Desktop, open the group’s menu, choose Export chat history, and select JSON.",
  },
  linkedin: {
    title: "LinkedIn",
    nameLabel: "Address of your profile",
    exportHint: "LinkedIn usually refuses crawlers, but offers a copy of your data under Settings, Data privacy.",
  },
  twitter: {
    title: "X (Twitter)",
    nameLabel: "Handle",
    example: "name",
    exportHint: "On X, open Settings, then Your account, and download an archive of your data.",
  },
};
const PENDING_CONSENT = "google-consent";
const getRedirectUri = () => location.origin + location.pathname;

/**
 * @param {Session} me @param {Api.ConnectorOut[]} connectors @param {Api.ProjectSummary[]} projects @param {Action} reload
 */
export const renderConnectors = (me, connectors, projects, reload) =>
  actions(
    Object.entries(CONNECTORS).map(([kind, { title }]) =>
      button(title, () => {
        const setup = connectors.find((connector) => connector.kind === kind)?.setup ?? [];
        if (setup.length) return explainSetup(me, kind, setup);
        if (kind === "ical" || kind === "caldav") return openCalendarDialog(me, kind, projects, reload);
        return kind === "google_calendar"
          ? openGoogleDialog(me, projects)
          : openConnectDialog(me, kind, projects, reload);
      }),
    ),
  );

/** @param {string} kind */
const renderExportHint = (kind) =>
  CONNECTORS[kind].exportHint && h("p", `You can upload a file instead. ${CONNECTORS[kind].exportHint}`);

/** @param {Session} me @param {string} kind @param {string[]} steps */
const explainSetup = (me, kind, steps) =>
  openDialog(
    `${CONNECTORS[kind].title} is not set up on this server`,
    h(
      ".stack",
      renderExportHint(kind),
      h(
        "details",
        { open: me.operator },
        h("summary", "How the operator sets it up"),
        h(
          "ol.stack",
          steps.map((step, index) => h("li", `${index + 1}. ${step}`)),
          kind === "google_calendar" && h("li", "The redirect URI is ", h("code", getRedirectUri())),
        ),
      ),
    ),
  );

/** @param {Session} me @param {string} kind @param {Api.ProjectSummary[]} projects @param {Action} reload */
function openConnectDialog(me, kind, projects, reload) {
  const { title, nameLabel = "Name", example } = CONNECTORS[kind];
  /** @param {Fields} data */
  const save = async (data) => {
    const wanted = data.get("session") ? { session: data.get("session"), mine: true } : {};
    await put("/people/{uid}/sources/{kind}/{name}", {
      uid: me.uid,
      kind,
      name: data.get("name").trim(),
      body: { wanted, release_to: data.getAll("release_to") },
    });
    await reload();
  };
  openFormDialog(
    `Connect: ${title}`,
    save,
    field(nameLabel, input("name", { required: true, placeholder: example, autocapitalize: "none" })),
    kind === "telegram" &&
      field(
        "Telegram session",
        input("session", { type: "password", required: !me.owner }),
        "A string session from the Telethon library. It gives this server full access to your account, and is never shown again.",
      ),
    renderExportHint(kind),
    renderReleaseField(projects),
    submitButton("Connect"),
  );
}

/** @param {Session} me @param {string} kind @param {Api.ProjectSummary[]} projects @param {Action} reload */
function openCalendarDialog(me, kind, projects, reload) {
  const { title, nameLabel = "Name", example } = CONNECTORS[kind];
  /** @param {Fields} data */
  const save = async (data) => {
    const { name, release_to: _, ...given } = Object.fromEntries(data);
    const wanted = data.has("write_back") ? { ...given, write_back: true } : given;
    await put("/people/{uid}/sources/{kind}/{name}", {
      uid: me.uid,
      kind,
      name: name.trim(),
      body: { wanted, release_to: data.getAll("release_to") },
    });
    await reload();
  };
  const account =
    kind === "ical"
      ? []
      : [
          field("User name", input("username", { required: true, autocapitalize: "none" })),
          field("App password", input("password", { type: "password", required: true })),
          field("Calendar", input("calendar", {}), "Leave it empty to read all. Decisions need a single calendar."),
          checkbox("Write my decisions to this calendar", { name: "write_back" }),
        ];
  openFormDialog(
    `Connect: ${title}`,
    save,
    field(nameLabel, input("name", { required: true, placeholder: example })),
    field(
      "Address",
      input("url", { type: "url", required: true, autocomplete: "off" }),
      `${kind === "ical" ? "An iCal or webcal link" : "Your provider’s CalDAV address"}. It is never shown again.`,
    ),
    ...account,
    renderReleaseField(projects),
    submitButton("Connect"),
  );
}

/** @param {Session} me @param {Api.ProjectSummary[]} projects */
function openGoogleDialog(me, projects) {
  /** @param {Fields} data */
  const start = async (data) => {
    const name = data.get("calendar").trim() || "primary";
    const { url, ticket } = await post("/people/{uid}/google-consent", {
      uid: me.uid,
      body: {
        redirect_uri: getRedirectUri(),
      },
    });
    sessionStorage.setItem(
      PENDING_CONSENT,
      JSON.stringify({
        uid: me.uid,
        name,
        release_to: data.getAll("release_to"),
        ticket,
        state: new URL(url).searchParams.get("state"),
      }),
    );
    location.assign(url);
  };
  openFormDialog(
    "Connect: Google Calendar",
    start,
    h("p", "Google will ask whether Parley may view your events. Parley cannot change them."),
    field("Calendar ID", input("calendar", { autocapitalize: "none" }), "Leave it empty for your main calendar."),
    renderReleaseField(projects),
    submitButton("Continue with Google"),
  );
}

/** If this tab is returning from Google, connect the calendar. Any other `state` is left to the sign-in. */
export async function completeGoogleConsent() {
  const params = new URLSearchParams(location.search);
  const { uid, name, release_to, ticket, state } = JSON.parse(sessionStorage.getItem(PENDING_CONSENT) ?? "{}");
  if (params.get("state") !== state) return;
  sessionStorage.removeItem(PENDING_CONSENT);
  history.replaceState(null, "", `${getRedirectUri()}#/profile/sources`);
  const code = params.get("code");
  if (!code) throw new Problem({ detail: "The calendar was not connected, because access was not allowed." });
  const consent = { ticket, state, code };
  await put("/people/{uid}/sources/{kind}/{name}", {
    uid,
    kind: "google_calendar",
    name,
    body: { consent, release_to },
  });
  toast("Google Calendar is connected.");
}
