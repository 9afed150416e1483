// The chosen symbol's quotes over time, and the plot that the value chart shares.
import { html, svg } from "./lit-html.js";
import { logTime } from "./account.js";
import { cents, money } from "./amounts.js";
import { clock } from "./figures.js";
import { haltTag, priceTime, pricesOf, unusableReason } from "./prices.js";
import { DAY_MILLIS, dollars, moment, percentOf, period } from "./profit.js";
import { change, state } from "./state.js";
import { quoteOf } from "./stocks.js";

const WIDTH = 300;
const HEIGHT = 160;
const TOP = 8;
const BOTTOM = HEIGHT - 22;
const DIGIT_WIDTH = 7;
const DATE = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" });

/** Where a plot was last touched or pointed at. */
let picked = { name: "", time: 0 };

export function priceChart() {
  const symbol = state.review?.symbol || state.ticket.symbol || (state.account?.holdings[0]?.symbol ?? "");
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

/** @param {number} low @param {number} high @returns {number[]} round prices in cents that enclose both, lowest first */
function priceTicks(low, high) {
  const rough = Math.max(1, (high - low || high / 50) / 3);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const [first, last] = [Math.ceil(low / step) - 1, Math.floor(high / step) + 1];
  return Array.from({ length: last - first + 1 }, (_, i) => (first + i) * step);
}

/** Steps, because nothing is known between two quotes, or after the last. @param {string} symbol */
function quotes(symbol) {
  /** @type {[number, number][]} */
  const points = pricesOf(symbol).map(([time, price]) => [time, cents(price)]);
  const [[start, first], [end, latest]] = [points[0], points[points.length - 1]];
  const range = end === start ? "1 quote" : `${points.length} quotes, ${extremes(points)}`;
  return html`<p class="range">${end === start ? "" : html`${percentOf(BigInt(latest - first), BigInt(first))} in ${period(end - start)}`}</p>
    ${plot(symbol, points, range, { hasSteps: true })}`;
}

/** @param {[number, number][]} points */
export function extremes(points) {
  const amounts = points.map(([, amount]) => amount);
  return `low ${dollars(Math.min(...amounts))}, high ${dollars(Math.max(...amounts))}`;
}

/** @param {[number, number][]} points @param {number} time */
const nearest = (points, time) => points.reduce((best, point) => (Math.abs(point[0] - time) < Math.abs(best[0] - time) ? point : best));

/**
 * @param {string} name of what it shows
 * @param {[number, number][]} points time and cents, oldest first
 * @param {string} caption
 * @param {{ hasSteps?: boolean, width?: number, baseline?: number }} options without steps, each point is marked
 */
export function plot(name, points, caption, { hasSteps = false, width = WIDTH, baseline }) {
  const amounts = [...points.map(([, amount]) => amount), baseline ?? points[0][1]];
  const ticks = priceTicks(Math.min(...amounts), Math.max(...amounts));
  const ceiling = ticks[ticks.length - 1];
  const right = width - DIGIT_WIDTH * (dollars(ceiling).length + 1);
  const [start, end] = [points[0][0], points[points.length - 1][0]];
  const x = (/** @type {number} */ time) => (right * (end === start ? 0.5 : (time - start) / (end - start))).toFixed(1);
  const y = (/** @type {number} */ amount) => (BOTTOM - ((BOTTOM - TOP) * (amount - ticks[0])) / (ceiling - ticks[0])).toFixed(1);
  const line = points.map(([time, amount], i) => (i > 0 && hasSteps ? `H${x(time)}V${y(amount)}` : `${i > 0 ? "L" : "M"}${x(time)} ${y(amount)}`)).join("");
  const marked = hasSteps || points.length * DIGIT_WIDTH > right ? points.slice(-1) : points;
  const spansDays = logTime() - start > DAY_MILLIS / 2;
  const hasDates = end - start > 3 * DAY_MILLIS;
  const label = (/** @type {number} */ time, /** @type {string} */ anchor) =>
    svg`<text class="time" x=${x(time)} y=${HEIGHT - 4} text-anchor=${anchor}>${hasDates ? DATE.format(time) : (spansDays ? moment : clock)(time)}</text>`;
  const pick = (/** @type {PointerEvent} */ event) => {
    const box = /** @type {Element} */ (event.currentTarget).getBoundingClientRect();
    const isGone = event.type === "pointerleave";
    // A finger leaves when it is lifted, and only then uncovers the plot.
    if (isGone && event.pointerType !== "mouse") return;
    picked = { name: isGone ? "" : name, time: start + ((end - start) * (event.clientX - box.left) * width) / (box.width * right) };
    change({});
  };
  const read = picked.name === name ? nearest(points, picked.time) : null;
  return html`<svg class="plot" viewBox="0 0 ${width} ${HEIGHT}" role="img" aria-label=${caption}
      @pointerdown=${pick} @pointermove=${pick} @pointerleave=${pick}>
      ${ticks.map(
        (tick) => svg`<path class="grid" d="M0 ${y(tick)}H${right}"></path>
          <text class="price" x=${width} y=${y(tick)} dy="4" text-anchor="end">${dollars(tick)}</text>`,
      )}
      <path class="area" d="${line}V${baseline === undefined ? BOTTOM : y(baseline)}H${x(start)}Z"></path>
      ${baseline === undefined ? "" : svg`<path class="bound" d="M0 ${y(baseline)}H${right}"></path>`}
      <path d=${line}></path>
      ${marked.map(([time, amount]) => svg`<path class="dot" d="M${x(time)} ${y(amount)}h0"><title>${moment(time)}: ${dollars(amount)}</title></path>`)}
      ${end === start ? "" : [label(start, "start"), label(end, "end")]} ${spansDays && !hasDates && end > start ? "" : label((start + end) / 2, "middle")}
      ${read &&
      svg`<path class="bound" d="M${x(read[0])} ${TOP}V${BOTTOM}"></path><path class="dot picked" d="M${x(read[0])} ${y(read[1])}h0"></path>
        <text class="readout" x=${right / 2} y=${TOP - 3} text-anchor="middle">${dollars(read[1])} on ${moment(read[0])}</text>`}
    </svg>
    <p class="range">${caption}</p>`;
}
