// Ordinary waits for a price, in words that do not alarm a trader.
import { state } from "./state.js";

const MINUTE_MILLIS = 60_000;

/** A class that orders many stocks at once waits so long for their turns in the budget. */
export const ORDINARY_WAIT_MILLIS = 3 * MINUTE_MILLIS;

/** A lookup that is quicker needs no explanation. */
const LOOKUP_EXPLAINED_MILLIS = 2_000;

/**
 * A price dated after the order arrives the feed's delay later, and is fetched within an interval of that.
 *
 * @param {number} waitedMillis since the order was placed
 * @param {number} delayMillis the age of the last price when it was fetched
 * @param {number} intervalMillis between two fetches
 * @param {boolean} waitsForBudget
 * @returns {string} empty once it is too late for an estimate
 */
export function fillEstimate(waitedMillis, delayMillis, intervalMillis, waitsForBudget) {
  const leftMillis = delayMillis + intervalMillis - waitedMillis;
  if (leftMillis < -ORDINARY_WAIT_MILLIS) return "";
  if (leftMillis >= 1.5 * MINUTE_MILLIS) return `fills in about ${Math.round(leftMillis / MINUTE_MILLIS)} minutes`;
  if (waitsForBudget) return "fills in a minute or two";
  return leftMillis > MINUTE_MILLIS / 2 || intervalMillis > MINUTE_MILLIS / 2
    ? "fills in about a minute"
    : "fills in under a minute";
}

/** @param {string} symbol @param {number} waitedMillis @returns {string} what a QUOTE without an answer waits for */
export function lookupWait(symbol, waitedMillis) {
  if (waitedMillis < LOOKUP_EXPLAINED_MILLIS) return `Getting the price of ${symbol}…`;
  const perMinute = state.frames.at(-1)?.prices?.perMinute;
  const why = perMinute
    ? `The price source allows only ${perMinute} requests a minute for everybody, so lookups take turns.`
    : "It has not arrived yet.";
  return `Waiting for the price of ${symbol}. ${why}`;
}
