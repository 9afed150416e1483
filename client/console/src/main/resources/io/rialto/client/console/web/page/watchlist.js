// Symbols with their last prices.
// The list is stored in the browser. It shows a symbol's last quote, or the Market's price if that is newer. Adding a symbol fetches no
// quote.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";
import { logTime, mayTrade, standingOf } from "./account.js";
import { companyName, pollPrices } from "./companies.js";
import { CompanySearch } from "./company-search.js";
import { symbolFault } from "./estimate.js";
import { action, once, submit } from "./gesture.js";
import { forget, isSending, outcomes } from "./orders.js";
import { placedOrders, portfolio } from "./portfolio.js";
import { simulatedTag } from "./price-source.js";
import { fetchQuote, haltTag, newestPrice, priceTime } from "./prices.js";
import { OLD_PRICE_MILLIS, dollars } from "./profit.js";
import { isInSight } from "./screen.js";
import { dayPercent } from "./series-chart.js";
import { change, say, state } from "./state.js";

const TICKERS = ["AAPL", "MSFT", "NVDA", "AMZN", "KO"];
const SHORT_TICKERS = ["IBM", "KO", "JPM", "DIS", "XOM"];
const WATCHED_MAX = 30;

const storageKey = (person = state.person) => `watchlist ${person}`;

/** @returns {string[]} the user's own choice, which this browser keeps; else some to try */
export function watched() {
  let stored = null;
  try {
    // An account begins with what was collected in the Market before it was opened.
    stored = localStorage.getItem(storageKey()) ?? localStorage.getItem(storageKey(""));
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

/** @param {string} symbol */
export const watch = (symbol) => choose([...watched(), symbol]);

/** @param {string} symbol */
export const unwatch = (symbol) => choose(watched().filter((other) => other !== symbol));

/** @param {import("./state.js").Ticket} ticket */
export function showTicket(ticket) {
  change({ ticket, section: "order" });
  requestAnimationFrame(() => document.getElementById("ticket")?.focus());
}

/** Puts its symbol into the ticket and the chart. @param {string} symbol */
export const symbolButton = (symbol) =>
  html`<button class="symbol" aria-pressed=${state.ticket.symbol === symbol} @click=${() => showTicket({ ...state.ticket, symbol, chosen: symbol })}>${symbol}</button>`;

/** @param {string} symbol */
function quote(symbol) {
  forget("quote");
  return fetchQuote(symbol, `quote ${symbol}`);
}

const cannotQuote = () => !mayTrade() || state.account === null;

const search = new CompanySearch("watchlist-symbol", add);

/** @param {string} symbol @param {boolean} isPicked */
function add(symbol, isPicked) {
  say("quote", symbolFault(symbol));
  if (symbolFault(symbol) !== "") return;
  search.hold("");
  watch(symbol);
  change({ ticket: { ...state.ticket, symbol, chosen: isPicked ? symbol : "" } });
}

async function lookUp() {
  const { symbol } = search;
  if (symbol !== "" && (await search.accepts())) add(symbol, false);
}

/** @param {string} symbol @param {boolean} isRemovable */
function row(symbol, isRemovable) {
  // A split makes the last price void.
  const isVoid = portfolio().value?.positions.some((held) => held.symbol === symbol && held.priceCents === undefined);
  const last = isVoid ? undefined : newestPrice(symbol);
  const note = last
    ? (logTime() - last.time < OLD_PRICE_MILLIS && dayPercent(last)) || priceTime(symbol, last.time)
    : "no price yet";
  return html`<li>
    <span class="stock">${symbolButton(symbol)} ${haltTag(symbol)} ${companyName(symbol)}</span>
    <span class="number">${last ? dollars(last.cents) : "–"}<small>${note}</small></span>
    ${action("Quote", () => quote(symbol), { isOff: cannotQuote() || isSending(`quote ${symbol}`), label: `Quote ${symbol}` })}
    ${isRemovable ? html`<button class="remove" aria-label="Remove ${symbol}" @click=${() => unwatch(symbol)}>×</button>` : ""}
  </li>`;
}

export function watchlist() {
  const owned = [...(state.account?.holdings ?? []), ...standingOf("BUY"), ...(placedOrders().value ?? [])]
    .map(({ symbol }) => symbol)
    .slice(0, WATCHED_MAX);
  const symbols = [...new Set([...watched(), ...owned])];
  if (symbols.length > 0 && isInSight("watchlist")) pollPrices(symbols);
  return html`<section class="panel watchlist" aria-labelledby="watchlist">
    <h2 id="watchlist">Watchlist ${simulatedTag()}</h2>
    <form name="quote" class="pair" @submit=${once(lookUp)}>
      ${search.field("Company or symbol to add", "Add a company")}
      ${submit("Add")}
    </form>
    <p class="fault" role="status">${state.said.quote ?? ""}</p>
    <ul class="watched">${repeat(
      symbols,
      (symbol) => symbol,
      (symbol) => row(symbol, !owned.includes(symbol)),
    )}</ul>
    ${outcomes("quote", true)}
  </section>`;
}
