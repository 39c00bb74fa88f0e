// The live room view. Events only trigger a refresh; the state always comes from `GET /rooms/{id}`.

import { renderPersonSwitcher } from "../account/welcome.js";
import { get, patch, path, post, streamEvents } from "../lib/api.js";
import { fill, h, navigate, redraw, sleep } from "../lib/dom.js";
import { renderFallbacks } from "../lib/fallbacks.js";
import { actions, button, toast } from "../lib/widgets.js";
import { formatNames, isLarge } from "../lib/people.js";
import { capitalise, formatTime } from "../lib/format.js";
import { renderNotices } from "../privacy/notices.js";
import { renderQuestion } from "../twin/questions.js";
import { renderCertificate } from "./certificate.js";
import { renderMoves, renderVersions } from "./debate.js";
import { canManage, correctButton } from "./issues.js";
import { labelOptions } from "./labels.js";
import { isCancelled, manageButtons, renderDeletionReceipt } from "./manage.js";
import { renderOpinions } from "./opinions.js";
import { createParticipation, hasBallot, isCollecting } from "./participation.js";
import { renderPlan } from "./plan.js";
import { renderOwnReasons } from "./reasons.js";
import { findBallot, renderStandings } from "./standings.js";
import { withLocalTimes } from "./times.js";
import { renderCitations, renderSubsets, renderVerdict } from "./verdict.js";
import { voteButton } from "./vote.js";

/** @import { Problem } from "../lib/api.js" */

/** @type {[label: string, phases: string[]][]} */
const PHASES = [
  ["Question", ["understanding"]],
  ["Options", ["positions", "recount"]],
  ["Ballots", ["ballots", "waiting"]],
  ["Debate", ["debate"]],
  ["Count", ["tally", "ratify"]],
  ["Verdict", ["done"]],
];
const MIN_REFRESH_MS = 250;
const LARGE_ROOM_SLOWDOWN = 10; // Its state costs the server more, and more people ask for it.
const POLL_MS = 3000; // Even after a verdict, a vote or a correction can start a new round.

/**
 * A closed section, which is hidden while its first part is empty.
 * @param {string} title @param {Child[]} parts
 */
const fold = (title, ...parts) => h("details.fold", h("summary", h("h2", title)), parts);

/** @param {ViewContext} context */
export async function roomView({ me, id, signal }) {
  /** @type {Record<string, HTMLElement>} */
  const parts = {
    phases: h("ol.phases", { "aria-label": "Phases" }),
    verdict: h(".stack", { "aria-live": "polite" }),
    waiting: h(".stack"),
  };
  for (const name of [
    "questions",
    "notices",
    "plan",
    "opinions",
    "versions",
    "standings",
    "reasons",
    "sets",
    "context",
    "debate",
    "certificate",
    "manage",
  ])
    parts[name] = h("div");
  const [view, debate] = [h("div"), fold("Debate", parts.debate)];
  const participation = createParticipation();
  /** @type {Room} */
  let state;
  /** @type {AbortController} */
  let following;
  const refresh = async () => {
    const before = state;
    state = await loadState(me, id, before);
    if (state === before) return state;
    draw(parts, state);
    view.classList.toggle("collecting", isCollecting(state));
    participation.update(state);
    if (!before || !before.verdict !== !state.verdict) debate.open = !state.verdict;
    redraw(parts.manage, isCancelled(state), () => canManage(state) && manageButtons(state, remove));
    drawQuestions(state);
    return state;
  };
  /**
   * The twin may need an LLM to think of proposals, so the room does not wait for them.
   * @param {Room} snapshot
   */
  const drawQuestions = async (snapshot) => {
    const mayAsk = snapshot.isParticipant && (snapshot.waiting || snapshot.verdict) && !isCancelled(snapshot);
    const asked = mayAsk ? await get("/rooms/{id}/questions/{uid}", { id, uid: me.uid }) : [];
    const questions = asked.filter(({ kind }) => kind !== "opinion" || !hasBallot(snapshot));
    if (snapshot === state)
      redraw(parts.questions, questions, () => questions.length > 0 && renderQuestions(snapshot, questions));
  };
  const startFollowing = () => {
    following = new AbortController();
    follow(state, refresh, AbortSignal.any([signal, following.signal]));
  };
  /** @param {() => Promise<Api.ErasureReceipt>} request */
  const remove = async (request) => {
    following.abort();
    const receipt = await request().catch((error) => {
      startFollowing();
      throw error;
    });
    fill(view, back, renderDeletionReceipt(receipt));
  };
  await refresh();
  startFollowing();
  const back = h(
    "a.kicker.back",
    { href: state.isParticipant ? path`#/projects/${state.project}` : "#/projects" },
    "← All rooms",
  );
  return fill(
    view,
    back,
    h("h1", state.question),
    parts.phases,
    h(".stack", parts.verdict, parts.notices, parts.waiting, parts.questions, participation.element),
    me.owner &&
      !state.isParticipant &&
      h(
        "section.actions",
        renderPersonSwitcher(
          "To vote, continue as",
          me.people.filter(({ uid }) => state.participants.includes(uid)),
        ),
      ),
    parts.plan,
    parts.opinions,
    parts.versions,
    h(
      "section",
      fold("Scores", parts.standings, parts.reasons),
      fold("Item by item", parts.sets),
      fold("Project context", parts.context),
      debate,
      fold("How it was decided", parts.certificate),
    ),
    parts.manage,
  );
}

