// A table whose rows keep their focus and form state when they move. On a narrow screen a row has two lines.
import { html } from "./lit-html.js";
import { repeat } from "./directives/repeat.js";

/**
 * @template T
 * @param {string[]} columns headings; a leading # aligns the column as numbers
 * @param {T[]} items
 * @param {(item: T) => unknown} keyOf unique, and the same for as long as the item exists
 * @param {(item: T) => unknown[]} cellsOf the first cell heads its row
 * @param {string} whenEmpty
 */
export function table(columns, items, keyOf, cellsOf, whenEmpty) {
  if (items.length === 0) return html`<p class="empty">${whenEmpty}</p>`;
  const names = columns.map((column) => column.replace("#", ""));
  const kinds = columns.map((column) => (column.startsWith("#") ? "number" : ""));
  return html`<table class="rows">
    <thead><tr>${names.map((name, i) => html`<th scope="col" class=${kinds[i]}>${name}</th>`)}</tr></thead>
    <tbody>
      ${repeat(
        items,
        keyOf,
        (item) => html`<tr>
          ${cellsOf(item).map((cell, i) =>
            i === 0
              ? html`<th scope="row">${cell}</th>`
              : html`<td class=${kinds[i]} data-heading=${names[i]}>${cell}</td>`,
          )}
        </tr>`,
      )}
    </tbody>
  </table>`;
}
