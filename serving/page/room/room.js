// A room, live. Its events only say that something has happened: what is shown is always `GET /rooms/{id}`.

import { goOnAs } from "../account/welcome.js";
import { events, get, path, post, put } from "../lib/api.js";
import { h, redraw, sleep } from "../lib/dom.js";
import { actions, avatar, button, hue, section, toast } from "../lib/widgets.js";
import { capital, listed, time } from "../lib/words.js";
import { question } from "../twin/questions.js";
import { certificate } from "./certificate.js";
import { correctButton, isAsker } from "./issues.js";
import { shortLabels } from "./labels.js";
import { standings } from "./standings.js";
import { sets, verdict } from "./verdict.js";
import { voteButton } from "./vote.js";

const PHASES = [
  ["Question", ["understanding"]],
  ["Options", ["positions", "recount"]],
  ["Ballots", ["ballots", "waiting"]],
  ["Talk", ["talk", "revision"]],
  ["Count", ["tally", "ratify"]],
  ["Verdict", ["done"]],
];
const VERBS = { open: "opens", support: "supports", object: "objects", concede: "gives way", ask: "asks", offer: "offers", accept: "accepts" };
const BETWEEN_LOOKS_MS = 250;
const AFTER_VERDICT_MS = 3000; // a vote or a correction, anybody's, may have the room count again

export async function room({ me, id, signal }) {
  const parts = { phases: h("ol.phases", { "aria-label": "Phases" }), verdict: h(".stack", { "aria-live": "polite" }), waiting: h(".stack") };
  for (const name of ["asked", "standings", "sets", "talk", "certificate"]) parts[name] = h("div");
  let state;
  const look = async () => {
    state = await read(me, id, state);
    draw(parts, state);
    return state;
  };
  await look();
  follow(state, look, signal);
  return [
    h("a.kicker.back", { href: state.seated ? path`#/projects/${state.project}` : "#/projects" }, "← All rooms"),
    h("h1", state.question),
    parts.phases,
    h(".stack", parts.verdict, parts.waiting, parts.asked),
    me.owner && !state.seated && h("section.actions", goOnAs("To vote, go on as", me.people.filter(({ uid }) => state.participants.includes(uid)))),
    parts.standings,
    parts.sets,
    h(".columns.record", parts.talk, parts.certificate),
  ];
}

/** The room's state; with `me`, `name(uid)`, the last `action`, and for whoever is `seated` in it what they are `asked`. */
async function read(me, id, before) {
  const state = await get(path`rooms/${id}`);
  if (JSON.stringify(state.times) === JSON.stringify(before?.times)) return before;
  const seated = state.participants.includes(me.uid);
  const [asked, done] = await Promise.all([
    seated && (state.waiting || state.verdict) ? get(path`rooms/${id}/questions/${me.uid}`) : [],
    state.verdict ? get(path`rooms/${id}/actions`) : [],
  ]);
  return { ...state, labels: shortLabels(state), me, seated, asked, action: done.at(-1), name: (uid) => state.charter.names[uid] ?? uid };
}

/** Look again whenever the stream has news, at most four times a second; where no stream is open, now and then. */
async function follow(state, look, signal) {
  let [news, listening, looked] = [false, false, Date.now()];
  const unlessPassing = (error) => (error.passing ? sleep(AFTER_VERDICT_MS, signal) : Promise.reject(error));
  const listen = async () => {
    for await (const _ of events(path`rooms/${state.room_id}/events`, { signal })) news = true;
  };
  addEventListener("room-changed", () => (news = true), { signal });
  for (;;) {
    if (state.phase !== "done") listening ||= listen().catch(unlessPassing).then(() => (listening = false));
    await sleep(BETWEEN_LOOKS_MS, signal);
    if (document.hidden || !(news || Date.now() - looked > AFTER_VERDICT_MS)) continue;
    [news, looked] = [false, Date.now()];
    state = (await look().catch(unlessPassing)) ?? state;
  }
}

function draw(parts, state) {
  const { phase, options, ballots, absences } = state;
  redraw(parts.phases, phase, () => phases(phase));
  redraw(parts.verdict, [state.verdict, state.action], () => state.verdict && verdict(state));
  redraw(parts.waiting, [phase, state.waiting, state.understanding], () => phase !== "done" && underWay(state));
  redraw(parts.asked, state.asked, () => state.asked.length > 0 && asked(state));
  redraw(parts.standings, [options, ballots, absences, state.winner, ballots.length || state.times], () => options.length > 0 && standings(state));
  redraw(parts.sets, state.verdict?.members, () => state.verdict?.members.length > 0 && sets(state));
  redraw(parts.talk, state.talk, () => state.talk.length > 0 && talk(state));
  redraw(parts.certificate, state.verdict, () => state.verdict && certificate(state));
}

function phases(phase) {
  const now = PHASES.findIndex(([, phases]) => phases.includes(phase));
  return PHASES.map(([label], place) => h("li", { class: place <= now && "reached", "aria-current": place === now && "step" }, label));
}

function underWay(state) {
  const { phase, waiting, understanding, room_id, name } = state;
  const toConfirm = phase === "understanding";
  const title = toConfirm ? "Is this what was meant?" : waiting ? `Waiting for ${listed(waiting.people.map(name))}` : state.verdict ? "Counting again" : "The twins are at it";
  return h(".card.notice.stack",
    h("h2", title),
    h("ul", understanding.text.split("\n").map((line) => h("li", capital(line)))),
    waiting && h("small", `The room goes on by itself at ${time(waiting.until)}.`),
    actions(
      toConfirm && isAsker(state) && button("Yes, go on", () => put(path`rooms/${room_id}/understanding`, {}), { class: "primary" }),
      !state.verdict && voteButton(state),
      !state.verdict && correctButton(state)));
}

function asked({ asked, room_id, me }) {
  const answer = ({ id }) => async (answer) => {
    await post(path`rooms/${room_id}/answers/${me.uid}`, { question: id, answer });
    toast("The room has your answer.");
    dispatchEvent(new Event("room-changed"));
  };
  return h(".card.notice.stack", h("h2.kicker", "The room asks you"), asked.map((each) => question(each, answer(each))));
}

function talk({ talk, participants, name }) {
  const line = ({ speaker, kind, text }) => {
    const place = participants.indexOf(speaker);
    const who = place < 0 ? "Chair" : `${name(speaker)}’s twin`;
    return h("li", { class: hue(place) }, avatar(who, place), h("div", h("b", who), " ", h("small", VERBS[kind]), h("p", text)));
  };
  return section("The talk", "A score moves only on new evidence.", h("ol.stack.talk", talk.filter(({ kind }) => kind !== "pass").map(line)));
}
