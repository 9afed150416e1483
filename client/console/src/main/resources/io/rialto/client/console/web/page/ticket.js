// The order ticket: what to buy or sell, and what that would cost.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { logTime } from "./account.js";
import { money, moneyOfCents } from "./amounts.js";
import { buyingPower, fitLine } from "./buying-power.js";
import { remembered } from "./companies.js";
import { CompanySearch } from "./company-search.js";
import { hasOpened } from "./contest.js";
import { estimate, isInShares, sellable } from "./estimate.js";
import { whole } from "./figures.js";
import { once, submit } from "./gesture.js";
import { allOpenOrders, cancelButton } from "./open-orders.js";
import { forget, isSending, outcome } from "./orders.js";
import { orderReview, unsettledOrder } from "./place-order.js";
import { fetchQuote, isDropped, isNextPrice, newestPrice } from "./prices.js";
import { DAY_MILLIS, dollars } from "./profit.js";
import { pendingReview, showReview } from "./review.js";
import { change, state } from "./state.js";
import { heldSpelling, quoteOf, typedSymbol } from "./stocks.js";

/** @typedef {import("./state.js").Ticket} Ticket */

const HOLDERS_MAX = 3;

/** The last millisecond of an order that is reviewed now. @type {Record<string, (now: number) => number>} */
const EXPIRIES = {
  Never: () => 0,
  "In 1 hour": (now) => now + DAY_MILLIS / 24,
  "At midnight": (now) => new Date(now).setHours(23, 59, 59, 999),
  "In 7 days": (now) => now + 7 * DAY_MILLIS,
  "In 30 days": (now) => now + 30 * DAY_MILLIS,
};

/** @param {Partial<Ticket>} news */
const fillTicket = (news) => change({ ticket: { ...state.ticket, ...news } });

const search = new CompanySearch("ticket-symbol", (symbol, isPicked) => {
  fillTicket({ symbol, chosen: isPicked ? symbol : state.ticket.chosen });
  const form = document.forms.namedItem("ticket");
  if (!isPicked && state.ticket.quantity !== "") form?.requestSubmit();
  else form?.quantity.focus();
});

/** Whether the symbol needs no search: the user has picked it, or sells shares of it. @param {Ticket} ticket */
const isChosen = ({ symbol, chosen, side }) =>
  symbol === chosen ||
  (side === "SELL" && (state.account?.holdings ?? []).some((held) => held.symbol === heldSpelling(symbol)));

/** @returns {string} the ticket's symbol; empty while it may be a name, or the beginning of one */
export function settledSymbol() {
  const { symbol } = state.ticket;
  return !search.isOpen && (isChosen(state.ticket) || remembered(symbol)?.name || quoteOf(symbol)) ? symbol : "";
}

/** @param {Event} event */
function edited(event) {
  const { name, value } = /** @type {HTMLInputElement} */ (event.target);
  fillTicket({ [name]: name === "symbol" ? typedSymbol(value) : value });
}

