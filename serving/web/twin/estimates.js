// What the LLM needs to read an import, and the choice of a period.

import { h } from "../lib/dom.js";
import { formatDay, formatNumber, joinParts, pluralise } from "../lib/format.js";
import { checkbox } from "../lib/widgets.js";

/**
 * Radio buttons named `since`, with the figures of each period that has an amount of text of its own.
 * @param {Api.ReadingEstimate} estimate @param {string | null} [chosen] The first day of the period to preselect.
 */
export function renderPeriods({ model, periods, tokens_left_today }, chosen) {
  const offered = periods.filter(({ texts }, index) => texts > 0 && texts !== periods[index - 1]?.texts);
  const selected = periods.find(({ since, texts }) => since === chosen && texts > 0) ?? periods[0];
  /** @param {Api.PeriodEstimate} period */
  const renderPeriod = (period) => {
    const title = period.since ? `Since ${formatDay(period.since, { dateStyle: "long" })}` : "Everything";
    const radio = { type: "radio", name: "since", value: period.since ?? "", checked: period.texts === selected.texts };
    return h(
      "div",
      checkbox(
        h("span", h("b", title), h("small", joinParts(pluralise(period.texts, "text"), describeEffort(period)))),
        radio,
      ),
    );
  };
  return [
    h(
      "fieldset",
      h("legend", "How much should your twin read?"),
      offered.map(renderPeriod),
      model && h("small", `Rough figures for ${model}. A model that thinks at length needs more.`),
    ),
    periods[0].extra_days > 0 &&
      h(
        "p.caution",
        `Your imports may use ${formatNumber(tokens_left_today)} more tokens today. Beyond that, reading waits for 00:00 UTC each day.`,
      ),
  ];
}

/** @param {Pick<Api.PeriodEstimate, "tokens" | "cost" | "seconds" | "extra_days">} effort */
export function describeEffort({ tokens, cost, seconds, extra_days }) {
  const time = extra_days ? `spread over ${extra_days + 1} days` : describeDuration(seconds);
  return joinParts(time, tokens > 0 && `${formatNumber(Number(tokens.toPrecision(2)))} tokens, ${describeCost(cost)}`);
}

/** @param {number} seconds */
function describeDuration(seconds) {
  if (seconds < 60) return "less than a minute";
  const minutes = Math.round(seconds / 60);
  return `about ${minutes < 120 ? pluralise(minutes, "minute") : pluralise(Math.round(minutes / 60), "hour")}`;
}

/**
 * Describe a price in US dollars, which may be unknown.
 * @param {number | null} cost
 */
export function describeCost(cost) {
  if (!cost) return cost === 0 ? "free of charge" : "at an unknown price";
  return cost < 0.01 ? "less than US$0.01" : `roughly US$${cost.toFixed(2)}`;
}
