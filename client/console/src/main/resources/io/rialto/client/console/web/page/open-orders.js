// Orders that have not ended: market orders that await confirmation, and limit orders.
import { html } from "./lit-html.js";
import { mayTrade, pendingOf, secondsLeft, standingOf } from "./account.js";
import { cents, money } from "./amounts.js";
import { whole } from "./figures.js";
import { action } from "./gesture.js";
import { forget, isSending, outcome, send } from "./orders.js";
import { ending, isAddressable, showReview } from "./review.js";
import { state } from "./state.js";
import { table } from "./table.js";

const SIDES = ["BUY", "SELL"];

/** @param {string} side @param {string} symbol */
const title = (side, symbol) => html`<span class=${side.toLowerCase()}>${side === "BUY" ? "Buy" : "Sell"}</span> ${symbol}`;

/** @param {Record<string, string>} command @param {string} what */
const cancel = (command, what, isOff = false) =>
  action("Cancel", () => send(command, "orders"), { isOff: isOff || !mayTrade() || isSending("orders"), label: `Cancel ${what}` });

/** @param {string} side @param {import("./state.js").Pending} order */
function pendingRow(side, order) {
  const what = `${side.toLowerCase()} of ${whole(order.shares)} ${order.symbol}`;
  const isOff = !isAddressable(side, order);
  const review = () => {
    forget("ticket");
    showReview({ side, pending: order, logIndex: state.logIndex });
  };
  return [
    title(side, order.symbol),
    html`Market<small>unconfirmed, ${secondsLeft(order)} s left</small>`,
    whole(order.shares),
    money(order.price),
    money(order.amount),
    html`${action("Review", review, { isOff: isOff || !mayTrade() || isSending("ticket"), label: `Review ${what}` })}
    ${cancel(ending("CANCEL", side, order), what, isOff)}`,
  ];
}

/** @param {string} side @param {import("./state.js").Standing} order */
const standingRow = (side, { symbol, amount, trigger, shares }) => [
  title(side, symbol),
  html`Limit${trigger === null ? html`<small>inactive without a price</small>` : ""}`,
  shares ? whole(shares) : "–",
  trigger === null ? "–" : `${side === "BUY" ? "≤" : "≥"} ${money(trigger)}`,
  money(amount),
  cancel({ command: `CANCEL_SET_${side}`, user: state.person, symbol }, `limit ${side.toLowerCase()} of ${symbol}`),
];

/** A summary does not list the orders that have a client id, but it counts their reserves. */
function hasUnlistedOrders() {
  const { reserved = "0", holdings = [] } = state.account ?? {};
  const cash = standingOf("BUY").reduce((sum, { amount }) => sum + cents(amount), 0);
  const shares = standingOf("SELL").reduce((sum, { trigger, shares = 0 }) => sum + (trigger === null ? 0 : shares), 0);
  return cents(reserved) > cash || holdings.reduce((sum, holding) => sum + holding.reserved, 0) > shares;
}

export function openOrders() {
  const hasMore = hasUnlistedOrders();
  const rows = [
    ...SIDES.flatMap((side) => pendingOf(side).map((order) => ({ key: `${side} ${order.order} ${order.expiresAt}`, cells: pendingRow(side, order) }))),
    ...SIDES.flatMap((side) => standingOf(side).map((order) => ({ key: `${side} ${order.symbol}`, cells: standingRow(side, order) }))),
  ];
  return html`<section class="panel open-orders" aria-labelledby="open-orders">
    <h2 id="open-orders">Open orders</h2>
    ${table(["Order", "Type", "#Shares", "#Price", "#Amount", "#Action"], rows, ({ key }) => key, ({ cells }) => cells, hasMore ? "" : "No open orders.")}
    ${hasMore ? html`<p class="faint">This account has open orders from the API or the command line, which are not listed here.</p>` : ""}
    ${outcome("orders")}
  </section>`;
}
