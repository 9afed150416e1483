// How busy and how full a computer is, in a row of a table.
import { html } from "./lit-html.js";
import { past } from "./chart.js";
import { heat, line, percent, rate } from "./figures.js";

/** @typedef {import("./state.js").Host} Host */

/** How much of a computer may be in use, as a share. */
const HEALTHY = 0.9;

/** A heading, the figure, what its line shows, and how it is written. */
const COLUMNS = /** @type {const} */ ([
  ["CPU", "processor", "processor", percent],
  ["Memory", "memory", "memory", percent],
  ["Disk", "disk", "disk", percent],
  ["Network", "networkBytes", "networkBytes", rate],
  ["Temperature", "celsius", "heat", heat],
]);

export const hostHeadings = () =>
  COLUMNS.map(([heading, figure]) => html`<th scope="col">${past(figure, heading)}</th>`);

/**
 * @param {Host} host
 * @param {(Host | undefined)[]} minute how it was, one a second, the latest last
 */
export function hostCells(host, minute) {
  return COLUMNS.map(([heading, figure, share, write]) => {
    const value = host[figure];
    if (value === null) return html`<td data-heading=${heading} class="faint">unknown</td>`;
    const history = minute.map((then) => (then ? then[share] : null));
    const isRate = share === "networkBytes";
    const top = isRate ? Math.max(1, ...history.map((bytes) => bytes ?? 0)) : 1;
    const isOver = host.over.includes(share);
    return html`<td data-heading=${heading} class="figure ${isOver ? "over" : ""}">
      <span class="heading">${past(figure, heading)}</span> <span>${isOver ? "▲ " : ""}${write(value)}</span>${line(history, top, isRate ? null : HEALTHY)}
    </td>`;
  });
}
