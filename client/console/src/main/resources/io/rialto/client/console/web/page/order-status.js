// Why an open order has not filled, and when it was last checked.
import { html } from "./lit-html.js";
import { logTime } from "./account.js";
import { money } from "./amounts.js";
import { polled, rules } from "./calls.js";
import { hasClosed } from "./contest.js";
import { ask } from "./link.js";
import { haltOf, isOldPrice } from "./prices.js";
import { DAY_MILLIS, OLD_PRICE_MILLIS, moment, period } from "./profit.js";
import { state } from "./state.js";
import { quoteOf } from "./stocks.js";
import { ORDINARY_WAIT_MILLIS, fillEstimate } from "./waits.js";

/** @typedef {import("./call-types.js").Order} Order */

const MISSING_MILLIS = 5_000;

/** Beyond the interval between two checks, which is a minute unless the rules say otherwise. */
const OVERDUE_MILLIS = 90_000;

/** As the state machine allows. */
const SOURCE_AHEAD_MILLIS_MAX = 5_000;

/** @param {string} symbol @returns why the leader gets no price for it; undefined if it does */
function missingPrice(symbol) {
  const user = state.person;
  /** @type {{ symbol: string, reason: string, text: string, since: number }[]} */
  const missing = polled(`missing ${user}`, MISSING_MILLIS, () => ask("missing-prices", { user })).value?.missing ?? [];
  return missing.find((each) => each.symbol === symbol);
}

/** Whether it only waits for its turn in the price budget, and the leader sees no cause for alarm. @param {string} symbol */
function waitsItsTurn(symbol) {
  const missing = missingPrice(symbol);
  const isAlarm = state.frames.at(-1)?.prices?.uncheckedReason === "BUDGET";
  return missing?.reason === "BUDGET" && !isAlarm && logTime() - missing.since < ORDINARY_WAIT_MILLIS;
}

/** @param {string} symbol @param {Order} [order] @returns {string} empty if a new price could fill it */
function obstacle(symbol, order) {
  if (haltOf(symbol)) return "Trading is halted";
  if (waitsItsTurn(symbol)) return "";
  const fault = missingPrice(symbol)?.text;
  if (fault) return `Not checked: ${fault}`;
  const quote = quoteOf(symbol);
  if (!quote) return "";
  const interval = order?.nextPrice ? Number(rules()?.priceIntervalMillis) : 60_000;
  if (logTime() - Math.max(quote.fetchedAt, Number(order?.createdMillis ?? 0)) > interval + OVERDUE_MILLIS)
    return "The next check is overdue";
  if (!order?.nextPrice) return "";
  if (quote.sourceTime % DAY_MILLIS === 0) return "The price has no time of day";
  if (quote.sourceTime > quote.fetchedAt + SOURCE_AHEAD_MILLIS_MAX) return "The price is dated in the future";
  return quote.fetchedAt - quote.time < OLD_PRICE_MILLIS ? "" : `No new price for ${period(logTime() - quote.time)}`;
}

/** @param {Order} order @returns {string} "Cancel" or "Expiry" if it only waits for prices from before that; else empty */
export function pendingEnd({ cancelRequestedMillis, fillsUntilMillis }) {
  if (Number(cancelRequestedMillis) > 0) return "Cancel";
  return Number(fillsUntilMillis) > 0 && logTime() > Number(fillsUntilMillis) ? "Expiry" : "";
}

/** @param {string} symbol @param {Order} [order] absent for a trigger */
export function orderStatus(symbol, order) {
  const quote = quoteOf(symbol);
  const trouble = obstacle(symbol, order);
  let text = trouble || "Open";
  if (hasClosed()) {
    text = order?.nextPrice
      ? "Ending: only a price from before the close can fill it"
      : "Ending: the contest is closed";
  } else if (!trouble && !order?.nextPrice && isOldPrice(symbol)) {
    text = "Waiting for a recent price: the market may be closed";
  } else if (order?.nextPrice && pendingEnd(order)) {
    const latest = Number(order.fillsUntilMillis) + Number(rules()?.sourceDelayMillis ?? 0);
    const isFirm =
      pendingEnd(order) === "Cancel" && Number(order.fillsUntilMillis) > Number(order.cancelRequestedMillis);
    const firm = isFirm
      ? `. A market order is firm: a price up to ${moment(order.fillsUntilMillis)} still fills it`
      : "";
    text = `${pendingEnd(order)} pending, ends by ${moment(latest)}${firm}${trouble && `. ${trouble}`}`;
  } else if (!trouble && order?.nextPrice && (quote?.time ?? 0) <= Number(order.createdMillis)) {
    const [waited, delay] = [logTime() - Number(order.createdMillis), quote ? quote.fetchedAt - quote.time : 0];
    const isOpen = delay < OLD_PRICE_MILLIS;
    const estimate =
      order.type === "market" && isOpen
        ? fillEstimate(waited, delay, Number(rules()?.priceIntervalMillis), waitsItsTurn(symbol))
        : "";
    text = `Waiting for the next price${estimate && `: ${estimate}`}`;
  }
  const checked = quote
    ? `checked ${period(logTime() - quote.fetchedAt)} ago at ${money(quote.price)}`
    : "never checked";
  return html`<span class=${trouble ? "old" : ""}>${text}</span> <small>${checked}</small>`;
}
