// The dialog for voting in person.

import { Problem } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { checkbox, field, input, openFormDialog, select, submitButton } from "../lib/widgets.js";
import { capitalise } from "../lib/format.js";
import { withLocalTimes } from "./times.js";

const SCORES = [["", "Twin’s score"], ...[5, 4, 3, 2, 1, 0].map((score) => [score, `${score} of 5`])];

/**
 * Nothing is filled in from the twin's ballot: the twin learns from this vote, and is measured by it.
 * @param {Room} state @param {(vote: Api.VoteIn) => Promise<void>} send
 */
export function openVoteDialog(state, send) {
  /** @param {Fields} data */
  const cast = async (data) => {
    const { option, why, post_why, ...given } = Object.fromEntries([...data].filter(([, value]) => value));
    const scores = Object.fromEntries(Object.entries(given).map(([label, score]) => [label, Number(score)]));
    if (!option && !Object.keys(scores).length)
      throw new Problem({ detail: "Pick your favourite, or give some scores." });
    await send({ option, why, scores, post_why: Boolean(post_why) });
  };
  /** @param {Api.Option} option */
  const favourite = ({ id, choices }) => {
    const candidates = choices.flatMap((choice) => choice.candidates);
    const parts = choices.map(({ issue, candidates: chosen }) => {
      const labels = chosen.map((candidate) => candidate.label).join(", ");
      return choices.length > 1 ? `${issue}: ${labels}` : labels;
    });
    const label = withLocalTimes(parts.join(" · "), candidates, state);
    return h("li", checkbox(label, { type: "radio", name: "option", value: id }));
  };
  /** @param {Issue} issue */
  const renderScores = ({ name, candidates }) =>
    h(
      "fieldset",
      h("legend", capitalise(name)),
      h(
        ".rows.ballot",
        candidates.map((candidate) =>
          h(
            "label.spread",
            h("span", withLocalTimes(candidate.label, [candidate], state)),
            select(`${name}: ${candidate.label}`, SCORES),
          ),
        ),
      ),
    );
  openFormDialog(
    "Your own vote",
    cast,
    h(
      "p",
      "It replaces your twin’s scores, and your twin learns from it. ",
      state.config.is_secret ? "It is secret." : "The other participants see it.",
    ),
    state.status === "closed" && h("p", "Casting it reopens the room."),
    state.options.length > 0 &&
      h("fieldset", h("legend", "Your favourite"), h("ul.rows.ballot", state.options.map(favourite))),
    h(
      "details",
      { open: !state.options.length },
      h("summary", "Give scores, item by item"),
      h(".stack", state.issues.map(renderScores)),
    ),
    field("Reason (optional)", input("why"), "Only your twin sees this, unless you post it."),
    checkbox("Post it in the conversation, with my name", { name: "post_why" }),
    submitButton("Cast my vote"),
  );
}
