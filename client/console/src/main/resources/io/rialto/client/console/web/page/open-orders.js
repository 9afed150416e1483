// Orders that have not ended: those with a client id, and the triggers and unconfirmed orders of the sixteen commands.
import { html } from "./lit-html.js";
import { mayTrade, pendingOf, secondsLeft, standingOf } from "./account.js";
import { money } from "./amounts.js";
import { call } from "./calls.js";
import { companyName } from "./companies.js";
import { hasClosed } from "./contest.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { orderStatus, pendingEnd } from "./order-status.js";
import { forget, isSending, outcomes, send } from "./orders.js";
import { placedOrders } from "./portfolio.js";
import { simulatedTag } from "./price-source.js";
import { dollars, moment } from "./profit.js";
import { ending, isAddressable, showReview } from "./review.js";
import { state } from "./state.js";
import { table } from "./table.js";

/**
 * @typedef {{ key: string, side: string, symbol: string, size: string, name: string, terms: string, note: string, status: unknown,
 *   cancel: ((origin: string) => unknown) | null, review?: unknown, reserves: boolean }} OpenOrder
 */

const SIDES = ["BUY", "SELL"];

/** @param {import("./call-types.js").Order} order @returns {OpenOrder} */
function placed(order) {
  const { id, symbol, side, type, priceCents } = order;
  const size = `${whole(Number(order.shares))} ${symbol}`;
  const name = `${type} ${side} of ${size}${type === "market" ? "" : ` at ${dollars(priceCents)}`}`;
  const until = Number(order.fillsUntilMillis) || Number(order.expiresMillis);
  const done = (/** @type {import("./call-types.js").OrderReply} */ reply) =>
    `${reply.order.status === "open" ? "Cancel requested" : "Canceled"}: ${name}.`;
  return {
    key: id,
    side: side.toUpperCase(),
    symbol,
    size,
    name,
    terms:
      type === "market"
        ? "Market"
        : `${type === "limit" ? "Limit" : "Stop"} ${(type === "limit") === (side === "buy") ? "≤" : "≥"} ${dollars(priceCents)}`,
    note: until ? `until ${moment(until)}` : "until canceled",
    status: orderStatus(symbol, order),
    cancel: pendingEnd(order) ? null : (origin) => call("CancelOrder", state.person, { id }, origin, done),
    reserves: true,
  };
}

/** @param {string} side @param {import("./state.js").Pending} order @returns {OpenOrder} */
function unconfirmed(side, order) {
  const { symbol } = order;
  const size = `${whole(order.shares)} ${symbol}`;
  const name = `${side.toLowerCase()} of ${size}`;
  const isOff = !isAddressable(side, order);
  const review = () => {
    forget("ticket");
    showReview({ side, symbol, pending: order, logIndex: state.logIndex });
  };
  return {
    key: `${side} ${order.order ?? `${order.expiresAt} ${pendingOf(side).indexOf(order)}`}`,
    side,
    symbol,
    size,
    name,
    terms: `Market at ${money(order.price)}`,
    note: `${money(order.amount)} in all`,
    status: html`Unconfirmed <small>${secondsLeft(order)} s left</small>`,
    cancel: isOff ? null : (origin) => send(ending("CANCEL", side, order), origin),
    review: hasClosed()
      ? ""
      : action("Review", review, { isOff: isOff || !mayTrade() || isSending("ticket"), label: `Review ${name}` }),
    reserves: true,
  };
}

/** @param {string} side @param {import("./state.js").Standing} order @returns {OpenOrder} */
function trigger(side, { symbol, amount, trigger: limit, shares }) {
  const size = shares ? `${whole(shares)} ${symbol}` : symbol;
  return {
    key: `trigger ${side} ${symbol}`,
    side,
    symbol,
    size,
    name: `limit ${side.toLowerCase()} of ${size}${limit === null ? "" : ` at ${money(limit)}`}`,
    terms: limit === null ? "Limit" : `Limit ${side === "BUY" ? "≤" : "≥"} ${money(limit)}`,
    note: `for ${money(amount)}`,
    status: limit === null ? "Inactive without a limit price" : orderStatus(symbol),
    cancel: (origin) => send({ command: `CANCEL_SET_${side}`, user: state.person, symbol }, origin),
    reserves: side === "BUY" || limit !== null,
  };
}

export const allOpenOrders = () => [
  ...SIDES.flatMap((side) => pendingOf(side).map((order) => unconfirmed(side, order))),
  ...(placedOrders().value ?? []).map(placed),
  ...SIDES.flatMap((side) => standingOf(side).map((order) => trigger(side, order))),
];

/** @param {OpenOrder} order */
export function cancelButton({ key, name, cancel }) {
  const origin = `orders ${key}`;
  const act = () => {
    forget("orders");
    cancel?.(origin);
  };
  return action("Cancel", act, { isOff: cancel === null || !mayTrade() || isSending(origin), label: `Cancel ${name}` });
}

/** @param {OpenOrder} order */
const row = (order) => [
  html`<span class=${order.side.toLowerCase()}>${order.side === "BUY" ? "Buy" : "Sell"}</span> ${order.size} ${companyName(order.symbol)}`,
  html`${order.terms} <small>${order.note}</small>`,
  order.status,
  html`${order.review} ${cancelButton(order)}`,
];

export function openOrders() {
  const { value, fault } = placedOrders();
  const orders = allOpenOrders();
  return html`<section class="panel open-orders" aria-labelledby="open-orders">
    <h2 id="open-orders">Open orders ${fault ? html`<small class="old">not current: ${fault}</small>` : ""} ${orders.length > 0 ? simulatedTag() : ""}</h2>
    ${table(["Order", "Type", "Status", "#Action"], orders, ({ key }) => key, row, value ? "No open orders." : "Reading the orders…")}
    ${
      value?.some(pendingEnd)
        ? html`<p class="note">Prices arrive late. Until a cancel or expiry is final, a price from before it can still fill the order.</p>`
        : ""
    }
    ${outcomes("orders")}
  </section>`;
}
