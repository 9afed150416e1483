// Makes one gesture one command: a control pauses after it has acted or moved, and all do after a review appears.
import { html } from "./lit-html.js";
import { change, state } from "./state.js";

/** Longer than the gap in a double click. */
const SETTLE_MILLIS = 500;

let timer = 0;

/** A row that moves less is still under the pointer. */
const MOVE_PIXELS_MIN = 4;

/** @type {WeakMap<Element, number>} */
const pauses = new WeakMap();

/** @type {WeakMap<Element, number>} */
const tops = new WeakMap();

/** The style sheet makes its controls ignore the pointer. @param {Element} element */
function pause(element) {
  clearTimeout(pauses.get(element));
  element.setAttribute("data-paused", "");
  pauses.set(
    element,
    setTimeout(() => element.removeAttribute("data-paused"), SETTLE_MILLIS),
  );
}

/** Scrolling does not change it. @param {Element | null} element @returns {number} */
const topOf = (element) => (element instanceof HTMLElement ? element.offsetTop + topOf(element.offsetParent) : 0);

/** Rows are measured, because a banner or another table moves them too. The keyboard needs no pause: focus moves with its row. */
function pauseMovedRows() {
  const rows = [...document.querySelectorAll(":is(tbody tr, li):has(button), [role=option]")].map((row) => ({
    row,
    top: topOf(row),
  }));
  for (const { row, top } of rows) {
    if (Math.abs(top - (tops.get(row) ?? Infinity)) >= MOVE_PIXELS_MIN) pause(row);
    tops.set(row, top);
  }
}

new MutationObserver(pauseMovedRows).observe(document.body, {
  subtree: true,
  childList: true,
  characterData: true,
  attributeFilter: ["open", "data-section"],
});
addEventListener("resize", pauseMovedRows);

export function settle() {
  clearTimeout(timer);
  change({ isSettling: true });
  timer = setTimeout(() => change({ isSettling: false }), SETTLE_MILLIS);
}

/**
 * @template {Event} E
 * @param {(event: E) => unknown} act
 * @param {boolean} [isOff]
 * @returns {(event: E) => void}
 */
export const once =
  (act, isOff = false) =>
  (event) => {
    event.preventDefault();
    const control = /** @type {Element} */ (event.currentTarget);
    if (isOff || state.isSettling || control.hasAttribute("data-paused")) return;
    pause(control);
    act(event);
  };

/**
 * A button that sends a command. It is not `disabled`, because that would drop the keyboard's focus.
 *
 * @param {string} text
 * @param {() => unknown} act
 * @param {{ isOff?: boolean, kind?: string, label?: string }} [options]
 */
export const action = (text, act, { isOff = false, kind = "", label = text } = {}) =>
  html`<button type="button" class=${isOff ? `${kind} off` : kind} aria-label=${label}
    aria-disabled=${isOff || state.isSettling} @click=${once(act, isOff)}>${text}</button>`;

/** The button of a form whose handler is wrapped in `once`. @param {string} text */
export const submit = (text, kind = "", isOff = false) =>
  html`<button class=${isOff ? `${kind} off` : kind} aria-disabled=${isOff || state.isSettling}>${text}</button>`;
