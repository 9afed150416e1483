// A table of the trading screen; on a narrow screen each row becomes a card.
import { html } from "./lit-html.js";

/**
 * @param {string[]} columns headings; a leading # aligns the column as numbers
 * @param {unknown[][]} rows the first cell heads its row
 * @param {string} whenEmpty
 */
export function table(columns, rows, whenEmpty) {
  if (rows.length === 0) return html`<p class="empty">${whenEmpty}</p>`;
  const names = columns.map((column) => column.replace("#", ""));
  const kinds = columns.map((column) => (column.startsWith("#") ? "number" : ""));
  return html`<table>
    <thead><tr>${names.map((name, i) => html`<th scope="col" class=${kinds[i]}>${name}</th>`)}</tr></thead>
    <tbody>
      ${rows.map(
        (cells) => html`<tr>
          ${cells.map((cell, i) =>
            i === 0 ? html`<th scope="row">${cell}</th>` : html`<td class=${kinds[i]} data-heading=${names[i]}>${cell}</td>`,
          )}
        </tr>`,
      )}
    </tbody>
  </table>`;
}