export function ticket() {
  const unsettled = state.review ? null : unsettledOrder();
  if (unsettled) change({ review: unsettled, section: "order" });
  return html`<section class="panel ticket" aria-labelledby="ticket">
    <h2 id="ticket" tabindex="-1">${state.review ? "Review your order" : "Order"}</h2>
    ${state.review ? ("shares" in state.review ? orderReview(state.review) : pendingReview(state.review)) : form(state.ticket)} ${outcome("ticket")}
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

/** @param {"quantity" | "limit"} name @param {string} label */
const field = (name, label) =>
  html`<label class="field">${label}
    <input name=${name} .value=${state.ticket[name]} autocomplete="off" spellcheck="false" inputmode="decimal" required>
  </label>`;

function symbolField() {
  const label = "Company or symbol";
  return html`<div class="field">
    <p class="symbol-label"><label for="ticket-symbol">${label}</label> <span class="name">${remembered(settledSymbol())?.name}</span></p>
    ${search.field(label, "Such as Coca-Cola or KO")}
  </div>`;
}

/** Before the first quote, the chart's price gives an idea. @param {number | null} shares */
function roughTotal(shares) {
  const price = state.ticket.type === "market" ? newestPrice(settledSymbol()) : undefined;
  return price && shares !== null ? `about ${dollars(BigInt(shares) * BigInt(price.cents))}` : "–";
}

/** @param {Ticket} order */
function priceFields({ type, side, expiry }) {
  const options = Object.keys(EXPIRIES).map((name) => html`<option .selected=${name === expiry}>${name}</option>`);
  const move = (type === "limit") === (side === "BUY") ? "falls" : "rises";
  return html`<div class="pair">
      ${field("limit", type === "limit" ? "Limit price" : "Stop price")}
      <label class="field">Expires <select name="expiry">${options}</select></label>
    </div>
    <p class="note">${side === "BUY" ? "Buys" : "Sells"} when the price ${move} to the ${type}.</p>`;
}

/** The orders that reserve the shares which a sell lacks. @param {Ticket} ticket */
function holders({ symbol }) {
  const orders = allOpenOrders().filter(
    (order) => order.reserves && order.side === "SELL" && order.symbol === heldSpelling(symbol),
  );
  return html`<ul class="holders">
    ${repeat(
      orders.slice(0, HOLDERS_MAX),
      ({ key }) => key,
      (order) => html`<li>Reserved by your ${order.name}. ${cancelButton(order)}</li>`,
    )}
  </ul>`;
}

/** @param {Ticket} order */
function form(order) {
  search.hold(order.symbol);
  const power = buyingPower(order, settledSymbol());
  // A name is no faulty symbol: Review asks which company it means.
  const { fault, shares, total, basis, warnings } = estimate(
    search.mayBeName && !isChosen(order) ? { ...order, symbol: "" } : order,
    power,
  );
  const isOff = fault !== "" || isSending("ticket");
  const all = order.side === "SELL" ? sellable(order) : 0;
  const count = shares === null || isInShares(order) ? "" : `${whole(shares)} ${shares === 1 ? "share" : "shares"} `;
  return html`<form name="ticket" @input=${edited} @submit=${once(review, isOff)}>
    ${choice("side", "Side", [
      ["BUY", "Buy"],
      ["SELL", "Sell"],
    ])}
    ${choice("type", "Order type", [
      ["market", "Market"],
      ["limit", "Limit"],
      ["stop", "Stop"],
    ])}
    ${symbolField()}
    <div class="pair">
      ${field("quantity", isInShares(order) ? "Shares" : "Amount in USD")}
      ${choice("unit", "Quantity in", [
        ["shares", "Shares"],
        ["amount", "USD"],
      ])}
    </div>
    ${
      all === 0
        ? ""
        : html`<button type="button" class="plain" @click=${() => fillTicket({ unit: "shares", quantity: String(all) })}>
          Sell all ${whole(all)}
        </button>`
    }
    ${order.type === "market" ? "" : priceFields(order)}
    <dl class="lines">
      ${order.side === "BUY" ? html`<div><dt>Buying power</dt><dd>${money(state.account?.available ?? "0")}</dd></div>` : ""}
      ${fitLine(power, (most) => fillTicket({ unit: "shares", quantity: most }))}
      <div>
        <dt>Estimated total<small>${count}${basis}</small></dt>
        <dd id="estimate">${total === null ? roughTotal(shares) : moneyOfCents(total)}</dd>
      </div>
    </dl>
    <div aria-live="polite">
      ${isDropped(order.symbol) ? html`<p class="caution">The price source has dropped ${order.symbol}. It may be renamed or delisted.</p>` : ""}
      ${fault === "" ? warnings.map((text) => html`<p class="caution">${text}</p>`) : html`<p class=${hasOpened() ? "fault" : "next"}>${fault}</p>`}
      ${fault !== "" && order.side === "SELL" && (shares ?? 1) > sellable(order) ? holders(order) : ""}
    </div>
    ${submit("Review", `main ${order.side.toLowerCase()}`, isOff)}
  </form>`;
}

/** Fetches a price first, so that no warning rests on an expired one and no order is placed for an unknown symbol. */
async function review() {
  const { person, ticket: order } = state;
  const { side, symbol, type } = order;
  if (!isChosen(order) && !(await search.accepts())) return;
  // The form may have changed while the search was awaited.
  if (state.ticket !== order || state.review !== null || isSending("ticket")) return;
  const typed = estimate(order);
  if (typed.fault !== "" || !typed.isComplete) return;
  const answer = await fetchQuote(symbol, "ticket");
  const mayPriceLater = answer?.kind === "retry" || answer?.detail === "STALE_PRICE";
  const canWait = !isDropped(symbol) && (isNextPrice() ? quoteOf(symbol) !== undefined : type !== "market");
  if (person !== state.person || !(answer?.kind === "done" || (mayPriceLater && canWait))) return;
  forget("ticket");
  const { fault, shares, limit } = estimate(order, buyingPower(order, symbol));
  if (fault !== "" || shares === null) return;
  showReview({
    side,
    symbol,
    type,
    shares,
    limit,
    expiresMillis: type === "market" ? 0 : EXPIRIES[order.expiry](Math.round(logTime())),
  });
}
