// The last hour or day of one figure, of all who have it.
// The console keeps that history only in memory.
import { html } from "./lit-html.js";
import { clock, duration, heat, percent, rate, whole } from "./figures.js";
import { ask } from "./link.js";
import { afterRendering, change, state } from "./state.js";

/**
 * @typedef {{ startSecond: number, stepSeconds: number, figures: Record<string, (number | null)[]> }} Past
 */

/** @type {Record<string, [string, (figure: number) => string]>} */
const FIGURES = {
  commandsPerSecond: ["Commands/s", whole],
  halfMillis: ["Latency, p50", duration],
  mostMillis: ["Latency, p99", duration],
  processor: ["CPU", percent],
  memory: ["Memory", percent],
  disk: ["Disk", percent],
  networkBytes: ["Network", rate],
  celsius: ["Temperature", heat],
};

const AGAIN_MILLIS = 5_000;
const HEIGHT = 200;
const STROKES = 6;

/** @param {number} second */
const hour = (second) => clock(second * 1000).slice(0, 5);

/** @param {string} figure @param {boolean} isDay */
function showChart(figure, isDay = false) {
  change({ chart: { figure, isDay } });
}

/**
 * A figure's name, which shows its past.
 *
 * @param {string} figure
 * @param {string} name
 */
export const past = (figure, name) =>
  html`<button class="plain" title="Show the last hour" @click=${() => showChart(figure)}>${name}</button>`;

export function chart() {
  const { figure, isDay } = state.chart;
  if (figure === "") return "";
  return html`<section class="panel" aria-labelledby="chart">
    <h2 id="chart">${FIGURES[figure][0]}, last ${isDay ? "day" : "hour"}</h2>
    <rialto-chart .wanted=${state.chart}></rialto-chart>
    <p class="buttons">
      <button @click=${() => showChart(figure, !isDay)}>${isDay ? "Last hour" : "Last day"}</button>
      <button @click=${() => showChart("")}>Close</button>
    </p>
  </section>`;
}

/** Loaded with the first chart: most pages never show one. @type {Promise<any> | undefined} */
let library;

function loadLibrary() {
  library ??= new Promise((done, failed) => {
    const style = document.createElement("link");
    style.rel = "stylesheet";
    style.href = "uplot.css";
    const script = document.createElement("script");
    script.src = "uplot.js";
    script.addEventListener("load", () => done(/** @type {any} */ (window).uPlot));
    script.addEventListener("error", failed);
    document.head.append(style, script);
  });
  return library;
}

class Chart extends HTMLElement {
  /** @type {typeof state.chart} */
  #wanted = { figure: "", isDay: false };
  /** @type {any} */
  #plot = null;
  #timer = 0;

  /** @param {typeof state.chart} wanted */
  set wanted(wanted) {
    if (wanted !== this.#wanted) {
      this.#wanted = wanted;
      afterRendering(() => this.#read());
    }
  }

  connectedCallback() {
    this.#timer = setInterval(() => void this.#read(), AGAIN_MILLIS);
  }

  disconnectedCallback() {
    clearInterval(this.#timer);
    this.#plot?.destroy();
  }

  async #read() {
    const wanted = this.#wanted;
    const [UPlot, past] = await Promise.all([loadLibrary(), ask("history", wanted).catch(() => null)]);
    if (past !== null && wanted === this.#wanted && this.isConnected) this.#draw(UPlot, past);
  }

  /** A colour of the style sheet, as a canvas takes it. @param {string} name */
  #colour(name) {
    this.style.color = `var(${name})`;
    const { color } = getComputedStyle(this);
    this.style.color = "";
    return color;
  }

  /** @param {any} UPlot @param {Past} past */
  #draw(UPlot, { startSecond, stepSeconds, figures }) {
    const names = Object.keys(figures);
    const [first = []] = Object.values(figures);
    const data = [first.map((_, place) => startSecond + place * stepSeconds), ...Object.values(figures)];
    const write = FIGURES[this.#wanted.figure][1];
    this.#plot?.destroy();
    const ink = getComputedStyle(this).color;
    const strokes = names.map((_, place) => this.#colour(`--line-${place % STROKES}`));
    const axis = { stroke: ink, grid: { stroke: getComputedStyle(this).borderColor, width: 1 } };
    this.#plot = new UPlot(
      {
        width: this.clientWidth,
        height: HEIGHT,
        scales: {
          y: {
            range: (/** @type {any} */ _, /** @type {number} */ low, /** @type {number} */ high) => [
              Math.min(0, low ?? 0),
              Math.max(high ?? 0, 0.01) * 1.05,
            ],
          },
        },
        axes: [
          { ...axis, values: (/** @type {any} */ _, /** @type {number[]} */ ticks) => ticks.map(hour) },
          { ...axis, size: 80, values: (/** @type {any} */ _, /** @type {number[]} */ ticks) => ticks.map(write) },
        ],
        series: [
          {},
          ...names.map((name, place) => ({
            label: name || "all nodes",
            stroke: strokes[place],
            width: 1.5,
            value: (/** @type {any} */ _, /** @type {number | null} */ figure) =>
              figure === null ? "–" : write(figure),
          })),
        ],
      },
      data,
      this,
    );
  }
}

customElements.define("rialto-chart", Chart);
