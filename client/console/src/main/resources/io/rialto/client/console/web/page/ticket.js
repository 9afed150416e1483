// The order ticket: what to buy or sell, and what that would cost.
import { html } from "./lit-html.js";
import { hasOrderTerms } from "./account.js";
import { moneyOfCents } from "./amounts.js";
import { estimate, isInShares, sellable } from "./estimate.js";
import { whole } from "./figures.js";
import { once, submit } from "./gesture.js";
import { forget, isSending, outcome, send } from "./orders.js";
import { reviewPanel, showReview } from "./review.js";
import { change, state } from "./state.js";

/** @typedef {import("./state.js").Ticket} Ticket */

/** @param {Partial<Ticket>} news */
const fillTicket = (news) => change({ ticket: { ...state.ticket, ...news } });

/** @param {Event} event */
function edited(event) {
  const { name, value } = /** @type {HTMLInputElement} */ (event.target);
  // An amount typed before an upgrade must not become shares after it.
  if (name === "quantity" && !hasOrderTerms()) fillTicket({ unit: "amount" });
  fillTicket({ [name]: name === "symbol" ? value.trim().toUpperCase() : value });
}

export function ticket() {
  return html`<section class="panel ticket" aria-labelledby="ticket">
    <h2 id="ticket" tabindex="-1">${state.review ? "Review your order" : "Order"}</h2>
    ${state.review ? reviewPanel(state.review) : form(state.ticket)} ${outcome("ticket")}
  </section>`;
}

/** @param {"side" | "type" | "unit"} name @param {string} legend @param {string[][]} options value and text */
const choice = (name, legend, options) =>
  html`<fieldset class="choice">
    <legend class="unseen">${legend}</legend>
    ${options.map(
      ([value, text]) => html`<label class=${value.toLowerCase()}>
        <input type="radio" name=${name} value=${value} .checked=${state.ticket[name] === value}>${text}
      </label>`,
    )}
  </fieldset>`;

/** @param {"symbol" | "quantity" | "limit"} name @param {string} label */
const field = (name, label) =>
  html`<label class="field">${label}
    <input name=${name} .value=${state.ticket[name]} autocomplete="off" spellcheck="false"
      inputmode=${name === "symbol" ? "text" : "decimal"} required>
  </label>`;

/** @param {Ticket} order */
function form(order) {
  const { fault, shares, total, basis, warnings } = estimate(order);
  const isOff = fault !== "" || isSending("ticket");
  const all = order.side === "SELL" && hasOrderTerms() ? sellable(order) : 0;
  const count = shares === null || isInShares(order) ? "" : `${whole(shares)} ${shares === 1 ? "share" : "shares"} `;
  return html`<form name="ticket" @input=${edited} @submit=${once(review, isOff)}>
    ${choice("side", "Side", [["BUY", "Buy"], ["SELL", "Sell"]])}
    ${choice("type", "Order type", [["market", "Market"], ["limit", "Limit"]])} ${field("symbol", "Symbol")}
    <div class="pair">
      ${field("quantity", isInShares(order) ? "Shares" : "Amount in USD")}
      ${hasOrderTerms() ? choice("unit", "Quantity in", [["shares", "Shares"], ["amount", "USD"]]) : ""}
    </div>
    ${all === 0
      ? ""
      : html`<button type="button" class="plain" @click=${() => fillTicket({ unit: "shares", quantity: String(all) })}>
          Sell all ${whole(all)}
        </button>`}
    ${order.type === "limit" ? field("limit", order.side === "BUY" ? "Limit: buy at this price or less" : "Limit: sell at this price or more") : ""}
    <dl class="lines">
      <div>
        <dt>Estimated total<small>${count}${basis}</small></dt>
        <dd id="estimate">${total === null ? "–" : moneyOfCents(total)}</dd>
      </div>
    </dl>
    <div aria-live="polite">
      ${fault === "" ? warnings.map((text) => html`<p class="caution">${text}</p>`) : html`<p class="fault">${fault}</p>`}
    </div>
    ${submit("Review", `main ${order.side.toLowerCase()}`, isOff)}
  </form>`;
}

/** A market order locks its price now; a limit order sends nothing before it is confirmed. */
async function review() {
  const { person, ticket: order } = state;
  const { side, symbol } = order;
  const { fault, isComplete, size, limit, total } = estimate(order);
  if (fault !== "" || !isComplete) return;
  if (order.type === "limit") {
    forget("ticket");
    showReview({ side, symbol, size, limit, total: moneyOfCents(total ?? 0n) });
    return;
  }
  const answer = await send({ command: side, user: person, symbol, ...size }, "ticket");
  if (answer?.kind !== "done" || person !== state.person) return;
  const { shares, price, amount, expiresAt, logIndex } = answer;
  forget("ticket");
  showReview({
    side,
    logIndex: logIndex ?? 0,
    pending: { symbol, shares: shares ?? 0, price: price ?? "", amount: amount ?? "", expiresAt: expiresAt ?? 0, order: answer.order },
  });
}
