// The chart beside the order ticket: the chosen symbol's prices over time.
import { html } from "./lit-html.js";
import { companyOf } from "./companies.js";
import { companyAddress } from "./company.js";
import { simulatedTag } from "./price-source.js";
import { haltTag, newestPrice, priceTime, unusableReason } from "./prices.js";
import { dollars } from "./profit.js";
import { isInSight } from "./screen.js";
import { dayChange, rangeChoice, seriesChart } from "./series-chart.js";
import { state } from "./state.js";
import { quoteOf } from "./stocks.js";
import { settledSymbol } from "./ticket.js";
import { watched } from "./watchlist.js";

/** It stays while a name is being typed. */
let charted = { person: "", symbol: "" };

export function priceChart() {
  charted = {
    person: state.person,
    symbol: state.review?.symbol || settledSymbol() || (charted.person === state.person ? charted.symbol : ""),
  };
  const symbol = charted.symbol || (state.account?.holdings[0]?.symbol ?? watched()[0] ?? "");
  if (symbol === "") return noChart();
  const price = newestPrice(symbol);
  return html`<section class="panel price-chart" aria-labelledby="price-chart">
    <h2 id="price-chart"><a href=${companyAddress(symbol)}>${symbol} <small class="name">${companyOf(symbol)?.name}</small></a> ${haltTag(symbol)} ${simulatedTag()}</h2>
    <p class="last">${price ? html`${dollars(price.cents)} <small>${priceTime(symbol, price.time)}${unusableReason(symbol) && ", fills no orders"}</small>` : "–"}</p>
    <p class="range">${dayChange(price)}</p>
    ${isInSight("order") ? [rangeChoice(), seriesChart(symbol, quoteOf(symbol)?.fetchedAt)] : ""}
  </section>`;
}

const noChart = () =>
  html`<section class="panel price-chart" aria-labelledby="price-chart">
    <h2 id="price-chart">Chart</h2>
    <p class="empty">Choose a symbol to see its prices.</p>
  </section>`;