/**
 * Return the state with `me`, `isParticipant`, `name(uid)` and the last `action`, or `before` if nothing changed.
 * All of it is compared, because a change of somebody's permissions changes what is shown without adding an event.
 * @param {Session} me @param {string} id @param {Room} before
 * @returns {Promise<Room>}
 */
async function loadState(me, id, before) {
  const person = me.owner ? me.uid : null;
  const { cost, ...state } = await get("/rooms/{id}", { id, person }); // asking for one's questions may add to the cost
  const fingerprint = JSON.stringify(state);
  if (fingerprint === before?.fingerprint) return before;
  const isParticipant = state.participants.includes(me.uid);
  return {
    ...state,
    fingerprint,

    labels: labelOptions(state),
    me,
    isParticipant,
    action: state.actions.at(-1),
    name: (uid) => state.names[uid] ?? uid,
  };
}

/**
 * Refresh after each event, at most four times a second, and poll when there are none.
 * @param {Room} state @param {() => Promise<Room>} refresh @param {AbortSignal} signal
 */
async function follow(state, refresh, signal) {
  let [changed, listening, refreshedAt] = [false, false, Date.now()];
  /** @param {Problem} error */
  const ignoreRetryable = (error) => (error.retryable ? sleep(POLL_MS, signal) : Promise.reject(error));
  /** @param {Problem} error */
  const handleError = (error) => (error.status === 404 ? navigate() : ignoreRetryable(error));
  const listen = async () => {
    for await (const _ of streamEvents("get", "/rooms/{id}/events", { id: state.room_id, signal })) changed = true;
  };
  addEventListener("room-changed", () => (changed = true), { signal });
  for (;;) {
    if (state.phase !== "done" && !listening) {
      listening = true;
      listen()
        .catch(ignoreRetryable)
        .then(() => (listening = false));
    }
    const slowdown = isLarge(state.participants) ? LARGE_ROOM_SLOWDOWN : 1;
    await sleep(slowdown * MIN_REFRESH_MS, signal);
    if (document.hidden || !(changed || Date.now() - refreshedAt > slowdown * POLL_MS)) continue;
    [changed, refreshedAt] = [false, Date.now()];
    state = (await refresh().catch(handleError)) || state;
  }
}

