// Symbols with their last prices.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { mayTrade, standingOf } from "./account.js";
import { money } from "./amounts.js";
import { symbolFault } from "./estimate.js";
import { action, once, submit } from "./gesture.js";
import { forget, isSending, outcomes } from "./orders.js";
import { placedOrders, portfolio } from "./portfolio.js";
import { fetchQuote, haltTag, priceTime } from "./prices.js";
import { change, say, state, submitted } from "./state.js";
import { quoteOf, typedSymbol } from "./stocks.js";

const TICKERS = ["AAPL", "MSFT", "NVDA", "AMZN", "KO"];
const SHORT_TICKERS = ["IBM", "KO", "JPM", "DIS", "XOM"];
const WATCHED_MAX = 30;

const storageKey = () => `watchlist ${state.person}`;

/** @returns {string[]} the user's own choice, which this browser keeps; else some to try */
function chosen() {
  let stored = null;
  try {
    stored = localStorage.getItem(storageKey());
  } catch {
    // A browser that blocks storage shows the suggestions.
  }
  // None before the cluster's setting is known, or the list would change under the pointer.
  const setting = state.frames.at(-1)?.symbols;
  if (stored === null && setting === undefined) return [];
  return stored?.split(" ").filter(Boolean) ?? (setting === "course" ? SHORT_TICKERS : TICKERS);
}

/** @param {string[]} symbols */
function choose(symbols) {
  try {
    localStorage.setItem(storageKey(), [...new Set(symbols)].slice(-WATCHED_MAX).join(" "));
  } catch {
    say("quote", "This browser does not let the page keep a watchlist.");
  }
  change({});
}

/** @param {import("./state.js").Ticket} ticket */
export function showTicket(ticket) {
  change({ ticket, section: "order" });
  requestAnimationFrame(() => document.getElementById("ticket")?.focus());
}

/** Puts its symbol into the ticket and the chart. @param {string} symbol */
export const symbolButton = (symbol) =>
  html`<button class="symbol" aria-pressed=${state.ticket.symbol === symbol} @click=${() => showTicket({ ...state.ticket, symbol })}>${symbol}</button>`;

/** @param {string} symbol */
function quote(symbol) {
  forget("quote");
  return fetchQuote(symbol, `quote ${symbol}`);
}

const cannotQuote = () => !mayTrade() || state.account === null;

/** @param {SubmitEvent} event */
async function lookUp(event) {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const symbol = typedSymbol(submitted(event).symbol);
  say("quote", symbolFault(symbol));
  if (symbolFault(symbol) !== "" || (await quote(symbol))?.kind !== "done") return;
  form.reset();
  choose([...chosen(), symbol]);
  change({ ticket: { ...state.ticket, symbol } });
}

/** @param {string} symbol @param {boolean} isRemovable */
function row(symbol, isRemovable) {
  // A split makes the last price void.
  const isVoid = portfolio().value?.positions.some((held) => held.symbol === symbol && held.priceCents === undefined);
  const last = isVoid ? undefined : quoteOf(symbol);
  const remove = () => choose(chosen().filter((other) => other !== symbol));
  return html`<li>
    <span>${symbolButton(symbol)} ${haltTag(symbol)}</span>
    <span class="number">${last ? money(last.price) : "–"}<small>${last ? priceTime(symbol, last.time) : "no price yet"}</small></span>
    ${action("Quote", () => quote(symbol), { isOff: cannotQuote() || isSending(`quote ${symbol}`), label: `Quote ${symbol}` })}
    ${isRemovable ? html`<button class="remove" aria-label="Remove ${symbol}" @click=${remove}>×</button>` : ""}
  </li>`;
}

export function watchlist() {
  const owned = [...(state.account?.holdings ?? []), ...standingOf("BUY"), ...(placedOrders().value ?? [])]
    .map(({ symbol }) => symbol)
    .slice(0, WATCHED_MAX);
  return html`<section class="panel watchlist" aria-labelledby="watchlist">
    <h2 id="watchlist">Watchlist</h2>
    <ul>${repeat(new Set([...chosen(), ...owned]), (symbol) => symbol, (symbol) => row(symbol, !owned.includes(symbol)))}</ul>
    <form name="quote" class="pair" @submit=${once(lookUp, cannotQuote())}>
      <input name="symbol" aria-label="Symbol to add" placeholder="Add a symbol" autocomplete="off" spellcheck="false" required>
      ${submit("Get quote", "", cannotQuote())}
    </form>
    <p class="fault" role="status">${state.said.quote ?? ""}</p>
    ${outcomes("quote", true)}
  </section>`;
}
