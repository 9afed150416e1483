// Reviews and places an order with a client id. The id stays with the review until the outcome is known, even across a reload.
import { html } from "./lit-html.js";
import { cents, money } from "./amounts.js";
import { call, rules } from "./calls.js";
import { hoursFault } from "./contest.js";
import { basisCents, reserveOf, warnings } from "./estimate.js";
import { whole } from "./figures.js";
import { isSending } from "./orders.js";
import { haltNotice, isNextPrice, isOldPrice } from "./prices.js";
import { dollars, moment, period } from "./profit.js";
import { close, oldPriceWarning, panel, priceLine } from "./review.js";
import { state } from "./state.js";

/** @typedef {import("./state.js").OrderReview} OrderReview */

const storageKey = () => `order ${state.life} ${state.person}`;

/** @param {string} key @param {OrderReview | null} review */
function store(key, review) {
  try {
    if (review) sessionStorage.setItem(key, JSON.stringify(review));
    else sessionStorage.removeItem(key);
  } catch {
    // In a browser that blocks storage, the id lasts as long as the page.
  }
}

/** @returns {OrderReview | null} the order that this tab has sent without learning the outcome */
export function unsettledOrder() {
  try {
    return JSON.parse(sessionStorage.getItem(storageKey()) ?? "null");
  } catch {
    return null;
  }
}

/** A repeated client id gets the order as it is now. @param {{ order: import("./call-types.js").Order }} reply */
function placed({ order: { status, type, side, shares, symbol, priceCents, fillPriceCents } }) {
  const size = `${whole(Number(shares))} ${symbol}`;
  if (status === "filled") {
    return `${side === "buy" ? "Bought" : "Sold"} ${size} at ${dollars(fillPriceCents)}, ${dollars(BigInt(shares) * BigInt(fillPriceCents))} in all.`;
  }
  const terms = `${type} ${side} of ${size} at ${type === "market" ? "the next price" : dollars(priceCents)}`;
  return `Order ${status === "open" ? "placed" : status}: ${terms}.`;
}

/** @param {OrderReview} review */
async function place(review) {
  const { requestId: clientId, symbol, side, shares, type, limit, expiresMillis, isInDoubt } = review;
  const key = storageKey();
  review.isInDoubt = true;
  store(key, review);
  /** @type {import("./call-types.js").PlaceOrderRequestInput} */
  const request = {
    clientId,
    symbol,
    side: side.toLowerCase(),
    shares,
    type,
    priceCents: cents(limit || "0"),
    expiresMillis,
  };
  const answer = await call("PlaceOrder", state.person, request, "ticket", placed);
  // Such an answer says nothing of an earlier Confirm.
  const didNothing = answer?.kind === "retry" || answer?.name === "NOT_LOGGED_IN";
  if (answer === null || (didNothing && isInDoubt)) return;
  review.isInDoubt = false;
  store(key, null);
  if (!didNothing && state.review?.requestId === clientId) close(state.review, answer.kind === "done");
}

/** @param {OrderReview} review @returns {string} */
function explanation({ type, side, limit, symbol }) {
  const price = isNextPrice() ? "the first price dated after you confirm" : "the first price";
  if (type !== "market")
    return `It fills at ${price} that is ${money(limit)} or ${(type === "limit") === (side === "BUY") ? "less" : "more"}.`;
  if (isOldPrice(symbol))
    return `The market may be closed. It fills at the next recent price, and waits up to ${period(Number(rules()?.marketOrderWaitMillis))} for one.`;
  const firm = ` It is firm: a price from the next ${period(Number(rules()?.sourceDelayMillis))} fills it even if you cancel.`;
  return isNextPrice()
    ? `It fills at ${price}, and waits up to ${period(Number(rules()?.marketOrderWaitMillis))} for one.${firm}`
    : "It fills at once, at the price that is current when you confirm.";
}

/** @param {OrderReview} review */
export function orderReview(review) {
  const { symbol, shares, type, limit, expiresMillis } = review;
  const price = basisCents(review, limit);
  const total = BigInt(shares) * BigInt(price);
  const reserve = reserveOf(review, total);
  const lines = [priceLine(symbol)];
  if (type !== "market")
    lines.push(
      [type === "limit" ? "Limit price" : "Stop price", money(limit)],
      ["Expires", expiresMillis ? moment(expiresMillis) : "never"],
    );
  lines.push(["Estimated total", price ? dollars(total) : "unknown"]);
  const cautions =
    review.isInDoubt && !isSending("ticket")
      ? ["This order was sent, and may have been placed. Confirm again to find out: it cannot be placed twice."]
      : [
          hoursFault(),
          haltNotice(symbol),
          oldPriceWarning(symbol),
          ...(type === "market" ? [] : warnings(review, cents(limit))),
        ].filter(Boolean);
  const drop = () => {
    store(storageKey(), null);
    close(review, false);
  };
  return panel(
    review,
    `${whole(shares)} ${symbol}`,
    lines,
    html`<p class="note">${explanation(review)} ${reserve > total ? `It reserves ${dollars(reserve)}, and is rejected if it would cost more.` : ""}</p>
      ${cautions.map((text) => html`<p class="caution">${text}</p>`)}`,
    // An order in doubt must stay confirmable: only its repeat tells what became of it.
    {
      isOff: !review.isInDoubt && Boolean(hoursFault() || haltNotice(symbol)),
      act: () => place(review),
      drop,
      dropText: "Back",
    },
  );
}
