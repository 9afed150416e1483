// A custom method's reply by field name. It follows the reply, and not the schema, so a field of another jar is shown too.
import { html } from "./lit-html.js";

/**
 * @typedef {import("./request-draft.js").Field} Field
 * @typedef {import("./request-draft.js").Schema} Schema
 * @typedef {import("./request-draft.js").Type} Type
 */

/** @param {string} text */
const absent = (text) => html`<span class="faint">${text}</span>`;

/** @param {unknown} value @returns {value is object} */
const isNested = (value) => typeof value === "object" && value !== null;

/** @param {unknown} value @returns {number} */
const countOf = (value) => (isNested(value) ? Object.values(value).reduce((sum, each) => sum + countOf(each), 1) : 1);

/** @param {[string, unknown][]} rows */
const named = (rows) =>
  html`<dl>${rows.map(([name, shown]) => html`<div><dt>${name}</dt><dd>${shown}</dd></div>`)}</dl>`;

/** @param {unknown} value @param {Type | undefined} type @param {Schema} schema @returns {unknown} */
function valueView(value, type, schema) {
  if (!isNested(value)) return value === "" ? absent("empty") : html`<samp>${String(value)}</samp>`;
  if (Array.isArray(value)) {
    return value.length === 0
      ? absent("none")
      : html`<ol>${value.map((item) => html`<li>${valueView(item, type, schema)}</li>`)}</ol>`;
  }
  const fields = type?.kind === "message" ? schema.messages[type.name] : [];
  /** @type {[string, unknown][]} */
  const rows = Object.entries(value).map(([jsonName, each]) => {
    const field = fields.find((known) => known.jsonName === jsonName);
    return [
      field?.name ?? jsonName,
      field?.key && isNested(each) ? mapView(each, field, schema) : valueView(each, field?.type, schema),
    ];
  });
  return rows.length === 0 ? absent("no fields") : named(rows);
}

/** @param {object} map @param {Field} field @param {Schema} schema */
function mapView(map, { type }, schema) {
  const entries = Object.entries(map);
  return entries.length === 0
    ? absent("none")
    : named(entries.map(([key, each]) => [key, valueView(each, type, schema)]));
}

/** @param {unknown} reply in Protocol Buffers' JSON @param {Type} type @param {Schema} schema */
export function replyView(reply, type, schema) {
  if (countOf(reply) <= schema.replyValuesMax) return html`<div class="reply">${valueView(reply, type, schema)}</div>`;
  return html`<p class="note">The reply has over ${schema.replyValuesMax} values, so it is shown as JSON.</p>
    <pre class="scrolling" tabindex="0">${JSON.stringify(reply, null, 2)}</pre>`;
}
