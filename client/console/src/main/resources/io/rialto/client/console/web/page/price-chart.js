// The chosen symbol's quotes over time.
import { html, svg } from "./lit-html.js";
import { logTime } from "./account.js";
import { cents, money } from "./amounts.js";
import { clock } from "./figures.js";
import { haltTag, pricesOf, unusableReason } from "./prices.js";
import { DAY_MILLIS, dollars, moment, percentOf, period, priceAge } from "./profit.js";
import { state } from "./state.js";

const WIDTH = 300;
const HEIGHT = 160;
const TOP = 8;
const BOTTOM = HEIGHT - 22;
const DIGIT_WIDTH = 7;

export function priceChart() {
  const symbol = state.review?.symbol || state.ticket.symbol || (state.account?.holdings[0]?.symbol ?? "");
  const last = state.quotes.get(symbol);
  const hint = symbol === "" ? "Choose a symbol to see its prices." : "No price yet. Get a quote, or review an order.";
  return html`<section class="panel price-chart" aria-labelledby="price-chart">
    <h2 id="price-chart">${symbol || "Chart"} ${haltTag(symbol)}</h2>
    ${last
      ? html`<p class="last">${money(last.price)} <small>${priceAge(logTime() - last.time)}${unusableReason(symbol) && ", fills no orders"}</small></p>
          ${plot(pricesOf(symbol))}`
      : html`<p class="empty">${hint}</p>`}
  </section>`;
}

/** @param {number} low @param {number} high @returns {number[]} round prices in cents that enclose both, lowest first */
function priceTicks(low, high) {
  const rough = Math.max(1, (high - low || high / 50) / 3);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const [first, last] = [Math.ceil(low / step) - 1, Math.floor(high / step) + 1];
  return Array.from({ length: last - first + 1 }, (_, i) => (first + i) * step);
}

/** Steps, because nothing is known between two quotes, or after the last. @param {[number, string][]} points oldest first */
function plot(points) {
  const prices = points.map(([, price]) => cents(price));
  const [low, high] = [Math.min(...prices), Math.max(...prices)];
  const ticks = priceTicks(low, high);
  const ceiling = ticks[ticks.length - 1];
  const right = WIDTH - DIGIT_WIDTH * (dollars(ceiling).length + 1);
  const [start, end, latest] = [points[0][0], points[points.length - 1][0], prices[prices.length - 1]];
  const x = (/** @type {number} */ time) => (right * (end === start ? 0.5 : (time - start) / (end - start))).toFixed(1);
  const y = (/** @type {number} */ price) => (BOTTOM - ((BOTTOM - TOP) * (price - ticks[0])) / (ceiling - ticks[0])).toFixed(1);
  const steps = points.map(([time], i) => (i === 0 ? `M${x(time)} ${y(prices[i])}` : `H${x(time)}V${y(prices[i])}`)).join("");
  const spansDays = logTime() - start > DAY_MILLIS / 2;
  const label = (/** @type {number} */ time, /** @type {string} */ anchor) =>
    svg`<text class="time" x=${x(time)} y=${HEIGHT - 4} text-anchor=${anchor}>${(spansDays ? moment : clock)(time)}</text>`;
  const range = end === start ? "1 quote" : `${points.length} quotes, low ${dollars(low)}, high ${dollars(high)}`;
  return html`<p class="range">${end === start ? "" : html`${percentOf(BigInt(latest - prices[0]), BigInt(prices[0]))} in ${period(end - start)}`}</p>
    <svg viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label=${range}>
      ${ticks.map(
        (tick) => svg`<path class="grid" d="M0 ${y(tick)}H${right}"></path>
          <text class="price" x=${WIDTH} y=${y(tick)} dy="4" text-anchor="end">${dollars(tick)}</text>`,
      )}
      <path class="area" d="${steps}V${BOTTOM}H${x(start)}Z"></path>
      <path d=${steps}></path>
      <path class="dot" d="M${x(end)} ${y(latest)}h0"></path>
      ${end === start ? "" : [label(start, "start"), label(end, "end")]} ${spansDays && end > start ? "" : label((start + end) / 2, "middle")}
    </svg>
    <p class="range">${range}</p>`;
}
