// Figures as people read them, and their last minute as a line.
import { html, svg } from "./lit-html.js";

const MINUTE = 60;
const HEIGHT = 18;

/** @param {number} figure */
export const whole = (figure) => Math.round(figure).toLocaleString("en");

/** @param {number | null} millis */
export function duration(millis) {
  if (millis === null) return "–";
  return `${millis < 10 ? millis.toFixed(1) : whole(millis)} ms`;
}

/** @param {number} share of one */
export const percent = (share) => `${Math.round(share * 100)} %`;

/** @param {number} bytes a second */
export function rate(bytes) {
  const units = ["B/s", "KB/s", "MB/s", "GB/s"];
  let unit = 0;
  let left = bytes;
  while (left >= 1000 && unit < units.length - 1) {
    left /= 1000;
    unit++;
  }
  return `${left < 10 && unit > 0 ? left.toFixed(1) : Math.round(left)} ${units[unit]}`;
}

/** @param {number} degrees */
export const heat = (degrees) => `${Math.round(degrees)} °C`;

/** @param {number} millis since 1970 */
export const clock = (millis) => new Date(millis).toLocaleTimeString("en-GB");

/** @param {number} millis */
export function age(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 120) return `${seconds} s`;
  return seconds < 7200 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} hours`;
}

/**
 * A line from a minute ago until now. Seconds without a figure leave a gap.
 *
 * @param {(number | null)[]} figures one a second, the latest last
 * @param {number} top what reaches the upper edge
 * @param {number | null} bound how much is healthy; null if there is no such bound
 */
export function line(figures, top, bound) {
  const start = MINUTE - figures.length;
  /** @param {number} figure */
  const height = (figure) => HEIGHT * (1 - Math.min(1, figure / top));
  let pen = "M";
  const path = figures
    .map((figure, second) => {
      if (figure === null) {
        pen = "M";
        return "";
      }
      const step = `${pen}${start + second} ${height(figure).toFixed(1)}`;
      pen = "L";
      return step;
    })
    .join("");
  return html`<svg viewBox="0 0 ${MINUTE - 1} ${HEIGHT}" preserveAspectRatio="none" aria-hidden="true">
    ${bound === null ? "" : svg`<path class="bound" d="M0 ${height(bound)}H${MINUTE}"></path>`}
    <path class="line" d=${path}></path>
  </svg>`;
}
