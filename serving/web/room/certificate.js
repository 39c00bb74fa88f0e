// The verdict's certificate: how it was reached.

import { download, get } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { quietButton } from "../lib/widgets.js";
import { capitalise, formatList, formatPercent, formatTime, joinParts, pluralise } from "../lib/format.js";
import { formatNames, isLong } from "../lib/people.js";
import { renderQuotes } from "../twin/evidence.js";

/** @type {Record<string, string>} */
const RULES = {
  star: "STAR",
  schulze: "Schulze",
  approval: "approval",
};

/** @param {string} rule */
const nameRule = (rule) => RULES[rule] ?? capitalise(rule.replaceAll("_", " "));
/** @param {string} tone @param {string} title @param {string[]} lines */
const finding = (tone, title, ...lines) =>
  h(
    "li.finding",
    { class: tone },
    h("b", title),
    lines.map((line) => line && h("p", line)),
  );

/** @param {Room} state */
export function renderCertificate(state) {
  const { certificate, remedy, explanation, changed } = state.verdict;
  const tied = certificate.tied.map((id) => state.labels[id]);
  const record = { id: state.room_id, person: state.me.owner ? state.me.uid : null };
  const save = () => download("/rooms/{id}", record, `room-${state.room_id}.json`);
  return [
    h(
      "p.lead",
      state.verdict.secret_ballots
        ? "Only details that reveal no secret ballot are shown."
        : "Anybody can check this against the ballots. A twin’s guess can count less than a whole vote.",
    ),
    h(
      "ul.rows",
      renderTurnout(state, certificate),
      renderSecrecy(state.verdict),
      tied.length > 0 && finding("fair", "A tie", `Picked at random from ${formatList(tied)}.`),
      renderVetoes(state, certificate),
      remedy && finding("", "What would change it", remedy.text),
      state.history.length > 1 &&
        finding(
          "",
          `${state.history.length} rounds`,
          ...state.history.map(({ at, winner }) => `${formatTime(at)}: ${winner ?? "no decision"}`),
          changed,
        ),
      h("li", h("details", { id: "explanation" }, h("summary", "Full explanation"), h("p", explanation))),
      h(
        "li.spread",
        h("small", joinParts(`Configuration ${certificate.config_hash.slice(0, 12)}`, nameRule(certificate.rule))),
        quietButton("Download the record", save),
      ),
    ),
  ];
}

/** @param {Room} state @param {Api.PublicCertificate} certificate */
function renderTurnout({ verdict, name }, { present, quorum, absences, predicted_share }) {
  const caveats = [
    absences.length > 0 && `No answer from ${formatNames(absences.map(({ person }) => name(person)))}.`,
    verdict.without_opinion.length > 0 && `Without an opinion: ${formatNames(verdict.without_opinion.map(name))}.`,
    predicted_share > 0 && `${formatPercent(predicted_share)} of the ballots include a twin’s prediction.`,
  ];
  return finding(
    present < quorum ? "bad" : caveats.some(Boolean) ? "fair" : "good",
    `${present} voted, ${quorum} needed`,
    ...caveats,
  );
}

/** @param {Api.PublicVerdict} verdict */
function renderSecrecy({ secret_ballots, ruled_out }) {
  return [
    secret_ballots > 0 &&
      finding("", `${pluralise(secret_ballots, "ballot is", "ballots are")} counted but not shown to you`),
    ruled_out.length > 0 && finding("", "Does not work for somebody", formatList(ruled_out)),
  ];
}

/** @param {Room} state @param {Api.PublicCertificate} certificate */
function renderVetoes({ me, room_id, name, labels, participants }, { vetoes, struck }) {
  /** @param {Api.PublicVetoRecord[]} records */
  const byPerson = (records) =>
    [
      ...Map.groupBy(
        records,
        ({ person, veto }) => `${name(person)}: ${veto.reason}${veto.late ? ", learned after the room opened" : ""}`,
      ),
    ].map(
      ([why, group]) =>
        `${why} (${group.length > 2 ? pluralise(group.length, "option") : formatList(group.map(({ label, option }) => labels[option] ?? label))})`,
    );
  /** @param {Api.PublicVetoRecord[]} records */
  const byOption = (records) =>
    [...Map.groupBy(records, ({ label, option }) => labels[option] ?? label)].map(
      ([label, group]) => `${label}: ${formatNames(group.map(({ person }) => name(person)))}`,
    );
  const lines = isLong(participants) ? byOption : byPerson;
  const own = h(
    "li.stack.entry",
    h(
      ".corrections",
      quietButton("Evidence for my vetoes", async () => {
        const ballot = await get("/rooms/{id}/ballots/{uid}", { id: room_id, uid: me.uid, reasons: true });
        fill(
          own,
          h("small", "Only you see this."),
          renderQuotes(me, ballot.vetoes.map(({ evidence }) => evidence).filter(Boolean)),
        );
        own.querySelector("button")?.focus();
      }),
    ),
  );
  return [
    vetoes.length > 0 && finding("", "Ruled out", ...lines(vetoes)),
    struck.length > 0 && finding("fair", "Vetoes that did not count", ...lines(struck)),
    vetoes.some(({ person }) => person === me.uid) && own,
  ];
}
