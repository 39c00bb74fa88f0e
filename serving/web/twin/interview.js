// A twin's interview with its person about one project, and the card that offers it.

import { get, path, post } from "../lib/api.js";
import { fill, h, navigate } from "../lib/dom.js";
import { renderFallbacks } from "../lib/fallbacks.js";
import { capitalise } from "../lib/format.js";
import { actions, bar, button, checkbox, field, form, toast } from "../lib/widgets.js";

const INTERVIEW = "/people/{uid}/projects/{id}/interview";
const PURPOSE = "Up to eight questions help your twin to vote as you would. Skip any, and stop whenever you like.";
const PRIVACY = "Only you see this interview. Where your twin speaks for you, it says which answers it may repeat.";

/**
 * A card that loads in the background, and stays hidden if there is nothing to ask.
 * @param {Session} me @param {string} id The project.
 */
export function renderInterviewOffer(me, id) {
  const card = h(".card.stack.interview-offer", { hidden: true });
  get(INTERVIEW, { uid: me.uid, id }).then(({ status, done, total }) => {
    const href = path`#/interview/${id}`;
    const label = status === "started" ? `Resume at step ${done + 1} of ${total}` : "Start the interview";
    card.hidden = status === "nothing_to_ask";
    if (status === "finished") fill(card, h("a", { href }, "Your interview is done"));
    else fill(card, h("h2", "A short interview"), h("p", PURPOSE), actions(h("a.button", { href }, label)));
  });
  return card;
}

/** @param {ViewContext} context */
export async function interviewView({ me, id }) {
  const owner = { uid: me.uid, id };
  const card = h(".card.stack.interview", { tabindex: -1 }, h("p", "Your twin is preparing a question…"));
  const start = () => post(INTERVIEW, owner).then(show);
  /** @param {Api.InterviewAnswerIn} body */
  const send = (body) =>
    post("/people/{uid}/projects/{id}/interview/answers", { ...owner, body }).then(show, (error) => {
      if (error.status === 409) resume.hidden = false; // What was typed stays until the person moves on.
      throw error;
    });
  const resume = button("Resume the interview", () => navigate(), { hidden: true });
  /** @param {Api.InterviewOut} interview */
  const show = (interview) => {
    fill(
      card,
      interview.recorded.length > 0 && h("small", { role: "status" }, interview.recorded.join(" ")),
      interview.step ? renderStep(interview, send) : renderEnd(interview, start),
      renderFallbacks(interview),
      resume,
    ).focus();
  };
  const [stored, projects] = await Promise.all([get(INTERVIEW, owner), get("/people/{uid}/projects", { uid: me.uid })]);
  if (stored.step || stored.status === "finished") show(stored);
  else start().catch((error) => fill(card, h("p.error", error.message), actions(button("Try again", start))));
  const project = projects.find((each) => each.id === id);
  return h(
    ".narrow",
    h(
      "a.kicker.back",
      { href: project ? path`#/projects/${id}` : "#/projects" },
      `← ${project?.title ?? "Your polls"}`,
    ),
    h("h1", "A short interview"),
    h(".stack", card, h("small", PRIVACY)),
  );
}

/** @param {Api.InterviewOut} interview @param {(body: Api.InterviewAnswerIn) => Promise<void>} send */
function renderStep({ step, done, total }, send) {
  const { question, option, answers, prediction } = step;
  const next = h("button.primary", prediction ? "That is right" : "Next");
  /** @param {string} value */
  const renderAnswer = (value) => {
    const checked = value === prediction?.answer;
    const onchange = () => prediction && fill(next, checked ? "That is right" : "Correct my twin");
    return checkbox(capitalise(value), { type: "radio", name: "answer", value, checked, onchange });
  };
  /** @param {Fields} data */
  const submit = (data) => {
    if (data.has("skip")) return send({ step: step.id });
    const [answer, words] = [data.get("answer"), data.get("words").trim() || null];
    if (option && !answer) return toast("Choose a rating, or skip this question.");
    return answer || words ? send({ step: step.id, answer, words }) : toast("Give an answer, or skip this question.");
  };
  return form(
    submit,
    h("div", h("small", `Step ${done + 1} of ${total}`), bar(done / total)),
    h("h2", { dir: "auto" }, question),
    option && h("p", "Option: ", h("b", { dir: "auto" }, option)),
    prediction && renderPrediction(prediction),
    answers.length > 0 && h(".stack", { role: "radiogroup", "aria-label": "Your answer" }, answers.map(renderAnswer)),
    field(
      answers.length ? "Why? (optional)" : "Your answer",
      h("textarea", { name: "words", rows: answers.length ? 2 : 5, maxlength: 2000, dir: "auto" }),
    ),
    actions(next, h("button.quiet", { name: "skip" }, "Skip")),
    h("small.thinking", "Your twin is thinking…"),
  );
}

/** @param {Api.InterviewPrediction} prediction */
const renderPrediction = ({ answer, confidence, explanation }) =>
  h(
    ".prediction",
    h("p", "Your twin thinks that you are ", h("b", answer), ` it (${Math.round(100 * confidence)} % sure).`),
    h("small", { dir: "auto" }, explanation),
  );

/** @param {Api.InterviewOut} interview @param {Action} start */
function renderEnd({ status, fallbacks }, start) {
  const limits = h("a.button", { href: "#/limits" }, "Add allergies, times and budget");
  if (status === "finished")
    return [
      h("h2", "That was all"),
      h(
        "p",
        "You can read, correct and erase what your twin has learnt in ",
        h("a", { href: "#/profile" }, "your profile"),
        ".",
      ),
      actions(limits, button("Ask me more", start)),
    ];
  if (fallbacks.length) return [h("h2", "Your twin could not write a question"), actions(button("Try again", start))];
  return [
    h("h2", "Nothing to rate at the moment"),
    h(
      "p",
      "Without an LLM, your twin can only ask about the options of polls and shortlists. Come back when there are new ones.",
    ),
    actions(limits),
  ];
}
