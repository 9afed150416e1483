// The typed calls of calls.proto, in Protocol Buffers' JSON: 64-bit numbers are strings.
// `npm run check-page` generates their types from that schema, and checks the page against them.
import { Refused, ask } from "./link.js";
import { deliver, newRequestId } from "./orders.js";
import { afterRendering, change, isTrading, state } from "./state.js";

/**
 * @typedef {import("./call-types.js").Commands} Commands
 * @typedef {import("./call-types.js").Halt} Halt
 * @typedef {import("./call-types.js").Queries} Queries
 * @typedef {import("./call-types.js").Rules} Rules
 */

const SETTINGS_MILLIS = 5_000;
const AGAIN_MILLIS = 1_000;
const POLLS_MAX = 100;

/**
 * A read, which is linearizable unless it asks for less.
 *
 * @template {keyof Queries} M
 * @param {M} method
 * @param {Queries[M]["request"]} request
 * @param {"stale"} [consistency]
 * @returns {Promise<Queries[M]["reply"]>} the reply; fails with Refused, whose cause is the reason, or with another error if asking again may help
 */
export async function query(method, request = {}, consistency = undefined) {
  const { kind, name, detail, message, reply } = await ask("method", { method, request, consistency });
  if (kind === "done") return reply;
  throw kind === "rejected"
    ? new Refused(message.replace(/^[A-Z_]+: /u, ""), { cause: detail ?? name })
    : new Error(message);
}

/**
 * Sends a command, and repeats it until its outcome is known.
 *
 * @template {keyof Commands} M
 * @param {M} method
 * @param {string} user
 * @param {Commands[M]["request"]} request
 * @param {string} origin the part of the page that shows the outcome
 * @param {(reply: Commands[M]["reply"]) => string} success what the outcome says when the command is done
 */
export async function call(method, user, request, origin, success) {
  const requestId = newRequestId();
  const answer = await deliver({ method, user: state.person }, origin, requestId, async () => {
    const told = await ask("method", { method, user, request, requestId });
    return { ...told, text: told.kind === "done" ? success(told.reply) : "" };
  });
  refresh();
  return answer;
}

/** @typedef {{ value: any, fault: string, dueAt: number, version: string, isLoading: boolean }} Poll */

/** The least recently shown first. @type {Map<string, Poll>} */
const polls = new Map();
let refreshes = 0;

/** Reads everything that is shown again. */
export function refresh() {
  refreshes++;
  change({});
}

/**
 * Returns what is known of a value, and has it read afterwards if that is due. So it stays current for as long as it is rendered.
 * The page renders each second, and not at all while it is hidden.
 *
 * @template T
 * @param {string} key
 * @param {number} everyMillis
 * @param {() => Promise<T>} load
 * @param {string | number} version another one reads the value at once
 * @returns {{ value: T | null, fault: string }} the value outlasts an outage, but not a rejection
 */
export function polled(key, everyMillis, load, version = "") {
  const poll = polls.get(key) ?? { value: null, fault: "", dueAt: 0, version: "", isLoading: false };
  polls.delete(key);
  polls.set(key, poll);
  if (polls.size > POLLS_MAX) polls.delete([...polls.keys()][0]);
  afterRendering(() => readIfDue(poll, everyMillis, load, `${refreshes} ${version}`));
  return poll;
}

/** @param {Poll} poll @param {number} everyMillis @param {() => Promise<unknown>} load @param {string} version */
function readIfDue(poll, everyMillis, load, version) {
  if (poll.isLoading || (poll.version === version && performance.now() < poll.dueAt)) return;
  Object.assign(poll, { isLoading: true, version });
  /** @param {unknown} value @param {string} fault @param {number} waitMillis */
  const keep = (value, fault, waitMillis) => {
    Object.assign(poll, { value, fault, dueAt: performance.now() + waitMillis, isLoading: false });
    change({});
  };
  load().then(
    (value) => keep(value, "", everyMillis),
    (failure) =>
      failure instanceof Refused
        ? keep(null, failure.message, everyMillis)
        : keep(poll.value, "the cluster does not answer", AGAIN_MILLIS),
  );
}

export const mayQuery = () => isTrading() && state.who !== null && (!state.who.isClosed || state.who.user !== "");

const pollRules = () => polled("rules", SETTINGS_MILLIS, () => query("GetRules"));

/** Whether their first read has neither succeeded nor failed yet. */
export const awaitsRules = () => mayQuery() && pollRules().value === null && pollRules().fault === "";

/** @returns {Rules | null} null while they are unknown */
export const rules = () => (mayQuery() ? pollRules().value : null);

/** @returns {Halt[]} the first 1,000 */
export const halts = () =>
  (mayQuery() && polled("halts", SETTINGS_MILLIS, () => query("ListHalts", { limit: 1000 })).value?.halts) || [];
