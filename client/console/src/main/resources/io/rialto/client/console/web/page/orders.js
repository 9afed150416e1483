// Sends commands, and stays with each until it is known what became of it.
import { html } from "./lit-html.js";
import { words } from "./commands.js";
import { Refused, ask } from "./link.js";
import { change, isTrading, state } from "./state.js";
import { lookupWait } from "./waits.js";

/** @typedef {import("./state.js").Answer} Answer */

const SHOWN = 8;
const AGAIN_MILLIS = 500;

/** For how long something that surely has not happened is tried again: later nobody would expect it any more. */
const PATIENCE_MILLIS = 20_000;

/** Before storage format 11, nodes know a request id for ten minutes of their time: asked for later, the command would be a new one. */
const KNOWN_MILLIS = 9 * 60_000;

/** @param {number} millis */
const pause = (millis) => new Promise((done) => setTimeout(done, millis));

/** @param {string} id @param {object} news */
function note(id, news) {
  change({ sent: state.sent.map((each) => (each.id === id ? { ...each, ...news } : each)) });
}

/** Plain HTTP has no `crypto.randomUUID`. */
export const newRequestId = () =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");

/** @param {string} origin */
export const latest = (origin) => state.sent.find((each) => each.origin === origin && each.order.user === state.person);

/** @param {string} origin */
export const isSending = (origin) => latest(origin)?.isOver === false;

/** Each row of a list is an origin of its own, such as "quote KO" within "quote". @param {string} origin @param {string} list */
const isWithin = (origin, list) => `${origin} `.startsWith(`${list} `);

/** Stops showing an outcome, or those of a list. @param {string} origin */
export const forget = (origin) =>
  change({ sent: state.sent.filter((each) => !isWithin(each.origin, origin) || !each.isOver) });

/** What became of the commands from a list's rows. @param {string} list */
export function outcomes(list, hidesSuccess = false) {
  const origins = new Set(state.sent.map(({ origin }) => origin).filter((origin) => isWithin(origin, list)));
  return html`<div aria-live="polite">${[...origins].map((origin) => outcome(origin, hidesSuccess))}</div>`;
}

/** @param {import("./state.js").Sent} sent */
const awaited = ({ order, begun }) =>
  order.command === "QUOTE" ? lookupWait(order.symbol, Date.now() - begun) : "Sending…";

/** What became of the latest command from a part of the page. @param {string} origin */
export function outcome(origin, hidesSuccess = false) {
  const sent = latest(origin);
  let text = "";
  if (sent && !(hidesSuccess && sent.answer?.kind === "done" && !sent.answer.warning))
    text = sent.answer ? words(sent.answer) : sent.trouble || awaited(sent);
  return html`<p class="outcome ${sent?.answer?.kind ?? "waits"}" role="status">${text}</p>`;
}

/**
 * Sends one command. An answer that is lost on the way is asked for again under the same request id, at whichever
 * console and node: it happens once.
 *
 * @param {Record<string, string>} order the command and its fields
 * @param {string} origin the part of the page that shows the outcome
 * @param {string} id the request id
 * @returns {Promise<Answer | null>} null if it was no command at all, or nobody can tell what became of it
 */
export const send = (order, origin, id = newRequestId()) =>
  deliver(order, origin, id, () => ask("command", { ...order, requestId: id }));

/**
 * @param {Record<string, string>} order
 * @param {string} origin
 * @param {string} id
 * @param {() => Promise<Answer>} attempt
 * @returns {Promise<Answer | null>} as `send`
 */
export async function deliver(order, origin, id, attempt) {
  const begun = Date.now();
  // From then on a try that did nothing says nothing of the one before.
  let wasLost = false;
  const own = state.sent.filter((each) => each.origin === origin && each.id !== id).slice(0, SHOWN - 1);
  const others = state.sent.filter((each) => each.origin !== origin);
  change({
    sent: [{ id, order, origin, begun, answer: null, trouble: "", isOver: false, event: null }, ...own, ...others],
  });
  let knownMillis = KNOWN_MILLIS;
  while (Date.now() - begun < knownMillis) {
    let trouble = "The cluster cannot do this now. Trying again.";
    try {
      const answer = await attempt();
      const isSettled =
        answer.kind === "done" || (answer.kind === "rejected" && !(wasLost && answer.name === "NOT_LOGGED_IN"));
      const isGivenUp = answer.kind === "retry" && !wasLost && Date.now() - begun > PATIENCE_MILLIS;
      if (isSettled || isGivenUp) {
        note(id, { answer, trouble: "", isOver: true });
        return answer;
      }
      wasLost ||= answer.kind === "unknown";
      if (order.command === "QUOTE")
        trouble = `Waiting for the price of ${order.symbol}: ${answer.message.replace(/^[A-Z_]+: /u, "")}.`;
    } catch (failure) {
      if (failure instanceof Refused) {
        note(id, { trouble: failure.message, isOver: true });
        return null;
      }
      wasLost = true;
    }
    note(id, { trouble: wasLost ? "No reply yet. Asking what became of it." : trouble });
    await pause(AGAIN_MILLIS);
    // From storage format 11 on, repeats end after nine tenths of the retention that the nodes report.
    // An upgrade that is reported too late may have come after the id was forgotten.
    if (Date.now() - begun < knownMillis) knownMillis = Math.max(KNOWN_MILLIS, 0.9 * state.requestIdRetentionMillis);
  }
  note(id, {
    trouble: `It is not known what became of it: ${isTrading() ? "the account shows it" : "look before you send it again,"} once the nodes answer.`,
    isOver: true,
  });
  return null;
}

/** Shows what the audit log has of a command. @param {string} id @param {string} user @param {number} logIndex */
export async function showEvent(id, user, logIndex) {
  if (state.sent.find((each) => each.id === id)?.event) {
    note(id, { event: null });
    return;
  }
  const { xml } = await ask("event", { user, logIndex });
  const events = new DOMParser().parseFromString(xml, "application/xml").documentElement.children;
  note(id, {
    event: [...events].flatMap((event) => [
      [event.tagName, ""],
      ...[...event.children].map((field) => [field.tagName, field.textContent ?? ""]),
    ]),
  });
}
