// Who stands where: options down, people across. Until the last ballot is in, it shows only whose are.

import { h } from "../lib/dom.js";
import { bar, hue, person, quiet, section, tag } from "../lib/widgets.js";
import { dotted, listed, number, percent } from "../lib/words.js";

const FIRST = 5;

const stanceOn = (ballot, option) => ballot?.stances.find((stance) => stance.option === option);

/** The ballot of a person that counts. */
export const lastBallot = ({ ballots }, uid) => ballots.findLast(({ person }) => person === uid);

/** Ids of the options: the winner, then by points, and those that are ruled out last. */
export function ranked(state) {
  const worth = (id) => {
    const stances = state.participants.map((uid) => stanceOn(lastBallot(state, uid), id)).filter(Boolean);
    if (id === state.verdict?.winner?.id) return Infinity;
    return stances.some(({ veto }) => veto) ? -1 : stances.reduce((sum, { score }) => sum + score, 0);
  };
  return state.options.map(({ id }) => id).sort((one, other) => worth(other) - worth(one));
}

export function standings(state) {
  const rows = ranked(state).map((option) => row(state, option));
  const body = h("tbody", rows.slice(0, FIRST));
  const more = quiet(`All ${rows.length} options`, () => {
    body.append(...rows.slice(FIRST));
    more.remove();
  });
  const heads = state.participants.map((uid, place) => h("th", { scope: "col" }, person(state.name(uid), place)));
  const lead = state.ballots.length
    ? "From 0 to 5; 2.5 is no opinion. Thin bars are from before the talk. Open an option to see why."
    : "Ballots stay sealed until the last one is in. Then they open together.";
  return section("Who stands where", lead,
    h(".card.standings", h("table", h("thead", h("tr", h("th", { scope: "col" }, "Option"), heads)), body), rows.length > FIRST && more));
}

function row(state, option) {
  const won = option === state.verdict?.winner?.id;
  const reasons = state.participants.map((uid) => why(state.name(uid), stanceOn(lastBallot(state, uid), option))).filter(Boolean);
  const label = [h("span.option", state.labels[option]), " ", won && tag("chosen", "chosen")];
  return h("tr", { class: won && "won" },
    h("th", { scope: "row", "aria-label": state.labels[option] }, reasons.length ? h("details", { id: `why-${option}` }, h("summary", label), h("ul", reasons)) : label),
    state.participants.map((uid, place) => h("td", { class: hue(place), "data-name": state.name(uid) }, cell(state, uid, option))));
}

function why(name, stance) {
  const told = stance && (stance.veto?.reason ?? dotted(stance.reasons.join(", "), stance.unknowns.length && `not known: ${listed(stance.unknowns)}`));
  return told && h("li", h("small", h("b", name), " ", told));
}

function cell(state, uid, option) {
  const ballot = lastBallot(state, uid);
  const stance = stanceOn(ballot, option);
  if (!stance) return unopened(state, uid);
  if (stance.veto) return tag("ruled out", "bad");
  if (stance.gave_way) return tag("veto in doubt", "fair");
  const sealed = stanceOn(state.ballots.find(({ person }) => person === uid), option) ?? stance;
  return [
    h(".score", h("div", bar(stance.score / 5), sealed.score !== stance.score && bar(sealed.score / 5, "pale")), h("b", number(stance.score))),
    h("small", dotted(ballot.own && "own vote", stance.predicted && `predicted, ${percent(stance.confidence)} sure`, sealed.score !== stance.score && `was ${number(sealed.score)}`)),
  ];
}

function unopened({ ballots, absences, waiting, times }, uid) {
  if (absences.some(({ person }) => person === uid)) return tag("absent", "fair");
  if (ballots.length) return h("small", "no vote");
  if (waiting && !waiting.people.includes(uid)) return tag("ready");
  return `ballot:sealed:${uid}` in times ? tag("sealed") : h("small", "not yet");
}
