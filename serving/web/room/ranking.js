// A ranking: the ballot on which a person puts items in order, and the group's order.

import { fill, findAll, h } from "../lib/dom.js";
import { capitalise, formatList, joinParts } from "../lib/format.js";
import { actions, quietButton, select, tag } from "../lib/widgets.js";

/**
 * Nothing is in order until the person puts it there, so that the organiser's order is not sent as theirs.
 * @returns {import("./kinds.js").BallotInput}
 */
export function createOrderInput() {
  const [lists, announcement] = [h(".stack"), h("small", { role: "status" })];
  const element = h(".stack.order-input", lists, announcement);
  /** @type {Api.BallotSection} */
  let section;
  /** @type {string[] | undefined} */
  let entered;

  /** @param {string} id */
  const findItem = (id) => section.rows.find(({ option }) => option.id === id)?.option;
  const getOrder = () => (entered ?? section.order).filter(findItem);
  /** @param {string[]} order @param {string} focused The ID of the item whose control gets the focus. */
  const setOrder = (order, focused) => {
    entered = order;
    draw();
    const control = findAll(lists, "[data-item]").find((each) => each.dataset.item === focused);
    control?.focus();
  };
  /** @param {string} id @param {number} place From 1, or 0 for no opinion. @param {string} focused */
  const move = (id, place, focused = id) => {
    const order = getOrder().filter((each) => each !== id);
    if (place) order.splice(place - 1, 0, id);
    setOrder(order, focused);
    fill(announcement, `${capitalise(findItem(id).label)}: ${place ? `place ${place}` : "no opinion"}.`);
  };

  /** @param {string} id */
  const describe = (id) => {
    const { label, facts } = findItem(id);
    return h("span", h("b", capitalise(label)), h("small", joinParts(...facts)));
  };
  /** @param {string} id @param {number} index @param {string[]} order */
  const renderPlaced = (id, index, order) => {
    const places = [...order.map((_, at) => [at + 1, at + 1]), [0, "None"]];
    /** @param {ControlEvent} event */
    const onchange = ({ target }) => move(id, Number(target.value));
    const label = `Place of ${findItem(id).label}`;
    return h(
      "li",
      select("", places, { chosen: index + 1, onchange, "data-item": id, "aria-label": label }),
      describe(id),
    );
  };
  /** @param {string} id @param {number} index @param {string[]} rest */
  const renderUnplaced = (id, index, rest) => {
    const onclick = () => move(id, getOrder().length + 1, rest[index + 1] ?? rest[index - 1]);
    return h("button", { type: "button", onclick, "data-item": id }, describe(id));
  };
  const draw = () => {
    const [order, suggested] = [getOrder(), section.suggested_order];
    const rest = section.rows.map(({ option }) => option.id).filter((id) => !order.includes(id));
    const adopt = quietButton("Start from my twin’s order", () => setOrder(suggested, suggested[0]));
    fill(
      lists,
      order.length > 0 && h("ol.ranking", { "aria-label": "Your order" }, order.map(renderPlaced)),
      rest.length > 0 && [
        h("small", `Pick your ${order.length ? "next" : "first"} choice. What you leave here counts as no opinion.`),
        actions(rest.map(renderUnplaced)),
      ],
      !order.length && suggested.length > 1 && actions(adopt),
    );
  };

  return {
    title: "Put them in order",
    render: (current) => {
      section = current;
      draw();
      return element;
    },
    read: () => (getOrder().length ? { orders: getOrder() } : {}),
  };
}

/** @param {Api.RankingPicture} picture */
export function renderRanking({ items, unrated, ruled_out }) {
  /** @param {Api.RankedItem} item */
  const renderItem = ({ label, place, own_place }) =>
    h(
      "li",
      h("span.place", place),
      h("span", h("b", capitalise(label)), own_place && h("small", `Your place: ${own_place}`)),
      items.filter((each) => each.place === place).length > 1 && tag("tied"),
    );
  return h(
    ".stack",
    h("ol.ranking", { "aria-label": "Result" }, items.map(renderItem)),
    unrated.length > 0 && h("p", tag("Nobody has rated", "fair"), " ", formatList(unrated)),
    ruled_out.length > 0 && h("p", tag("Ruled out", "bad"), " ", formatList(ruled_out)),
  );
}
