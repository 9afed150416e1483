// The last step of an order. Confirm sends what this panel shows, under one request id.
import { html } from "./lit-html.js";
import { logTime, pendingOf, secondsLeft } from "./account.js";
import { money } from "./amounts.js";
import { companyOf } from "./companies.js";
import { whole } from "./figures.js";
import { action, settle } from "./gesture.js";
import { isSending, newRequestId, send } from "./orders.js";
import { isSimulated, sourceName } from "./price-source.js";
import { OLD_PRICE_MILLIS, period, priceAge } from "./profit.js";
import { change, state } from "./state.js";
import { quoteOf } from "./stocks.js";

/**
 * @typedef {import("./state.js").Pending} Pending
 * @typedef {import("./state.js").Review} Review
 * @typedef {import("./state.js").MarketReview} MarketReview
 * @typedef {import("./state.js").OrderReview} OrderReview
 */

/** @param {Omit<MarketReview, "requestId"> | Omit<OrderReview, "requestId">} review */
export function showReview(review) {
  settle();
  change({ review: { ...review, requestId: newRequestId() }, section: "order" });
  requestAnimationFrame(() => document.getElementById("review")?.focus());
}

/** An order without an id can be meant only while it is the only one of its side. @param {string} side @param {Pending} order */
export function isAddressable(side, order) {
  const pending = pendingOf(side);
  return Boolean(order.order) || (pending.length === 1 && pending[0].expiresAt === order.expiresAt);
}

/** @param {string} verb @param {string} side @param {Pending} order @returns {Record<string, string>} */
export const ending = (verb, side, { order }) => ({
  command: `${verb}_${side}`,
  user: state.person,
  ...(order ? { order: String(order) } : {}),
});

/** @param {Review} review @param {boolean} isDone whether the ticket is emptied for the next order */
export function close(review, isDone) {
  if (state.review !== review) return;
  settle();
  change({ review: null, ticket: isDone ? { ...state.ticket, quantity: "", limit: "" } : state.ticket });
  requestAnimationFrame(() => document.getElementById("ticket")?.focus({ preventScroll: true }));
}

/** @param {Review} review @param {Record<string, string>} command */
async function confirm(review, command) {
  const answer = await send(command, "ticket", review.requestId);
  if (answer?.kind !== "retry") close(review, answer?.kind !== "rejected");
}

/** @param {string} symbol @returns {unknown[]} the last price, with its source and its age */
export function priceLine(symbol) {
  const quote = quoteOf(symbol);
  return [
    html`Last price<small>${isSimulated() ? "Simulated prices" : sourceName()}</small>`,
    quote ? html`${money(quote.price)}<small>${priceAge(logTime() - quote.time)}</small>` : "unknown",
  ];
}

/** @param {string} symbol @returns {string} empty unless the last price is old */
export function oldPriceWarning(symbol) {
  const millis = logTime() - (quoteOf(symbol)?.time ?? logTime());
  return millis < OLD_PRICE_MILLIS ? "" : `This price is ${period(millis)} old. The market may be closed.`;
}

/** @param {string} text */
const caution = (text) => text && html`<p class="caution">${text}</p>`;

/** An unconfirmed order of the course commands. @param {MarketReview} review */
export function pendingReview(review) {
  const { side, pending, logIndex } = review;
  const left = secondsLeft(pending);
  const isListed = pendingOf(side).some(
    ({ order, expiresAt }) => order === pending.order && expiresAt === pending.expiresAt,
  );
  const isKnown = state.logIndex >= logIndex;
  const isOver = left === 0 || (isKnown && !isListed);
  const isOff = isOver || !isAddressable(side, pending);
  const drop = async () => {
    if (!isOff) await send(ending("CANCEL", side, pending), "ticket");
    close(review, false);
  };
  // Another tab may have confirmed it, so the countdown's end does not mean that it expired.
  const why = isOver
    ? "This order is no longer pending. Activity shows whether it was filled or has expired."
    : `This price holds for ${left} s, but a newer order on this side has to end first.`;
  return panel(
    review,
    `${whole(pending.shares)} ${pending.symbol}`,
    [priceLine(pending.symbol), ["Locked price", money(pending.price)], ["Total", money(pending.amount)]],
    html`<p class="countdown">${isOff && isKnown && !isSending("ticket") ? why : `This price holds for ${left} s.`}</p>
      <progress max="60" value=${isOver ? 0 : left} aria-label="Seconds left"></progress>
      ${caution(oldPriceWarning(pending.symbol))}`,
    { isOff, act: () => confirm(review, ending("COMMIT", side, pending)), drop, dropText: isOff ? "Back" : "Cancel" },
  );
}

/** @param {string} symbol */
function companyLine(symbol) {
  const name = companyOf(symbol)?.name;
  if (name) return html`<p class="company-name">${name}</p>`;
  return html`<p class="company-name faint">${name === "" ? "No list of companies has this symbol." : "The company’s name is not known yet."}</p>`;
}

/**
 * @param {Review} review
 * @param {string} what
 * @param {unknown[][]} lines
 * @param {unknown} notes
 * @param {{ isOff: boolean, act: () => unknown, drop: () => unknown, dropText: string }} buttons
 */
export function panel({ side, symbol }, what, lines, notes, { isOff, act, drop, dropText }) {
  const isBusy = isSending("ticket");
  const kind = side.toLowerCase();
  return html`<div class="review">
    <h3 id="review" class=${kind} tabindex="-1">${side === "BUY" ? "Buy" : "Sell"} ${what}</h3>
    ${companyLine(symbol)}
    <dl class="lines">${lines.map(([name, text]) => html`<div><dt>${name}</dt><dd>${text}</dd></div>`)}</dl>
    ${notes}
    <div class="buttons">
      ${action("Confirm", act, { isOff: isOff || isBusy, kind: `main ${kind}` })} ${action(dropText, drop, { isOff: isBusy })}
    </div>
  </div>`;
}
