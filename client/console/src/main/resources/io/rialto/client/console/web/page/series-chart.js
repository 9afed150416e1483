// A symbol's prices over a day, a week or a month, with what each line is and why one may be missing.
import { html } from "./lit-html.js";
import { priceSeries } from "./companies.js";
import { extremes, plot } from "./plot.js";
import { isMarketModel, legacyNote } from "./price-source.js";
import { isNextPrice } from "./prices.js";
import { percentOf, period, signed } from "./profit.js";
import { change, state } from "./state.js";

/**
 * @typedef {import("./call-types.js").PriceSeries} PriceSeries
 * @typedef {import("./companies.js").ShownPrice} ShownPrice
 * @typedef {import("./plot.js").Line} Line
 */

const RANGES = { day: "Day", week: "Week", month: "Month" };

const LEGEND = new Map([
  ["invented", "Invented, before the simulator began"],
  ["path", "Simulated"],
  ["dots", "Quotes and closings"],
  ["steps", "Quotes and closings"],
]);

/** A chart that ends so long before the node's time does not end at a valid quote. */
const HELD_BACK_MILLIS = 60_000;

/** @type {WeakMap<PriceSeries, { lines: Line[], summary: unknown, description: string, endMillis: number }>} */
const drawings = new WeakMap();

/** @param {PriceSeries} series */
function draw({ range, beforeStart, simulated, logged }) {
  /** @param {import("./call-types.js").PricePoint[]} points @param {Line["kind"]} kind @param {string} note @returns {Line} */
  const line = (points, kind, note) => ({
    points: points.map((point) => [Number(point.timeMillis), Number(point.priceCents)]),
    kind,
    note,
  });
  // Without a path, nothing is known between two quotes.
  const quotes = beforeStart.length + simulated.length > 0 ? line(logged, "dots", "quoted") : line(logged, "steps", "");
  const lines = [line(beforeStart, "invented", "invented"), line(simulated, "path", "simulated"), quotes].filter(
    ({ points }) => points.length > 0,
  );
  const all = lines.flatMap(({ points }) => points).sort(([one], [other]) => one - other);
  if (all.length === 0) return { lines, summary: "", description: "", endMillis: 0 };
  const [[start, first], [end, last]] = [all[0], all[all.length - 1]];
  // The day's change stands above the chart.
  const move =
    range === "day"
      ? ""
      : html`<span>${percentOf(BigInt(last - first), BigInt(first))} in ${period(end - start)},</span>`;
  const summary = end === start ? "One price so far" : html`${move} <span>${extremes(all)}</span>`;
  return { lines, summary, description: `Prices over ${period(end - start)}, ${extremes(all)}`, endMillis: end };
}

/** @param {ShownPrice | undefined} price @returns {unknown} empty if it is unknown */
export const dayPercent = (price) =>
  price?.previousCents ? percentOf(BigInt(price.cents - price.previousCents), BigInt(price.previousCents)) : "";

/** The simulator has no close. */
export const daySpan = () => (isMarketModel() ? "in 24 hours" : "since the previous close");

/** @param {ShownPrice | undefined} price */
export const dayChange = (price) =>
  price?.previousCents
    ? html`${signed(BigInt(price.cents - price.previousCents))} (${dayPercent(price)}) <span class="faint">${daySpan()}</span>`
    : "";

/** The browser's tab keeps it for a reload, if it may. @param {string} [chosen] */
function keepRange(chosen) {
  try {
    if (chosen) sessionStorage.setItem("range", chosen);
    return sessionStorage.getItem("range") ?? state.range;
  } catch {
    return chosen ?? state.range;
  }
}

state.range = keepRange();

export const rangeChoice = () =>
  html`<div class="ranges" role="group" aria-label="Range">
    ${Object.entries(RANGES).map(([range, name]) => html`<button aria-pressed=${state.range === range} @click=${() => change({ range: keepRange(range) })}>${name}</button>`)}
  </div>`;

/** @param {string} symbol @param {number} [version] another one reads the prices at once */
export function seriesChart(symbol, version) {
  const { value: series, fault } = priceSeries(symbol, state.range, version);
  if (series === null)
    return html`<p class="no-plot">${fault ? `The prices cannot be read: ${fault}.` : "Reading the prices…"}</p>`;
  const drawing = drawings.get(series) ?? draw(series);
  drawings.set(series, drawing);
  const { lines, summary, description, endMillis } = drawing;
  const isHeldBack =
    lines.some(({ kind }) => kind === "path" || kind === "invented") &&
    Number(series.untilMillis) - endMillis >= HELD_BACK_MILLIS;
  const notes = [
    fault && `Not current: ${fault}.`,
    series.incomplete &&
      "The price source did not answer, so this chart has only the prices that the cluster has stored.",
    isHeldBack && !isNextPrice() && "The chart ends about a minute ago. Review an order to get the current price.",
    legacyNote(),
  ].filter(Boolean);
  return html`${
    lines.length === 0
      ? html`<p class="no-plot">No prices in the last ${state.range}. ${series.incomplete ? "" : "A chart fetches none: they come with quotes and orders."}</p>`
      : html`${plot(`${symbol} ${state.range}`, lines, description)}
        <p class="range span">${summary}</p>
        <ul class="legend">${lines.map(({ kind }) => html`<li class=${kind}>${LEGEND.get(kind)}</li>`)}</ul>`
  }
  ${notes.map((note) => html`<p class="range">${note}</p>`)}`;
}