/** @param {Record<string, HTMLElement>} parts @param {Room} state */
function draw(parts, state) {
  const { phase, options, ballots, totals, absences, me } = state;
  const hasVerdict = state.verdict && !isCancelled(state);
  redraw(parts.phases, phase, () => renderPhases(phase));
  redraw(parts.verdict, [state.verdict, state.action], () => state.verdict && renderVerdict(state));
  redraw(
    parts.waiting,
    [phase, state.waiting, state.understanding],
    () => phase !== "done" && (state.waiting || !isCollecting(state)) && renderProgress(state),
  );
  redraw(
    parts.notices,
    state.history.at(-1)?.round ?? 0,
    () => state.isParticipant && hasVerdict && renderNotices(me, state.room_id),
  );
  redraw(
    parts.standings,
    [options, ballots, totals, absences, state.winner, totals.length || state.timeline],
    () => options.length > 0 && renderStandings(state),
  );
  redraw(
    parts.reasons,
    [state.round, totals.length, findBallot(state, me.uid)],
    () => state.isParticipant && totals.length > 0 && renderOwnReasons(state),
  );
  redraw(
    parts.sets,
    [state.verdict?.members, state.verdict?.ruled_out],
    () => state.verdict?.members.length > 0 && renderSubsets(state),
  );
  redraw(parts.opinions, [state.opinion_map, state.debate.length], () => state.opinion_map && renderOpinions(state));
  redraw(parts.plan, state.review, () => state.review && renderPlan(state));
  redraw(
    parts.context,
    state.verdict?.context,
    () => state.verdict?.context?.length > 0 && renderCitations(state.verdict),
  );
  redraw(
    parts.versions,
    [state.versions, state.verdict],
    () => state.versions.length > 0 && !isCancelled(state) && renderVersions(state),
  );
  redraw(parts.debate, state.debate, () => state.debate.length > 0 && renderMoves(state, state.debate));
  redraw(
    parts.certificate,
    state.verdict,
    () => hasVerdict && (state.winner || !isCollecting(state)) && renderCertificate(state),
  );
}

/** @param {string} phase */
function renderPhases(phase) {
  const now = PHASES.findIndex(([, phases]) => phases.includes(phase));
  return PHASES.map(([label], index) =>
    h("li", { class: index <= now && "reached", "aria-current": index === now && "step" }, label),
  );
}

/** @param {Room} state */
function renderProgress(state) {
  const { phase, waiting, understanding, room_id, name } = state;
  const toConfirm = phase === "understanding";
  const title = toConfirm
    ? "Is this what you meant?"
    : waiting
      ? `Waiting for ${formatNames(waiting.people.map(name)) || "an answer"}`
      : state.verdict
        ? "Recounting"
        : "The twins are deciding";
  return h(
    ".card.notice.stack",
    h("h2", title),
    h(
      "ul",
      understanding.text.split("\n").map((line) => h("li", capitalise(line))),
    ),
    !state.verdict && renderFallbacks(state),
    waiting && h("small", `The room continues automatically at ${formatTime(waiting.until)}.`),
    actions(
      toConfirm &&
        canManage(state) &&
        button("Yes, continue", () => patch("/rooms/{id}", { id: room_id, body: { confirmed: true } }), {
          class: "primary",
        }),
      !state.verdict && voteButton(state),
      !state.verdict && correctButton(state),
    ),
  );
}

/** @param {Room} state @param {Api.Question[]} questions */
function renderQuestions(state, questions) {
  const { room_id, me, issues } = state;
  /** @param {Api.Question} question */
  const localise = (question) => {
    const issue = issues.find(({ name }) => name === question.issue);
    const about =
      issue && "subject" in issue && issue.subject
        ? [issue.subject]
        : (issue?.candidates.filter(({ id }) => id === question.candidate) ?? []);
    return { ...question, text: withLocalTimes(question.text, about, state) };
  };
  /** @param {Api.Question} question @param {string} answer */
  const send = async ({ id }, answer) => {
    await post("/rooms/{id}/answers/{uid}", { id: room_id, uid: me.uid, body: { question: id, answer } });
    toast("Answer submitted.");
    dispatchEvent(new Event("room-changed"));
  };
  return h(
    ".card.notice.stack",
    h("h2.kicker", "Questions for you"),
    questions.map((each) => renderQuestion(localise(each), (answer) => send(each, answer))),
  );
}
