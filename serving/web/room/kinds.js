// The kinds of question that have a picture or a ballot of their own.

import { createReplyInput, renderHeadCount } from "./head-count.js";
import { createNumberInput, renderNumberLine } from "./number.js";
import { createOrderInput, renderRanking } from "./ranking.js";

/**
 * What stands for a section's rows. It is created once for each issue, so it can keep what the person has entered.
 * @typedef {object} BallotInput
 * @property {string} title
 * @property {(section: Api.BallotSection, timezone: string) => Node} render
 * @property {() => Record<string, unknown>} read This issue's entry in fields of `VoteIn`. Empty without an answer.
 */

/** @type {Record<string, () => BallotInput>} */
export const INPUTS = { ranking: createOrderInput, attendance: createReplyInput, number: createNumberInput };

/** @type {Record<string, (picture: any, state: Room) => Node>} */
const PICTURES = { ranking: renderRanking, attendance: renderHeadCount, number: renderNumberLine };

/** @param {Room} state */
export const renderPictures = (state) => state.verdict.summary.pictures.map((each) => PICTURES[each.kind](each, state));

/** @param {Pick<Room, "issues">} state @param {Issue["kind"][]} kinds */
export const hasKind = ({ issues }, ...kinds) => issues.some(({ kind }) => kinds.includes(kind));
