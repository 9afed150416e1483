// Symbols with their last prices, and the chosen one's chart. Only a click on a quote button fetches a price.
import { html, svg } from "./lit-html.js";
import { logTime, mayTrade, standingOf } from "./account.js";
import { cents, money, moneyOfCents } from "./amounts.js";
import { symbolFault } from "./estimate.js";
import { age, clock } from "./figures.js";
import { action, once, submit } from "./gesture.js";
import { isSending, outcome, send } from "./orders.js";
import { pricesOf } from "./prices.js";
import { change, say, state, submitted } from "./state.js";

const TICKERS = ["AAPL", "MSFT", "NVDA", "AMZN", "KO"];
const SHORT_TICKERS = ["IBM", "KO", "JPM", "DIS", "XOM"];
const WATCHED_MAX = 30;
const WIDTH = 600;
const HEIGHT = 160;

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

/** @param {string} symbol */
const select = (symbol) => change({ ticket: { ...state.ticket, symbol } });

/** Puts its symbol into the ticket and the chart. @param {string} symbol */
export const symbolButton = (symbol) =>
  html`<button class="symbol" aria-pressed=${state.ticket.symbol === symbol} @click=${() => select(symbol)}>${symbol}</button>`;

/** @param {string} symbol */
const quote = (symbol) => send({ command: "QUOTE", user: state.person, symbol }, "quote");

const cannotQuote = () => !mayTrade() || state.account === null || isSending("quote");

/** @param {SubmitEvent} event */
async function lookUp(event) {
  const form = /** @type {HTMLFormElement} */ (event.target);
  const symbol = submitted(event).symbol.toUpperCase();
  say("quote", symbolFault(symbol));
  if (symbolFault(symbol) !== "" || (await quote(symbol))?.kind !== "done") return;
  form.reset();
  choose([...chosen(), symbol]);
  select(symbol);
}

/** @param {string} symbol @param {boolean} isRemovable */
function row(symbol, isRemovable) {
  const last = state.quotes.get(symbol);
  const remove = () => choose(chosen().filter((other) => other !== symbol));
  return html`<li>
    ${symbolButton(symbol)}
    <span class="number">${last ? money(last.price) : "–"}<small>${last ? `${age(logTime() - last.time)} ago` : "no price yet"}</small></span>
    ${action("Quote", () => quote(symbol), { isOff: cannotQuote(), label: `Quote ${symbol}` })}
    ${isRemovable ? html`<button class="remove" aria-label="Remove ${symbol}" @click=${remove}>×</button>` : ""}
  </li>`;
}

export function watchlist() {
  const owned = [...(state.account?.holdings ?? []), ...standingOf("BUY")].map(({ symbol }) => symbol).slice(0, WATCHED_MAX);
  return html`<section class="panel watchlist" aria-labelledby="watchlist">
    <h2 id="watchlist">Watchlist</h2>
    <ul>${[...new Set([...chosen(), ...owned])].map((symbol) => row(symbol, !owned.includes(symbol)))}</ul>
    <form name="quote" class="pair" @submit=${once(lookUp, cannotQuote())}>
      <input name="symbol" aria-label="Symbol to add" placeholder="Add a symbol" autocomplete="off" spellcheck="false" required>
      ${submit("Get quote", "", cannotQuote())}
    </form>
    <p class="fault" role="status">${state.said.quote ?? ""}</p>
    ${outcome("quote", true)}
  </section>`;
}

export function priceChart() {
  const symbol = state.ticket.symbol || (state.account?.holdings[0]?.symbol ?? "");
  const last = state.quotes.get(symbol);
  const points = pricesOf(symbol);
  const hint = symbol === "" ? "Choose a symbol to see its prices." : "No price yet. Get a quote, or review an order.";
  return html`<section class="panel price-chart" aria-labelledby="price-chart">
    <h2 id="price-chart">${symbol || "Chart"}</h2>
    ${last ? html`<p class="last">${money(last.price)} <small>${age(logTime() - last.time)} ago</small></p>` : ""}
    ${points.length === 0 ? html`<p class="empty">${hint}</p>` : plot(points)}
  </section>`;
}

/** Steps, because nothing is known between two quotes. @param {[number, string][]} points time and price, oldest first */
function plot(points) {
  const prices = points.map(([, price]) => cents(price));
  const [low, high] = [Math.min(...prices), Math.max(...prices)];
  const start = points[0][0];
  const end = Math.max(logTime(), points[points.length - 1][0], start + 1);
  const places = points.map(([time], i) => [
    (((time - start) / (end - start)) * WIDTH).toFixed(1),
    (HEIGHT * (high === low ? 0.5 : 0.95 - (0.9 * (prices[i] - low)) / (high - low))).toFixed(1),
  ]);
  const steps = `${places.map(([x, y], i) => (i === 0 ? `M${x} ${y}` : `H${x}V${y}`)).join("")}H${WIDTH}`;
  const range = `${points.length} ${points.length === 1 ? "quote" : "quotes"}, low ${moneyOfCents(BigInt(low))}, high ${moneyOfCents(BigInt(high))}`;
  const since = end - start > 86_400_000 ? new Date(start).toLocaleDateString("en-CA") : clock(start);
  return html`<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label=${range}>
      <path class="area" d="${steps}V${HEIGHT}H0Z"></path>
      <path d=${steps}></path>
      ${places.map(([x, y]) => svg`<path class="dot" d="M${x} ${y}h0"></path>`)}
    </svg>
    <p class="axis"><span>${since}</span><span>${range}</span><span>now</span></p>`;
}
