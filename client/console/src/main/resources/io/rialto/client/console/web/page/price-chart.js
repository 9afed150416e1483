// The chart beside the order ticket: the chosen symbol's prices over time.
import { html } from "./lit-html.js";
import { cents, money } from "./amounts.js";
import { companyOf, hasCompanies } from "./companies.js";
import { companyAddress } from "./company.js";
import { extremes, plot } from "./plot.js";
import { simulatedTag } from "./price-source.js";
import { haltTag, newestPrice, priceTime, pricesOf, unusableReason } from "./prices.js";
import { dollars, percentOf, period } from "./profit.js";
import { isInSight } from "./screen.js";
import { dayChange, rangeChoice, seriesChart } from "./series-chart.js";
import { state } from "./state.js";
import { quoteOf } from "./stocks.js";
import { settledSymbol } from "./ticket.js";
import { watched } from "./watchlist.js";

/** It stays while a name is being typed. */
let charted = { person: "", symbol: "" };

export function priceChart() {
  if (!hasCompanies()) return quoteChart();
  charted = { person: state.person, symbol: state.review?.symbol || settledSymbol() || (charted.person === state.person ? charted.symbol : "") };
  const symbol = charted.symbol || (state.account?.holdings[0]?.symbol ?? watched()[0] ?? "");
  if (symbol === "") return quoteChart();
  const price = newestPrice(symbol);
  return html`<section class="panel price-chart" aria-labelledby="price-chart">
    <h2 id="price-chart"><a href=${companyAddress(symbol)}>${symbol} <small class="name">${companyOf(symbol)?.name}</small></a> ${haltTag(symbol)} ${simulatedTag()}</h2>
    <p class="last">${price ? html`${dollars(price.cents)} <small>${priceTime(symbol, price.time)}${unusableReason(symbol) && ", fills no orders"}</small>` : "–"}</p>
    <p class="range">${dayChange(price)}</p>
    ${isInSight("order") ? [rangeChoice(), seriesChart(symbol, quoteOf(symbol)?.fetchedAt)] : ""}
  </section>`;
}

/** With nodes of 0.4.0, which have only the log's quotes. */
function quoteChart() {
  const symbol = state.review?.symbol || (hasCompanies() ? "" : state.ticket.symbol) || (state.account?.holdings[0]?.symbol ?? "");
  const last = quoteOf(symbol);
  const hint = symbol === "" ? "Choose a symbol to see its prices." : "No price yet. Get a quote, or review an order.";
  return html`<section class="panel price-chart" aria-labelledby="price-chart">
    <h2 id="price-chart">${symbol || "Chart"} ${haltTag(symbol)}</h2>
    ${last
      ? html`<p class="last">${money(last.price)} <small>${priceTime(symbol, last.time)}${unusableReason(symbol) && ", fills no orders"}</small></p>
          ${quotes(symbol)}`
      : html`<p class="empty">${hint}</p>`}
  </section>`;
}

/** Steps, because nothing is known between two quotes, or after the last. @param {string} symbol */
function quotes(symbol) {
  /** @type {[number, number][]} */
  const points = pricesOf(symbol).map(([time, price]) => [time, cents(price)]);
  const [[start, first], [end, latest]] = [points[0], points[points.length - 1]];
  const range = end === start ? "1 quote" : `${points.length} quotes, ${extremes(points)}`;
  return html`<p class="range">${end === start ? "" : html`${percentOf(BigInt(latest - first), BigInt(first))} in ${period(end - start)}`}</p>
    ${plot(symbol, [{ points, kind: "steps" }], range)}
    <p class="range">${range}</p>`;
}
