// A project's members and guests, and what its owner can do about them.

import { renderInvitationLink } from "../invitations/share.js";
import { del, patch, path } from "../lib/api.js";
import { h, navigate } from "../lib/dom.js";
import { formatNames, withSearch, isSample } from "../lib/people.js";
import {
  actions,
  button,
  checkbox,
  field,
  openDialog,
  openFormDialog,
  personBadge,
  quietButton,
  select,
  submitButton,
  toast,
} from "../lib/widgets.js";
import { editProject, ownsProject } from "./projects.js";

/** @param {Session} me @param {Api.ProjectDetails} project @param {Action} load */
export function renderMembers(me, project, load) {
  const { id, names, guests, invited, owner } = project;
  const isOwner = ownsProject(me, project);
  const others = Object.entries({ ...names, ...guests }).filter(([uid]) => uid !== me.uid);
  return h(
    ".card.stack",
    h("h2.kicker", "Members"),
    renderPeople(Object.values(names)),
    h("small", owner === me.uid ? "You own this project." : `${names[owner]} owns this project, and invites people.`),
    invited.length > 0 && h("small", `Invited: ${formatNames(invited)}`),
    Object.keys(guests).length > 0 && [
      h("h2.kicker", "Guests"),
      renderPeople(Object.values(guests)),
      h("small", "Guests see only the rooms in which they are asked."),
      isOwner && actions(button("Make all guests members", () => promoteGuests(project, load))),
    ],
    h("a", { href: path`#/sharing/${id}` }, "What my twin may share here"),
    h(
      ".actions.corrections",
      { hidden: isSample(id) },
      isOwner && [
        quietButton("Edit project", () => editProject(me, project)),
        others.length > 0 && quietButton("Remove somebody", () => removePerson(id, others, load)),
        project.members.length > 1 && quietButton("Change the owner", () => changeOwner(project, load)),
      ],
      quietButton("Leave", () => leaveProject(me, project)),
    ),
  );
}

/** @param {Session} me @param {Api.ProjectDetails} project */
export const renderInviteButton = (me, { id, title }) =>
  button("Invite people", () => openDialog("Invite people", renderInvitationLink(me, id, title)));

/** @param {string[]} names */
const renderPeople = (names) => withSearch(names, actions(names.map(personBadge)));

/**
 * Only the guests who are named are promoted, even if another one arrives while the dialog is open.
 * @param {Api.ProjectDetails} project @param {Action} load
 */
function promoteGuests({ id, guests }, load) {
  const promote = async () => {
    await patch("/projects/{id}", { id, body: { promote: Object.keys(guests) } });
    toast("They are members now.");
    await load();
  };
  openFormDialog(
    "Make all guests members?",
    promote,
    h("p", `${formatNames(Object.values(guests))} will see this project’s notes and decisions, and can ask questions.`),
    h("p", "Their twins can then answer your next questions. They are told, and can leave."),
    submitButton("Make them members"),
  );
}

/** @param {string} label @param {string[][]} people */
const personField = (label, people) => field(label, select("uid", [["", "Choose…"], ...people], { required: true }));

/** @param {string} id @param {string[][]} people @param {Action} load */
const removePerson = (id, people, load) =>
  openFormDialog(
    "Remove somebody",
    (data) =>
      del("/projects/{id}/members/{uid}", { id, uid: data.get("uid"), discard: data.has("discard") }).then(load),
    personField("Who", people),
    h("p", "They lose access, and their votes no longer count. What is impossible for them stays ruled out."),
    checkbox("Discard that too, and cancel the questions that they asked, with any bookings", { name: "discard" }),
    h(
      "small",
      "Other closed decisions stay until you reopen them. The project’s link stops working, and whoever uses an existing link to a question needs approval.",
    ),
    actions(h("button.primary.bad", "Remove")),
  );

/** @param {Api.ProjectDetails} project @param {Action} load */
const changeOwner = ({ id, names, owner }, load) =>
  openFormDialog(
    "Change the owner",
    (data) => patch("/projects/{id}", { id, body: { owner: data.get("uid") } }).then(load),
    personField(
      "New owner",
      Object.entries(names).filter(([uid]) => uid !== owner),
    ),
    h("p", "The owner manages every question, and decides who is a member. Only they can hand the project back."),
    submitButton("Hand over"),
  );

/** @param {Session} me @param {Api.ProjectDetails} project */
const leaveProject = (me, { id, title, owner, members, names }) =>
  openFormDialog(
    `Leave ${title}?`,
    () => del("/projects/{id}/members/{uid}", { id, uid: me.uid }).then(() => navigate("#/projects")),
    h("p", "You leave its rooms too: your votes and limits no longer count there, and your booked times are freed."),
    owner === me.uid && members.length > 1 && h("p", `${names[members[1]]} becomes its owner.`),
    submitButton("Leave"),
  );
