// Makes one gesture one command: for a moment after each, and after a review appears, no button acts.
import { html } from "./lit-html.js";
import { change, state } from "./state.js";

/** Longer than the gap in a double click. */
const SETTLE_MILLIS = 500;

let timer = 0;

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
    if (isOff || state.isSettling) return;
    settle();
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
