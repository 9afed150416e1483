// Amounts over time, at whatever size the style sheet gives: lines are stretched, and text is placed by percentages.
import { html, svg } from "./lit-html.js";
import { now } from "./contest.js";
import { clock } from "./figures.js";
import { DAY_MILLIS, dollars, moment } from "./profit.js";
import { change } from "./state.js";

/**
 * @typedef {[number, number]} Point time and cents
 * @typedef {object} Line
 * @property {Point[]} points oldest first, and at least one
 * @property {"steps" | "marked" | "path" | "invented" | "dots"} kind how it is drawn
 * @property {string} [note] what the readout says of its points
 */

const MARKS_MAX = 40;
const DATE = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" });

/** Where a plot was last touched or pointed at. */
let picked = { name: "", time: 0 };

/** The page renders each second, and a thousand points are laid out once. @type {WeakMap<Line[], ReturnType<typeof layOut>>} */
const layouts = new WeakMap();

/** @param {number} low @param {number} high @returns {number[]} round prices in cents that enclose both, lowest first */
function priceTicks(low, high) {
  const rough = Math.max(1, (high - low || high / 50) / 5);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const [first, last] = [Math.ceil(low / step) - 1, Math.floor(high / step) + 1];
  return Array.from({ length: last - first + 1 }, (_, i) => (first + i) * step);
}

/** @param {Point[]} points */
export function extremes(points) {
  const amounts = points.map(([, amount]) => amount);
  return `low ${dollars(Math.min(...amounts))}, high ${dollars(Math.max(...amounts))}`;
}

/** @param {Line[]} lines @param {number | undefined} baseline */
function layOut(lines, baseline) {
  const all = lines
    .flatMap(({ points, note }) => points.map(([time, amount]) => ({ time, amount, note })))
    .sort((one, other) => one.time - other.time);
  const amounts = [...all.map(({ amount }) => amount), baseline ?? all[0].amount];
  const ticks = priceTicks(Math.min(...amounts), Math.max(...amounts));
  const [start, last] = [all[0].time, all[all.length - 1]];
  const x = (/** @type {number} */ time) =>
    (last.time === start ? 50 : (100 * (time - start)) / (last.time - start)).toFixed(2);
  const y = (/** @type {number} */ amount) =>
    (100 - (100 * (amount - ticks[0])) / (ticks[ticks.length - 1] - ticks[0])).toFixed(2);
  const dots = (/** @type {Point[]} */ points) => points.map(([time, amount]) => `M${x(time)} ${y(amount)}h0`).join("");
  const shapes = lines.map(({ points, kind }) => {
    if (kind === "dots") return svg`<path class="dot dots" d=${dots(points)}></path>`;
    const path = points
      .map(([time, amount], i) =>
        i > 0 && kind === "steps" ? `H${x(time)}V${y(amount)}` : `${i > 0 ? "L" : "M"}${x(time)} ${y(amount)}`,
      )
      .join("");
    const isMarked = kind === "marked" && points.length <= MARKS_MAX;
    const end = points[points.length - 1][0];
    return svg`<g class=${kind}>
      <path class="area" d="${path}V${baseline === undefined ? 100 : y(baseline)}H${x(points[0][0])}Z"></path>
      <path d=${path}></path>
      ${kind === "invented" && end < last.time ? svg`<path class="bound" d="M${x(end)} 0V100"></path>` : ""}
      <path class="dot" d=${dots(isMarked ? points : end === last.time ? points.slice(-1) : [])}></path>
    </g>`;
  });
  return { all, ticks, start, end: last.time, x, y, shapes };
}

/**
 * @param {string} name of what it shows
 * @param {Line[]} lines at least one
 * @param {string} description for those who cannot see it
 * @param {number} [baseline] cents
 */
export function plot(name, lines, description, baseline) {
  const layout = layouts.get(lines) ?? layOut(lines, baseline);
  layouts.set(lines, layout);
  const { all, ticks, start, end, x, y, shapes } = layout;
  const spansDays = now() - start > DAY_MILLIS / 2;
  const hasDates = end - start > 3 * DAY_MILLIS;
  const label = (/** @type {number} */ time, /** @type {string} */ anchor) =>
    svg`<text class="time" x="${x(time)}%" y="100%" dy="16" text-anchor=${anchor}>${hasDates ? DATE.format(time) : (spansDays ? moment : clock)(time)}</text>`;
  const pick = (/** @type {PointerEvent} */ event) => {
    const box = /** @type {Element} */ (event.currentTarget).getBoundingClientRect();
    const isGone = event.type === "pointerleave";
    // A finger leaves when it is lifted, and only then uncovers the plot.
    if (isGone && event.pointerType !== "mouse") return;
    picked = { name: isGone ? "" : name, time: start + ((end - start) * (event.clientX - box.left)) / box.width };
    change({});
  };
  const distance = (/** @type {{ time: number }} */ { time }) => Math.abs(time - picked.time);
  const read =
    picked.name === name ? all.reduce((best, point) => (distance(point) <= distance(best) ? point : best)) : null;
  return html`<div class="plot-frame" .style=${`--digits: ${dollars(ticks[ticks.length - 1]).length}`}>
    <svg class="plot" role="img" aria-label=${description} @pointerdown=${pick} @pointermove=${pick} @pointerleave=${pick}>
      ${ticks.map((tick) => svg`<text class="price" x="100%" dx="8" y="${y(tick)}%" dy="4">${dollars(tick)}</text>`)}
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <path class="grid" d=${ticks.map((tick) => `M0 ${y(tick)}H100`).join("")}></path>
        ${baseline === undefined ? "" : svg`<path class="bound" d="M0 ${y(baseline)}H100"></path>`} ${shapes}
        ${read && svg`<path class="bound" d="M${x(read.time)} 0V100"></path><path class="dot picked" d="M${x(read.time)} ${y(read.amount)}h0"></path>`}
      </svg>
      ${end === start ? "" : [label(start, "start"), label(end, "end")]} ${spansDays && !hasDates && end > start ? "" : label((start + end) / 2, "middle")}
      ${read && svg`<text class="readout" x="50%" y="-5" text-anchor="middle">${dollars(read.amount)} on ${moment(read.time)}${read.note && `, ${read.note}`}</text>`}
    </svg>
  </div>`;
}
