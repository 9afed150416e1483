// Changes of users, tiers, invitations and cards, each applied once per request id.
import { Busy, Refused, ask } from "./link.js";
import { newRequestId } from "./orders.js";

/** Their new secrets take the place of lost ones. */
const REPLACING = new Set(["reset-code", "make-cards"]);

/** The latest change, while its outcome is unknown. @type {{ change: string, requestId: string } | null} */
let unsettled = null;

/**
 * As `ask`. If the latest change has an unknown outcome and is made again, it keeps its id, and so undoes nobody's later change.
 *
 * @param {string} call
 * @param {object} question
 * @returns {Promise<any>}
 */
export async function askOnce(call, question) {
  const change = JSON.stringify([call, question]);
  const earlier = unsettled?.change === change ? unsettled : null;
  const sent = earlier ?? { change, requestId: newRequestId() };
  /** @param {{ change: string, requestId: string } | null} left */
  const leave = (left) => {
    if (unsettled === sent) unsettled = left;
  };
  unsettled = sent;
  try {
    const answer = await ask(call, { ...question, requestId: sent.requestId });
    if (answer.name !== "UNKNOWN_OUTCOME")
      leave(["NOT_LEADER", "OVERLOADED", "UNAVAILABLE"].includes(answer.name) ? earlier : null);
    return answer.name === "SECRET_LOST" && REPLACING.has(call) ? askOnce(call, question) : answer;
  } catch (failure) {
    if (failure instanceof Refused || failure instanceof Busy) leave(earlier);
    throw failure;
  }
}
