// A company's page: its price and chart, the account's position, and the way to an order.
import { html } from "./lit-html.js";
import { mayTrade } from "./account.js";
import { cents } from "./amounts.js";
import { companyOf, pollPrices, priceSeries, shownPrice } from "./companies.js";
import { now } from "./contest.js";
import { symbolFault } from "./estimate.js";
import { whole } from "./figures.js";
import { allOpenOrders } from "./open-orders.js";
import { forget } from "./orders.js";
import { simulatedTag } from "./price-source.js";
import { haltNotice } from "./prices.js";
import { amountOf, divided, dollars, percentOf, priceAge, signed } from "./profit.js";
import { dayChange, rangeChoice, seriesChart } from "./series-chart.js";
import { NEW_TICKET, change, state } from "./state.js";
import { heldSpelling, stockOf, typedSymbol } from "./stocks.js";
import { showTicket, unwatch, watch, watched } from "./watchlist.js";

/** @param {string} symbol */
export const companyAddress = (symbol) => `#market/${encodeURIComponent(symbol)}`;

/** @returns {string} empty for the list */
export function symbolInAddress() {
  const written = location.hash.split("/").slice(1).join("/");
  try {
    return typedSymbol(decodeURIComponent(written));
  } catch {
    return written;
  }
}

const BACK = html`<a class="back" href="#market">‹ All companies</a>`;

/** @param {string} symbol */
export function companyPage(symbol) {
  if (symbolFault(symbol) !== "")
    return html`<section class="panel company">${BACK} <p class="fault">This address names no symbol. ${symbolFault(symbol)}</p></section>`;
  const company = companyOf(symbol);
  const chart = seriesChart(symbol);
  const series = priceSeries(symbol, state.range).value;
  // The last price may be older than the range.
  if (series && series.logged.length + series.simulated.length + series.beforeStart.length === 0) pollPrices([symbol]);
  const price = shownPrice(symbol);
  const isWatched = watched().includes(symbol);
  const notices = [haltNotice(symbol), company?.name === "" && `No list of companies has the symbol ${symbol}.`].filter(
    Boolean,
  );
  return html`<article class="company" aria-labelledby="company">
    <section class="panel">
      <div class="company-bar">
        ${BACK}
        <button class="watch ${isWatched ? "on" : ""}" @click=${() => (isWatched ? unwatch : watch)(symbol)}>${isWatched ? "Remove from watchlist" : "Add to watchlist"}</button>
      </div>
      <h2 id="company" tabindex="-1">${company?.name || symbol}</h2>
      <p class="about"><b class="ticker">${symbol}</b> ${company?.sector} ${simulatedTag()}</p>
      ${notices.map((notice) => html`<p class="caution">${notice}</p>`)}
      <div class="quote">
        <div>
          <p class="last">${price ? html`${dollars(price.cents)} <small>USD, ${priceAge(now() - price.time)}</small>` : html`<small>No price yet</small>`}</p>
          <p class="day">${dayChange(price)}</p>
        </div>
        ${rangeChoice()}
      </div>
      ${chart}
    </section>
    ${position(symbol, price)}
  </article>`;
}

/**
 * From the account's feed, because reading the portfolio would fetch quotes.
 *
 * @param {string} symbol
 * @param {import("./companies.js").ShownPrice | undefined} price
 */
function position(symbol, price) {
  const held = state.account?.holdings.find((holding) => holding.symbol === heldSpelling(symbol));
  const open = allOpenOrders().filter((each) => stockOf(each.symbol) === stockOf(symbol));
  /** @param {string} side */
  const order = (side) => {
    forget("ticket");
    // A review that was never sent gives way.
    if (state.review && "shares" in state.review && !state.review.isInDoubt) change({ review: null });
    location.hash =
      state.person === "" || state.person === state.who?.user ? "trade" : `trade/${encodeURIComponent(state.person)}`;
    change({ view: "trade" });
    showTicket({ ...NEW_TICKET, side, symbol });
    if (state.person === "") requestAnimationFrame(() => document.forms.namedItem("whose")?.person.focus());
  };
  return html`<section class="panel position" aria-labelledby="position">
    <div>
      <h3 id="position">${state.person === "" || state.person === state.who?.user ? "Your position" : `Position of ${state.person}`}</h3>
      ${held ? figures(held, price) : html`<p class="faint">${state.person === "" || state.isAccountThere ? `No shares of ${symbol}.` : "Reading the account…"}</p>`}
      ${open.length > 0 ? html`<p class="waiting">Not filled yet: ${open.length > 1 ? `${open.length} orders` : open[0].name}.</p>` : ""}
    </div>
    ${
      mayTrade()
        ? html`<div class="deal">
          <button class="main buy" @click=${() => order("BUY")}>Buy</button>
          <button class="main sell" ?disabled=${!held} @click=${() => order("SELL")}>Sell</button>
        </div>`
        : ""
    }
  </section>`;
}

/** @param {import("./state.js").Holding} held @param {import("./companies.js").ShownPrice | undefined} price */
function figures(held, price) {
  const shares = BigInt(held.shares + held.reserved);
  const cost = held.cost ? BigInt(cents(held.cost)) : undefined;
  const value = price && shares * BigInt(price.cents);
  const gain = value === undefined || cost === undefined ? undefined : value - cost;
  return html`<dl>
    <div><dt>Shares</dt><dd>${whole(Number(shares))}</dd></div>
    <div><dt>Average cost</dt><dd>${amountOf(cost && divided(cost, shares))}</dd></div>
    <div><dt>Value at this price</dt><dd>${amountOf(value)}</dd></div>
    <div><dt>P&L at this price</dt><dd>${signed(gain)} ${gain === undefined ? "" : html`<small>${percentOf(gain, cost)}</small>`}</dd></div>
  </dl>`;
}
