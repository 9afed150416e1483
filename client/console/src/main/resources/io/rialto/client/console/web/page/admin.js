// What the tabs of operators and administrators are built from.
import { html } from "./lit-html.js";
import { refresh } from "./calls.js";
import { askOnce } from "./changes.js";
import { forget, outcome } from "./orders.js";
import { say, state } from "./state.js";

/** These tabs show one outcome, the latest. */
export const ORIGIN = "admin";

window.addEventListener("hashchange", () => tell(""));

/** @param {unknown} news a text, or a failure */
export function tell(news) {
  forget(ORIGIN);
  say(ORIGIN, news instanceof Error ? news.message : String(news));
}

export const latestOutcome = () =>
  html`<div id="said">
    <div><p role="status">${state.said[ORIGIN] ?? ""}</p>${outcome(ORIGIN)}</div>
    <button class="dismiss" aria-label="Dismiss" @click=${() => tell("")}></button>
  </div>`;

/** @param {unknown} panels */
export const adminPage = (panels) => html`<div class="admin">${panels} ${latestOutcome()}</div>`;

/** @param {string} name its class @param {string} title @param {unknown} content */
export const panel = (name, title, content) =>
  html`<section class="panel ${name}" aria-label=${title}><h2>${title}</h2>${content}</section>`;

/** What only an operator needs; closed at first. @param {unknown} content */
export const advanced = (content) => html`<details class="advanced"><summary>Advanced</summary>${content}</details>`;

/**
 * @param {string} label
 * @param {string} name
 * @param {{ value?: string, placeholder?: string, isRequired?: boolean, type?: string, lengthMax?: number }} [options]
 */
export const field = (
  label,
  name,
  { value = "", placeholder = "", isRequired = true, type = "text", lengthMax = 64 } = {},
) =>
  html`<label class="field">${label}
    <input name=${name} type=${type} autocomplete="off" autocapitalize="none" spellcheck="false" maxlength=${lengthMax} placeholder=${placeholder}
      ?required=${isRequired} .value=${value}>
  </label>`;

/** @param {string} label @param {string} name @param {string[]} choices @param {string} chosen */
export const select = (label, name, choices, chosen) =>
  html`<label class="field">${label}
    <select name=${name}>${choices.map((choice) => html`<option .selected=${choice === chosen}>${choice}</option>`)}</select>
  </label>`;

/** @param {number} millis since 1970; 0 for never */
export const when = (millis) => (millis === 0 ? "never" : new Date(millis).toLocaleString("sv").slice(0, -3));

/** Over plain HTTP there is no clipboard, and the text is only selected. @param {string} id @param {string} text */
export function copyable(id, text) {
  const copy = () => {
    getSelection()?.selectAllChildren(/** @type {HTMLElement} */ (document.getElementById(id)));
    navigator.clipboard?.writeText(text).catch(() => tell("The browser refused to copy the selected text."));
  };
  return html`<div class="copyable"><code id=${id}>${text}</code><button @click=${copy}>Copy</button></div>`;
}

/**
 * Changes users, tiers or invitations, and shows the outcome.
 *
 * @param {string} call
 * @param {object} question
 * @param {(answer: any) => string} success
 */
export async function apply(call, question, success) {
  try {
    const answer = await askOnce(call, question);
    const { name, message } = answer;
    tell(name === "OK" ? `${success(answer)} ${message}`.trim() : message.replace(`${name}: `, ""));
  } catch (failure) {
    tell(failure);
  }
  refresh();
}
